using GossipLab.Analysis.Runs;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>
/// In a run without observers, a push to a node that already holds the value is only counted. Everything that can be
/// read from the cluster is the same as with observers.
/// </summary>
public sealed class UnwatchedRunTests
{
    public static TheoryData<string> Library => [.. ScenarioLibrary.All.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Library))]
    public void A_built_in_scenario_gives_the_same_result_with_and_without_observers(string name)
    {
        var scenario = ScenarioLibrary.All.Single(entry => entry.Name == name).Scenario;

        AssertSame(scenario, seconds: scenario.Nodes < 1_000 ? 30 : 6);
    }

    [Fact]
    public void Random_scenarios_give_the_same_result_with_and_without_observers()
    {
        for (ulong number = 2_001; number <= 2_150; number++)
        {
            var scenario = RandomScenarios.Of(number);
            AssertSame(scenario, seconds: 40);
            AssertSame(scenario with { Network = new NetworkOptions() }, seconds: 40);
        }
    }

    [Fact]
    public void A_redundant_push_takes_effect_if_the_node_loses_its_disk_before_it_arrives()
    {
        var scenario = ClusterRig.Calm(2) with
        {
            Network = new NetworkOptions { Latency = new LatencyOptions { Base = TimeSpan.FromMilliseconds(100) } },
            Commands =
            [
                new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 7)),
                new TimedCommand(Instant.FromMilliseconds(2_050), new KillNode(new NodeId(1))),
                new TimedCommand(Instant.FromMilliseconds(2_060), new RestartNode(new NodeId(1), KeepDisk: false)),
            ],
        };
        var cluster = new SimulatedCluster(scenario);

        cluster.RunUntil(Instant.FromMilliseconds(2_049));
        Assert.Equal(7, cluster.Node(new NodeId(1)).Store.Current.Value);
        cluster.RunUntil(Instant.FromMilliseconds(2_200));

        var store = cluster.Node(new NodeId(1)).Store;
        Assert.Equal(7, store.Current.Value);
        Assert.True(store.LearnedAt >= Instant.FromMilliseconds(2_100));
        AssertSame(scenario, seconds: 4);
    }

    [Fact]
    public void Redundant_pushes_are_listed_as_in_flight()
    {
        var scenario = ClusterRig.Calm(2) with
        {
            Network = new NetworkOptions { Latency = new LatencyOptions { Base = TimeSpan.FromMilliseconds(100) } },
            Commands = [new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 7))],
        };
        var cluster = new SimulatedCluster(scenario);

        cluster.RunUntil(Instant.FromMilliseconds(2_050));

        Assert.Equal(2, cluster.InFlight().Count(flying => flying.Flight.SentAt == Instant.FromMilliseconds(2_000)));
        Assert.Equal(2, cluster.Counters.InFlight);
        cluster.RunUntil(Instant.FromMilliseconds(2_900));
        Assert.Equal(0, cluster.Counters.InFlight);
    }

    // Gossip that tells its receiver nothing new is not queued if no observer uses the numbers of events.
    [Fact]
    public void Observers_that_use_no_event_numbers_see_the_same_beliefs()
    {
        for (ulong number = 3_001; number <= 3_060; number++)
        {
            var scenario = RandomScenarios.Of(number);
            scenario = scenario with { Node = scenario.Node with { MembershipKind = MembershipKind.Swim } };
            var (all, few) = (new BeliefCensus(static _ => true), new BeliefCensus(static _ => true));
            var numbered = new SimulatedCluster(scenario, all, new TraceHash());
            var unnumbered = new SimulatedCluster(scenario, few);
            for (var second = 5; second <= 60; second += 5)
            {
                numbered.RunUntil(Instant.FromMilliseconds(1_000 * second));
                unnumbered.RunUntil(Instant.FromMilliseconds(1_000 * second));

                Assert.True(Tell(numbered) + Tell(all) == Tell(unnumbered) + Tell(few),
                    $"{second} s into {ScenarioJson.Write(scenario)}");
            }
        }
    }

    // Prefetching begins with many nodes, or with many suspicions.
    [Theory]
    [InlineData(4_000, 2)]
    [InlineData(300, 150)]
    public void Prefetching_does_not_change_a_run(int nodes, int cutOff)
    {
        var side = Enumerable.Range(0, cutOff).Select(index => new NodeId(index));
        var scenario = ClusterRig.Swim(nodes) with
        {
            Commands = [new TimedCommand(Instant.Zero, new CreatePartition("side", [.. side]))],
        };
        var with = new SimulatedCluster(scenario);
        var without = new SimulatedCluster(scenario, EngineOptimizations.All with { Prefetch = false });

        with.RunUntil(Instant.FromMilliseconds(20_000));
        without.RunUntil(Instant.FromMilliseconds(20_000));

        Assert.Equal(Tell(without), Tell(with));
    }

    // Large clusters create their nodes in the order of their ticks.
    [Theory]
    [InlineData(TickPhase.Random, DisseminationMode.Push)]
    [InlineData(TickPhase.LockStep, DisseminationMode.Push)]
    [InlineData(TickPhase.Random, DisseminationMode.Pull)]
    public void The_order_of_nodes_in_memory_does_not_change_a_run(TickPhase phase, DisseminationMode mode)
    {
        var scenario = new Scenario
        {
            Nodes = 4_000,
            Node = new GossipNodeOptions { Dissemination = new DisseminationOptions { Phase = phase, Mode = mode } },
            Commands = [new(Instant.Zero, new SetValue(new(0), 7)), new(new(9_000_000), new KillNode(new(1)))],
        };
        var ordered = new SimulatedCluster(scenario);
        var plain = new SimulatedCluster(scenario, EngineOptimizations.All with { Prefetch = false }, new TraceHash());

        ordered.RunUntil(Instant.FromMilliseconds(20_005));
        plain.RunUntil(Instant.FromMilliseconds(20_005));

        Assert.Equal(Tell(plain), Tell(ordered));
    }

    [Fact]
    public void A_measurement_that_stops_only_at_changes_equals_one_that_looks_after_every_event()
    {
        for (ulong number = 6_001; number <= 6_150; number++)
        {
            var scenario = RandomScenarios.Of(number);
            var measured = MeasuredRun.Measure(scenario, TimeSpan.FromSeconds(60), static () => false);
            var stepped = new MeasuredRun(scenario, new TraceHash());
            Assert.NotNull(measured);

            stepped.Play(Instant.Zero + measured.Lasted, static () => true);

            Assert.True(stepped.Read(Instant.Zero + measured.Lasted) == measured, ScenarioJson.Write(scenario));
        }
    }

    private static string Tell(BeliefCensus census) => $"{census.Summarize()} {census.Suspicions} {census.Deaths} "
        + $"{census.FalseSuspicions} {census.FalseDeaths} {census.Refutations}";

    private static void AssertSame(Scenario scenario, int seconds)
    {
        var watched = new SimulatedCluster(scenario, new TraceHash());
        var unwatched = new SimulatedCluster(scenario);
        for (var second = 1; second <= seconds; second++)
        {
            var end = Instant.Zero + TimeSpan.FromSeconds(second);
            watched.RunUntil(end);
            unwatched.RunUntil(end);

            Assert.True(Tell(watched) == Tell(unwatched), $"{second} s into {ScenarioJson.Write(scenario)}");
        }
    }

    private static string Tell(SimulatedCluster cluster)
    {
        var counted = cluster.Counters;
        var held = Enumerable.Range(0, cluster.NodeCount).Select(index => cluster.Node(new NodeId(index)).Store)
            .Select(store => $"{store.Current} from {store.LearnedFrom} at {store.LearnedAt}");
        var flights = cluster.InFlight().Select(flying => flying.Flight).OrderBy(flight => flight.Id);
        return $"{cluster.EventCount} {counted.Sent} {counted.Bytes} {string.Concat(flights)} "
            + $"{counted.Delivered} {counted.Lost} {counted.TimersFired} "
            + $"{counted.ValuesAccepted} {counted.ValuesIgnored} {cluster.Census.Informed} {string.Join(", ", held)}";
    }
}
