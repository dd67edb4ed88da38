using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>The scenario determines the run: the same scenario gives the same events with any observers.</summary>
public sealed class DeterminismTests
{
    private static readonly Instant End = Instant.FromMilliseconds(20_000);

    [Fact]
    public void The_same_scenario_gives_the_same_events()
    {
        for (ulong number = 1; number <= 40; number++)
        {
            Assert.Equal(HashOf(RandomScenarios.Of(number)), HashOf(RandomScenarios.Of(number)));
        }
    }

    [Fact]
    public void Another_seed_gives_other_events()
    {
        var scenario = ClusterRig.Swim(16);

        Assert.NotEqual(HashOf(scenario), HashOf(scenario with { Seed = 2 }));
    }

    [Fact]
    public void Observers_change_nothing()
    {
        for (ulong number = 1; number <= 20; number++)
        {
            var scenario = RandomScenarios.Of(number);
            var hash = new TraceHash();
            var running = new BeliefCensus(_ => true);

            new CheckedCluster(scenario, new Trace(capacity: 10), hash, running, new Trace()).RunUntil(End);

            Assert.Equal(HashOf(scenario), hash.ToString());
        }
    }

    [Fact]
    public void Reading_a_cluster_changes_nothing()
    {
        var scenario = ClusterRig.Swim(8) with { Commands = RandomScenarios.Of(5).Commands };
        var hash = new TraceHash();
        var cluster = new SimulatedCluster(scenario with { Nodes = 20 }, hash);
        for (var at = 0; at <= 20_000; at += 37)
        {
            cluster.RunUntil(Instant.FromMilliseconds(at));
            _ = cluster.InFlight().Count();
            _ = cluster.View(new NodeId(at % cluster.NodeCount));
            _ = cluster.ErrorOf(new KillNode(new NodeId(1)));
            _ = cluster.Scenario;
        }

        cluster.RunUntil(End);
        Assert.Equal(HashOf(scenario with { Nodes = 20 }), hash.ToString());
    }

    [Fact]
    public void Small_steps_give_the_same_run_as_one_large_step()
    {
        var scenario = RandomScenarios.Of(8);
        var hash = new TraceHash();
        var cluster = new SimulatedCluster(scenario, hash);
        while (cluster.Now < End)
        {
            var next = cluster.Now + TimeSpan.FromMilliseconds(7.001);
            cluster.RunUntil(next < End ? next : End, budget: 3);
        }

        cluster.RunUntil(End);
        Assert.Equal(HashOf(scenario), hash.ToString());
    }

    [Fact]
    public void Commands_posted_live_give_the_same_run_as_the_scenario()
    {
        var hash = new TraceHash();
        var live = new SimulatedCluster(ClusterRig.Swim(20), hash);
        foreach (var timed in RandomScenarios.Of(9).Commands.TakeWhile(timed => timed.At < End))
        {
            live.RunUntil(timed.At);
            live.Post(timed.Command);
        }

        live.RunUntil(End);
        Assert.Equal(hash.ToString(), HashOf(live.Scenario));
        Assert.NotEmpty(live.Scenario.Commands);
    }

    [Fact]
    public void An_additional_node_does_not_change_the_draws_of_the_others()
    {
        var few = Draws(ClusterRig.Calm(8) with { Node = new(), Network = new NetworkOptions() });
        var more = Draws(ClusterRig.Calm(9) with { Node = new(), Network = new NetworkOptions() });

        // The ticks of a node do not depend on other nodes. Its choice of peers depends on the number of nodes.
        Assert.Equal(few, more.Where(tick => tick.Node < 8));
    }

    [Fact]
    public void An_additional_message_does_not_change_what_happens_to_others()
    {
        // A second set at a distant node adds messages. The messages that both runs have in common take the same time.
        var scenario = ClusterRig.Calm(12) with { Network = new NetworkOptions { Loss = Ratio.Percent(30) } };
        var alone = new ClusterRig(scenario).Post(new SetValue(new(0), 7)).RunUntil(6);
        var beside = new ClusterRig(scenario).Post(new SetValue(new(0), 7), new SetValue(new(6), 5)).RunUntil(6);

        var fates = Fates(beside).ToDictionary(fate => fate.Key, fate => fate.DueAt);
        var shared = Fates(alone).Where(fate => fates.ContainsKey(fate.Key)).ToArray();
        Assert.True(shared.Length > 10, $"only {shared.Length} messages are in both runs");
        Assert.All(shared, fate => Assert.Equal(fate.DueAt, fates[fate.Key]));
    }

    private static IEnumerable<((NodeId From, NodeId To, Instant SentAt) Key, Instant DueAt)> Fates(ClusterRig rig) =>
        rig.Sent(MessageKind.Push).Select(sent => sent.Flight)
            .Select(flight => ((flight.From, flight.To, flight.SentAt), flight.DueAt));

    private static (int Node, Instant At)[] Draws(Scenario scenario)
    {
        var spread = scenario.Node.Dissemination with { PushUnwritten = true };
        var rig = new ClusterRig(scenario with { Node = scenario.Node with { Dissemination = spread } }).RunUntil(10);
        var pushes = rig.Sent(MessageKind.Push).Select(sent => (sent.Flight.From.Index, sent.Stamp.At));
        return [.. pushes.Distinct().Order()];
    }

    private static string HashOf(Scenario scenario)
    {
        var hash = new TraceHash();
        new SimulatedCluster(scenario, hash).RunUntil(End);
        return hash.ToString();
    }
}
