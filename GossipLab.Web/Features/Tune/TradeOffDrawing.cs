using System.Globalization;
using System.Net;
using System.Text;
using GossipLab.Analysis.Tuning;
using GossipLab.Operations.Tuning;

namespace GossipLab.Web.Features.Tune;

/// <summary>
/// Draws settings as SVG: the time to detect a crash against the rate of false deaths of healthy nodes, on a
/// logarithmic axis. The shape of a mark shows the verdict, its size the bytes per second. Each mark links to its
/// median run.
/// </summary>
/// <param name="picture">The results to draw.</param>
/// <param name="links">The addresses of the runs.</param>
/// <param name="isNarrow">Whether it is drawn for the width of a phone.</param>
internal sealed class TradeOffDrawing(TuningPicture picture, TuneRunLinks links, bool isNarrow)
{
    private const int Top = 30;
    private const int High = 300;
    private const int Right = 28;
    private const int NameWidth = 70;

    private readonly StringBuilder _text = new();
    private readonly List<CandidateResult> _drawn =
        [.. picture.Ranked.Where(finding => double.IsFinite(finding.Detection.Percentile95)).Reverse()];

    private double _max = 1;
    private (int Low, int High) _decades = (0, 1);

    private int Left => isNarrow ? 56 : 72;

    private int Wide => isNarrow ? 266 : 700;

    private int Width => Left + Wide + Right;

    /// <summary>Returns the drawing as an SVG element.</summary>
    public string Write()
    {
        var limits = picture.Plan.Limits;
        _max = RoundUp(_drawn.Select(finding => finding.Detection.Percentile95)
            .Append(limits.DetectWithin?.TotalSeconds ?? 0).Append(1).Max());
        var rates = _drawn.Select(finding => finding.FalseDeaths.PerDay)
            .SelectMany(rate => new[] { rate.High, rate.Low })
            .Append(limits.FalseDeathsPerDay ?? 0).Where(rate => rate > 0).DefaultIfEmpty(1)
            .Select(rate => Math.Max(rate, TuningFigures.MinRate)).ToList();
        _decades = ((int)Math.Floor(Math.Log10(rates.Min())), (int)Math.Floor(Math.Log10(rates.Max())) + 1);
        _text.Append($"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {Width} 390\" role=\"group\" ")
            .Append(CultureInfo.InvariantCulture, $"aria-label=\"{Encode(TuneText.TradeOff)}\" font-size=\"13\">");
        Axes();
        Limit(limits.DetectWithin is { } within ? $"M{Format(X(within.TotalSeconds))} {Top}V{Top + High}" : null);
        Limit(limits.FalseDeathsPerDay is { } deaths ? $"M{Left} {Format(Y(deaths))}H{Left + Wide}" : null);
        foreach (var finding in _drawn)
        {
            Mark(finding);
        }

        // Names come last, so that no mark covers them.
        foreach (var finding in _drawn.Where(one => one == picture.Best || one.Candidate.Index == 0))
        {
            Name(finding);
        }

        return _text.Append("</svg>").ToString();
    }

    private void Axes()
    {
        for (var decade = _decades.Low; decade <= _decades.High; decade++)
        {
            var height = Y(Math.Pow(10, decade));
            _text.Append($"<path class=\"grid\" d=\"M{Left} {Format(height)}H{Left + Wide}\"/>");
            AddText(Left - 8, height + 4, "end",
                Math.Pow(10, decade).ToString("#,0.####", CultureInfo.InvariantCulture));
        }

        for (var tick = 0; tick <= 4; tick++)
        {
            var seconds = _max * tick / 4;
            AddText(X(seconds), Top + High + 20, "middle", TuningFigures.Seconds(seconds));
        }

        AddText(Left, Top - 12, "start", TuneText.DeathAxis);
        AddText(isNarrow ? Width / 2.0 : Left + Wide / 2.0, Top + High + 44, "middle", TuneText.DetectAxis);
    }

