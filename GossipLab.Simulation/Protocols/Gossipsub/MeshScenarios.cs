using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using static GossipLab.Simulation.Scenarios.TimedCommand;

namespace GossipLab.Simulation.Protocols.Gossipsub;

/// <summary>The built-in scenarios with the mesh of gossipsub.</summary>
internal static class MeshScenarios
{
    private static readonly NodeId Author = new(0);

    public static IReadOnlyList<LibraryScenario> Create() => [Hundred(), LargeMessage()];

    private static LibraryScenario Hundred() => new()
    {
        Title = "Broadcast: a mesh of 100",
        Description = "Each node floods about 7 of its 20 links, and a message reaches all that run just after 30 "
            + "nodes are killed.",
        Scenario = Of("mesh-100", nodes: 100, peers: 20) with
        {
            Commands =
            [
                AtSecond(2, new SetValue(Author, 1)),
                .. Enumerable.Range(70, 30).Select(node => AtSecond(3, new KillNode(new NodeId(node)))),
                AtSecond(3.2, new SetValue(Author, 2)),
            ],
        },
    };

    private static LibraryScenario LargeMessage()
    {
        const int Bytes = 128 * 1024;
        var scenario = Of("mesh-large-message", nodes: 50, peers: 45);

        // The setting is for the messages that a visitor sends.
        var node = BroadcastSettings.MessageBytes.With(scenario.Node, Bytes);
        return new()
        {
            Title = "Broadcast: a large message",
            Description = "With flood publishing and 20 Mbit/s, n0 sends 128 KiB to 45 peers at once, and all of "
                + "them wait more than 2 s.",
            Scenario = scenario with
            {
                Node = MeshProtocol.FloodPublish.With(MeshProtocol.SendsDontWant.With(node, true), true),
                Network = new NetworkOptions { UplinkKbit = 20_000 },
                Commands = [AtSecond(2, new SetValue(Author, 1) { Bytes = Bytes })],
            },
        };
    }

    private static Scenario Of(string name, int nodes, int peers) => new()
    {
        Name = name,
        Nodes = nodes,
        Node = new GossipNodeOptions { Payload = MeshProtocol.Definition },
        Overlay = new OverlayOptions { Kind = OverlayKind.RandomRegular, Degree = peers },
    };
}
