using GossipLab.Simulation.Topology;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class TopologyEditorTests
{
    private readonly TopologyEditor _editor = new(TopologyTemplate.Even(nodes: 6, zones: 2, latencyMs: 40).Arrange());

    [Theory]
    [InlineData(6, 6)]
    [InlineData(12_000, 0)]
    public void A_node_crashes_once_and_the_number_of_commands_is_limited(int nodes, int crashes)
    {
        var editor = new TopologyEditor(TopologyTemplate.Even(nodes, zones: 2, latencyMs: 40) with { Commands = [] });
        var crash = PaletteTool.All.Single(tool => tool.Name == "Crash");
        editor.Select(TopologyItem.Zone(0), TopologyItem.Zone(1));

        crash.Apply(editor);
        crash.Apply(editor);

        Assert.Equal(crashes, editor.Scenario.Commands.Count);
    }

    [Fact]
    public void Copied_nodes_are_pasted_into_their_zones_also_after_their_numbers_changed()
    {
        _editor.Select(TopologyItem.Node(0), TopologyItem.Node(3));

        Press("Ctrl+c", "Ctrl+v", "Ctrl+v");

        Assert.Equal([5, 5], _editor.Scenario.Network.ZoneSizes);
        Assert.Equal([TopologyItem.Node(4), TopologyItem.Node(9)], _editor.Selected);
    }

    [Fact]
    public void A_copied_zone_can_be_pasted_after_it_was_deleted()
    {
        _editor.Select(TopologyItem.Zone(1));

        Press("Ctrl+c", "Delete", "Ctrl+v", "Ctrl+v");

        Assert.Equal([3, 3, 3], _editor.Scenario.Network.ZoneSizes);
    }

    [Fact]
    public void The_nodes_of_a_duplicated_zone_keep_their_behavior()
    {
        _editor.Apply(_editor.Scenario.WithRole([1], NodeRole.Slow), [TopologyItem.Zone(0)]);

        Press("Ctrl+d");

        Assert.Equal([1, 7], NodeRoles.Of(_editor.Scenario).Keys.Order());
        Assert.Equal([TopologyItem.Zone(2)], _editor.Selected);
    }

    [Fact]
    public void Aligned_nodes_do_not_cover_each_other()
    {
        TopologyItem[] nodes = [TopologyItem.Node(0), TopologyItem.Node(1), TopologyItem.Node(2)];

        var row = _editor.Scenario.Align(nodes, isHorizontal: true).Scenario.Layout.Nodes;
        var column = _editor.Scenario.Align(nodes, isHorizontal: false).Scenario.Layout.Nodes;

        Assert.Equal([new(55, 81), new(195, 81), new DrawnNode(125, 81)], row.Take(3));
        Assert.Equal([new(78, 65), new(78, 115), new DrawnNode(78, 165)], column.Take(3));
    }

    [Fact]
    public void A_dropped_node_joins_the_zone_below_it_or_gets_a_new_one()
    {
        var changed = _editor.Scenario.AddNodeAt(new(127, 118)).Scenario.AddNodeAt(new(100, 500)).Scenario;

        Assert.Equal([4, 3, 1], changed.Network.ZoneSizes);
        Assert.Equal(new DrawnNode(125, 115), changed.Layout.Nodes[3]);
        Assert.Equal([.. _editor.Scenario.Layout.Zones, new DrawnZone(10, 440, 180, 110)], changed.Layout.Zones);
    }

    [Fact]
    public void A_name_that_would_make_the_file_unreadable_is_refused()
    {
        _editor.Rename(TopologyItem.Node(0), "web");

        Assert.Equal("Two nodes have the name web.", _editor.Rename(TopologyItem.Node(1), "web"));
        Assert.Empty(_editor.Problems);
    }

    [Fact]
    public void Escape_ends_the_drawing_of_a_partition()
    {
        _editor.IsPartitioning = true;

        Press("Escape");

        Assert.False(_editor.IsPartitioning);
    }

    [Fact]
    public void An_edge_of_a_generated_overlay_can_be_deleted()
    {
        var ring = _editor.Scenario with { Overlay = new() { Kind = OverlayKind.Ring } };
        _editor.Apply(ring, [new TopologyItem(TopologyItemKind.Edge, 0, 1)]);

        Press("Delete");

        Assert.Equal(5, OverlayEdges.Of(_editor.Scenario).Count);
    }

    private void Press(params string[] chords) =>
        Array.ForEach(chords, chord => EditorKey.All.Single(key => key.Chord == chord).Action(_editor));
}
