namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds faults that a node reports itself: a crash, and a script that blocks it.</summary>
internal static class OwnReports
{
    private const string CrashAdvice = "Read the report from that line on, and keep it. It has a stack trace, and "
        + "names the process that sent the signal if there was one.";

    public const string DiskAdvice = "Check its data folder before you start it again: free space, permissions, and "
        + "whether the volume is still mounted. The error is in the quoted line or the one before.";

    // A verdict that was under way can still arrive after the restart.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(10);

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
            Advice = $"Read the panic first: what it names can end the next process too. {cause.Advice}",
            For = [new LogEvidence("It reports a panic itself.", facts.LinesOf(panics)), .. cause.For],
        };
    }

    /// <summary>Returns the first node that reports slow scripts.</summary>
    public static Explanation? SlowScript(LogFacts facts)
    {
        var all = facts.Problems.FindAll(found => found.Kind == LogEventKind.SlowScript);
        if (all is not [{ Author: var member }, ..])
        {
            return null;
        }

        var lines = LogFacts.Split(all.Where(found => found.Author == member), MaxPause)[0];
        var what = lines.Count == 1 ? "a slow script" : $"{lines.Count} slow scripts";
        var kill = facts.By(member, lines[^1].At, facts.End).Where(found => found != lines[^1])
            .TakeWhile(found => found.Kind is not (LogEventKind.SlowScript or LogEventKind.Started))
            .FirstOf(found => found.Kind == LogEventKind.ScriptKilled);
        var turn = facts.By(member, lines[^1].At, facts.End)
            .FirstOf(found => OwnLines.IsStartOrStop(found) || found.IsCrash);
        var end = kill is { } killed
            ? $"It answered its clients with BUSY until a script was killed at {facts.TimeOf(killed.At)}."
            : "It answers its clients with BUSY until a script ends, which can be long after this time.";
        var cause = new LikelyCause(FaultKind.SlowScript, [member])
        {
            Title = $"{facts.NameOf(member)} was blocked by {what}. {end}",
            Advice = "If it still answers BUSY, run SCRIPT KILL or FUNCTION KILL. A script that has written can only "
                + "be ended with SHUTDOWN NOSAVE. The quoted line names the script.",
            IsStated = true,
            Period = new IncidentPeriod(lines[0].At, (kill ?? turn)?.At)
            {
                LastSeen = lines[^1].At,
                MayEndEarlier = kill is null,
            },
            For = [facts.Cite("It says so itself.", lines.ToHashSet().Contains)],
        };
        return new Explanation(cause, lines.ToHashSet().Contains);
    }

    /// <summary>Returns a warning if a script may still run at the end of the logs; otherwise null.</summary>
    public static string? FindDoubt(LogFacts facts, List<LikelyCause> causes)
    {
        int[] blocked =
        [
            .. causes.Where(cause => cause.Kind == FaultKind.SlowScript)
                .Where(cause => !facts.By(cause.Members[0], cause.To, facts.End)
                    .Any(found => OwnLines.IsStartOrStop(found) || found.IsCrash
                        || found.Kind == LogEventKind.ScriptKilled))
                .Select(cause => cause.Members[0]).Except(LastEvidence.FindRefusing(facts)).Order(),
        ];
        return blocked.Length == 0 ? null
            : $"A script may still block {facts.NamesOf(blocked)}: a script that ends by itself leaves no line.";
    }
}
