using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A sentence holds for each node that it names. The recordings are of Redis and Valkey, 3 + 3.</summary>
public sealed class RedisSentenceTests
{
    [Fact]
    public void Nodes_that_serve_again_are_told_from_those_that_still_refuse() => Assert.Equal(
        "redis-6 has been unable to serve commands since 19:24:50, still going on. "
        + "redis-1, redis-2, redis-3 and redis-4 also "
            + "could not serve commands for some or all of the 12.9 s from 19:24:38 to 19:24:50; those refusals "
            + "have ended.",
        Of("redis-replica-refuses-last").Interruptions[0].Text);

    [Fact]
    public void A_refusal_does_not_span_a_restart_and_overlapping_ones_share_a_sentence()
    {
        var effects = Diagnose(Read("sequences/redis-restarts-during-refusals")).Interruptions.Select(one => one.Text);

        Assert.Contains(
            "r2 and r3 began to refuse commands at 11:08:59, and were restarted before a line ended that.", effects);
        Assert.DoesNotContain(effects, text => text.Contains("125.9 s") || text.Contains("86 s"));
        Assert.Matches(
            @"periods that overlap\. In one of them, .+ refused commands for [\d.]+ s\.$",
            Assert.Single(effects, text => text.Contains("overlap")));
    }

    [Fact]
    public void Nodes_that_began_at_different_times_share_only_the_latest() => Assert.Contains(
        "began at 19:17:32, the last at 19:17:58", Assert.Single(Of("redis-shard-killed").Interruptions).Text);

    [Fact]
    public void A_restarted_replica_that_does_not_take_over_is_named_at_once() => Assert.Contains(
        Of("redis-shard-killed").Notes,
        note => note.StartsWith("The replica redis-5 runs") && note.Contains("CLUSTER FAILOVER FORCE"));

    [Fact]
    public void A_log_that_may_have_been_given_is_not_asked_for() => Assert.StartsWith(
        "No known line tells which file is the log of 15255c85", Of("valkey-logs-without-ids").Incidents[0].Advice);

    [Fact]
    public void A_primary_that_refused_its_successor_has_stopped() =>
        Assert.Equal(FaultKind.StoppedProcess, Assert.Single(Of("valkey-link-cut-then-kill").Causes).Kind);

    [Fact]
    public void A_replica_that_timed_out_is_named() => Assert.Contains(
        "redis-6 lost the connection to its primary at 19:23:09", Of("redis-replication-port-blocked").Summary);

    [Fact]
    public void A_node_that_may_have_yet_to_notice_a_cut_only_seems_to_be_down()
    {
        var diagnosis = Of("redis-cut-just-noticed");

        Assert.Contains("redis-3 and redis-4 seem to be down", diagnosis.State?.Text);
        Assert.Contains("That is not certain", Assert.Single(diagnosis.Causes).Title);
    }
}
