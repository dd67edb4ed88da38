using Blazor.Diagrams;
using Blazor.Diagrams.Core.Anchors;
using Blazor.Diagrams.Core.Behaviors;
using Blazor.Diagrams.Core.Models.Base;
using Blazor.Diagrams.Core.PathGenerators;
using Blazor.Diagrams.Options;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// Shows the scenario of an editor as a diagram, and turns what the visitor does with the pointer into changes of the
/// scenario.
/// </summary>
internal sealed class DiagramBoard : IDisposable
{
    private const double MaxZoom = 1.25;
    private const double ZoomStep = 1.25;
    private const int EdgeOrder = 1_000;
    private const int LinkOrder = 2_000;
    private const int FirstNodeOrder = 3_000;

    private readonly TopologyEditor _editor;
    private readonly Dictionary<TopologyItem, DiagramItem> _items = [];
    private readonly Dictionary<TopologyItem, DiagramLink> _links = [];
    private int _linkNumber;
    private bool _isDragging;
    private Scenario? _shown;
    private IReadOnlyList<TopologyProblem>? _marked;
    private TopologyPicture _picture = null!; // Set by the first call of Show.

    /// <summary>Creates the diagram of an editor.</summary>
    public DiagramBoard(TopologyEditor editor)
    {
        _editor = editor;
        var options = new BlazorDiagramOptions { GridSize = TopologyLayout.Grid };
        options.Zoom.Inverse = true;
        options.Zoom.Minimum = 0.1;
        options.Links.DefaultPathGenerator = new StraightPathGenerator();
        options.Links.Factory = (_, source, target) => BeginLink((DiagramItem)source, target);
        Diagram = new BlazorDiagram(options);
        Diagram.UnregisterBehavior<KeyboardShortcutsBehavior>();
        Diagram.RegisterComponent<DiagramItem, ItemShape>();
        Diagram.RegisterComponent<DiagramLink, LinkShape>();
        Diagram.PointerDown += (_, _) => ReadSelection();
        Diagram.PointerUp += (_, _) => Commit();
        Diagram.ContainerChanged += FitOnce;
        _editor.Changed += OnChanged;
        Show();
    }

    /// <summary>The diagram for the canvas component.</summary>
    public BlazorDiagram Diagram { get; }

    /// <summary>Called when the visitor connects two items that cannot be connected.</summary>
    public Action? Rejected { get; set; }

    /// <inheritdoc/>
    public void Dispose() => _editor.Changed -= OnChanged;

    /// <summary>Shows everything in the middle of the canvas.</summary>
    public void Fit()
    {
        if (Diagram.Container is not { Width: > 0, Height: > 0 } container)
        {
            return;
        }

        var area = _picture.Bounds;
        Diagram.SetZoom(Math.Min(MaxZoom, Math.Min(container.Width / area.Width, container.Height / area.Height)));
        Diagram.SetPan(
            container.Width / 2 - (area.X + area.Width / 2.0) * Diagram.Zoom,
            container.Height / 2 - (area.Y + area.Height / 2.0) * Diagram.Zoom);
    }

    /// <summary>Enlarges the picture around its middle, or makes it smaller.</summary>
    public void Zoom(bool isLarger)
    {
        if (Diagram.Container is not { } container)
        {
            return;
        }

        var before = Diagram.Zoom;
        Diagram.SetZoom(Math.Clamp(isLarger ? before * ZoomStep : before / ZoomStep, 0.1, 2));
        var change = Diagram.Zoom / before;
        Diagram.SetPan(
            container.Width / 2 - (container.Width / 2 - Diagram.Pan.X) * change,
            container.Height / 2 - (container.Height / 2 - Diagram.Pan.Y) * change);
    }

    /// <summary>Returns the place of a zone or node in the drawing; null if it is not drawn.</summary>
    public DrawnZone? FindArea(TopologyItem item) => _items.GetValueOrDefault(item)?.Area;

    /// <summary>Returns the node at a point of the drawing, or else the zone, or null.</summary>
    public TopologyItem? FindAt(DrawnNode point) =>
        _picture.Boxes.FindLast(box => TopologyLayout.Contains(box.Area, point))?.Item;

    /// <summary>Applies a change by the pointer. The picture stays where the visitor works on it.</summary>
    public void ApplyDrag(TopologyChange change)
    {
        _isDragging = true;
        _editor.Apply(change);
        _isDragging = false;
    }

    private void OnChanged(object? sender, EventArgs change) => Show();

