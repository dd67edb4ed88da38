using System.Globalization;
using System.Text;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Design;

/// <summary>Everything on the canvas: zones, nodes and links with their positions and texts.</summary>
internal sealed class TopologyPicture
{
    private const int Margin = 16;

    private static readonly (string Token, string Color)[] LightColors =
    [
        ("--surface-sunken", "#eef2f5"), ("--surface", "#ffffff"), ("--page", "#ffffff"), ("--line-strong", "#7d8894"),
        ("--line", "#d8dee4"), ("--text-secondary", "#4a5561"), ("--text", "#1b232c"), ("--accent", "#005a9c"),
        ("--error", "#8e1c07"),
    ];

    private readonly Dictionary<TopologyItem, DrawnZone> _boxes = [];
    private readonly Dictionary<TopologyItem, string> _wrong;

    /// <summary>Reads what is drawn for a scenario, and marks the items that have problems.</summary>
    public TopologyPicture(Scenario scenario, params IReadOnlyList<TopologyProblem> problems)
    {
        _wrong = problems.SelectMany(problem => problem.Items, (problem, item) => (item, problem.Mark))
            .DistinctBy(marked => marked.item).ToDictionary();
        var draft = new TopologyDraft(scenario);
        var marks = NodeMarks.Of(scenario);
        foreach (var (index, zone) in draft.Zones.Index())
        {
            var title = WithMark(TopologyItem.Zone(index), zone.Name);
            Add(TopologyItem.Zone(index), zone.Area, look => TopologyShapes.Zone(
                title, zone.Area, draft.IsDrawn ? null : DesignText.NodeCount(zone.Nodes.Count), look));
        }

        var edges = draft.IsDrawn ? OverlayEdges.Of(scenario) : [];
        var links = TopologyLinks.Of(scenario);
        foreach (var edge in edges.Where(edge => IsNode(scenario, edge.From) && IsNode(scenario, edge.To)))
        {
            Links.Add(new(new TopologyItem(TopologyItemKind.Edge, edge.From, edge.To), Label: null, IsOneWay: false));
        }

        foreach (var (node, contact) in draft.IsDrawn ? scenario.Contacts : [])
        {
            if (IsNode(scenario, node.Index) && IsNode(scenario, contact.Index))
            {
                var item = new TopologyItem(TopologyItemKind.Contact, node.Index, contact.Index);
                Links.Add(new(item, Label: null, IsOneWay: true));
            }
        }

        foreach (var link in links.Where(link => draft.IsDrawn || link.Item.Kind == TopologyItemKind.ZoneLink))
        {
            Links.Add(new(link.Item, WithMark(link.Item, LabelOf(link)), !link.BothWays));
        }

        foreach (var (index, node) in draft.IsDrawn ? draft.Nodes.Index() : [])
        {
            var mark = _wrong.GetValueOrDefault(TopologyItem.Node(index)) ?? marks.GetValueOrDefault(index);
            Add(TopologyItem.Node(index), TopologyShapes.BoxOf(node.Point),
                look => TopologyShapes.Node(scenario.NameOf(new NodeId(index)), mark, look));
        }
    }

    /// <summary>The zones, then the nodes.</summary>
    public List<DrawnBox> Boxes { get; } = [];

    /// <summary>The lines between zones and between nodes.</summary>
    public List<DrawnLine> Links { get; } = [];

    /// <summary>The smallest area that contains everything, with a margin.</summary>
    public DrawnZone Bounds
    {
        get
        {
            var left = Boxes.Min(box => box.Area.X);
            var top = Boxes.Min(box => box.Area.Y);
            var right = Boxes.Max(box => box.Area.X + box.Area.Width);
            var bottom = Boxes.Max(box => box.Area.Y + box.Area.Height);
            return new(left - Margin, top - Margin, right - left + 2 * Margin, bottom - top + 2 * Margin);
        }
    }

    /// <summary>Returns how an item is highlighted while it is not selected.</summary>
    public ItemLook LookOf(TopologyItem item) => _wrong.ContainsKey(item) ? ItemLook.Wrong : ItemLook.None;

