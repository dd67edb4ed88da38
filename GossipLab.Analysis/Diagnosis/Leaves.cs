namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the members that are away at the end because they have left, shut down, or been removed.</summary>
internal static class Leaves
{
    /// <summary>The time within which a member that starts has joined.</summary>
    public static readonly TimeSpan MaxJoin = TimeSpan.FromSeconds(10);

    /// <summary>Returns the absence of a member, unless only a side that is cut off has removed it.</summary>
    public static AbsentMember? Find(LogFacts facts, IReadOnlyList<LikelyCause> causes, int member)
    {
        var leave = Find(facts, member);
        var isOfCutOffSide = leave?.Kind == Absence.Removed
            && DividedViews.LastingOf(facts, member) is [_, ..] verdicts
            && verdicts.TrueForAll(outage => StaleVerdicts.IsOfCutOffSide(facts, causes, outage));
        return isOfCutOffSide ? null : leave;
    }

    /// <summary>Returns the absence of a member; null if no leave, shutdown or removal lasts.</summary>
    public static AbsentMember? Find(LogFacts facts, int member)
    {
        var leaves = !facts.HasLeft(member) ? [] : facts.About(member).LatestFirst()
            .TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Joined) || found.IsSecondPool)
            .Where(found => found.Kind is LogEventKind.Left or LogEventKind.Stopped).ToList();
        leaves.RemoveAll(leave => leave.IsSecondPool && facts.About(member, leave.At, facts.End)
            .Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: true } && found.Author != member));

        // An excerpt can lack the start between an old leave and a later removal.
        var met = facts.By(member).LastOf(found => found.Kind == LogEventKind.Joined && found.Subject != member)?.At;
        if (leaves.Exists(leave => leave.At > met))
        {
            leaves.RemoveAll(leave => met - leave.At > 3 * MaxJoin);
        }

        if (FindStartBeforeLateLeave(facts, member, leaves) is { } restart)
        {
            return new AbsentMember(member, Absence.NotRejoined, new(restart.At, TimeBasis.Exact));
        }

        var kind = leaves.FindAll(found => !found.IsSecondPool) switch
        {
            [] => Absence.GoneFromSecondPool,
            var own when Removals.AreForced(facts, own) => Absence.Removed,
            var own when Removals.MayBeForced(facts, own) => Absence.LeftOrRemoved,
            _ => Absence.Left,
        };
        if (leaves is [.., var first])
        {
            // A member can outlive its removal, and be shut down later.
            var ownLine = kind == Absence.Left && (first.IsForced || first.IsSecondPool)
                ? leaves.LastOf(one => one.Author == member) : null;
            return new AbsentMember(member, kind, Onsets.OfShutdown(facts, ownLine ?? first));
        }

        // Others can list it as alive again while it shuts down.
        return OwnLines.FindFinalShutdown(facts, member) is { } stop
            ? new AbsentMember(member, Absence.Left, Onsets.OfShutdown(facts, stop)) : FindNotRejoined(facts, member);
    }

    /// <summary>Returns a removal as a missing rejoin if the member had left, and was started again.</summary>
    /// <remarks>One member can take a leave for a failure, and report the removal only after the next start.</remarks>
    public static AbsentMember WithPlannedRestart(LogFacts facts, AbsentMember absent)
    {
        var hasLeft = absent.Kind == Absence.Removed && facts.Restarts.Where(one => one.Author == absent.Member)
            .Select(facts.Starts.ShutdownBefore).OfType<LogEvent>().Any(stop => DividedViews
                .LastingOf(facts, absent.Member).Exists(one => StoppedProcesses.SawLeave(facts, one, stop)));

        // A log that begins with the start does not cover the removal, but shows that its process has met nobody.
        var isAlone = absent.Kind == Absence.Removed
            && facts.Restarts.LastOf(one => one.Author == absent.Member && one.At > absent.Since.At) is { } later
            && facts.Starts.BeginsLog(later) && UnjoinedMembers.FindJoinOfItself(facts, later) is not null;
        return hasLeft || isAlone ? FindNotRejoined(facts, absent.Member) ?? absent : absent;
    }

    // A member that has missed a leave can learn of it after the next start. One that leaves reports that itself.
    private static LogEvent? FindStartBeforeLateLeave(LogFacts facts, int member, List<LogEvent> leaves) =>
        leaves is [var last, ..] && leaves.TrueForAll(leave => leave.Author != member && !leave.IsForced)
        && facts.Log.Members[member].Last > last.At && facts.Restarts.LastOf(one => one.Author == member) is { } start
        && facts.By(member, TimeSpan.MinValue, start.At).Any(found => found is { Kind: LogEventKind.Left } own
            && own.Subject == member)
        && leaves.TrueForAll(leave => leave.At > start.At) && !facts.OutagesOf(member).Any(one => one.From > start.At)
            ? start : null;

    // Nobody misses a member that has left, or tries to reach it.
    private static AbsentMember? FindNotRejoined(LogFacts facts, int member)
    {
        if (!facts.HasLeft(member) || !facts.About(member).Any(found => found.Kind == LogEventKind.Left))
        {
            return null;
        }

        // A filter can drop the line of a start, and keep the one in which the new process lists itself.
        var start = facts.Restarts.LastOf(one => one.Author == member) ?? facts.About(member).LatestFirst()
            .TakeWhile(found => found.Kind != LogEventKind.Left)
            .FirstOf(found => found.Kind == LogEventKind.Joined && found.Author == member);
        if (start is not { At: var at })
        {
            return null;
        }

        var from = at - MaxJoin / 2;
        var hasCompany = facts.By(member, from, facts.End).Concat(facts.About(member, from, facts.End))
            .Where(found => found.At >= at || !found.IsFailure)
            .Any(found => found.Kind != LogEventKind.Left && FailedJoins.IsCompany(found));

        // Members that have left together can find only each other.
        var isApart = 2 * OwnSideReturns.FindUnconvinced(facts, member, at).Length >= facts.Sizes.At(at);
        return hasCompany && !isApart ? null : new AbsentMember(member, Absence.NotRejoined, new(at, TimeBasis.Exact));
    }
}
