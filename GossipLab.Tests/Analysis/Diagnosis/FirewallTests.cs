using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A firewall that keeps open connections shows only when new ones are needed. Consul 1.7.3.</summary>
public sealed class FirewallTests
{
    [Fact]
    public void Servers_that_elect_nobody_are_sent_to_the_port_that_times_out() => Assert.Equal(
        "s1 and s2 run, but each has found no leader from 14:24:28 on. Connections to s1 time out at the port of Raft: "
        + "repair that first.", Of("consul-leader-killed-beside-a-firewall").State!.Details);

    [Fact]
    public void A_block_does_not_seem_to_end_when_its_server_is_elected()
    {
        var diagnosis = Of("consul-server-behind-a-firewall-is-elected");

        Assert.EndsWith("But an incident was still seen at 14:27:00.", diagnosis.State!.Headline);
        var effect = Assert.Single(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.EndsWith("s1 is the leader, so writes through s2 fail.", effect.Text);
    }

    [Fact]
    public void A_connection_that_the_kernel_gives_up_counts_as_stalled()
    {
        var causes = Of("consul-large-packets-time-out-in-the-kernel").Causes;

        Assert.Contains("from or to s2", Assert.Single(causes, one => one.Kind == FaultKind.LargePackets).Title);
    }
}
