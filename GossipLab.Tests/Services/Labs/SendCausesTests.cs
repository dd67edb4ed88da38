using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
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
            Node = GossipLab.Core.Nodes.GossipNodeOptions.Swim with
            {
                Dissemination = LabRig.Rumour().Node.Dissemination,
            },
            Network = new NetworkOptions { Loss = Ratio.Percent(20) },
            Commands =
            [
                new TimedCommand(new Instant(400_000), new SetValue(new NodeId(0), 7)),
                new TimedCommand(new Instant(3_000_000), new KillNode(new NodeId(3))),
                new TimedCommand(new Instant(5_000_000), new CreatePartition("wall", [new NodeId(1), new NodeId(2)])),
            ],
        });

        var back = new Instant(2_000_100);
        run.RunWhile(back, static () => true);
        TimeSpan[] watched = [.. run.WatchedFlights().Order()];
        var values = run.Cluster.InFlight().Count(pair => pair.Message.CarriesValue);

        run.RunWhile(new Instant(9_400_000), static () => true);
        run.History.JumpTo(run.History.Branch, Destination.To(back));

        Assert.Equal(watched, run.WatchedFlights().Order());
        Assert.Equal(values, watched.Length);
        Assert.NotEmpty(watched);
    }
}