    // Returns the smallest axis maximum with four round steps that is not below the figure.
    private static double RoundUp(double figure)
    {
        var unit = Math.Pow(10, Math.Floor(Math.Log10(figure / 4)));
        return 4 * unit * new[] { 1, 2, 2.5, 5, 10 }.First(step => 4 * unit * step >= figure * 0.999999);
    }

    private void Limit(string? path)
    {
        if (path is not null)
        {
            _text.Append($"<path class=\"limit\" d=\"{path}\"/>");
        }
    }

    private void Mark(CandidateResult finding)
    {
        var rate = finding.FalseDeaths.PerDay;
        var isNone = finding.FalseDeaths.PerDay.Value == 0;
        var (x, y, size) = PlaceOf(finding);
        var verdict = finding.Verdict.ToString().ToLowerInvariant();
        var label = Encode($"{TuneText.Changes(picture.Plan, finding)}: {TuneText.Point(finding)}");
        var bar = isNone
            ? $"M{Format(x)} {Format(y)}V{Format(Math.Min(Top + High, y + 26))}m-4 -6l4 6l4 -6"
            : $"M{Format(x)} {Format(Y(Math.Max(rate.Low, Math.Pow(10, _decades.Low))))}V{Format(Y(rate.High))}";
        _text.Append($"<a href=\"{Encode(links.Of(finding, TrialKind.Crash))}\" aria-label=\"{label}\">")
            .Append($"<title>{label}</title><path class=\"bar {verdict}\" d=\"{bar}\"/>")
            .Append($"<path class=\"dot {verdict}\" d=\"{Shape(finding.Verdict, x, y, size)}\"/></a>");
    }

    private void Name(CandidateResult finding)
    {
        var (x, y, size) = PlaceOf(finding);
        var name = finding == picture.Best ? TuneText.BestName(finding) : TuneText.Yours(picture.Plan);
        var fits = x + size + NameWidth <= Width;
        _text.Append($"<g class=\"named\"><circle cx=\"{Format(x)}\" cy=\"{Format(y)}\" ")
            .Append($"r=\"{Format(size + 5)}\"/>");
        AddText(fits ? x + size + 8 : x - size - 8, y + 4, fits ? "start" : "end", name);
        _text.Append("</g>");
    }

    // Without a false death, the mark is at the upper bound of the rate.
    private (double X, double Y, double Size) PlaceOf(CandidateResult finding)
    {
        var rate = finding.FalseDeaths.PerDay;
        var size = Math.Clamp(3 + Math.Sqrt(finding.Bytes.Value) / 6, 4, 14);
        return (X(finding.Detection.Percentile95), Y(rate.Value == 0 ? rate.High : rate.Value), size);
    }

    // A disc, a diamond or a cross, so that the verdict does not depend on color.
    private static string Shape(TuningVerdict verdict, double x, double y, double size)
    {
        var radius = Format(size);
        var width = Format(2 * size);
        return verdict switch
        {
            TuningVerdict.Holds => $"M{Format(x - size)} {Format(y)}a{radius} {radius} 0 1 0 {width} 0"
                + $"a{radius} {radius} 0 1 0 -{width} 0Z",
            TuningVerdict.Open =>
                $"M{Format(x)} {Format(y - size)}l{radius} {radius}l-{radius} {radius}l-{radius} -{radius}Z",
            _ => $"M{Format(x - size)} {Format(y - size)}l{width} {width}m0 -{width}l-{width} {width}",
        };
    }

    private void AddText(double x, double y, string anchor, string word) => _text.Append(
        $"<text class=\"word\" x=\"{Format(x)}\" y=\"{Format(y)}\" text-anchor=\"{anchor}\">{Encode(word)}</text>");

    private double X(double seconds) => Left + Wide * Math.Min(1, seconds / _max);

    private double Y(double rate)
    {
        var share = (Math.Log10(rate) - _decades.Low) / (_decades.High - _decades.Low);
        return Top + High * (1 - Math.Clamp(share, 0, 1));
    }

    private static string Format(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
