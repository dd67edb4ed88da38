namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time that a timeline can show. In one of several days, an outage of a minute has no width.</summary>
/// <param name="From">The time at its left edge, since the start of year 1.</param>
/// <param name="To">The time at its right edge.</param>
public readonly record struct TimelineRange(TimeSpan From, TimeSpan To)
{
    private const int MaxRanges = 50;
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxAtOnce = TimeSpan.FromMinutes(30);

    /// <summary>
    /// Returns the whole time of some logs. If that is more than 30 minutes, up to 50 times with failures, returns or
    /// a lasting incident come before it, the latest first.
    /// </summary>
    /// <param name="diagnosis">A diagnosis of logs with at least one event.</param>
    public static IReadOnlyList<TimelineRange> Of(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        var events = diagnosis.Log.Events;
        var whole = new TimelineRange(events[0].At, diagnosis.State?.At ?? events[^1].At);
        if (whole.To - whole.From <= MaxAtOnce)
        {
            return [whole];
        }

        var changes = diagnosis.Outages.SelectMany(FindChanges).Concat(diagnosis.Restarts)
            .Concat(events.Where(found => found.Kind is LogEventKind.Stopped or LogEventKind.Left));

        // Nobody need be missed in an incident that lasts. An earlier day must not pass for its picture.
        if (diagnosis.Incidents.LastOrDefault(one => !one.IsHarmless) is { Outages: [], Period.Until: null } latest)
        {
            changes = changes.Append(events[0] with { At = latest.Period.From });
        }

        var parts = LogFacts.Split(changes.OrderBy(found => found.At), ProblemPeriod.Pause).TakeLast(MaxRanges)
            .Select(run => whole.Around(run[0].At, run[^1].At));
        return [.. parts.Reverse().Where(part => part != whole), whole];
    }

    /// <summary>Returns whether a part of a period lies within the range.</summary>
    /// <param name="from">The start of the period.</param>
    /// <param name="to">Its end.</param>
    public bool Overlaps(TimeSpan from, TimeSpan to) => from <= To && to >= From;

    private static IEnumerable<LogEvent> FindChanges(LogOutage outage) =>
        [outage.First, outage.First with { At = outage.IsFailed ? outage.End : outage.To }];

    // The last part goes on to the end of the logs if that is near, since the answer begins with the state there.
    private TimelineRange Around(TimeSpan first, TimeSpan last) => new(
        first - Margin > From ? first - Margin : From,
        To - last > ProblemPeriod.Pause ? last + Margin : To);
}
