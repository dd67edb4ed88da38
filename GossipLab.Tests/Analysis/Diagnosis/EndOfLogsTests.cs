using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The end of the logs is told as far as their lines show it. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class EndOfLogsTests
{
    // n3 and n4 are cut off, and n4 is killed there. After the repair n3 stays out, and n5 is frozen.
    private const string RepairedCut = "consul-client-is-killed-behind-a-repaired-cut";

    // The last connection of n4 fails at 20:40:40, and a request on an open one at 20:41:03.
    [Fact]
    public void The_last_failed_connection_is_not_told_as_the_last_failed_request() => Assert.Contains(
        Of("consul-request-fails-after-the-last-connection").Interruptions,
        one => one.Text.Contains("Requests on open connections can have failed later.", StringComparison.Ordinal));

    // n1 leaves at 21:06:08 and starts at 21:06:21. n3 learns of the leave only at 21:06:47.
    [Fact]
    public void A_late_report_of_a_leave_does_not_outrank_the_lines_of_the_member() => Assert.Contains(
        "n1 may be back after a leave", TailsOf("consul-old-leave-reaches-a-restarted-server", 30).State?.Headline);

    [Fact]
    public void Members_that_reach_a_frozen_one_are_not_doubted_for_the_verdict_of_a_dead_witness() =>
        Assert.DoesNotContain("state of n1", TailsOf(RepairedCut, 15).State?.Headline);

    [Fact]
    public void A_member_that_runs_after_a_repair_is_drawn_as_not_rejoined()
    {
        var diagnosis = Of(RepairedCut);

        var last = OutageBar.Of(diagnosis).Last(bar => diagnosis.Log.Members[bar.Member].Name == "n3");

        Assert.Equal(OutageBarKind.Away, last.Kind);
    }

    // With cluster-require-full-coverage no, the primary n1 is killed, and its replica n5 restarts without keys.
    [Fact]
    public void A_replica_that_alone_refuses_commands_does_not_hide_that_its_shard_is_down() => Assert.Contains(
        Of("redis-only-the-empty-replica-refuses-commands").Interruptions,
        one => one.IsOngoing && one.Text.Contains("requests to that shard fail", StringComparison.Ordinal));

    [Fact]
    public void Whole_logs_with_a_shutdown_are_not_called_too_few() => Assert.Contains(
        "no line shows a start after the shutdown of n1", Of("redis-requested-failover-then-shutdown").Summary);
}
