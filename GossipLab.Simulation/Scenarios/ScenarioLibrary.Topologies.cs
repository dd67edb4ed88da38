using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Topology;

namespace GossipLab.Simulation.Scenarios;

/// <content>Scenarios with an overlay or with zones.</content>
public static partial class ScenarioLibrary
{
    // From Frankfurt, Virginia and Tokyo to each of them: half of usual round trips.
    private static int[] OneWayMs => [0, 45, 110, 45, 0, 75, 110, 75, 0];

    private static LibraryScenario RingOverlay() => Neighbors(
        "ring-64", OverlayKind.Ring, "A value on a ring",
        "Each of 64 nodes knows only its two neighbors, so the value needs about 60 seconds for the 32 steps to the "
            + "other side.");

    private static LibraryScenario GridOverlay() => Neighbors(
        "grid-64", OverlayKind.Grid, "A value on a grid",
        "64 nodes in 8 rows contact only the nodes beside them, and the value needs about 30 seconds from corner to "
            + "corner.");

    private static LibraryScenario RandomOverlay() => Neighbors(
        "random-64", OverlayKind.RandomRegular, "A value on a random graph",
        "Each of 64 nodes has 4 random neighbors, no more than on a grid, and the value reaches all within about 15 "
            + "seconds.");

    private static LibraryScenario ThreeRegions() => new()
    {
        Title = "Three regions",
        Description = "n9 in Tokyo crashes, while each message to another region takes 45 to 110 ms.",
        Scenario = new Scenario
        {
            Name = "three-regions",
            Seed = 21,
            Nodes = 12,
            Node = GossipNodeOptions.Swim with { Dissemination = LockStep },
            Network = Latency(1, 3) with
            {
                Zones = 3,
                ZoneNames = ["Frankfurt", "Virginia", "Tokyo"],
                ZoneLatency = [.. OneWayMs.Select(ms => TimeSpan.FromMilliseconds(ms))],
            },
            Layout = new DrawnLayout
            {
                Nodes =
                [
                    new(420, 50), new(540, 50), new(420, 160), new(540, 160),
                    new(60, 330), new(180, 330), new(60, 440), new(180, 440),
                    new(780, 330), new(900, 330), new(780, 440), new(900, 440),
                ],
                Zones = [new(360, 0, 240, 220), new(0, 280, 240, 220), new(720, 280, 240, 220)],
            },
            Commands = [At(400, new SetValue(N(0), 7)), At(8_000, new KillNode(N(9)))],
        },
    };

    private static LibraryScenario Neighbors(string name, OverlayKind kind, string title, string description) => new()
    {
        Title = title,
        Description = description,
        Scenario = new Scenario
        {
            Name = name,
            Seed = 3,
            Nodes = 64,
            Node = new GossipNodeOptions
            {
                Dissemination = LockStep with { FanOut = 1, Interval = TimeSpan.FromSeconds(1) },
            },
            Network = Latency(20, 30),
            Overlay = new OverlayOptions { Kind = kind },
            Commands = [At(400, new SetValue(N(0), 7))],
        },
        Speed = 2,
    };
}
