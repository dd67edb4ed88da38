using System.Globalization;
using System.Net;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>How an item is highlighted.</summary>
[Flags]
internal enum ItemLook
{
    None = 0,
    Selected = 1,
    Wrong = 2,
}

/// <summary>
/// Writes zones, nodes and links as SVG, for the canvas as well as for files. Colors are design tokens.
/// </summary>
internal static class TopologyShapes
{
    private const int ArrowLength = 9;
    private const int OneWayShift = 5;
    private const int LetterWidth = 7;
    private const int MaxLetters = 7;
    private const string Heading = "fill=\"var(--text)\" font-weight=\"650\"";
    private const string Middle = "fill=\"var(--text)\" text-anchor=\"middle\"";
    private const string Mark = "fill=\"var(--error)\" text-anchor=\"middle\"";

    /// <summary>Returns a zone whose upper left corner is at the origin.</summary>
    /// <param name="name">The name of the zone.</param>
    /// <param name="area">The size of the zone.</param>
    /// <param name="nodes">The number of nodes, written large if they are not drawn; null if they are.</param>
    /// <param name="look">How the zone is highlighted.</param>
    public static string Zone(string name, DrawnZone area, string? nodes, ItemLook look)
    {
        var shape = Box(area.Width, area.Height, 8, "--surface-sunken", Outline(look, "--line", 1))
            + Label(14, 23, 13, name, Heading);
        return nodes is null ? shape : shape + Label(area.Width / 2.0, area.Height / 2.0 + 16, 18, nodes, Middle);
    }

    /// <summary>Returns a node whose upper left corner is at the origin.</summary>
    /// <param name="name">The name of the node.</param>
    /// <param name="mark">What happens to the node, written below it; null for nothing.</param>
    /// <param name="look">How the node is highlighted.</param>
    public static string Node(string name, string? mark, ItemLook look)
    {
        const double center = TopologyLayout.NodeWidth / 2.0;
        const int height = TopologyLayout.NodeHeight;
        var shape = Box(TopologyLayout.NodeWidth, height, height / 2, "--surface", Outline(look, "--line-strong", 1))
            + Label(center, 19.5, 12, Shorten(name), Middle);
        return mark is null ? shape : shape + Label(center, height + 12, 10, mark, Mark);
    }

    /// <summary>Returns a line between two boxes with its label in the middle.</summary>
    /// <param name="from">The box where the line starts.</param>
    /// <param name="to">The box where the line ends.</param>
    /// <param name="line">The label and the arrow.</param>
    /// <param name="look">How the line is highlighted.</param>
    public static string Link(DrawnZone from, DrawnZone to, DrawnLine line, ItemLook look)
    {
        var start = Border(from, Center(to));
        var end = Border(to, Center(from));
        var right = end.X - start.X;
        var down = end.Y - start.Y;
        var length = Math.Max(1, Math.Sqrt(right * right + down * down));
        var x = right / length;
        var y = down / length;
        if (line.IsOneWay)
        {
            // Beside the middle, so that two directions are two lines.
            start = (start.X - y * OneWayShift, start.Y + x * OneWayShift);
            end = (end.X - y * OneWayShift, end.Y + x * OneWayShift);
        }

        var path = Path(start, end);
        if (line.Label is null)
        {
            return line.IsOneWay
                ? $"<path d=\"{path}\" stroke=\"var(--text-secondary)\" stroke-dasharray=\"1 4\"/>"
                    + $"<path d=\"{Arrow(end, x, y)}\" fill=\"none\" {Outline(look, "--text-secondary", 1)}/>"
                : $"<path d=\"{path}\" stroke-opacity=\".6\" {Outline(look, "--line-strong", 1)}/>";
        }

        // The wide transparent line is easier to press.
        return $"<path d=\"{path}\" stroke=\"transparent\" stroke-width=\"16\"/>"
            + $"<path d=\"{path}{(line.IsOneWay ? Arrow(end, x, y) : "")}\" fill=\"none\" "
            + $"{Outline(look, "--text-secondary", 2)}/>"
            + LinkLabel((start.X + end.X) / 2, (start.Y + end.Y) / 2, line.Label);
    }

    /// <summary>Returns the path of a straight line between two boxes.</summary>
    public static string Path(DrawnZone from, DrawnZone to) => Path(Border(from, Center(to)), Border(to, Center(from)));

    /// <summary>Returns the box of a node around its center.</summary>
    public static DrawnZone BoxOf(DrawnNode point) => new(
        point.X - TopologyLayout.NodeWidth / 2, point.Y - TopologyLayout.NodeHeight / 2,
        TopologyLayout.NodeWidth, TopologyLayout.NodeHeight);

    /// <summary>Returns the center of a box.</summary>
    public static DrawnNode PointOf(DrawnZone box) => new(box.X + box.Width / 2, box.Y + box.Height / 2);

    // Names of machines usually differ at their end.
    private static string Shorten(string name) =>
        name.Length <= MaxLetters ? name : $"…{name[^(MaxLetters - 1)..]}";

    private static string Box(int width, int height, int radius, string fill, string outline) =>
        Svg($"<rect width=\"{width}\" height=\"{height}\" rx=\"{radius}\" fill=\"var({fill})\" {outline}/>");

    private static string Label(double x, double y, int size, string text, string attributes) =>
        Svg($"<text x=\"{x:0.#}\" y=\"{y:0.#}\" font-size=\"{size}\" {attributes}>")
        + WebUtility.HtmlEncode(text) + "</text>";

    // The text interrupts the line.
    private static string LinkLabel(double x, double y, string text)
    {
        var width = LetterWidth * text.Length + 8;
        return Svg($"<rect x=\"{x - width / 2.0:0.#}\" y=\"{y - 9:0.#}\" width=\"{width}\" height=\"18\" ")
            + "fill=\"var(--page)\"/>" + Label(x, y + 4, 12, text, Middle);
    }

    private static string Outline(ItemLook look, string token, int width)
    {
        var usual = look.HasFlag(ItemLook.Selected) ? "--accent" : token;
        var color = look.HasFlag(ItemLook.Wrong) ? "--error" : usual;
        var dashes = look.HasFlag(ItemLook.Wrong) ? " stroke-dasharray=\"6 3\"" : "";
        return $"stroke=\"var({color})\" stroke-width=\"{(look == ItemLook.None ? width : width + 1)}\"{dashes}";
    }

    private static string Path((double X, double Y) start, (double X, double Y) end) =>
        Svg($"M{start.X:0} {start.Y:0}L{end.X:0} {end.Y:0}");

    private static string Arrow((double X, double Y) end, double x, double y)
    {
        var left = end.X - ArrowLength * x;
        var top = end.Y - ArrowLength * y;
        return Svg($"M{left - y * 5:0.#} {top + x * 5:0.#}L{end.X:0.#} {end.Y:0.#}")
            + Svg($"L{left + y * 5:0.#} {top - x * 5:0.#}");
    }

    private static (double X, double Y) Center(DrawnZone box) => (box.X + box.Width / 2.0, box.Y + box.Height / 2.0);

    // Where the line from the center of a box to a point leaves the box.
    private static (double X, double Y) Border(DrawnZone box, (double X, double Y) toward)
    {
        var center = Center(box);
        var right = toward.X - center.X;
        var down = toward.Y - center.Y;
        var share = 2 * Math.Max(
            Math.Abs(right) / Math.Max(1, box.Width), Math.Abs(down) / Math.Max(1, box.Height));
        return share <= 1 ? center : (center.X + right / share, center.Y + down / share);
    }

    private static string Svg(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
