using System.Globalization;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;

namespace GossipLab.Web.Features.Timeline;

/// <summary>
/// The drawing of a timeline, 1,000 by 40 units: a band, and marks for suspicions, deaths, refutations and broken
/// rules.
/// </summary>
internal sealed record TimelinePlot
{
    public const int Width = 1000;
    public const int Height = 40;
    private const double MinSeconds = 1;
    private const int TickTop = 2;
    private const int TickHeight = 8;

    /// <summary>The path of the filled area that shows the share of informed nodes.</summary>
    public required string Band { get; init; }

    /// <summary>The path of the marks for suspicions.</summary>
    public required string Suspects { get; init; }

    /// <summary>The path of the marks for nodes believed dead.</summary>
    public required string Deaths { get; init; }

    /// <summary>The path of the marks for refutations.</summary>
    public required string Refutations { get; init; }

    /// <summary>The path of the marks for rules that break.</summary>
    public string Breaks { get; init; } = "";

    /// <summary>The first moment of each kind of mark, for screen readers.</summary>
    public required IReadOnlyList<(TickKind Kind, Instant At)> Firsts { get; init; }

    /// <summary>The end of the drawn time range.</summary>
    public required Instant End { get; init; }

    /// <summary>Returns the drawing of a timeline.</summary>
    /// <param name="timeline">The timeline.</param>
    /// <param name="breaks">The moments at which rules first broke.</param>
    public static TimelinePlot Of(TimelineView timeline, IEnumerable<Instant> breaks)
    {
        var broken = breaks.Order().ToArray();
        var end = EndOf(timeline);
        var firsts = new List<(TickKind, Instant)>();
        var plot = new TimelinePlot
        {
            Breaks = string.Concat(broken.Select(at => $"M{X(at, end)} 1v{Height - 2}")),
            Band = BandOf(timeline, end),
            Suspects = Ticks(timeline, end, TickKind.Suspect, firsts),
            Deaths = Ticks(timeline, end, TickKind.Dead, firsts),
            Refutations = Ticks(timeline, end, TickKind.Refuted, firsts),
            Firsts = firsts,
            End = end,
        };
        if (broken is [var first, ..])
        {
            firsts.Add((TickKind.Broken, first));
        }

        return plot;
    }

    /// <summary>Returns the latest end of all branches, but at least 1 s.</summary>
    public static Instant EndOf(TimelineView timeline)
    {
        var end = timeline.Branches.Aggregate(
            timeline.Branch.Edge, (last, branch) => branch.Edge > last ? branch.Edge : last);
        return end.Seconds < MinSeconds ? Instant.FromMilliseconds(MinSeconds * 1000) : end;
    }

    /// <summary>Returns 3 to 7 round moments from 0 to the end, for labels.</summary>
    public static IEnumerable<Instant> LabelsOf(Instant end)
    {
        var power = (long)Math.Pow(10, Math.Floor(Math.Log10(end.Microseconds / 6.0)));
        var step = new[] { power, 2 * power, 5 * power, 10 * power }.First(step => 6 * step >= end.Microseconds);
        return Enumerable.Range(0, (int)(end.Microseconds / step) + 1).Select(index => new Instant(index * step));
    }

    /// <summary>Returns the horizontal position of a moment, in percent.</summary>
    public static double Percent(Instant at, Instant end) =>
        Math.Clamp(100.0 * at.Microseconds / end.Microseconds, 0, 100);

    private static string BandOf(TimelineView timeline, Instant end)
    {
        var path = new StringBuilder("M0 40");
        var drawn = double.NaN;
        foreach (var (stretch, start) in Placed(timeline))
        {
            var share = stretch.Running > 0 ? Math.Min(1.0, (double)stretch.Informed / stretch.Running) : 0;
            if (stretch.Informed >= 0 && share != drawn)
            {
                path.Append(CultureInfo.InvariantCulture, $"H{X(start, end)}V{Height - share * (Height - 12):0.#}");
                drawn = share;
            }
        }

        return path.Append(CultureInfo.InvariantCulture, $"H{X(timeline.Branch.Edge, end)}V40Z").ToString();
    }

    private static string Ticks(TimelineView timeline, Instant end, TickKind kind, List<(TickKind, Instant)> firsts)
    {
        var path = new StringBuilder();
        foreach (var (stretch, _) in Placed(timeline))
        {
            if (MomentOf(stretch, kind) is { } at)
            {
                if (path.Length == 0)
                {
                    firsts.Add((kind, at));
                }

                path.Append(CultureInfo.InvariantCulture, $"M{X(at, end)} {TickTop}v{TickHeight}");
            }
        }

        return path.ToString();
    }

    private static Instant? MomentOf(TimelineSegment stretch, TickKind kind) => kind switch
    {
        TickKind.Suspect => stretch.Suspect,
        TickKind.Dead => stretch.Dead,
        _ => stretch.Refuted,
    };

    private static IEnumerable<(TimelineSegment Stretch, Instant Start)> Placed(TimelineView timeline)
    {
        var start = Instant.Zero;
        foreach (var stretch in timeline.Segments)
        {
            yield return (stretch, start);
            start += timeline.SegmentDuration;
        }
    }

    private static string X(Instant at, Instant end) =>
        (Percent(at, end) * Width / 100).ToString("0.#", CultureInfo.InvariantCulture);
}

/// <summary>The kinds of marks on the timeline.</summary>
internal enum TickKind
{
    /// <summary>A node was suspected.</summary>
    Suspect,

    /// <summary>A node was believed dead.</summary>
    Dead,

    /// <summary>A node refuted.</summary>
    Refuted,

    /// <summary>A rule broke for the first time.</summary>
    Broken,
}