    /// <summary>Returns the picture as an SVG element with the colors of the page.</summary>
    /// <param name="title">The title for screen readers.</param>
    public string Write(string title)
    {
        var (left, top, width, height) = Bounds;
        var text = new StringBuilder().Append(CultureInfo.InvariantCulture, $"""
            <svg xmlns="http://www.w3.org/2000/svg" role="img" aria-label="{title}" font-family="system-ui, sans-serif"
             viewBox="{left} {top} {width} {height}" width="{width}" height="{height}">
            <rect x="{left}" y="{top}" width="{width}" height="{height}" fill="var(--page)"/>
            """);
        foreach (var zone in Boxes.Where(box => box.Item.Kind == TopologyItemKind.Zone))
        {
            Append(text, zone);
        }

        foreach (var line in Links)
        {
            text.Append(TopologyShapes.Link(
                _boxes[line.Item.Source], _boxes[line.Item.Target], line, LookOf(line.Item)));
        }

        foreach (var node in Boxes.Where(box => box.Item.Kind == TopologyItemKind.Node))
        {
            Append(text, node);
        }

        return text.Append("</svg>").ToString();
    }

    /// <summary>Returns the picture as an SVG file with the colors of the light theme.</summary>
    public string WriteFile(string title) => LightColors.Aggregate(
        Write(title), (text, color) => text.Replace($"var({color.Token})", color.Color, StringComparison.Ordinal));

    private void Append(StringBuilder text, DrawnBox box) => text.Append(CultureInfo.InvariantCulture,
        $"<g transform=\"translate({box.Area.X} {box.Area.Y})\">{box.Draw(LookOf(box.Item))}</g>");

    private static bool IsNode(Scenario scenario, int node) => node >= 0 && node < scenario.Nodes;

    private static string LabelOf(TopologyLink link) => link.Loss.IsZero
        ? TimeText.Of(link.Latency) : $"{TimeText.Of(link.Latency)}, {link.Loss}";

    private string WithMark(TopologyItem item, string text) =>
        _wrong.TryGetValue(item, out var mark) ? $"{text}: {mark}" : text;

    private void Add(TopologyItem item, DrawnZone area, Func<ItemLook, string> draw)
    {
        _boxes[item] = area;
        Boxes.Add(new DrawnBox(item, area, draw));
    }
}

/// <summary>A zone or node with its place.</summary>
/// <param name="Item">The zone or node.</param>
/// <param name="Area">The place and size.</param>
/// <param name="Draw">Returns the shape as SVG.</param>
internal sealed record DrawnBox(TopologyItem Item, DrawnZone Area, Func<ItemLook, string> Draw);

/// <summary>A line between two zones or two nodes.</summary>
/// <param name="Item">The link.</param>
/// <param name="Label">The text on the line; null for a thin line, which is dotted if it has an arrow.</param>
/// <param name="IsOneWay">Whether the line has an arrow.</param>
internal sealed record DrawnLine(TopologyItem Item, string? Label, bool IsOneWay);

/// <summary>Short texts below drawn nodes: their role, or the first thing that happens to them.</summary>
internal static class NodeMarks
{
    /// <summary>Returns the text of each node that has one.</summary>
    public static IReadOnlyDictionary<int, string> Of(Scenario scenario)
    {
        var marks = NodeRoles.Of(scenario).ToDictionary(
            pair => pair.Key, pair => pair.Value == NodeRole.Slow ? DesignText.SlowMark : DesignText.PauseMark);
        foreach (var row in FaultRow.Of(scenario))
        {
            if (WordOf(row.Commands[0].Command) is not { } word)
            {
                continue;
            }

            foreach (var node in row.Nodes)
            {
                marks.TryAdd(node.Index, $"{word} {TimeText.Of(row.At - default(Core.Primitives.Instant))}");
            }
        }

        return marks;
    }

    private static string? WordOf(ClusterCommand command) => command switch
    {
        KillNode => DesignText.KillMark,
        PauseNode => DesignText.PauseMark,
        SlowNode => DesignText.SlowMark,
        CreatePartition => DesignText.CutOffMark,
        SetValue => DesignText.SetMark,
        LeaveNode => DesignText.LeaveMark,
        _ => null,
    };
}
