using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>One fault neither hides another nor lends it its lines. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class HiddenFaultTests
{
    [Fact]
    public void Timeouts_of_Raft_stay_in_the_answer_after_the_shutdown_of_their_reporter()
    {
        var incidents = Of("consul-leader-shut-down-beside-a-firewall").Incidents;

        var block = Assert.Single(incidents, one => one.Title.StartsWith("n3 could not reach the Raft peer n1"));
        Assert.Equal(IncidentStatus.Unknown, block.Period.Status);
    }

    [Fact]
    public void A_shutdown_on_the_larger_side_of_a_partition_is_an_incident_of_its_own()
    {
        var causes = Of("consul-shutdown-costs-the-quorum-in-a-partition").Causes;

        var shutdown = Assert.Single(causes, one => one.Kind == FaultKind.Shutdown);
        Assert.StartsWith("n2 was shut down and restarted.", shutdown.Title);
        Assert.StartsWith("Even if you planned the shutdown, the cluster had no leader", shutdown.Advice);
    }

    [Fact]
    public void A_freeze_that_one_witness_notices_late_is_one_incident()
    {
        var diagnosis = Of("consul-freeze-beside-blocked-udp");

        var freeze = Assert.Single(diagnosis.Incidents, one => one.Title.Contains("n3 was"));
        Assert.Equal(FaultKind.FrozenProcess, freeze.Kind);
        Assert.StartsWith("noticed at 17:15:59", diagnosis.Describe(freeze));
    }

    [Fact]
    public void A_server_that_restarts_within_a_cut_counts_for_the_side_that_it_joins()
    {
        var diagnosis = Of("consul-restarted-server-joins-one-of-two-equal-sides");

        Assert.EndsWith("n2 and n4 are not reached (noticed at 20:23:05).", diagnosis.State!.Headline);
        Assert.Contains("n2 and n4 on one side, n1, n3 and n5 on the other", diagnosis.Summary);
    }

    [Fact]
    public void One_refused_connection_of_the_leader_shows_a_voter_that_rotated_logs_do_not_name()
    {
        var diagnosis = Of("consul-dead-voter-beside-a-freeze-after-a-rotation");

        Assert.Contains("Another incident was still seen at 20:24:33, involving 10.9.0.3", diagnosis.State!.Headline);
        Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n1 could not reach the Raft peer at 10.9.0.3"));
    }

    [Fact]
    public void A_shutdown_that_outlasts_a_cut_is_still_going_on()
    {
        var diagnosis = Of("redis-shutdown-outlasts-a-cut");

        var lasting = Assert.Single(diagnosis.Causes, cause => cause.Period.Status == IncidentStatus.Ongoing);
        Assert.Equal("n1 was shut down while it was cut off, and has not come back.", lasting.Title);
        Assert.EndsWith("n2, n3, n4 and n6 refused commands for 26 s.", Assert.Single(diagnosis.Interruptions).Text);
    }

    [Fact]
    public void The_flag_of_another_node_hides_no_takeover_by_a_stale_replica() => Assert.StartsWith(
        "Data may be lost: n5 took over at 21:19:46, but had got nothing from its primary",
        Assert.Single(Of("redis-stale-replica-takes-over-beside-a-freeze").DataWarnings));

    [Fact]
    public void A_node_that_has_got_a_vote_is_no_longer_possibly_failing() =>
        Assert.DoesNotContain("possibly failing", Of("valkey-election-after-a-cut-and-a-rotation").State!.Headline);

    [Fact]
    public void A_failure_that_is_over_quotes_no_line_of_a_later_one()
    {
        var incidents = Of("valkey-election-after-a-cut-and-a-rotation").Incidents;

        var earlier = Assert.Single(incidents, one => one.Kind == FaultKind.Unknown);
        Assert.All(earlier.For.SelectMany(evidence => evidence.Lines), line => Assert.Contains(" 17:54:", line));
    }
}
