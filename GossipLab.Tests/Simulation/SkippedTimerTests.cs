using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>Skipping timers that would do nothing does not change a run.</summary>
public sealed class SkippedTimerTests
{
    public static TheoryData<string> Library => [.. ScenarioLibrary.All.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Library))]
    public void Skipping_timers_changes_no_event_or_cause_of_a_built_in_scenario(string name)
    {
        var scenario = ScenarioLibrary.All.Single(entry => entry.Name == name).Scenario;

        AssertSameEitherWay(scenario, seconds: scenario.Nodes < 1_000 ? 30 : 6);
    }

    [Fact]
    public void Skipping_timers_changes_no_event_or_cause_of_random_scenarios()
    {
        for (ulong number = 1; number <= 150; number++)
        {
            AssertSameEitherWay(RandomScenarios.Of(number), seconds: 40);
        }
    }

    private static readonly EngineOptimizations Firing = EngineOptimizations.All with { SkipTimers = false };

    [Fact]
    public void A_node_with_nothing_to_send_handles_no_timers()
    {
        var cluster = new SimulatedCluster(ClusterRig.Calm(10) with { Node = new GossipNodeOptions() });

        cluster.RunUntil(Instant.FromMilliseconds(20_000));

        Assert.Equal((0, 100), (cluster.Counters.TimersFired, cluster.Counters.TimersSkipped));
    }

    [Fact]
    public void The_timeout_of_an_answered_probe_is_skipped()
    {
        var cluster = new SimulatedCluster(ClusterRig.Swim(10));
        var all = new SimulatedCluster(ClusterRig.Swim(10), Firing);

        cluster.RunUntil(Instant.FromMilliseconds(20_500));
        all.RunUntil(Instant.FromMilliseconds(20_500));

        var probes = cluster.Counters.SentOf(MessageKind.Ping);
        Assert.InRange(cluster.Counters.TimersSkipped, probes - 10, probes + 100);
        Assert.Equal(all.Counters.TimersFired, cluster.Counters.TimersFired + cluster.Counters.TimersSkipped);
    }

    // Each node suspects the 40 nodes on the other side of the partition. Most suspicions are shortened twice, but
    // their first timers keep running.
    [Fact]
    public void Timers_of_ended_suspicions_are_dropped_without_changing_the_run()
    {
        var partition = new CreatePartition("half", [.. Enumerable.Range(0, 40).Select(index => new NodeId(index))]);
        var scenario =
            ClusterRig.Swim(80) with { Commands = [new TimedCommand(Instant.FromMilliseconds(500), partition)] };
        var (cluster, all) = (new SimulatedCluster(scenario), new SimulatedCluster(scenario, Firing));

        cluster.RunUntil(Instant.FromMilliseconds(30_000));
        all.RunUntil(Instant.FromMilliseconds(30_000));

        all.Restore(all.Save());
        cluster.Restore(cluster.Save());
        Assert.True(TimersInWheel(all) > 2 * TimersInWheel(cluster));
        AssertSameEitherWay(scenario, seconds: 60);
    }

    private static void AssertSameEitherWay(Scenario scenario, int seconds)
    {
        var (skipped, fired) = (new StampHash(), new StampHash());
        var (first, second) = (new TraceHash(), new TraceHash());
        var end = Instant.FromMilliseconds(1000.0 * seconds);
        new SimulatedCluster(scenario, EngineOptimizations.All, first, skipped).RunUntil(end);
        new SimulatedCluster(scenario, Firing, second, fired).RunUntil(end);

        Assert.Equal(second.ToString(), first.ToString());
        Assert.Equal(fired.Value, skipped.Value);
    }

    /// <summary>Computes a hash of the causes and times of all events.</summary>
    private sealed class StampHash : IMessageObserver
    {
        public ulong Value { get; private set; }

        public void OnCommand(in TraceStamp stamp, ClusterCommand command) => Mix(stamp);

        public void OnSent(in TraceStamp stamp, in Flight flight, in Message message) =>
            Mix(stamp);

        public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
            Mix(stamp);

        public void OnLost(
            in TraceStamp stamp, in Flight flight, in Message message, LossReason reason,
            Instant lostAt) => Mix(stamp);

        public void OnReported(in TraceStamp stamp, in NodeEvent what) => Mix(stamp);

        private void Mix(in TraceStamp stamp)
        {
            Value = KeyedRandom.Mix(
                Value ^ (ulong)stamp.Cause ^ (ulong)stamp.CauseKind << 56 ^ (ulong)stamp.Timer << 60);
            Value = KeyedRandom.Mix(Value + (ulong)stamp.At.Microseconds);
        }
    }

    private static int TimersInWheel(SimulatedCluster cluster) =>
        cluster.Queue.Wheel.Waiting().Count(waiting => !waiting.IsMessage);
}
