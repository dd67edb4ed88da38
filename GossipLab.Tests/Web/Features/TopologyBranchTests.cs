using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

/// <summary>A changed drawing goes on in a branch of the run, if commands can express the change.</summary>
public sealed class TopologyBranchTests
{
    private static readonly Scenario Two = TopologyTemplate.Even(nodes: 4, zones: 2, latencyMs: 40);
    private static readonly TopologyLink Zones = new(new TopologyItem(TopologyItemKind.ZoneLink, 0, 1));
    private static readonly TopologyLink Nodes = new(new TopologyItem(TopologyItemKind.NodeLink, 0, 1));

    [Fact]
    public void A_slow_link_between_nodes_becomes_a_command_for_each_direction()
    {
        var changes = Find(Two.WithLink(Nodes with { Latency = Milliseconds(200), Loss = Ratio.Percent(5) }));

        Assert.Equal([Link(0, 1, 200, 5), Link(1, 0, 200, 5)], changes);
    }

    [Fact]
    public void A_slower_link_between_zones_slows_all_links_between_their_nodes()
    {
        var changes = Find(Two.WithLink(Zones with { Latency = Milliseconds(100) }));

        Assert.Equal(8, changes.Count);
        Assert.Contains(Link(0, 3, 60, 0), changes);
    }

    [Fact]
    public void A_faster_link_between_zones_needs_a_new_run()
    {
        TopologyBranch.Find(Two, Two.WithLink(Zones with { Latency = Milliseconds(10) }), out var error);

        Assert.StartsWith("Links between zones can become slower", error, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_nodes_in_the_last_zone_can_be_added()
    {
        TopologyBranch.Find(Two, Two.AddNodes(zone: 0, count: 1).Scenario, out var error);

        Assert.StartsWith("Only links", error, StringComparison.Ordinal);
        Assert.Equal([new AddNode(new NodeId(0))], Find(Two.AddNodes(zone: 1, count: 1).Scenario));
    }

    [Fact]
    public void Moving_and_renaming_changes_nothing_in_the_run() =>
        Assert.Empty(Find(Two.Arrange().WithNodeName(1, "web-1")));

    private static IReadOnlyList<ClusterCommand> Find(Scenario after)
    {
        var changes = TopologyBranch.Find(Two, after, out var error);
        Assert.Null(error);
        return changes;
    }

    private static SetLink Link(int from, int to, int latencyMs, uint lossPercent) => new(
        new NodeId(from), new NodeId(to), BothWays: false, Ratio.FromDecimal(lossPercent / 100m),
        Milliseconds(latencyMs));

    private static TimeSpan Milliseconds(int number) => TimeSpan.FromMilliseconds(number);
}
