using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A figure of the logs and of their replay.</summary>
/// <param name="Aspect">What the figure describes: "rate", "rhythm" or "who accuses whom".</param>
/// <param name="Name">Name of the figure, with its unit.</param>
/// <param name="Logged">The value in the logs.</param>
/// <param name="Simulated">The value in the replay.</param>
public sealed record ReplayFigure(string Aspect, string Name, double Logged, double Simulated)
{
    private const string Rate = "rate", Rhythm = "rhythm", Direction = "who accuses whom";
    private const double MaxPoints = 35;
    private const int ProbesPerPeriod = 5;

    /// <summary>Whether rates differ by at most a factor of two, or shares by at most 35 points.</summary>
    public bool IsMatch => Difference <= 1;

    // In units of the tolerance. One problem per minute more or less makes no difference.
    internal double Difference => Math.Abs(
        Aspect == Rate ? Math.Log2((Logged + 1) / (Simulated + 1)) : (Logged - Simulated) / MaxPoints);

    /// <summary>Compares failed pings and suspicions, whose times count from the start of the fault.</summary>
    internal static IEnumerable<ReplayFigure> Compare(
        ClusterDiagnosis diagnosis, List<LogEvent> logged, List<LogEvent> simulated, TimeSpan duration)
    {
        // Only logs at level DEBUG have the pings.
        var hasPings = logged.Exists(found => found.Kind == LogEventKind.FailedPing);
        var kind = hasPings ? LogEventKind.FailedPing : LogEventKind.Suspicion;
        if (hasPings)
        {
            yield return Of(Rate, "Pings without an answer (per minute)", kind, PerMinute);
        }

        yield return Of(Rate, "Suspicions (per minute)", LogEventKind.Suspicion, PerMinute);

        var period = ProbesPerPeriod * diagnosis.Log.Program.Options.ProbeInterval;
        var periods = Math.Ceiling(duration / period);
        yield return Of(Rhythm,
            string.Create(CultureInfo.InvariantCulture, $"Periods of {period.TotalSeconds} s with problems (%)"), kind,
            all => 100 * all.DistinctBy(one => (int)Math.Min(one.At / period, periods - 1)).Count() / periods);

        var members = diagnosis.Causes[0].Members;
        if (members.Count == 0)
        {
            yield return Share("Problems reported by the main accuser (%)", all => Most(all, one => one.Author));
            yield return Share("Problems with the most accused member (%)", all => Most(all, one => one.Subject));
            yield break;
        }

        var names = members is [var only] ? diagnosis.Log.Members[only].Name : "the named members";
        yield return Share($"Problems reported by {names} (%)", all => all.Count(one => members.Contains(one.Author)));
        yield return Share($"Problems with {names} (%)", all => all.Count(one => members.Contains(one.Subject)));

        double PerMinute(List<LogEvent> all) => all.Count / duration.TotalMinutes;

        ReplayFigure Share(string name, Func<List<LogEvent>, int> count) =>
            Of(Direction, name, kind, all => all.Count == 0 ? 0 : 100.0 * count(all) / all.Count);

        ReplayFigure Of(string aspect, string name, LogEventKind which, Func<List<LogEvent>, double> measure) => new(
            aspect, name, measure(logged.FindAll(one => one.Kind == which)),
            measure(simulated.FindAll(one => one.Kind == which)));
    }

    private static int Most(List<LogEvent> all, Func<LogEvent, int> member) =>
        all.CountBy(member).Max(one => one.Value);
}
