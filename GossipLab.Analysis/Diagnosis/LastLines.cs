namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Limits each claim about the end of the logs to the time that its lines cover. A log tells nothing about the time
/// after its last line, and a later line of a member outranks an earlier report that it is gone.
/// </summary>
internal static class LastLines
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // A member that leaves writes on for some seconds, and clocks differ.
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(10);

    /// <summary>Returns words such as " as of its last line at 12:00:00"; empty if the logs reach the end.</summary>
    public static string AsOf(LogFacts facts, IReadOnlyList<int> members)
    {
        if (!members.Any(member => EndsEarly(facts, member)))
        {
            return "";
        }

        var times = members.Select(member => LastOf(facts, member)).ToList();
        var lines = members.Count == 1 ? "its last line" : "their last lines";
        return $" as of {lines} {facts.Between(times.Min(), times.Max())}";
    }

    /// <summary>Says that members refuse commands, in the past tense if a log ends before the others.</summary>
    public static string DescribeRefusal(LogFacts facts, IReadOnlyList<int> refusing)
    {
        var names = facts.NamesOf(refusing);
        if (AsOf(facts, refusing) is not [_, ..] limit)
        {
            return refusing.Count == 1 ? $"{names} refuses commands." : $"{names} refuse commands.";
        }

        var text = $"{names} refused commands{limit}.";
        int[] doubted = [.. refusing.Where(member => MayBeFailed(facts, member))];
        return doubted.Length == 0 ? text : $"{text} No known line tells the id of {facts.NamesOf(doubted)}: such a "
            + "log can be that of a failed node, which may have ended since.";
    }

    /// <summary>Returns whether a log without an id ends early, and can be that of a node that is failed.</summary>
    public static bool MayBeFailed(LogFacts facts, int member) =>
        facts.Log.Members[member].IsAnonymous && EndsEarly(facts, member) && facts.AllOutages.Any(outage =>
            outage.IsOpen && !facts.Log.Members[outage.Member].HasFile && !outage.Listers.Contains(member));

    /// <summary>Returns an absence as outdated if the member can be back without any of these lines telling.</summary>
    public static AbsentMember Check(LogFacts facts, AbsentMember absent)
    {
        if (absent.Kind is not (Absence.Left or Absence.LeftOrRemoved or Absence.Removed)
            || facts.About(absent.Member).LastOf(IsLeave) is not { } leave)
        {
            return absent;
        }

        var member = facts.Log.Members[absent.Member];

        // A member that has missed a leave can report it after the next start. One that leaves reports that itself.
        var isHearsay = absent.Kind == Absence.Left && facts.By(absent.Member, absent.Since.At, facts.End)
            .All(found => found.Subject != absent.Member || !IsLeave(found));
        var left = isHearsay ? absent.Since.At : leave.At;
        var hasRunOn = member.Last - left > Ending && OwnLines.FindFinalShutdown(facts, absent.Member) is null;
        var isOutdated = absent.Kind switch
        {
            Absence.LeftOrRemoved when MayBeOldLeave(facts, absent) => true,
            Absence.Removed => hasRunOn && !IsWatched(facts, absent.Member, leave.At) && !StaysOut(facts, leave),
            _ when member.HasLog => hasRunOn || FindLateJoin(facts, absent.Member) is not null
                || FailedStarts.FindBlocked(facts, absent.Member) is not null
                || ReplicationPeers.FindAfterLog(facts, absent.Member) is not null,
            _ => !IsWatched(facts, absent.Member, leave.At) && !IsWatchedInTurn(facts, leave),
        };
        return isOutdated ? absent with { Kind = Absence.LeftEarlier } : absent;

        static bool IsLeave(LogEvent found) => found.Kind is LogEventKind.Left or LogEventKind.Stopped;
    }

    // A member that returns refutes its removal, or lists those that it meets. So its own log would show that.
    private static bool StaysOut(LogFacts facts, LogEvent leave) => !facts.Log.IsFiltered
        && facts.Log.Members[leave.Subject].First <= leave.At
        && !facts.By(leave.Subject, leave.At - Ending, facts.End).Any(found => found.Kind == LogEventKind.Refutation
            || (found.Kind == LogEventKind.Joined && found.Subject != found.Author));

    /// <summary>Returns whether another log covers all the time since then, and so would have a return.</summary>
    public static bool IsWatched(LogFacts facts, int member, TimeSpan since) => facts.Authors.Any(author =>
        author != member && facts.Log.Members[author].First <= since && facts.End - LastOf(facts, author) <= Ending);

    // A member that joins lists all that run, so its log continues that of the one which has seen it join.
    private static bool IsWatchedInTurn(LogFacts facts, LogEvent leave) => facts.Within(leave.At, facts.End)
        .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Subject != found.Author)
        .Any(join => facts.Log.Members[join.Author].First <= leave.At
            && facts.Log.Members[join.Subject].First <= join.At && facts.End - LastOf(facts, join.Subject) <= Ending);

    /// <summary>Returns whether the last lines of a member about others report that it misses them.</summary>
    public static bool MissesOthers(LogFacts facts, int member)
    {
        var from = LastOf(facts, member) - 2 * Ending;
        var own = facts.By(member, from, facts.End).Where(found => !found.IsSecondPool && found.Subject != member)
            .ToList();
        return !own.Exists(found => found.Kind is LogEventKind.Joined or LogEventKind.Refutation)
            && (own.Exists(found => found.IsFailure || found.Kind == LogEventKind.Suspicion)
                || facts.By(member, from, facts.End).Any(found => found.Kind == LogEventKind.SendRefused)
                || facts.Log.RaftTimeouts.Any(found => found.Author == member && found.At >= from));
    }

    /// <summary>Says why members that have left may be back.</summary>
    public static IEnumerable<string> DescribeReturns(LogFacts facts, List<AbsentMember> absent) => absent
        .Where(one => one.Kind == Absence.LeftEarlier).Take(MaxTold).Select(one => DescribeReturn(facts, one.Member));

    /// <summary>Returns a note that a process which starts behind a cut leaves lines only on its own side.</summary>
    public static IEnumerable<string> FindNotes(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, IReadOnlyList<AbsentMember> absent)
    {
        // With probes, members can stay apart for a minute after a repair.
        var cuts = causes.Where(cause => cause.Kind == FaultKind.Partition);
        var missed = absent.Where(one => one.Kind is Absence.ListedAsFailed or Absence.Removed).ToList();
        var mayBeDivided = cuts.Any(cut => facts.Log.Program.ReportsProbes || cut.Period.Until is null)
            || missed.Count > 1 || missed.Exists(one => facts.Log.Program.ReportsProbes
                && facts.Log.Members[one.Member].Last > one.Since.At + Ending);
        var inferred = SilentMembers.FindInferredEnds(causes);
        int[] gone =
        [
            .. absent.Where(one => one.Kind is Absence.Left or Absence.LeftOrRemoved or Absence.Down)
                .Where(one => facts.End - one.Since.At > Ending).OrderBy(one => one.Kind != Absence.Down)
                .Select(one => one.Member).Except(inferred),
        ];
        if (mayBeDivided && gone.Length > 0)
        {
            yield return $"A new start of {facts.NamesOf(gone)} behind a cut of the network would not show if the logs "
                + "of that side are missing, or were copied before the others.";
            yield break;
        }

        // Nobody probes a member that has left, so a cut around it leaves no line in the logs of the others.
        var unseen = absent.Where(one => one.Kind == Absence.Left && !facts.Log.Members[one.Member].HasFile)
            .Where(one => !one.IsOld(facts.End)).Select(one => one.Member).Intersect(gone).ToList();
        if (unseen.Count > 0)
        {
            yield return $"A new start of {facts.NamesOf(unseen)} behind a cut would not show in these logs.";
        }
    }

    private static string DescribeReturn(LogFacts facts, int member)
    {
        var name = facts.NameOf(member);
        if (FailedStarts.FindBlocked(facts, member) is { } start)
        {
            return $"At {facts.TimeOf(start.At)}, some process had the port or the files of {name}.";
        }

        if (ReplicationPeers.FindAfterLog(facts, member) is { } line)
        {
            return $"{facts.NameOf(line.Author)} replicated with the address of {name} at {facts.TimeOf(line.At)}, "
                + "after the end of its log. It may have been started by hand, or its log was copied earlier.";
        }

        if (FindLateJoin(facts, member) is { } join)
        {
            return $"{facts.NameOf(join.Author)} listed {name} as alive at {facts.TimeOf(join.At)}, after the end of "
                + "its log, which may have been copied before the others.";
        }

        return facts.Log.Members[member].Last is { } last
            ? $"{name} ran after it was reported gone, and wrote its last line at {facts.TimeOf(last)}."
            : $"No log covers all the time since the leave of {name}.";
    }

    // Others can list a member as alive again while it shuts down, but then report its failure.
    private static LogEvent? FindLateJoin(LogFacts facts, int member)
    {
        var joins = facts.About(member, LastOf(facts, member), facts.End)
            .Count(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false, IsInferred: false });
        var margin = joins > 1 && Removals.HasLeftItself(facts, member, facts.End) ? TimeSpan.Zero : Moment;
        var latest = facts.About(member, LastOf(facts, member) + margin, facts.End).LastOf(found =>
            !found.IsSecondPool && (found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Left));
        if (latest is null)
        {
            // After a restart that nobody has missed, the others only update its tags.
            return facts.Log.Updates.LastOf(found => found is { IsSecondPool: false } && found.Subject == member
                && found.At > LastOf(facts, member) + Moment);
        }

        return latest is { Kind: LogEventKind.Joined, IsInferred: false } ? latest : null;
    }

    private static bool EndsEarly(LogFacts facts, int member) => facts.End - LastOf(facts, member) > Moment;

    private static TimeSpan LastOf(LogFacts facts, int member) => facts.Log.Members[member].Last ?? facts.End;

    // When groups meet, they pass on the leave of an earlier process. The present one writes on, and reports none.
    private static bool MayBeOldLeave(LogFacts facts, AbsentMember absent) =>
        facts.Restarts.LastOf(start => start.Author == absent.Member) is { } restart && restart.At < absent.Since.At
        && Removals.HasLeftItself(facts, absent.Member, restart.At - Moment)
        && facts.Log.Members[absent.Member].Last - absent.Since.At > Moment;
}
