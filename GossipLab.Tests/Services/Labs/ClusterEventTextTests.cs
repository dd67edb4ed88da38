using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The caption of a command says what happened, not what to do.</summary>
public sealed class ClusterEventTextTests
{
    [Fact]
    public void Commands_are_described_as_events() => Assert.Equal(
        [
            "n3 becomes slow: it needs 1 s for each message.", "Partition p1 ends.", "The network is healed.",
            "The link n1 - n2 is cut.", "Message 7 is dropped.",
        ],
        new ClusterCommand[]
        {
            new SlowNode(new NodeId(3), TimeSpan.FromSeconds(1)), new RemovePartition("p1"), new HealNetwork(),
            new CutLink(new NodeId(1), new NodeId(2), BothWays: true), new DropMessage(7),
        }.Select(ClusterEventText.Of));
}
