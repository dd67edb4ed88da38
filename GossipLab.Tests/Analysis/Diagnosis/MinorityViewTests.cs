using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a node of Redis or Valkey writes without a majority, and what short tails leave of it.</summary>
public sealed class MinorityViewTests
{
    // Valkey 9.1.0 wrote "quorum reached" while its network card was down, 26 s after a real failure of that node.
    [Fact]
    public void The_verdict_of_an_isolated_node_is_no_second_freeze()
    {
        var diagnosis = Of("valkey-isolated-node-flags-a-healthy-one");

        var freeze = diagnosis.Causes.Single(cause => cause.Title.StartsWith("r5 stood still"));
        Assert.DoesNotContain("2 times", freeze.Title);
        Assert.Contains("until 14:32:43", diagnosis.Describe(freeze));
    }

    // Redis 8.8.0 did the same on a side of two nodes, 25 s after the return of that node.
    [Fact]
    public void A_verdict_that_only_the_smaller_side_shares_is_no_incident() =>
        Assert.DoesNotContain(Of("redis-two-crashes-beside-a-cut").Incidents, one => one.Kind == FaultKind.Unknown);

    [Fact]
    public void Two_crashes_with_a_long_run_between_them_are_two_incidents() =>
        Assert.Equal(2, Of("redis-two-crashes-beside-a-cut").Causes.Count(one => one.Title.StartsWith("r1 restarted")));

    [Fact]
    public void Crashes_that_were_noticed_late_are_not_told_as_one_after_the_other() =>
        Assert.DoesNotContain(Of("redis-crashes-that-overlap").Causes, one => one.Title.Contains("after the other"));

    [Fact]
    public void A_node_that_is_suspected_while_nobody_has_a_majority_is_named_in_a_note() =>
        Assert.Contains(Of("valkey-cut-off-beside-a-kill").Notes, note => note.Contains("also missed r2"));

    [Fact]
    public void Nodes_that_served_just_before_another_lost_the_majority_are_not_taken_for_down() =>
        Assert.DoesNotMatch("1ab51227|may be down", Of("valkey-tails-of-an-isolated-accuser").State?.Headline);

    [Fact]
    public void A_silent_log_that_can_be_of_a_flagged_id_has_no_incident_that_is_over() =>
        Assert.Equal(IncidentStatus.Unknown,
            Of("valkey-tails-of-a-takeover").Incidents.Single(one => one.Title.StartsWith("r2")).Period.Status);

    [Fact]
    public void Tails_without_a_line_about_the_cluster_still_name_the_nodes_that_were_shut_down()
    {
        var summary = Of("redis-tails-of-a-shutdown-of-all").Summary;

        Assert.StartsWith("r1, r2, r3, r4, r5 and r6 were shut down", summary);
        Assert.DoesNotContain("cannot replicate", summary);
    }

    [Fact]
    public void A_flagged_node_that_refuses_connections_is_named_once() =>
        Assert.DoesNotMatch("56072eab.*56072eab", Of("valkey-tails-of-a-flagged-and-refusing-node").State?.Headline);

    [Fact]
    public void Primaries_that_refuse_connections_are_the_first_reason_for_a_lone_loss_of_the_majority() =>
        Assert.Contains("can have taken the majority from r4", Of("redis-tails-of-the-last-primary").State?.Details);
}
