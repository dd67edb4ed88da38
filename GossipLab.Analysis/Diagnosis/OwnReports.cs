namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the crashes that a node reports itself.</summary>
internal static class OwnReports
{
    private const string CrashAdvice = "Read the whole report around that line, and keep it. It has a stack trace, and "
        + "names the process that sent the signal if there was one.";

    public const string DiskAdvice = "Check its data folder before you start it again: free space, permissions, and "
        + "whether the volume is still mounted. The error is in the quoted line or the one before.";

    // A verdict that was under way can still arrive after the restart.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns the log in which the end of a crash report stands for it, if a log begins within it.</summary>
    /// <remarks>A report has several hundred lines. After that of a child process, its parent goes on.</remarks>
    public static ClusterLog WithCutReports(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.CrashReportEnded))
        {
            return log;
        }

        var written = new EventIndex(log, found => found.Author);
        var events = log.Events.Select(one => IsOfCutReport(one) ? one with { Kind = LogEventKind.Crashed } : one);
        return log with { Events = events.Where(found => found.Kind != LogEventKind.CrashReportEnded).ToArray() };

        bool IsOfCutReport(LogEvent found) => found.Kind == LogEventKind.CrashReportEnded
            && written.Of(found.Author, TimeSpan.MinValue, TimeSpan.MaxValue).Take(2).ToList() switch
            {
                [_] => log.Members[found.Author].Last <= found.At,
                [var first, { Kind: LogEventKind.Started }] => first == found,
                _ => false,
            };
    }

    /// <summary>Returns the first crash report, with the failure and the restart that followed.</summary>
    public static Explanation? Crash(LogFacts facts)
    {
        if (facts.Problems.FirstOf(found => found.IsCrash) is not { Author: var member } crash)
        {
            return null;
        }

        var restart = facts.Next(member, LogEventKind.Started, crash.At);
        var until = restart?.At ?? facts.End;
        var verdict = facts.About(member, crash.At, until).FirstOf(found => found.IsFailure);
        var end = restart is null ? "" : $", and was started again at {facts.TimeOf(until)}";
        var name = facts.NameOf(member);
        var isOfDisk = crash.Kind == LogEventKind.WriteFailed;
        var cause = new LikelyCause(FaultKind.StoppedProcess, [member])
        {
            Title = isOfDisk ? $"{name} ended at {facts.TimeOf(crash.At)}{end}. It could not write to its disk."
                : $"{name} crashed at {facts.TimeOf(crash.At)}{end}. Its log has a crash report.",
            Advice = isOfDisk ? DiskAdvice : CrashAdvice,
            IsStated = true,
            Period = new IncidentPeriod(crash.At, restart?.At),
            Downtimes = [(member, crash.At, restart?.At)],
            For =
            [
                .. CiteCrashes(facts, member, crash.At, until),
                .. Consequences.Of(facts, [member], verdict?.At ?? until),
            ],
        };
        return new Explanation(cause, found => found == restart || (found.Subject == member && found.At >= crash.At
            && ((found.IsCrash && found.At <= until) || (found.IsFailure && found.At <= until + Moment))));
    }

    /// <summary>Returns the crash reports of a member in a period as an observation; empty if there is none.</summary>
    public static IEnumerable<LogEvidence> CiteCrashes(LogFacts facts, int member, TimeSpan from, TimeSpan to)
    {
        var lines = facts.By(member, from, to).Where(found => found.IsCrash).ToHashSet();
        var what = lines.Any(found => found.Kind == LogEventKind.Crashed) ? "a crash" : "a fatal error";
        return lines.Count == 0 ? [] : [facts.Cite($"It reports {what} itself.", lines.Contains)];
    }

    /// <summary>Adds to the end of processes the panics that those processes wrote.</summary>
    public static LikelyCause WithPanics(LogFacts facts, LikelyCause cause)
    {
        var panics = facts.Log.Panics.Where(found => cause.Members.Contains(found.Author)
            && !(found.At >= cause.Period.Until)
            && !(facts.Next(found.Author, LogEventKind.Started, found.At)?.At < cause.Period.From - Moment)).ToList();
        if (panics.Count == 0 || !(Consistency.IsEnd(cause) || cause.Kind == FaultKind.CrashLoop))
        {
            return cause;
        }

        var names = facts.NamesOf([.. panics.Select(found => found.Author).Distinct().Order()]);
        return cause with
        {
            Title = $"{cause.Title} The log of {names} has a panic.",
            Advice = $"Read the panic first: what it names can end the next process too.\n{cause.Advice}",
            For = [new LogEvidence("It reports a panic itself.", facts.LinesOf(panics)), .. cause.For],
        };
    }
}
