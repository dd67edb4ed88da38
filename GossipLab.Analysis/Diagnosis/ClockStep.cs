namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A place at which the time goes back within one file. The parts are sorted by time, which is right for rotated files
/// that were joined newest first, and wrong if the clock was changed. Redis writes local time without a zone.
/// </summary>
/// <param name="Before">The part before that place.</param>
/// <param name="After">The part after it.</param>
/// <param name="From">Time of the last line before it.</param>
/// <param name="To">Time of the first line after it.</param>
internal sealed record ClockStep(LogSource Before, LogSource After, TimeSpan From, TimeSpan To)
{
    /// <summary>The time can go back by less than this without a change of the clock or of the log.</summary>
    public static readonly TimeSpan MinStep = TimeSpan.FromMinutes(2);

    private const string Remedy = "Give only the lines before that place or after it, from all logs.";
    private static readonly TimeSpan MaxRestart = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private string Place => $"In the log of {After.Name}, the time goes back from {TimeFormat.Dated.Write(From)} to "
        + $"{TimeFormat.Dated.Write(To)}";

    private bool EndsDaylightSaving => From - To <= Hour && DaylightSaving.CanEndAt(From);

    private bool IsOfNewZone { get; init; }

    /// <summary>Returns the steps in some logs, before their parts are joined.</summary>
    public static List<ClockStep> Find(IReadOnlyList<LogSource> sources) =>
    [
        .. from source in sources
           where source.HasTimes && source.Follows?.Last - source.First > MinStep
           let before = source.Follows.GetValueOrDefault()
           select new ClockStep(before.Source, source, before.Last, source.First)
           {
               IsOfNewZone = FitsZone(before.Last - source.First) && PrecedesAll(source, sources),
           },
    ];

    /// <summary>Returns the log with a note on the steps, or with the reason why its times cannot be used.</summary>
    /// <param name="log">The log, with its parts joined.</param>
    /// <param name="steps">The steps that its files had.</param>
    public static ClusterLog Check(ClusterLog log, List<ClockStep> steps)
    {
        steps = steps.FindAll(step => log.Members.Any(member => member.Paths.Contains(step.After.Path)));
        if (steps.Find(step => step.EndsDaylightSaving) is { } change)
        {
            return log with
            {
                ClockChange = $"{change.Place}, in a night in which daylight saving time ends. So the order of the "
                    + $"events is not known. {Remedy} If several members wrote this file, give one file for each.",
            };
        }

        // A part that was appended to another has no times left.
        if (steps.Find(step => !step.Before.HasTimes) is not { } joined)
        {
            return log with { ClockChange = DescribeStepAhead(log) ?? DescribeStartAhead(log) };
        }

        if (joined.IsOfNewZone || log.Members.Any(member => LogClocks.InSteps(member.Shift) != TimeSpan.Zero))
        {
            return log with
            {
                ClockChange = $"{joined.Place}, and the logs seem to be in different time zones. So that member may "
                    + $"have changed its zone there, and the order of the events is not known. {Remedy}",
            };
        }

        // Rotated files begin at any time, so their steps seldom all have such a length.
        var all = steps.FindAll(step => !step.Before.HasTimes);
        if (all.DistinctBy(step => step.After.Path).Count() > 1 && all.TrueForAll(one => FitsZone(one.From - one.To)))
        {
            return log with
            {
                ClockChange = $"{joined.Place}, and other logs have such a step too. So the clocks or the time zone "
                    + $"seem to have changed there, and the order of the events is not known. {Remedy} If rotated "
                    + "files were joined newest first, give them as separate files.",
            };
        }

        var note = $"{joined.Place}. Its parts were read in the order of their times, as rotated files. If the clock "
            + $"or the time zone changed there, this answer is wrong. {Remedy}";
        return log with { Assumptions = [note, .. log.Assumptions] };
    }

    // The time goes back by the difference of the zones, less the time that the restart takes.
    private static bool FitsZone(TimeSpan step)
    {
        var difference = Math.Ceiling(step / LogClocks.ZoneStep) * LogClocks.ZoneStep;
        return difference <= LogClocks.MaxOffset && difference - step <= MaxRestart;
    }

    // A part that was rotated has times in common with the logs of other members, or ends just before the next part.
    private static bool PrecedesAll(LogSource part, IReadOnlyList<LogSource> sources) => sources
        .All(other => other == part || !other.HasTimes || other.First - part.Last > LogClocks.ZoneStep / 2);

    private static string? DescribeStartAhead(ClusterLog log) => LogClocks.FindStartAhead(log) is var (start, shift)
        ? $"{log.Members[start.Author].Name} starts at {TimeFormat.Dated.Write(start.At)}, after the end of all other "
            + $"logs, and another node meets a peer exactly {LogFacts.Duration(shift)} earlier. So it seems to have "
            + "changed its time zone within its log, and the order of the events is not known. Leave out that log, or "
            + "its lines before the change."
        : null;

    private static string? DescribeStepAhead(ClusterLog log) => LogClocks.FindLineAhead(log) is var (line, shift)
        ? $"{log.Members[line.Author].Name} reports a failure at {TimeFormat.Dated.Write(line.At)} that others report "
            + $"{LogFacts.Duration(shift)} earlier. So it seems to have changed its time zone within its log, and the "
            + "order of the events is not known. Leave out that log, or its lines before the change."
        : null;
}