    // Draws the current version of the scenario and its selection.
    private void Show()
    {
        var before = _shown is null ? default : _picture.Bounds;
        if (!ReferenceEquals(_shown, _editor.Scenario) || !ReferenceEquals(_marked, _editor.Problems))
        {
            _shown = _editor.Scenario;
            _marked = _editor.Problems;
            _picture = new TopologyPicture(_shown, _marked);
        }

        var selected = _editor.Selected.ToHashSet();
        ItemLook LookOf(TopologyItem item) => (selected.Contains(item) ? ItemLook.Selected : ItemLook.None)
            | _picture.LookOf(item);

        Diagram.SuspendRefresh = true;
        try
        {
            Remove(_items, _picture.Boxes.Select(box => box.Item), item => Diagram.Nodes.Remove(item));
            Remove(_links, _picture.Links.Select(line => line.Item), link => Diagram.Links.Remove(link));
            _picture.Boxes.ForEach(box => Draw(box, LookOf(box.Item)));
            FillZones();
            _picture.Links.ForEach(line => Draw(line, LookOf(line.Item)));
            Diagram.RefreshOrders(refresh: false);
        }
        finally
        {
            Diagram.SuspendRefresh = false;
        }

        if (!_isDragging && _picture.Bounds != before)
        {
            Fit(); // Another template, a new zone, or an undone change.
        }

        Diagram.Refresh();
    }

    private static void Remove<T>(
        Dictionary<TopologyItem, T> models, IEnumerable<TopologyItem> items, Action<T> remove)
        where T : SelectableModel
    {
        foreach (var gone in models.Keys.Except(items).ToList())
        {
            remove(models[gone]);
            models.Remove(gone);
        }
    }

    private void Draw(DrawnBox box, ItemLook look)
    {
        if (!_items.TryGetValue(box.Item, out var model))
        {
            model = new DiagramItem(box.Item)
            {
                Order = box.Item.Kind == TopologyItemKind.Zone ? box.Item.Index + 1 : FirstNodeOrder + box.Item.Index,
            };
            _items.Add(box.Item, model);
            Diagram.Nodes.Add(model);
        }

        var shape = box.Draw(look);
        if (model.Area != box.Area || model.Markup != shape)
        {
            model.Area = box.Area;
            model.Markup = shape;
            model.Refresh();
            model.RefreshLinks();
        }

        Select(model, look);
    }

    private void Draw(DrawnLine line, ItemLook look)
    {
        if (!_links.TryGetValue(line.Item, out var model))
        {
            var target = new ShapeIntersectionAnchor(_items[line.Item.Target]);
            model = new DiagramLink(_linkNumber++, _items[line.Item.Source], target)
            {
                Order = line.Label is null ? EdgeOrder : LinkOrder,
            };
            _links.Add(line.Item, model);
            Diagram.Links.Add(model);
        }

        if (model.Line != line || model.Look != look)
        {
            model.Line = line;
            model.Look = look;
            model.Refresh();
        }

        Select(model, look);
    }

    private void Select(SelectableModel model, ItemLook look)
    {
        if (look.HasFlag(ItemLook.Selected))
        {
            Diagram.SelectModel(model, unselectOthers: false);
        }
        else
        {
            Diagram.UnselectModel(model);
        }
    }

    private void FillZones()
    {
        var scenario = _editor.Scenario;
        foreach (var zone in _items.Values)
        {
            zone.Content.Clear();
        }

        foreach (var node in _items.Values.Where(model => model.Item.Kind == TopologyItemKind.Node))
        {
            _items[TopologyItem.Zone(scenario.Network.ZoneOf(node.Item.Index, scenario.Nodes))].Content.Add(node);
        }
    }

    private DiagramLink BeginLink(DiagramItem source, Anchor target)
    {
        var link = new DiagramLink(_linkNumber++, source, target) { Order = LinkOrder };
        link.TargetAttached += _ => EndLink(link);
        return link;
    }

    private void EndLink(DiagramLink link)
    {
        Diagram.Links.Remove(link);
        var from = ((DiagramItem)link.Source.Model!).Item;
        var to = ((DiagramItem)link.Target.Model!).Item;
        var scenario = _editor.Scenario;
        if (from.Kind == TopologyItemKind.Zone && to.Kind == TopologyItemKind.Node)
        {
            to = TopologyItem.Zone(scenario.Network.ZoneOf(to.Index, scenario.Nodes)); // The nodes cover their zone.
        }

        if (scenario.Connect(from, to) is { } connected)
        {
            ApplyDrag(connected);
        }
        else if (from != to)
        {
            Rejected?.Invoke();
        }
    }

    private void ReadSelection() => _editor.Select([
        .. _items.Values.Where(item => item.Selected).Select(item => item.Item),
        .. _links.Where(pair => pair.Value.Selected).Select(pair => pair.Key),
    ]);

    // After a drag, the positions in the diagram are new.
    private void Commit()
    {
        var moved = _picture.Boxes
            .Where(box => _items.TryGetValue(box.Item, out var model) && model.Area != box.Area)
            .ToDictionary(box => box.Item, box => PlaceOf(_items[box.Item]));
        if (moved.Count == 0)
        {
            ReadSelection(); // A frame can have selected items.
            return;
        }

        ApplyDrag(_editor.Scenario.Move(_editor.Selected, moved));
    }

    private static DrawnNode PlaceOf(DiagramItem model) => model.Item.Kind == TopologyItemKind.Zone
        ? new DrawnNode(model.Area.X, model.Area.Y) : TopologyShapes.PointOf(model.Area);

    private void FitOnce()
    {
        if (Diagram.Container is { Width: > 0 })
        {
            Diagram.ContainerChanged -= FitOnce;
            Fit();
        }
    }
}
