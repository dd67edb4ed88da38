using Blazor.Diagrams.Core.Behaviors;
using Blazor.Diagrams.Core.Events;
using Blazor.Diagrams.Core.Geometry;
using Blazor.Diagrams.Core.Models.Base;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class DiagramBoardTests : IDisposable
{
    private readonly TopologyEditor _editor = new(TopologyTemplate.Even(nodes: 6, zones: 2, latencyMs: 0));
    private readonly DiagramBoard _board;

    public DiagramBoardTests()
    {
        _board = new DiagramBoard(_editor);
        _board.Diagram.SetContainer(new Rectangle(0, 0, 1_000, 800));
    }

    public void Dispose() => _board.Dispose();

    [Fact]
    public void Everything_is_visible_at_the_start()
    {
        Assert.All(_board.Diagram.Nodes, node =>
        {
            var corner = _board.Diagram.GetScreenPoint(node.Position.X, node.Position.Y);
            Assert.InRange(corner.X, 0, 1_000);
            Assert.InRange(corner.Y, 0, 800);
        });
    }

    [Fact]
    public void A_node_can_be_dragged_into_another_zone()
    {
        var target = Find("zone-1").Position;

        Drag("node-0", target.X - Find("node-0").Position.X + 20, target.Y - Find("node-0").Position.Y + 40);

        Assert.Equal([2, 4], _editor.Scenario.Network.ZoneSizes);
        Assert.Equal([TopologyItem.Node(5)], _editor.Selected);
    }

    [Fact]
    public void A_zone_and_its_selected_node_move_by_the_same_distance()
    {
        var (zone, node, other) = (Find("zone-0").Position, Find("node-0").Position, Find("node-1").Position);
        _editor.Select(TopologyItem.Zone(0), TopologyItem.Node(0));

        Drag("zone-0", 100, 50);

        Assert.Equal(zone.Add(100, 50), Find("zone-0").Position);
        Assert.Equal(node.Add(100, 50), Find("node-0").Position);
        Assert.Equal(other.Add(100, 50), Find("node-1").Position);
        Assert.True(_editor.CanUndo);
    }

    [Fact]
    public void A_line_drawn_from_zone_to_zone_becomes_a_link()
    {
        Connect("zone-0", "node-4");

        Assert.Equal([new TopologyItem(TopologyItemKind.ZoneLink, 0, 1)], _editor.Selected);
        Assert.Single(_board.Diagram.Links);
    }

    [Fact]
    public void A_line_from_a_node_to_a_zone_is_rejected()
    {
        var rejected = 0;
        _board.Rejected = () => rejected++;

        Connect("node-0", "zone-1");

        Assert.Equal(1, rejected);
        Assert.Empty(_board.Diagram.Links);
    }

    [Fact]
    public void Undo_moves_items_back()
    {
        var before = Find("zone-0").Position;
        Drag("zone-0", 40, 40);

        _editor.Undo();

        Assert.Equal(before, Find("zone-0").Position);
    }

    [Fact]
    public void Two_hundred_nodes_are_drawn_dragged_and_connected()
    {
        _editor.Apply(TopologyTemplate.Even(nodes: 200, zones: 2, latencyMs: 0));

        Drag("node-0", Find("zone-1").Position.X, 0);
        Connect("node-0", "node-199");

        Assert.Equal(200 + 2, _board.Diagram.Nodes.Count);
        Assert.Equal([99, 101], _editor.Scenario.Network.ZoneSizes);
        Assert.Single(_editor.Scenario.Network.Links);
    }

    private DiagramItem Find(string id) => _board.Diagram.Nodes.OfType<DiagramItem>().Single(item => item.Id == id);

    private void Drag(string id, double right, double down)
    {
        var zoom = _board.Diagram.Zoom;
        Model model = Find(id);
        _board.Diagram.TriggerPointerDown(model, At(10, 10));
        _board.Diagram.TriggerPointerMove(null, At(10 + right * zoom, 10 + down * zoom));
        _board.Diagram.TriggerPointerUp(model, At(10 + right * zoom, 10 + down * zoom));
    }

    private void Connect(string from, string to)
    {
        _board.Diagram.GetBehavior<DragNewLinkBehavior>()!.StartFrom(Find(from), 10, 10); // A default behavior.
        _board.Diagram.TriggerPointerMove(null, At(50, 50));
        _board.Diagram.TriggerPointerUp(Find(to), At(50, 50));
    }

    private static PointerEventArgs At(double x, double y) => new(
        x, y, Button: 0, Buttons: 1, CtrlKey: false, ShiftKey: false, AltKey: false, PointerId: 1, Width: 1, Height: 1,
        Pressure: 1, TiltX: 0, TiltY: 0, PointerType: "mouse", IsPrimary: true);
}
