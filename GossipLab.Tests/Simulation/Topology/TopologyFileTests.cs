using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Tests.Simulation.Topology;

/// <summary>Zones, links, overlay, contacts and layout in scenario files.</summary>
public sealed class TopologyFileTests
{
    private static readonly Scenario Drawn = new()
    {
        Name = "three-regions",
        Nodes = 6,
        Network = new NetworkOptions
        {
            Zones = 3,
            ZoneSizes = [1, 2, 3],
            ZoneNames = ["Frankfurt", "\"Zürich\" \\ 2", "Tokyo"],
            ZoneLatency = [.. Enumerable.Range(0, 9).Select(place => TimeSpan.FromMilliseconds(place))],
            ZoneLoss = [.. Enumerable.Range(0, 9).Select(place => new Ratio((uint)place, 9))],
            Links =
            [
                new SetLink(new(0), new(5), BothWays: false, Ratio.Percent(10), TimeSpan.FromMilliseconds(200)),
                new SetLink(new(1), new(2), BothWays: true, null, TimeSpan.FromMilliseconds(5)),
            ],
        },
        Overlay = new OverlayOptions
        {
            Kind = OverlayKind.Edges, Edges = [new(0, 1), new(1, 2), new(2, 3), new(3, 4), new(4, 5)],
        },
        Contacts = [new(new(1), new(0)), new(new(2), new(0))],
        Layout = new DrawnLayout { Nodes = [new(-120, 80), new(200, 80)], Zones = [new(0, -5, 400, 300)] },
    };

    [Fact]
    public void A_file_describes_the_topology_in_short_lists() => Assert.Contains(
        """
            "loss": 0,
            "zones": 3,
            "zoneLatencyMs": [0, 1, 2, 3, 4, 5, 6, 7, 8],
            "zoneLoss": [0, "1/9", "2/9", "1/3", "4/9", "5/9", "2/3", "7/9", "8/9"],
            "zoneSizes": [1, 2, 3],
            "zoneNames": ["Frankfurt", "\"Zürich\" \\ 2", "Tokyo"],
            "links": [
              { "from": 0, "to": 5, "bothWays": false, "loss": 0.1, "extraLatencyMs": 200 },
              { "from": 1, "to": 2, "bothWays": true, "extraLatencyMs": 5 }
            ]
          },
          "overlay": {
            "kind": "edges",
            "edges": [[0, 1], [1, 2], [2, 3], [3, 4], [4, 5]]
          },
          "contacts": [[1, 0], [2, 0]],
          "layout": {
            "nodes": [[-120, 80], [200, 80]],
            "zones": [[0, -5, 400, 300]]
          },
          "commands": []
        """, ScenarioJson.Write(Drawn), StringComparison.Ordinal);

    [Fact]
    public void A_file_that_is_read_and_written_again_is_identical()
    {
        var file = ScenarioJson.Write(Drawn);

        Assert.True(ScenarioJson.TryRead(file, out var read, out var errors), string.Join('\n', errors));
        Assert.Equal(file, ScenarioJson.Write(read));
        Assert.Equal(Drawn.Network.Links, read.Network.Links);
        Assert.Equal(Drawn.Overlay.Edges, read.Overlay.Edges);
        Assert.Equal(Drawn.Contacts, read.Contacts);
        Assert.Equal(Drawn.Layout.Zones, read.Layout.Zones);
    }

