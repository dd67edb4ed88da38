using System.Globalization;
using System.Net;
using System.Text;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Sweeps;

/// <summary>
/// Draws a sweep as SVG, for a page or for a file: a line of medians with its percentile band, or a heat map. Each
/// point links to its median run, so that it can be reached by keyboard as well as by mouse.
/// </summary>
/// <param name="picture">The data to draw.</param>
/// <param name="linkOf">Returns the address of a run; null if it has none.</param>
/// <param name="budget">Budget in bytes per second and node, drawn as a line; null for no line.</param>
/// <param name="isNarrow">Whether it is for a phone: 360 units wide instead of 800, with fewer labels.</param>
internal sealed class SweepDrawing(
    SweepPicture picture, Func<Scenario, string?> linkOf, double? budget, bool isNarrow = false)
{
    private const int Top = 16;
    private const int HalfMark = 12;
    private const int FirstDrop = 22;
    private const int LineHeight = 15;
    private const int MaxRowLabels = 12;

    private readonly Layout _layout = isNarrow
        ? new(Width: 360, High: 270, Margin: 62, MaxLabels: 6, WordsPerRow: 3)
        : new(Width: 800, High: 300, Margin: 76, MaxLabels: 12, WordsPerRow: 6);

    private readonly StringBuilder _text = new();
    private readonly SweepPlan _plan = picture.Plan;
    private readonly double _max = Max(picture.Bands.OfType<Band>()
        .SelectMany(band => new[] { band.Percentile95, band.Median, band.Percentile5 })
        .Concat(picture.Model.OfType<double>()));
    private readonly double _maxMedian = picture.Bands.OfType<Band>().Select(band => band.Median)
        .Where(median => double.IsFinite(median) && median > 0).DefaultIfEmpty(1).Max();
    private readonly double _maxBytes = Max([.. picture.Bytes, budget ?? 0]);

    private int High => _layout.High;

    // Words are longer than numbers.
    private int Left => _plan.Y is { HasWords: true } ? _layout.Margin + 64 : _layout.Margin;

    // A heat map has no second axis.
    private int Right => isNarrow && _plan.Y is not null ? 8 : _layout.Margin + 8;

    private int Wide => _layout.Width - Left - Right;

    // Many words side by side need several rows.
    private int LabelRows => _plan.X.HasWords ? (_plan.X.Values.Count - 1) / _layout.WordsPerRow + 1 : 1;

    /// <summary>Returns the drawing as an SVG element.</summary>
    /// <param name="title">The title for screen readers.</param>
    /// <param name="embedded">The metadata to embed in a file; null on a page.</param>
    public string Write(string title, string? embedded = null)
    {
        var width = _layout.Width;
        var box = embedded is null
            ? FormattableString.Invariant($"viewBox=\"0 0 {width} 380\"")
            : FormattableString.Invariant($"width=\"{width}\" height=\"{SweepFrame.High}\" ")
                + FormattableString.Invariant($"viewBox=\"0 -{SweepFrame.Above} {width} {SweepFrame.High}\"");
        _text.Append(CultureInfo.InvariantCulture, $"""
            <svg xmlns="http://www.w3.org/2000/svg" {box} role="group" aria-label="{Encode(title)}"
             font-family="system-ui, sans-serif" font-size="13" fill="#1b232c">
            """);
        if (embedded is not null)
        {
            _text.Append($"<title>{Encode(title)}</title><metadata>{Encode(embedded)}</metadata>")
                .Append(CultureInfo.InvariantCulture, $"<rect y=\"-{SweepFrame.Above}\" width=\"{width}\" ")
                .Append(CultureInfo.InvariantCulture, $"height=\"{SweepFrame.High}\" fill=\"#ffffff\"/>")
                .Append(SweepFrame.Write(picture));
        }

        if (_plan.Y is null)
        {
            Line();
        }
        else
        {
            Heat(_plan.Y);
        }

        var drop = FirstDrop + Math.Max(2, LabelRows) * LineHeight;
        AppendText(Left + Wide / 2.0, Top + High + drop, "middle", _plan.X.Parameter.LabelWithUnit);
        return _text.Append("</svg>").ToString();
    }

    /// <summary>Formats a number with three decimals at most, or as "never" if it is not finite.</summary>
    public static string Format(double figure)
    {
        if (!double.IsFinite(figure))
        {
            return SweepChartText.Never;
        }

        return figure.ToString(Math.Abs(figure) >= 1_000 ? "N0" : "0.###", CultureInfo.InvariantCulture);
    }

    private void Line()
    {
        AppendAxisTitle(14, SweepChartText.MetricName(_plan.Metric));
        AppendAxisTitle(_layout.Width - 6, SweepChartText.BytesAxis);
        for (var tick = 0; tick <= 4; tick++)
        {
            var height = Y(_max * tick / 4, _max);
            AppendPath("grid", string.Create(CultureInfo.InvariantCulture, $"M{Left} {height:0.#}h{Wide}"), "#d8dee4");
            AppendText(Left - 8, height + 4, "end", Format(_max * tick / 4));
            AppendText(Left + Wide + 8, height + 4, "start", Format(_maxBytes * tick / 4));
        }

        var known = Enumerable.Range(0, _plan.Points).Where(point => picture.Bands[point] is not null).ToList();
        if (known.Count > 0)
        {
            _text.Append("<path class=\"area\" fill=\"#095dad\" fill-opacity=\".18\" ");
            _text.Append($"d=\"{Area(known)}\"/>");
            AppendPath("bytes", Series(known, point => picture.Bytes[point], _maxBytes), "#964761", "5 4");
            AppendPath("median", Series(known, point => picture.Bands[point]!.Median, _max), "#095dad");
        }

        var expected = picture.Model.Index().Where(model => model.Item is not null).Select(model => model.Index)
            .ToList();
        if (expected.Count > (_plan.X.HasWords ? 0 : 1))
        {
            AppendPath("model", Series(expected, point => picture.Model[point]!.Value, _max), "#48535f", "7 5");
        }

        if (budget is { } limit)
        {
            var steps = string.Create(CultureInfo.InvariantCulture, $"M{Left} {Y(limit, _maxBytes):0.#}h{Wide}");
            AppendPath("budget", steps, "#8e1c07", "2 3");
        }

        for (var point = 0; point < _plan.Points; point++)
        {
            if (HasLabel(point))
            {
                AppendText(X(point), Top + High + Drop(point), "middle", _plan.X.TextOf(point));
            }

            if (picture.Bands[point] is { } band)
            {
                Link(point, band, string.Create(CultureInfo.InvariantCulture,
                    $"<circle class=\"dot\" cx=\"{X(point):0.#}\" cy=\"{Y(band.Median, _max):0.#}\" r=\"6\"")
                    + " fill=\"#095dad\"/>");
            }
        }
    }

    private void Heat(SweepAxis second)
    {
        var columns = _plan.X.Values.Count;
        var rows = second.Values.Count;
        var width = (double)Wide / columns;
        var height = (double)High / rows;
        AppendAxisTitle(14, second.Parameter.LabelWithUnit);
        for (var point = 0; point < _plan.Points; point++)
        {
            var (row, column) = Math.DivRem(point, columns);
            var x = Left + column * width;
            var y = Top + (rows - 1 - row) * height;
            if (column == 0 && row % ((rows + MaxRowLabels - 1) / MaxRowLabels) == 0)
            {
                AppendText(Left - 8, y + height / 2 + 4, "end", second.TextOf(row));
            }

            if (row == 0 && HasLabel(column))
            {
                AppendText(x + width / 2, Top + High + Drop(column), "middle", _plan.X.TextOf(column));
            }

            if (picture.Bands[point] is { } band)
            {
                Cell(point, band, (x, y), (width - 1, height - 1));
            }
        }
    }

    // Cells are pale up to half of the maximum and dark above it, so that their text has enough contrast.
    private void Cell(int point, Band band, (double X, double Y) corner, (double Wide, double High) size)
    {
        var share = double.IsFinite(band.Median) ? band.Median / _maxMedian : 1;
        var (shade, ink, side) = share > 0.5
            ? (0.75 + share / 4, "#ffffff", " on-dark") : (share / 2, "#1b232c", "");
        var mark = string.Create(CultureInfo.InvariantCulture,
            $"<rect class=\"cell\" x=\"{corner.X:0.#}\" y=\"{corner.Y:0.#}\" width=\"{size.Wide:0.#}\"")
            + string.Create(CultureInfo.InvariantCulture,
                $" height=\"{size.High:0.#}\" fill=\"#095dad\" fill-opacity=\"{shade:0.##}\"/>");
        var middle = corner.X + size.Wide / 2;
        var foot = corner.Y + size.High / 2 + 4;
        var word = size is not { Wide: > 44, High: > 18 } ? "" : string.Create(CultureInfo.InvariantCulture,
            $"<text class=\"cell-word{side}\" x=\"{middle:0.#}\" y=\"{foot:0.#}\" text-anchor=\"middle\"")
            + $" fill=\"{ink}\">{Encode(Format(band.Median))}</text>";
        Link(point, band, mark + word);
    }

    private void Link(int point, Band band, string mark)
    {
        var label = SweepChartText.Point(
            _plan.NameOf(point), Format(band.Median), Format(band.Percentile5), Format(band.Percentile95), band.Runs);
        _text.Append(linkOf(_plan.ScenarioOf(point, band.MedianRun)) is { } link
            ? $"<a href=\"{Encode(link)}\" aria-label=\"{Encode(label)}\"><title>{Encode(label)}</title>{mark}</a>"
            : $"<g role=\"img\" aria-label=\"{Encode(label)}\"><title>{Encode(label)}</title>{mark}</g>");
    }

    private void AppendPath(string name, string steps, string color, string dashes = "none") => _text.Append(
        $"<path class=\"{name}\" fill=\"none\" stroke=\"{color}\" stroke-width=\"{(name == "grid" ? 1 : 2)}\"")
        .Append($" stroke-dasharray=\"{dashes}\" d=\"{steps}\"/>");

    private void AppendText(double x, double y, string anchor, string word) => _text.Append(
        CultureInfo.InvariantCulture,
        $"<text class=\"word\" x=\"{x:0.#}\" y=\"{y:0.#}\" text-anchor=\"{anchor}\">{Encode(word)}</text>");

    private void AppendAxisTitle(int x, string title) => _text.Append(CultureInfo.InvariantCulture,
        $"<text class=\"word\" transform=\"translate({x} {Top + High / 2}) rotate(-90)\" text-anchor=\"middle\">")
        .Append(Encode(title)).Append("</text>");

    private string At(int point, double figure, double most) =>
        string.Create(CultureInfo.InvariantCulture, $"{X(point):0.#} {Y(figure, most):0.#}");

    private double X(int point)
    {
        var values = _plan.X.Values;
        if (_plan.X.HasWords)
        {
            return Left + Wide * (point + 0.5) / values.Count;
        }

        return values.Count == 1
            ? Left + Wide / 2.0
            : Left + (double)Wide * (values[point] - values[0]) / (values[^1] - values[0]);
    }

    // A word cannot be guessed from its neighbors.
    private bool HasLabel(int column) =>
        _plan.X.HasWords || column % ((_plan.X.Values.Count + _layout.MaxLabels - 1) / _layout.MaxLabels) == 0;

    // The distance of a label from the drawing.
    private int Drop(int point) => FirstDrop + point % LabelRows * LineHeight;

    // Values that were not reached are drawn at the top.
    private double Y(double figure, double most) =>
        Top + High - (double.IsFinite(figure) ? Math.Min(1, figure / most) * High : High);

    private static double Max(IEnumerable<double> figures)
    {
        // The smallest axis with four round steps that includes all values.
        var most = figures.Where(double.IsFinite).DefaultIfEmpty(0).Max();
        if (most <= 0)
        {
            return 1;
        }

        var unit = Math.Pow(10, Math.Floor(Math.Log10(most / 4)));
        return 4 * unit * new[] { 1, 2, 2.5, 5, 10 }.First(step => 4 * unit * step >= most * 0.999999);
    }

    // Words have no values between them, so each has its own marks instead of a point on a line.
    private string Series(IEnumerable<int> points, Func<int, double> figureOf, double most) => _plan.X.HasWords
        ? string.Concat(points.Select(point => string.Create(CultureInfo.InvariantCulture,
            $"M{X(point) - HalfMark:0.#} {Y(figureOf(point), most):0.#}h{2 * HalfMark}")))
        : $"M{string.Join('L', points.Select(point => At(point, figureOf(point), most)))}";

    private string Area(IReadOnlyList<int> points)
    {
        var upper = points.Select(point => At(point, picture.Bands[point]!.Percentile95, _max));
        var lower = points.Select(point => At(point, picture.Bands[point]!.Percentile5, _max));
        return !_plan.X.HasWords ? $"M{string.Join('L', upper.Concat(lower.Reverse()))}Z"
            : string.Concat(points.Select(point => string.Create(CultureInfo.InvariantCulture,
                $"M{X(point) - HalfMark:0.#} {Y(picture.Bands[point]!.Percentile95, _max):0.#}h{2 * HalfMark}")
                + string.Create(CultureInfo.InvariantCulture,
                    $"V{Y(picture.Bands[point]!.Percentile5, _max):0.#}h-{2 * HalfMark}Z")));
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private sealed record Layout(int Width, int High, int Margin, int MaxLabels, int WordsPerRow);
}
