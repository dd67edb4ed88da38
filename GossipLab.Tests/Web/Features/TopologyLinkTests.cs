using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class TopologyLinkTests
{
    private static readonly Scenario Apart = TopologyTemplate.Even(nodes: 6, zones: 3, latencyMs: 0);

    [Fact]
    public void Two_zones_are_connected_with_40_ms_in_both_directions()
    {
        var connected = Apart.Connect(TopologyItem.Zone(2), TopologyItem.Zone(0))!;

        var link = Assert.Single(TopologyLinks.Of(connected.Scenario));
        Assert.Equal(connected.Selected, [link.Item]);
        Assert.Equal(TimeSpan.FromMilliseconds(40), link.Latency);
        Assert.Equal(TimeSpan.FromMilliseconds(40), connected.Scenario.Network.ZoneLatency[2]);
        Assert.Equal(TimeSpan.FromMilliseconds(40), connected.Scenario.Network.ZoneLatency[6]);
    }

    [Fact]
    public void Connecting_again_selects_the_existing_link()
    {
        var once = Apart.Connect(TopologyItem.Node(0), TopologyItem.Node(4))!;

        var twice = once.Scenario.Connect(TopologyItem.Node(4), TopologyItem.Node(0))!;

        Assert.Same(once.Scenario, twice.Scenario);
        Assert.Equal(once.Selected, twice.Selected);
    }

    [Fact]
    public void A_node_cannot_be_connected_to_a_zone_or_to_itself()
    {
        Assert.Null(Apart.Connect(TopologyItem.Node(0), TopologyItem.Zone(1)));
        Assert.Null(Apart.Connect(TopologyItem.Zone(1), TopologyItem.Zone(1)));
    }

    [Theory]
    [InlineData(TopologyItemKind.ZoneLink)]
    [InlineData(TopologyItemKind.NodeLink)]
    public void A_link_can_lose_messages_in_one_direction(TopologyItemKind kind)
    {
        var link = new TopologyLink(new TopologyItem(kind, 0, 1))
        {
            Latency = TimeSpan.FromMilliseconds(12.5),
            Loss = Ratio.Percent(3),
        };
        var both = Apart.WithLink(link);

        var changed = both.WithLink(link with { BothWays = false });

        Assert.Equal([link with { BothWays = false }], TopologyLinks.Of(changed));
        Assert.Equal([link], TopologyLinks.Of(changed.WithLink(link)));
    }

    [Theory]
    [InlineData(TopologyItemKind.Zone)]
    [InlineData(TopologyItemKind.Node)]
    public void A_deleted_link_leaves_the_network_as_it_was(TopologyItemKind kind)
    {
        var connected = Apart.Connect(new TopologyItem(kind, 0), new TopologyItem(kind, 1))!;

        var deleted = connected.Scenario.Without(connected.Selected);

        Assert.Equal(ScenarioJson.Write(Apart), ScenarioJson.Write(deleted));
    }

    [Fact]
    public void Edges_can_be_added_to_a_ring_overlay()
    {
        var ring = OverlayEdges.Keep(Apart);

        var crossed = ring.Connect(TopologyItem.Node(3), TopologyItem.Node(0))!;

        Assert.Equal(6, ring.Overlay.Edges.Count);
        Assert.Contains(new OverlayEdge(0, 3), crossed.Scenario.Overlay.Edges);
        Assert.Equal(6, crossed.Scenario.Without(crossed.Selected).Overlay.Edges.Count);
    }
}
