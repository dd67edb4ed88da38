using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A member that reaches both sides of a cut passes on their gossip, so the others return without a repair. The logs
/// are those of Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class PartialPartitionTests
{
    // n3 and n4 are cut off from n1 and n2 from 23:55:39 to 23:58:51. n5 starts at 23:56:36, and reaches all.
    private const string Bridged = "consul-cut-with-a-bridge";

    // n4 and n5 are cut off at 00:06:49. From 00:07:15 on, they reach n3, but not n1 and n2.
    private const string PartlyRepaired = "consul-cut-is-partly-repaired";

    [Theory]
    [InlineData("23:57:07")]
    [InlineData("23:58:50")]
    public void A_cut_stays_one_incident_and_is_not_over_when_a_member_starts_that_reaches_both_sides(string time)
    {
        var cut = Assert.Single(CopiedAt(Bridged, time).Incidents);

        Assert.Equal(FaultKind.PartialPartition, cut.Kind);
        Assert.StartsWith("The network was divided: n3 and n4 on one side, n1 and n2 on the other.", cut.Title);
        Assert.Equal(IncidentStatus.Unknown, cut.Period.Status);
    }

    // Consul 1.7.3: n1 and n4 are cut off from all others, while n3 is shut down and started again.
    [Fact]
    public void Members_that_miss_one_whose_log_begins_later_get_no_side_by_that()
    {
        var diagnosis = Of("consul-tails-of-cut-beside-restart");

        Assert.DoesNotContain(diagnosis.Causes, cause => cause.Kind == FaultKind.PartialPartition);
    }

    [Fact]
    public void A_partial_partition_ends_when_a_leader_reaches_the_other_side() => Assert.Equal(
        "noticed at 23:55:42, until 23:59:10 at the latest, now over",
        $"{Assert.Single(Of(Bridged).Incidents).Period}");

    [Fact]
    public void A_return_just_after_the_start_of_a_further_member_does_not_show_a_repair()
    {
        var cut = Assert.Single(Of("consul-bridge-has-just-started").Causes, one => one.Kind == FaultKind.Partition);

        Assert.Contains("just after the start of n5", cut.Title);
        Assert.Equal(IncidentStatus.Unknown, cut.Period.Status);
    }

    [Fact]
    public void A_partial_repair_names_the_member_that_it_has_freed() =>
        Assert.Contains("no known line shows the cut at n3.", Assert.Single(Of(PartlyRepaired).Incidents).Title);

    [Fact]
    public void A_single_timeout_after_the_return_takes_back_the_end_of_a_partition() => Assert.Equal(
        IncidentStatus.Unknown, Assert.Single(CopiedAt(PartlyRepaired, "00:07:40").Incidents).Period.Status);

    [Fact]
    public void A_leader_that_reaches_a_server_again_does_not_speak_for_the_other_links() => Assert.Equal(
        IncidentStatus.Unknown,
        Assert.Single(Of("consul-only-the-link-to-the-leader-is-repaired").Causes).Period.Status);

    [Theory]
    [InlineData("consul-same-cut-twice")]
    [InlineData("consul-tails-with-removal")]
    [InlineData("consul-restart-soon-after-a-repair")]
    public void Complete_cuts_are_no_partial_one_if_they_follow_each_other_or_lack_their_verdicts(string log) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Kind == FaultKind.PartialPartition);

    [Fact]
    public void A_quick_restart_puts_its_member_on_no_side()
    {
        var cut = Assert.Single(Of("consul-tails-of-a-restart-beside-a-partial-cut").Incidents);

        Assert.StartsWith("The network was divided: n5 on one side, n1, n2 and n3 on the other.", cut.Title);
        Assert.EndsWith("Requests of n5 to the other side failed, last at 00:45:33.", cut.Title);
    }

    [Fact]
    public void A_timeout_in_the_last_minute_is_not_hidden_by_an_incident_that_is_over() => Assert.EndsWith(
        "still seen at 00:42:18, involving n1 and n2.",
        Of("consul-tails-of-a-cut-link-after-a-restart").State!.Headline);

    [Theory]
    [InlineData("valkey-primary-cut-from-two-primaries", "n1")]
    [InlineData("valkey-replica-cut-from-two-primaries", "n6")]
    [InlineData("valkey-cut-noticed-at-the-first-return", "n3")]
    [InlineData("redis-replica-reaches-one-primary", "n5")]
    public void A_node_that_only_some_others_reach_is_cut_off_and_nobody_else_is_blamed(string log, string node)
    {
        var diagnosis = Of(log);

        var cut = Assert.Single(diagnosis.Incidents);

        Assert.Equal((FaultKind.Partition, IncidentStatus.Unknown), (cut.Kind, cut.Period.Status));
        Assert.StartsWith(node, cut.Title);
        Assert.Equal(node, diagnosis.Log.Members[Assert.Single(diagnosis.State!.Absent).Member].Name);
    }

    [Fact]
    public void A_cut_that_returns_within_seconds_has_ended_before_that() => Assert.Equal(
        [
            "noticed at 00:06:50, until 00:07:13 at the latest, now over",
            "noticed at 00:07:24, until 00:07:43 at the latest, now over",
        ],
        Of("consul-same-cut-twice").Incidents.Select(cut => $"{cut.Period}"));
}
