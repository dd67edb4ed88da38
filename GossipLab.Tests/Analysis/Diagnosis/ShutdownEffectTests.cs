using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Ends of processes that no other member reports. Redis 8.8.0 and Consul 1.7.3.</summary>
public sealed class ShutdownEffectTests
{
    [Fact]
    public void A_node_of_Redis_that_cannot_save_has_not_been_shut_down()
    {
        var diagnosis = Of("redis-shutdown-is-aborted");

        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.StartsWith("node2 was shut down"));
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("node2 gave up its shutdown at 19:59:06"));
    }

    [Fact]
    public void A_shutdown_of_all_nodes_is_an_outage_and_no_harmless_work()
    {
        var diagnosis = Of("redis-all-are-shut-down");

        var outage = Assert.Single(diagnosis.Interruptions, one => one.Text.Contains("were all shut down"));
        Assert.Contains("from 19:56:57 on", outage.Text);
        Assert.DoesNotContain(diagnosis.Incidents, one => one.IsHarmless && one.Period.Until >= outage.From);
    }

    [Fact]
    public void Members_that_start_late_after_an_end_of_all_can_have_been_down_since_then() => Assert.Contains(
        Of("consul-all-are-killed-and-two-start-late").Interruptions,
        one => one.Text.StartsWith("c1, c3, s1, s2 and s3 were started again between 19:54:42 and 19:55:22"));

    // s3 begins to leave at 16:22:17, and ends at 16:22:28.
    [Fact]
    public void All_are_shut_down_only_when_the_last_has_finished_its_leave() => Assert.Contains(
        Of("consul-all-leave-in-turn").Interruptions, one => one.Text.Contains("at least 9.9 s, from 16:22:28 on"));

    [Theory]
    [InlineData("consul-all-leave-in-turn")]
    [InlineData("valkey-replicas-start-before-their-primaries")]
    public void A_shutdown_of_all_can_explain_the_problems_of_its_time(string log) =>
        Assert.StartsWith("All members were shut down and started again", Of(log).Summary);

    // s2 is back without its vote when s3 is stopped, so the leader s1 steps down.
    [Fact]
    public void A_rolling_restart_that_costs_the_majority_gets_no_all_clear() => Assert.Contains(
        "a server can return without its vote",
        Of("consul-rolling-restart-is-too-fast").Causes.Single(one => one.Title.StartsWith("s2, s3 and s1")).Advice);

    [Fact]
    public void The_list_of_restarts_has_those_of_planned_work_too() => Assert.Contains(
        Of("redis-four-planned-restarts").Notes, note => note.Contains("or a leave: n4 at 17:30:45, n5"));

    // The primary n1 gets SIGTERM, and is started 22 s later, just before it would have been flagged.
    [Fact]
    public void A_shutdown_of_a_primary_is_an_outage_even_if_nobody_flags_it()
    {
        var diagnosis = Of("valkey-primary-is-back-before-its-flag");

        Assert.Equal(DiagnosisVerdict.Explained, diagnosis.Verdict);
        Assert.Equal(FaultKind.Shutdown, Assert.Single(diagnosis.Causes).Kind);
        Assert.StartsWith("The slots of n1 took no requests for 24.3 s", Assert.Single(diagnosis.Interruptions).Text);
    }

    // r2 is killed and restarted. Later it is shut down, and the logs end before anybody flags it.
    [Fact]
    public void A_member_that_is_shut_down_at_the_end_has_an_incident_that_lasts() => Assert.Equal(
        "r2 was shut down, and has not come back.",
        Assert.Single(Of("valkey-shutdown-after-a-restart").Incidents, one => one.Period.Until is null).Title);

    // The primaries n1 to n3 get SIGTERM, and then the replicas, each 4 s after the last.
    [Fact]
    public void A_shutdown_of_all_nodes_is_the_only_effect_that_lasts() => Assert.StartsWith(
        "All 6 members of these logs are shut down",
        Assert.Single(Of("redis-primaries-are-shut-down-before-their-replicas").Interruptions).Text);

    [Fact]
    public void A_replica_that_is_shut_down_too_is_not_awaited() => Assert.Contains(
        CopiedAt("redis-primaries-are-shut-down-before-their-replicas", "08:59:03").Interruptions,
        one => one.Text.StartsWith("n5 was shut down before it had replaced its primary"));
}
