using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>Chooses positions for zones and nodes, in pixels at normal size.</summary>
internal static class TopologyLayout
{
    /// <summary>Width of a drawn node.</summary>
    public const int NodeWidth = 50;

    /// <summary>Distance between the lines of the grid to which dragged items snap.</summary>
    public const int Grid = 10;

    /// <summary>Height of a drawn node.</summary>
    public const int NodeHeight = 30;

    private const int ColumnWidth = 70;
    private const int RowHeight = 50;
    private const int Side = 20;
    private const int Margin = Side + (ColumnWidth - NodeWidth) / 2;
    private const int Title = 40;
    private const int ZoneGap = 110;
    private const int MinWidth = 2 * ColumnWidth + 2 * Side;
    private const int MinHeight = 110;

    /// <summary>Places all zones in rows, and the nodes of each zone in a grid.</summary>
    public static void Arrange(TopologyDraft draft)
    {
        foreach (var zone in draft.Zones)
        {
            zone.Area = default;
            if (draft.IsDrawn)
            {
                ArrangeNodes(zone);
            }

            Grow(zone, draft.IsDrawn);
        }

        SpreadZones(draft);
    }

    /// <summary>
    /// Places the zones in rows without changing their content. Two zones are side by side; more are in several rows,
    /// so that few links cross another zone.
    /// </summary>
    public static void SpreadZones(TopologyDraft draft)
    {
        var rows = draft.Zones.Count <= 2 ? 1 : (int)Math.Round(Math.Sqrt(draft.Zones.Count));
        var columns = (draft.Zones.Count + rows - 1) / rows;
        var widest = draft.Zones.Max(zone => zone.Area.Width);
        var top = 0;
        foreach (var row in draft.Zones.Chunk(columns))
        {
            var left = Snap((columns - row.Length) * (widest + ZoneGap) / 2);
            foreach (var zone in row)
            {
                MoveTo(zone, left + Snap((widest - zone.Area.Width) / 2), top);
                left += widest + ZoneGap;
            }

            top += row.Max(zone => zone.Area.Height) + ZoneGap;
        }
    }

    /// <summary>Returns whether two zones cover each other in part.</summary>
    public static bool HasOverlap(TopologyDraft draft) => draft.Zones.Index().Any(zone =>
        draft.Zones.Skip(zone.Index + 1).Any(other => Overlap(zone.Item.Area, other.Area)));

    /// <summary>Places the nodes of a zone in a grid.</summary>
    public static void ArrangeNodes(ZoneDraft zone)
    {
        var columns = ColumnsOf(zone);
        foreach (var (index, node) in zone.Nodes.Index())
        {
            node.Point = Slot(zone.Area, index, columns);
        }

        Grow(zone, isDrawn: true);
    }

    /// <summary>Places a new node in the first free place of its zone, which grows in both directions.</summary>
    public static void PlaceNew(ZoneDraft zone, NodeDraft node)
    {
        var columns = Math.Max(ColumnsOf(zone), (zone.Area.Width - 2 * Side) / ColumnWidth);
        var index = 0;
        while (zone.Nodes.Any(other => other != node && IsNear(other.Point, Slot(zone.Area, index, columns))))
        {
            index++;
        }

        node.Point = Slot(zone.Area, index, columns);
        Grow(zone, isDrawn: true);
    }

    /// <summary>Places a new zone around a point, or to the right of the zones that it would cover.</summary>
    public static void PlaceNew(TopologyDraft draft, ZoneDraft zone, DrawnNode center)
    {
        ArrangeNodes(zone);
        MoveTo(zone, Snap(center.X - zone.Area.Width / 2), Snap(center.Y - zone.Area.Height / 2));
        while (draft.Zones.Find(other => Overlap(zone.Area, other.Area)) is { } covered)
        {
            MoveTo(zone, covered.Area.X + covered.Area.Width + Side, zone.Area.Y);
        }
    }

    /// <summary>Puts nodes on a line through their middle. Nodes that would cover each other move along it.</summary>
    public static void Align(IReadOnlyCollection<NodeDraft> nodes, bool isHorizontal)
    {
        var middle = (int)nodes.Average(node => isHorizontal ? node.Point.Y : node.Point.X);
        var free = int.MinValue;
        foreach (var node in nodes.OrderBy(node => isHorizontal ? node.Point.X : node.Point.Y))
        {
            var along = Math.Max(free, isHorizontal ? node.Point.X : node.Point.Y);
            node.Point = isHorizontal ? new(along, middle) : new(middle, along);
            free = along + (isHorizontal ? ColumnWidth : RowHeight);
        }
    }

    /// <summary>Returns a center near a point with which the corner of a node is on the grid.</summary>
    public static DrawnNode SnapNode(DrawnNode point) =>
        new(Snap(point.X - NodeWidth / 2) + NodeWidth / 2, Snap(point.Y - NodeHeight / 2) + NodeHeight / 2);

    /// <summary>Moves a node to a free place if it covers another one.</summary>
    public static void PlaceBeside(ZoneDraft zone, NodeDraft node)
    {
        if (zone.Nodes.Any(other => other != node && IsNear(other.Point, node.Point)))
        {
            PlaceNew(zone, node);
        }
    }

    /// <summary>Moves a zone with its nodes.</summary>
    public static void MoveTo(ZoneDraft zone, int x, int y)
    {
        var right = x - zone.Area.X;
        var down = y - zone.Area.Y;
        zone.Area = zone.Area with { X = x, Y = y };
        foreach (var node in zone.Nodes)
        {
            node.Point = new DrawnNode(node.Point.X + right, node.Point.Y + down);
        }
    }

    /// <summary>Enlarges a zone until it contains its nodes.</summary>
    public static void Grow(ZoneDraft zone, bool isDrawn)
    {
        var area = zone.Area;
        var left = area.X;
        var top = area.Y;
        var right = left + Math.Max(area.Width, MinWidth);
        var bottom = top + Math.Max(area.Height, MinHeight);
        foreach (var point in isDrawn ? zone.Nodes.Select(node => node.Point) : [])
        {
            left = Math.Min(left, point.X - NodeWidth / 2 - Margin);
            right = Math.Max(right, point.X + NodeWidth / 2 + Margin);
            top = Math.Min(top, point.Y - NodeHeight / 2 - Title);
            bottom = Math.Max(bottom, point.Y + NodeHeight / 2 + Side);
        }

        zone.Area = new DrawnZone(left, top, right - left, bottom - top);
    }

    /// <summary>Returns whether a point is inside of a zone.</summary>
    public static bool Contains(DrawnZone area, DrawnNode point) =>
        point.X >= area.X && point.X <= area.X + area.Width && point.Y >= area.Y && point.Y <= area.Y + area.Height;

    private static int ColumnsOf(ZoneDraft zone) => Math.Max(2, (int)Math.Ceiling(Math.Sqrt(zone.Nodes.Count)));

    private static int Snap(int position) => position / Grid * Grid;

    private static DrawnNode Slot(DrawnZone area, int index, int columns) => new(
        area.X + Side + ColumnWidth / 2 + index % columns * ColumnWidth,
        area.Y + Title + RowHeight / 2 + index / columns * RowHeight);

    private static bool IsNear(DrawnNode one, DrawnNode other) =>
        Math.Abs(one.X - other.X) < ColumnWidth && Math.Abs(one.Y - other.Y) < RowHeight;

    private static bool Overlap(DrawnZone one, DrawnZone other) =>
        one.X < other.X + other.Width && other.X < one.X + one.Width
        && one.Y < other.Y + other.Height && other.Y < one.Y + one.Height;
}
