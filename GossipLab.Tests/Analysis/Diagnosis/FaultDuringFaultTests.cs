using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A second fault neither hides nor changes the first. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class FaultDuringFaultTests
{
    // The primary never serves, as a cut keeps the cluster down. The repair of the network cost all keys of the shard.
    [Theory]
    [InlineData("valkey-primary-restarts-empty-during-an-outage", "n3 may still be on n4")]
    [InlineData("redis-primary-restarts-empty-during-an-outage", "n2 may still be on n6")]
    public void The_replica_of_a_primary_that_restarts_empty_during_an_outage_is_saved_first(string log, string where)
    {
        var diagnosis = Of(log);

        Assert.Contains($"The data from before the restart of {where}", Assert.Single(diagnosis.Rescues));
        Assert.StartsWith("First save the data", diagnosis.OngoingFirst[0].Advice);
    }

    [Fact]
    public void Members_that_are_noticed_within_seconds_share_one_time_in_the_headline() => Assert.Contains(
        "n1, n4, n5 and n6 are not reached (noticed between 07:25:11 and 07:25:12).",
        Of("valkey-primary-restarts-empty-during-an-outage").State?.Headline);

    // The repair of the cut let n5 take over, and n1 then dropped 29 keys.
    [Fact]
    public void A_primary_that_freezes_seconds_after_its_replica_was_cut_off_is_woken_first() => Assert.Contains(
        "If n1 only hangs, wake it",
        Assert.Single(Of("redis-primary-freezes-just-after-its-replica-is-cut-off").Rescues));

    // After the repair, n5 woke up and took over from n1, which dropped 5 keys.
    [Fact]
    public void The_primaries_are_saved_before_the_repair_of_a_cut_that_leaves_no_majority() => Assert.StartsWith(
        "Before you repair the network, copy the data files of n1, n2 and n3.",
        Assert.Single(Of("redis-three-sides-with-a-frozen-replica").Rescues));

    // n4 started 6 s before the others lost the majority, which was back 8 s later.
    [Fact]
    public void A_node_that_has_had_no_time_to_miss_the_majority_is_not_missing() =>
        Assert.DoesNotContain("n4", Of("redis-replica-restarts-just-before-an-outage").State?.Headline);

    // n1 and n5 flagged n6 as they returned. Their messages arrived up to 7 s later.
    [Fact]
    public void Verdicts_that_have_waited_in_stalled_connections_are_no_new_failure()
    {
        var diagnosis = Of("redis-old-verdicts-arrive-after-a-cut");

        Assert.Empty(diagnosis.State!.Absent);
        Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n6 was flagged", StringComparison.Ordinal));
    }

    // n6 woke up, and got the verdict on n3 that had been reached while n4 and n5 were cut off with it.
    [Fact]
    public void A_late_verdict_is_not_owed_by_those_that_were_away_when_it_was_reached() =>
        Assert.Empty(Of("redis-replica-wakes-as-a-cut-ends").State!.Absent);

    // n2 was cut off. With n1 shut down, the others could flag it only 25 s after it had missed them.
    [Fact]
    public void Those_that_flag_a_lone_primary_late_have_not_stood_still() => Assert.DoesNotContain(
        Of("redis-primary-is-cut-off-beside-a-restart").Causes, one => one.Kind == FaultKind.FrozenProcess);

    // n1 and n2 were cut off from the rest, and n2 restarted before they could flag anybody. Only n6 was frozen.
    [Fact]
    public void Nor_has_the_other_primary_of_a_majority_that_restarts_behind_a_cut() => Assert.StartsWith(
        "n6 stood still",
        Assert.Single(Of("valkey-majority-restarts-during-a-cut").Causes, one => one.Kind == FaultKind.FrozenProcess)
            .Title);

    [Fact]
    public void A_blocked_bus_port_is_still_named_after_one_more_line() =>
        Assert.Contains(Of("valkey-bus-port-is-opened-again").Causes, one => one.Kind == FaultKind.BlockedTcp);

    // Only n2, which was cut off, had missed n1 before, and went on to miss the leader.
    [Fact]
    public void A_planned_restart_is_not_charged_with_what_a_member_behind_a_cut_reports()
    {
        var restart = Of("consul-planned-restart-beside-a-cut").Causes.Single(one => one.Kind == FaultKind.Shutdown);

        Assert.Equal("n1 was shut down and restarted, and others took that for a failure.", restart.Title);
        Assert.DoesNotContain("no known line ends that", restart.Advice);
    }

    // The port of n1 was blocked at 07:28:47, and n2 was killed at 07:29:30.
    [Fact]
    public void A_later_kill_does_not_move_the_start_of_a_blocked_port() => Assert.Contains(
        Of("consul-kill-beside-a-blocked-leader").Incidents,
        one => one.Title.StartsWith("Requests", StringComparison.Ordinal) && one.Period.From.Seconds == 49);

    [Fact]
    public void Whole_logs_are_no_excerpts_because_one_machine_was_replaced() => Assert.StartsWith(
        "The log of n3 begins with a restart at 06:59:17.", Of("consul-stale-clone-replaces-a-server").Coverage);
}
