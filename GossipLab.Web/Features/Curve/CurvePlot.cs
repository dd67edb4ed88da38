using GossipLab.Analysis.Models;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;

namespace GossipLab.Web.Features.Curve;

/// <summary>A node count over time as a drawing of 1,000 by 100 units. Each line is an SVG path, or empty.</summary>
public sealed record CurvePlot(CurveScale Scale)
{
    private const int Intervals = 5;
    private const double MaxSeconds = 120;

    /// <summary>Path of the measured curve, in steps.</summary>
    public string Line { get; init; } = "";

    /// <summary>Path of the curve of a second run, in steps.</summary>
    public string Other { get; init; } = "";

    /// <summary>Path of the area below the measured curve.</summary>
    public string Area { get; init; } = "";

    /// <summary>Path of the mean-field model.</summary>
    public string Model { get; init; } = "";

    /// <summary>Path of the disagreement index, from 0 at the bottom to 1 at the top.</summary>
    public string Disagreement { get; init; } = "";

    /// <summary>Path of the band of runs with other seeds.</summary>
    public string Band { get; init; } = "";

    /// <summary>Path of the median of these runs.</summary>
    public string Middle { get; init; } = "";

    /// <summary>The time spans in which the measured curve is outside the band.</summary>
    public IReadOnlyList<(string X, string Width)> Outside { get; init; } = [];

    /// <summary>Labels of the time axis in seconds, at equal distances.</summary>
    public IReadOnlyList<string> Ticks =>
        [.. Enumerable.Range(0, Intervals + 1).Select(index => CurveScale.Text(Scale.LastSecond * index / Intervals))];

    /// <summary>Creates the drawing of a simulated run.</summary>
    /// <param name="view">The measurements of the run.</param>
    /// <param name="band">The band of runs with other seeds, or null.</param>
    public static CurvePlot Of(LabView view, SpreadBand? band = null)
    {
        var model = ModelOf(view);
        var interval = view.Scenario.Node.Dissemination.Interval.TotalSeconds;
        var modelEnd = model is [.., var end] ? end.Second : 0;
        var scale = new CurveScale(
            CurveScale.NiceEnd(new[] { view.Now.Seconds, modelEnd, interval * Intervals, EndOf(band) }.Max()),
            Math.Max(view.Nodes, 1));
        var start = scale.X(view.Curve is [var first, ..] ? first.At.Seconds : 0);
        var line = scale.Steps(
            view.Curve.Select(point => (point.At.Seconds, (double)point.Informed)), view.Now.Seconds);
        return new CurvePlot(scale)
        {
            Line = line,
            Area = line.Length == 0 ? "" : $"{line}V{CurveScale.Height}H{start}Z",
            Model = string.Concat(model.Select((point, index) =>
                $"{(index == 0 ? 'M' : 'L')}{scale.X(point.Second)} {scale.Y(point.Informed)}")),
            Disagreement = DisagreementOf(view, scale),
            Band = scale.Band([.. band?.Points.Select(point => (point.At.Seconds, point.Low, point.High)) ?? []]),
            Middle = band is null ? "" : scale.Steps(
                band.Points.Select(point => (point.At.Seconds, (double)point.Middle)), band.Points[^1].At.Seconds),
        };
    }

    /// <summary>
    /// Creates the drawing of a real cluster. Time 0 is the event from which the curve is counted.
    /// </summary>
    /// <param name="curve">The measured curve and its simulated band.</param>
    /// <param name="now">The time up to which the real curve is known.</param>
    /// <param name="nodes">The number of nodes that can be counted.</param>
    public static CurvePlot Of(CurveWithBaseline curve, Instant now, int nodes)
    {
        var band = curve.Band?.Points ?? [];
        var bandEnd = band is [.., var end] ? end.After.TotalSeconds : 0;
        var known = curve.Start is { } start ? (now - start).TotalSeconds : 0;
        var last = CurveScale.NiceEnd(
            Math.Clamp(Math.Max(bandEnd, Math.Min(known, LastChange(curve) * 1.25 + 0.2)), 0.2, MaxSeconds));
        var scale = new CurveScale(last, Math.Max(1, nodes));
        return new CurvePlot(scale)
        {
            Line = curve.Start is { } begin ? scale.Steps(Since(curve, begin, last), Math.Min(known, last)) : "",
            Band = scale.Band([.. band.Select(point => (point.After.TotalSeconds, point.Low, point.High))]),
            Middle = scale.Steps(band.Select(point => (point.After.TotalSeconds, (double)point.Median)), bandEnd),
            Outside = [.. (curve.Comparison?.Deviations ?? []).Select(one => (
                scale.X(one.From.TotalSeconds),
                CurveScale.Text(Math.Max(3, (one.To - one.From).TotalSeconds / last * CurveScale.Width))))],
        };
    }

    // The real curve is constant after its last change, so the time axis ends soon after that change.
    private static double LastChange(CurveWithBaseline curve) => curve is { Start: { } start, Points.Count: > 1 }
        ? Math.Max(0, (curve.Points[^2].At - start).TotalSeconds) : 0;

    private static IEnumerable<(double Second, double Count)> Since(
        CurveWithBaseline curve, Instant start, double last) =>
        curve.Points.Where(point => point.At > start)
            .Select(point => ((point.At - start).TotalSeconds, (double)point.Informed))
            .Prepend((0, curve.Points.LastOrDefault(point => point.At <= start).Informed))
            .Where(point => point.Item1 <= last);

    // Starts at the time of the write, not at the first point of the curve: in a large cluster early points are thinned
    // out.
    private static IReadOnlyList<ModelPoint> ModelOf(LabView view)
    {
        var options = view.Scenario.Node.Dissemination;
        var network = (view.Loss, MeanField.MeanSeconds(view.Latency));
        return view.IsWritten && MeanField.Covers(view.Scenario)
            ? MeanField.Curve(Math.Max(view.Running, 1), options, network, view.SetAt.Seconds) : [];
    }

    // Without any disagreement there is no line, because it would hide the axis.
    private static string DisagreementOf(LabView view, CurveScale scale) =>
        !view.Disagreement.Any(point => point.Share > 0) ? ""
        : (scale with { Max = 1 }).Steps(
            view.Disagreement.Select(point => (point.At.Seconds, point.Share)), view.Disagreement[^1].At.Seconds);

    // Returns the time from which the 5th to 95th percentiles are constant. The slowest runs may take many times as
    // long.
    private static double EndOf(SpreadBand? band)
    {
        var place = (band?.Points.Count ?? 0) - 1;
        while (place > 0 && SameAs(band!.Points[place - 1], band.Points[^1]))
        {
            place--;
        }

        return place > 0 ? band!.Points[place].At.Seconds : 0;
    }

    private static bool SameAs(SpreadBandPoint one, SpreadBandPoint other) =>
        (one.Low, one.Middle, one.High) == (other.Low, other.Middle, other.High);
}
