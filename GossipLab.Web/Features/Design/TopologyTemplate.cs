using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>A cluster to start from.</summary>
/// <param name="Title">The title in the menu.</param>
/// <param name="Text">What the cluster shows, in one sentence.</param>
/// <param name="Scenario">The scenario.</param>
public sealed record TopologyTemplate(string Title, string Text, Scenario Scenario)
{
    /// <summary>All templates. The first one is drawn when the page opens.</summary>
    public static IReadOnlyList<TopologyTemplate> All { get; } =
    [
        new(DesignText.TwoCenters, DesignText.TwoCentersText, TwoDataCenters()),
        new(DesignText.ThreeRegions, DesignText.ThreeRegionsText, Find("three-regions")),
        new(DesignText.DeadRack, DesignText.DeadRackText, DeadRack()),
        new(DesignText.Hub, DesignText.HubText, HubAndSpoke()),
        new(DesignText.Hospital, DesignText.HospitalText, Hospital()),
        new(DesignText.Containers, DesignText.ContainersText, Find("article")),
        new(DesignText.Large, DesignText.LargeText, LargeZones()),
        new(DesignText.Single, DesignText.SingleText, Create("my-cluster", Even(1, 1, 0))),
    ];

    /// <summary>Returns a network with equal zones that are connected to each other.</summary>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="zones">The number of zones; at most the number of nodes.</param>
    /// <param name="latencyMs">The latency between two zones.</param>
    public static Scenario Even(int nodes, int zones, int latencyMs) => new()
    {
        Nodes = nodes,
        Network = WithLatencies(
            [.. Enumerable.Range(0, zones).Select(zone => (DesignText.ZoneName(zone + 1),
                (int)((zone + 1L) * nodes / zones - (long)zone * nodes / zones)))],
            (_, _) => latencyMs),
    };

    private static Scenario TwoDataCenters()
    {
        var scenario = Create("two-data-centers", new Scenario
        {
            Nodes = 10,
            Network = WithLatencies([("Frankfurt", 5), ("Virginia", 5)], (_, _) => 45),
        });
        return new FaultPlan(PlannedFault.Kill, [new NodeId(2)], At(5)).AddTo(
            new FaultPlan(PlannedFault.SetValue, [new NodeId(0)], At(1)).AddTo(scenario));
    }

    private static Scenario DeadRack()
    {
        var scenario = Create("dead-rack", new Scenario
        {
            Nodes = 16,
            Network = WithLatencies([("Rack 1", 4), ("Rack 2", 4), ("Rack 3", 4), ("Rack 4", 4)], (_, _) => 0),
        });
        return new FaultPlan(PlannedFault.Kill, [.. Enumerable.Range(4, 4).Select(node => new NodeId(node))], At(5))
            .AddTo(scenario);
    }

    private static Scenario HubAndSpoke()
    {
        var scenario = Create("hub-and-spoke", new Scenario
        {
            Nodes = 13,
            Network = WithLatencies(
                [("Head office", 1), ("Office 1", 3), ("Office 2", 3), ("Office 3", 3), ("Office 4", 3)],
                (from, to) => from == 0 || to == 0 ? 15 : 0),
        });
        var star = InMiddle(scenario) with { Overlay = new OverlayOptions { Kind = OverlayKind.Star } };
        return new FaultPlan(PlannedFault.Kill, [new NodeId(5)], At(5)).AddTo(
            new FaultPlan(PlannedFault.SetValue, [new NodeId(1)], At(1)).AddTo(star));
    }

    // Moves the first zone between the other four, so that no link crosses a zone.
    private static Scenario InMiddle(Scenario scenario)
    {
        (int X, int Y)[] corners = [(300, 190), (0, 0), (600, 0), (0, 400), (600, 400)];
        var draft = new TopologyDraft(scenario);
        foreach (var (zone, corner) in draft.Zones.Zip(corners))
        {
            TopologyLayout.MoveTo(zone, corner.X, corner.Y);
        }

        return draft.ToScenario();
    }

    private static Scenario Hospital()
    {
        var scenario = Create("hospital", new Scenario
        {
            Nodes = 43,
            Network = WithLatencies([("Data center", 3), ("Wards", 40)], (_, _) => 12) with
            {
                Latency = new LatencyOptions
                {
                    Base = TimeSpan.FromMilliseconds(12),
                    Spread = TimeSpan.FromMilliseconds(20),
                },
                Loss = Ratio.Percent(1),
            },
        });
        return new FaultPlan(PlannedFault.Kill, [new NodeId(20)], At(5)).AddTo(scenario);
    }

    private static Scenario LargeZones() => new FaultPlan(PlannedFault.Kill, [new NodeId(0)], At(5)).AddTo(
        Create("large-zones", Even(900, 3, 40)));

    private static Scenario Find(string name) => ScenarioLibrary.Find(name)!.Scenario; // A built-in scenario.

    /// <summary>Returns a scenario with SWIM membership and a fixed seed.</summary>
    internal static Scenario Create(string name, Scenario scenario) => scenario with
    {
        Name = name,
        Seed = 7,
        Node = GossipNodeOptions.Swim,
    };

    private static Instant At(double seconds) => Instant.FromMilliseconds(seconds * 1_000);

    /// <summary>Returns a network in which each pair of zones has a latency.</summary>
    internal static NetworkOptions WithLatencies(
        (string Name, int Nodes)[] zones, Func<int, int, int> latencyMs) => new()
    {
        Latency = new LatencyOptions
        {
            Base = TimeSpan.FromMilliseconds(1),
            Spread = TimeSpan.FromMilliseconds(2),
        },
        Zones = zones.Length,
        ZoneSizes = [.. zones.Select(zone => zone.Nodes)],
        ZoneNames = [.. zones.Select(zone => zone.Name)],
        ZoneLatency = Table(zones.Length, latencyMs),
    };

    private static IReadOnlyList<TimeSpan> Table(int zones, Func<int, int, int> latencyMs)
    {
        var values = new TimeSpan[zones * zones];
        for (var place = 0; place < values.Length; place++)
        {
            var from = place / zones;
            var to = place % zones;
            values[place] = TimeSpan.FromMilliseconds(from == to ? 0 : latencyMs(from, to));
        }

        return TopologyLinks.Compact(values);
    }
}
