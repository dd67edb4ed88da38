using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The time at which an incident is said to begin.</summary>
public sealed class OnsetTests
{
    // client6 was cut off, and suspected server2 at 20:09:39. That was killed at 20:09:44.
    [Fact]
    public void A_suspicion_by_a_member_that_is_cut_off_does_not_date_a_failure()
    {
        var diagnosis = Diagnose(Read("sequences/consul-killed-after-a-false-suspicion"));

        var cause = Assert.Single(diagnosis.Causes, cause => cause.Title == "server2 stopped.");
        Assert.Equal("noticed at 20:09:45, still going on", $"{cause.Period}");
        Assert.Contains("server2 is down (noticed at 20:09:45)", diagnosis.State?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_is_not_down_before_its_last_line()
    {
        const string Last = "2026-12-29T19:53:41.000Z [INFO]  agent: Synced node info";
        var log = Read("sequences/consul-killed-beside-an-unknown-fault")
            .Replace("==> server1 <==", $"{Last}\n==> server1 <==", StringComparison.Ordinal);

        var absent = Assert.Single(Diagnose(log).State?.Absent ?? []);

        Assert.Equal(Absence.Down, absent.Kind);
        Assert.True(absent.Since.At >= new DateTime(2026, 12, 29, 19, 53, 41, DateTimeKind.Utc) - DateTime.MinValue);
    }

    [Fact]
    public void A_block_of_the_port_of_Raft_does_not_begin_after_the_loss_of_the_leader()
    {
        var diagnosis = Diagnose(Read("sequences/consul-raft-port-of-the-leader-blocked"));

        var cause = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.BlockedRaft);
        Assert.StartsWith("noticed at 20:11:44,", $"{cause.Period}", StringComparison.Ordinal);
    }
}
