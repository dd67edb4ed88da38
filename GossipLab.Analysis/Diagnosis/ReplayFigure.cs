using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What a figure describes.</summary>
public enum ReplayAspect
{
    /// <summary>How often problems occur.</summary>
    Rate,

    /// <summary>How the problems are spread over time.</summary>
    Rhythm,

    /// <summary>Which member accuses which other one.</summary>
    Direction,
}

/// <summary>A figure of the logs and of their replay.</summary>
/// <param name="Aspect">What the figure describes.</param>
/// <param name="Name">Name of the figure, with its unit.</param>
/// <param name="Logged">The value in the logs.</param>
/// <param name="Simulated">The mean value in the simulated runs.</param>
public sealed record ReplayFigure(ReplayAspect Aspect, string Name, double Logged, double Simulated)
{
    private const double MaxPoints = 35;
    private const double ProblemsByChance = 3;
    private const int ProbesPerPeriod = 5;

    /// <summary>
    /// Whether rates differ by at most a factor of two, or shares by at most 35 points. Figures from few problems may
    /// differ more.
    /// </summary>
    public bool IsMatch => Difference <= 1;

    // It matches only because the logs have so few problems.
    internal bool IsInconclusive => IsMatch && (Aspect == ReplayAspect.Rate
        ? Math.Max(Logged, Simulated) > 3 * Math.Max(1, Math.Min(Logged, Simulated))
        : Math.Abs(Logged - Simulated) > MaxPoints);

    internal string AspectName => Aspect switch
    {
        ReplayAspect.Rate => "rate",
        ReplayAspect.Rhythm => "rhythm",
        _ => "who accuses whom",
    };

    // In units of the tolerance.
    internal double Difference => Math.Abs(Aspect == ReplayAspect.Rate
        ? Math.Log2((Logged + Chance) / (Simulated + Chance))
        : (Logged - Simulated) / Math.Max(MaxPoints, Chance));

    // What chance alone can change, in the unit of the figure.
    private double Chance { get; init; } = 1;

    /// <summary>Compares failed pings and suspicions, whose times count from the start of the fault.</summary>
    internal static IEnumerable<ReplayFigure> Compare(
        ClusterLog log, LikelyCause cause, List<LogEvent> logged, List<List<LogEvent>> runs, TimeSpan duration)
    {
        // Only logs at level DEBUG have the pings. Simulated loss spares TCP, so it causes too few suspicions.
        var hasSuspicions = cause.Kind != FaultKind.PacketLoss || !log.Program.Options.UseStreamPing;
        var kind = LogEventKind.Suspicion;
        if (Count(LogEventKind.FailedPing) > 0)
        {
            kind = LogEventKind.FailedPing;
        }
        else if (Count(LogEventKind.OnlyTcpAnswered) > Count(LogEventKind.Suspicion))
        {
            kind = LogEventKind.OnlyTcpAnswered;
        }

        if (Count(kind) == 0)
        {
            yield break;
        }

        if (kind != LogEventKind.Suspicion)
        {
            yield return Of(ReplayAspect.Rate, kind == LogEventKind.FailedPing ? "Pings without an answer (per minute)"
                : "Answers over TCP only (per minute)", kind, PerMinute);
        }

        if (hasSuspicions)
        {
            yield return Of(ReplayAspect.Rate, "Suspicions (per minute)", LogEventKind.Suspicion, PerMinute);
        }

        if (kind == LogEventKind.Suspicion && !hasSuspicions)
        {
            yield break;
        }

        var period = ProbesPerPeriod * log.Program.Options.ProbeInterval;
        var periods = Math.Ceiling(duration / period);
        yield return Of(ReplayAspect.Rhythm,
            string.Create(CultureInfo.InvariantCulture, $"Periods of {period.TotalSeconds} s with problems (%)"), kind,
            all => 100 * all.DistinctBy(one => (int)Math.Min(one.At / period, periods - 1)).Count() / periods);

        var members = cause.Members.ToHashSet();
        var names = cause.Members is [var only] ? log.Members[only].Name : "the named members";
        yield return members.Count == 0
            ? Share("Problems reported by the main accuser (%)", all => Most(all, one => one.Author))
            : Share($"Problems reported by {names} (%)", all => all.Count(one => members.Contains(one.Author)));
        yield return members.Count == 0
            ? Share("Problems with the most accused member (%)", all => Most(all, one => one.Subject))
            : Share($"Problems with {names} (%)", all => all.Count(one => members.Contains(one.Subject)));

        int Count(LogEventKind which) => logged.Count(found => found.Kind == which);

        double PerMinute(List<LogEvent> all) => all.Count / duration.TotalMinutes;

        ReplayFigure Share(string name, Func<List<LogEvent>, int> count) =>
            Of(ReplayAspect.Direction, name, kind, all => all.Count == 0 ? 0 : 100.0 * count(all) / all.Count);

        ReplayFigure Of(
            ReplayAspect aspect, string name, LogEventKind which, Func<List<LogEvent>, double> measure) => new(
            aspect, name, measure(logged.FindAll(one => one.Kind == which)),
            runs.Average(run => measure(run.FindAll(one => one.Kind == which))))
        {
            Chance = aspect == ReplayAspect.Rate
                ? ProblemsByChance / duration.TotalMinutes : 100 / Math.Sqrt(Count(which)),
        };
    }

    private static int Most(List<LogEvent> all, Func<LogEvent, int> member) =>
        all.CountBy(member).Max(one => one.Value);
}
