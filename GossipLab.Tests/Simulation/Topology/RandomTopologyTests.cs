using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Topology;

/// <summary>Random overlays, contacts, zones and links together with random faults.</summary>
public sealed class RandomTopologyTests
{
    private const int Scenarios = 100;

    private static readonly EngineOptimizations Off = EngineOptimizations.All with
    {
        ShareTables = false, SkipTimers = false, SkipRedundant = false,
    };

    [Fact]
    public void No_invariant_is_ever_broken() => ForEach(scenario =>
    {
        var run = new CheckedCluster(scenario);

        run.RunUntil(Instant.FromMilliseconds(30_000));

        Assert.True(run.ViolatedCheck is null, $"{run.ViolatedCheck?.Violation}\n{ScenarioJson.Write(scenario)}");
    });

    [Fact]
    public void Optimizations_of_the_engine_change_no_event() => ForEach(scenario =>
    {
        var (fast, plain) = (new TraceHash(), new TraceHash());

        new SimulatedCluster(scenario, fast).RunUntil(Instant.FromMilliseconds(60_000));
        new SimulatedCluster(scenario, Off, plain).RunUntil(Instant.FromMilliseconds(60_000));

        Assert.True(fast.Value == plain.Value, ScenarioJson.Write(scenario));
    });

    [Fact]
    public void A_run_continues_from_a_copy_as_the_original_did() => ForEach(scenario =>
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.FromMilliseconds(15_000));
        var saved = cluster.Save();
        cluster.RunUntil(Instant.FromMilliseconds(40_000));
        var (events, sent, informed) = (cluster.EventCount, cluster.Counters.Sent, cluster.Census.Informed);

        cluster.Restore(saved);
        cluster.RunUntil(Instant.FromMilliseconds(40_000));

        Assert.True((events, sent, informed) == (cluster.EventCount, cluster.Counters.Sent, cluster.Census.Informed),
            ScenarioJson.Write(scenario));
    });

    [Fact]
    public void Files_of_these_scenarios_are_read_as_they_were_written() => ForEach(scenario =>
    {
        var file = ScenarioJson.Write(scenario);

        Assert.True(ScenarioJson.TryRead(file, out var read, out var errors), string.Join('\n', errors) + file);
        Assert.Equal(file, ScenarioJson.Write(read));
    });

    private static void ForEach(Action<Scenario> test)
    {
        for (ulong number = 1; number <= Scenarios; number++)
        {
            test(Draw(number));
        }
    }

    private static Scenario Draw(ulong number)
    {
        var rng = new KeyedRandom(number, 2).Draw(DrawPurpose.Scenario, Instant.Zero);
        var scenario = RandomScenarios.Of(number);
        var (edges, contacts) = (new List<OverlayEdge>(), new List<JoinContact>());
        for (var node = 1; node < scenario.Nodes; node++)
        {
            edges.Add(new OverlayEdge(rng.Below(node), node));
            contacts.Add(new JoinContact(new(node), new(rng.Below(node))));
        }

        var kind = (OverlayKind)rng.Below((int)OverlayKind.Edges + 1);
        var isDense = kind is OverlayKind.RandomRegular or OverlayKind.SmallWorld or OverlayKind.ScaleFree;
        var loss = new Ratio((uint)rng.Below(30), 100);
        return scenario with
        {
            Node = scenario.Node with { MembershipKind = RandomScenarios.Kinds[rng.Below(3)] },
            Network = scenario.Network with
            {
                ZoneSizes = scenario.Network.Zones == 2 ? [1, 2] : [],
                ZoneLoss = scenario.Network.Zones == 2 ? [Ratio.Zero, loss, loss, Ratio.Zero] : [],
                Links = rng.Below(2) == 0 ? [] : [new SetLink(new(0), new(1), true, loss, TimeSpan.FromSeconds(0.2))],
            },
            Overlay = new OverlayOptions
            {
                Kind = isDense && scenario.Nodes < 5 ? OverlayKind.Ring : kind, Edges = edges,
            },
            Contacts = rng.Below(2) == 0 ? [] : contacts,
        };
    }
}
