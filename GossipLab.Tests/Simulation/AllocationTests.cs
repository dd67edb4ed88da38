using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>A running cluster does not allocate memory.</summary>
public sealed class AllocationTests
{
    private const int Events = 1_000_000;

    // Once per virtual second, the cluster checks whether the tables of its nodes can share more; this allocates a few
    // delegates.
    private const int HousekeepingBytesPerSecond = 256;

    [Fact]
    public void A_million_events_of_push_allocate_nothing()
    {
        var scenario = ClusterRig.Calm(2_000) with
        {
            Node = new GossipNodeOptions(),
            Network = new NetworkOptions(),
            Commands = [new TimedCommand(Instant.Zero, new SetValue(new(0), 7))],
        };

        Assert.Equal(0, MinAllocated(scenario, settleSeconds: 60).Bytes);
    }

    // Without exchanges of the whole state, which carry every record: these are rare and large, not part of the steady
    // state.
    [Fact]
    public void A_million_events_of_idle_swim_allocate_nothing_but_for_housekeeping()
    {
        var scenario = ClusterRig.Swim(500);
        var membership = scenario.Node.Membership with { SyncInterval = TimeSpan.Zero };

        var (bytes, seconds) = MinAllocated(
            scenario with { Node = scenario.Node with { Membership = membership } }, settleSeconds: 120);

        Assert.InRange(bytes, 0, seconds * HousekeepingBytesPerSecond);
    }

    // Lost messages cause indirect probes, suspicions, refutations and exchanges with new information.
    [Fact]
    public void A_million_events_of_swim_with_loss_and_exchanges_allocate_nothing_but_for_housekeeping()
    {
        var scenario = ClusterRig.Swim(200) with { Network = new NetworkOptions { Loss = Ratio.Percent(2) } };

        var (bytes, seconds) = MinAllocated(scenario, settleSeconds: 600);

        Assert.InRange(bytes, 0, seconds * HousekeepingBytesPerSecond);
    }

    [Fact]
    public void A_step_of_a_run_with_a_history_allocates_nothing_between_checkpoints()
    {
        var history = new RunHistory(ClusterRig.Swim(20), []);
        history.RunUntil(Instant.FromMilliseconds(5_000));

        var least = Enumerable.Range(0, 100).Min(_ =>
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            history.Step();
            return GC.GetAllocatedBytesForCurrentThread() - before;
        });

        Assert.Equal(0, least);
    }

    // The runtime also allocates while it compiles. Allocations by events would appear in every part.
    private static (long Bytes, int Seconds) MinAllocated(Scenario scenario, int settleSeconds)
    {
        const int Parts = 4;
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.FromMilliseconds(1000.0 * settleSeconds));
        var (least, most) = (long.MaxValue, 0);
        for (var part = 0; part < Parts; part++)
        {
            var (from, events) = (cluster.Now, EventsOf(cluster));
            var before = GC.GetAllocatedBytesForCurrentThread();
            while (EventsOf(cluster) - events < Events / Parts)
            {
                cluster.RunUntil(cluster.Now + TimeSpan.FromSeconds(1));
            }

            most = Math.Max(most, (int)(cluster.Now - from).TotalSeconds);

            least = Math.Min(least, GC.GetAllocatedBytesForCurrentThread() - before);
        }

        return (least, most);
    }

    private static long EventsOf(SimulatedCluster cluster) =>
        cluster.Counters.TimersFired + cluster.Counters.Delivered;
}
