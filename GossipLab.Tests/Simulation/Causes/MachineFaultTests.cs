using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Simulation.Causes;

public sealed class MachineFaultTests
{
    private static readonly NodeId Node = new(3);

    [Fact]
    public void Of_overlapping_faults_the_one_that_ended_last_is_the_cause()
    {
        var history = new MachineFaultHistory(
        [
            At(1, new SlowNode(Node, TimeSpan.FromMilliseconds(50))), At(5, new PauseNode(Node, null)),
            At(9, new ResumeNode(Node)), At(20, new SlowNode(Node, TimeSpan.Zero)),
        ]);

        Assert.Equal(Second(20), history.LastEnd(Node, Second(30)));
        Assert.Equal(Second(9), history.LastEnd(Node, Second(15)));
        Assert.Null(history.LastEnd(Node, Second(3)));
    }

    private static Instant Second(int second) => Instant.FromMilliseconds(second * 1_000);

    private static TraceEntry At(int second, ClusterCommand command) => new()
    {
        Stamp = new TraceStamp(second, Second(second), Node, CauseKind.Command, 0, default),
        Kind = TraceKind.Command,
        Command = command,
    };
}