    [Theory]
    [InlineData("\"network\": { \"links\": [{ \"from\": 0, \"to\": 16, \"bothWays\": true }] }",
        "$.network.links[0].to: there is no node 16: nodes are n0 to n15")]
    [InlineData("\"network\": { \"links\": [{ \"from\": 0, \"to\": 1, \"bothWays\": true, \"extraLatencyMs\": -1 }] }",
        "$.network.links[0].extraLatencyMs: extra latency is -1 ms, not 0 to 60000 ms")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneLatencyMs\": [0, -5, 0, 0] }",
        "$.network.zoneLatencyMs[1]: -5 ms is not in 0 to 60000 ms")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneLoss\": [0, 1.5, 0, 0] }",
        "$.network.zoneLoss[1]: 1.5 is not a chance: 0 to 1 with at most 6 decimals, or a fraction such as \"1/3\"")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneSizes\": [16] }",
        "$.network.zoneSizes: 2 zones need 2 sizes, not 1")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneSizes\": [16, 0] }",
        "$.network.zoneSizes[1]: a zone has 1 to 1000000 nodes, not 0")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneNames\": [\"a\", \"\"] }",
        "$.network.zoneNames[1]: a zone's name has 1 to 40 plain characters")]
    [InlineData("\"network\": { \"zones\": 2, \"zoneNames\": [\"a\", 2] }",
        "$.network.zoneNames[1]: 2 is not a string")]
    [InlineData("\"overlay\": { \"kind\": \"edges\" }",
        "$.overlay.edges: the overlay is not connected: no path leads from n0 to n1")]
    [InlineData("\"overlay\": { \"edges\": [[0, 1], [1, 0]] }", "$.overlay.edges[1]: n1 and n0 are connected twice")]
    [InlineData("\"overlay\": { \"edges\": [[0, 0]] }", "$.overlay.edges[0]: two nodes are needed, both are n0")]
    [InlineData("\"overlay\": { \"edges\": [[0, 99]] }",
        "$.overlay.edges[0]: there is no node 99: nodes are n0 to n15")]
    [InlineData("\"overlay\": { \"edges\": [[0, 1, 2]] }",
        "$.overlay.edges[0]: a list is not a list of 2 whole numbers")]
    [InlineData("\"overlay\": { \"kind\": \"random-regular\", \"degree\": 16 }",
        "$.overlay.degree: 16 nodes have at most 15 neighbors each, not 16")]
    [InlineData("\"overlay\": { \"kind\": \"random-regular\", \"degree\": 2 }",
        "$.overlay.degree: a random regular graph needs a degree of at least 3; with 2 neighbors each, choose a ring")]
    [InlineData("\"nodes\": 15, \"overlay\": { \"kind\": \"random-regular\", \"degree\": 5 }",
        "$.overlay.degree: 15 nodes cannot have 5 neighbors each: choose an even degree or number of nodes")]
    [InlineData("\"overlay\": { \"kind\": \"small-world\", \"degree\": 5 }",
        "$.overlay.degree: a small-world graph needs an even degree of at least 4, not 5")]
    [InlineData("\"overlay\": { \"kind\": \"scale-free\", \"degree\": 3 }",
        "$.overlay.degree: a scale-free graph needs an even degree, not 3")]
    [InlineData("\"overlay\": { \"kind\": \"ring\", \"degree\": 65 }", "$.overlay.degree: 65 is not in 2 to 64")]
    [InlineData("\"membership\": { \"kind\": \"swim\" }, \"nodes\": 3, \"contacts\": [[1, 0]]",
        "$.contacts: n2 has no contact, and no node asks it: it would stay alone")]
    [InlineData("\"membership\": { \"kind\": \"swim\" }, \"nodes\": 4, \"contacts\": [[1, 0], [2, 3]]",
        "$.contacts: n0 and n2 would never meet: no contact connects their groups")]
    [InlineData("\"contacts\": [[0, 16]]", "$.contacts[0]: there is no node 16: nodes are n0 to n15")]
    [InlineData("\"layout\": { \"nodes\": [[0, 2000000]] }", "$.layout.nodes[0]: coordinates are -1000000 to 1000000")]
    [InlineData("\"layout\": { \"zones\": [[0, 0, 0, 10]] }",
        "$.layout.zones[0]: a zone is at least 1 wide and 1 high")]
    public void An_error_says_in_words_what_is_wrong(string members, string expected)
    {
        Assert.False(ScenarioJson.TryRead($$"""{ "gossiplab": 1, {{members}} }""", out _, out var errors));

        Assert.Equal(expected, Assert.Single(errors).ToString());
    }

    [Fact]
    public void A_node_has_at_most_16_contacts()
    {
        var scenario = new Scenario
        {
            Nodes = 18,
            Node = GossipNodeOptions.Swim,
            Contacts = [.. Enumerable.Range(1, 17).Select(contact => new JoinContact(new(0), new(contact)))],
        };

        Assert.Equal("$.contacts: n0 has 17 contacts; at most 16 are allowed",
            Assert.Single(ScenarioValidator.Validate(scenario)).ToString());
    }

    [Fact]
    public void Lists_have_limits()
    {
        var others = Enumerable.Range(1, OverlayOptions.MaxEdges + 1);
        var scenario = new Scenario
        {
            Nodes = 100_002,
            Network = new NetworkOptions
            {
                Links = [.. Enumerable.Repeat(Drawn.Network.Links[0], NetworkOptions.MaxLinks + 1)],
            },
            Overlay = new OverlayOptions
            {
                Edges = [.. others.Select(node => new OverlayEdge(0, node))],
            },
            Contacts = [.. others.Select(node => new JoinContact(new(node), new(0)))],
        };

        Assert.Equal(["at most 20000 links", "at most 100000 edges", "at most 100000 contacts"],
            ScenarioValidator.Validate(scenario).Select(error => error.Problem));
    }
}
