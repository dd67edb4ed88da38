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
/// Pings that will be answered in time are not queued if neither node has updates to send. The run stays the same.
/// </summary>
public sealed class AnsweredPingTests
{
    private static readonly EngineOptimizations Queued = EngineOptimizations.All with { SkipAnsweredPings = false };

    [Fact]
    public void Nodes_are_in_the_same_state_as_if_all_pings_were_queued()
    {
        for (ulong number = 4_001; number <= 4_150; number++)
        {
            var scenario = RandomScenarios.Of(number);
            AssertSame(scenario with { Node = scenario.Node with { MembershipKind = MembershipKind.Swim } });
        }
    }

    [Fact]
    public void The_timeout_of_an_answered_ping_ends_with_the_life_of_its_node()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            var quick = new List<TimedCommand>();
            for (var round = 0; round < 10; round++)
            {
                var (node, start) = (new NodeId(round), Instant.FromMilliseconds(5_000 + (1_037 * round)));
                quick.Add(new(start, new KillNode(node)));
                quick.Add(new(start + TimeSpan.FromMilliseconds(50), new RestartNode(node, KeepDisk: true)));
                quick.Add(new(start + TimeSpan.FromMilliseconds(150), new PauseNode(node, TimeSpan.FromSeconds(2))));
            }

            AssertSame(ClusterRig.Swim(10, seed) with { Network = new NetworkOptions(), Commands = [.. quick] });
        }
    }

    [Fact]
    public void Long_times_without_loss_between_faults_lead_to_the_same_state()
    {
        for (ulong number = 5_001; number <= 5_150; number++)
        {
            var scenario = RandomScenarios.Of(number);
            var slower = scenario.Commands.Select(timed => timed with { At = new Instant(4 * timed.At.Microseconds) });

            AssertSame(
                scenario with { Node = GossipNodeOptions.Swim, Network = new NetworkOptions(), Commands = [.. slower] },
                [1.7, 9.003, 45, 47.1, 133.33, 300]);
        }
    }

    [Fact]
    public void A_node_that_pauses_after_an_answered_ping_still_gets_the_timeout_of_its_last_ping()
    {
        var pause = Instant.FromMilliseconds(10_000);

        AssertSame(new Scenario
        {
            Nodes = 20,
            Node = GossipNodeOptions.Swim,
            Commands = [.. Enumerable.Range(0, 20).Select(node =>
                new TimedCommand(pause, new PauseNode(new NodeId(node), TimeSpan.FromMilliseconds(700))))],
        }, [10.3, 12]);
    }

    // It takes three times the latency.
    [Fact]
    public void A_push_pull_request_that_is_on_its_way_at_a_stop_has_its_usual_number()
    {
        var latency = new LatencyOptions { Base = TimeSpan.FromMilliseconds(100), Spread = TimeSpan.Zero };
        var network = new NetworkOptions { Latency = latency };
        var scenario = new Scenario { Nodes = 30, Node = GossipNodeOptions.Swim, Network = network };

        AssertSame(scenario, [.. Enumerable.Range(1, 60).Select(stop => 5.13 * stop)]);
    }

    // Commands and restored states end the exchanges that are on their way.
    [Fact]
    public void A_copy_of_the_cluster_continues_with_the_pings_on_their_way()
    {
        var scenario = ClusterRig.Swim(12) with { Network = new NetworkOptions() };
        var (first, second) = (new SimulatedCluster(scenario), new SimulatedCluster(scenario));
        for (var millisecond = 500; millisecond < 20_000; millisecond += 333)
        {
            first.RunUntil(Instant.FromMilliseconds(millisecond));
            second.RunUntil(Instant.FromMilliseconds(millisecond));
            second.Restore(second.Save());

            Assert.Equal(Tell(first), Tell(second));
        }
    }

    private static void AssertSame(Scenario scenario, double[]? seconds = null)
    {
        var (skipped, queued) = (new SimulatedCluster(scenario), new SimulatedCluster(scenario, Queued));
        foreach (var second in seconds ?? [0.51, 7.003, 20, 33.33, 60])
        {
            skipped.RunUntil(Instant.FromMilliseconds(1_000 * second));
            queued.RunUntil(Instant.FromMilliseconds(1_000 * second));

            Assert.True(Tell(queued) == Tell(skipped), $"{second} s into {ScenarioJson.Write(scenario)}");
        }
    }

    private static string Tell(SimulatedCluster cluster)
    {
        var flights = cluster.InFlight().OrderBy(flying => flying.Flight.Id);
        var counted = cluster.Counters;
        var nodes = Enumerable.Range(0, cluster.NodeCount).Select(index => Tell(cluster.View(new NodeId(index))));
        return $"{cluster.EventCount} {counted.Sent} {counted.Bytes} {counted.Delivered} {counted.Lost} "
            + $"{counted.TimersFired} {string.Join(",", flights.Select(flying => flying.Flight))}\n"
            + string.Join("\n", nodes);
    }

    private static string Tell(NodeView node)
    {
        var membership = node.Membership!; // All scenarios here have one.
        var probe = membership.Probe;
        return $"{node.Id} {membership.Incarnation} {membership.Live} {membership.Suspects} {membership.Dead} "
            + $"{membership.Health} {membership.Rumors.Count} {membership.NextProbe} {membership.NextGossip} "
            + $"{probe?.Subject} {probe?.Sequence} {probe?.Phase} {probe?.Began}";
    }
}
