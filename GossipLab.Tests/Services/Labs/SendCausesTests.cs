using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The messages in flight, counted when they are sent and when they arrive.</summary>
public sealed class SendCausesTests
{
    [Fact]
    public void The_watched_messages_are_those_in_flight_even_after_a_jump_back()
    {
        var run = new LabRun(LabRig.Rumour() with
        {
            Node = GossipLab.Core.Nodes.GossipNodeOptions.Swim,
            Network = new NetworkOptions { Loss = Ratio.Percent(20) },
            Commands =
            [
                new TimedCommand(new Instant(400_000), new SetValue(new NodeId(0), 7)),
                new TimedCommand(new Instant(3_000_000), new KillNode(new NodeId(3))),
                new TimedCommand(new Instant(5_000_000), new CreatePartition("wall", [new NodeId(1), new NodeId(2)])),
            ],
        });

        for (var moment = 0; moment < 200; moment++)
        {
            run.RunWhile(run.Cluster.Now + TimeSpan.FromMilliseconds(47), static () => true);
            AssertSame(run);
        }

        run.History.Travel(run.History.Branch, Destination.To(new Instant(4_321_000)));
        AssertSame(run);
    }

    private static void AssertSame(LabRun run)
    {
        var flying = run.Cluster.InFlight().Where(pair => Pacing.IsWatched(pair.Message.Kind))
            .Select(pair => pair.Flight.DueAt - pair.Flight.SentAt).Order();
        Assert.Equal(flying, run.WatchedFlights().Order());
    }
}
