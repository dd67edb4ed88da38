namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Reads the seconds after a repair in logs that have only verdicts. Each node clears its flags by itself, that of a
/// primary with slots only after two timeouts. Old messages still arrive, and a primary waits before it serves again.
/// </summary>
internal static class Recoveries
{
    /// <summary>The nodes learn of a return one by one, as their connections recover and their pings are due.</summary>
    public static readonly TimeSpan Spreading = TimeSpan.FromSeconds(10);

    // Twice the default of cluster-node-timeout, and a ping.
    private static readonly TimeSpan UsualFlagTime = TimeSpan.FromSeconds(32);

    /// <summary>With a timeout of up to 60 s, all have cleared the flag of a running primary by then.</summary>
    public static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(120) + Spreading;

    private const int MaxOutages = 200;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RejoinDelay = TimeSpan.FromSeconds(5);

    /// <summary>Returns the log in which late news of a failure that is over counts as no verdict.</summary>
    public static ClusterLog WithoutLateVerdicts(ClusterLog log)
    {
        var outages = LogOutage.Find(log).TakeLast(MaxOutages).ToList();
        var late = outages.Where(IsLate).Select(outage => outage.First).Concat(QueuedVerdicts.Find(log, outages))
            .Concat(outages.SelectMany(outage => FindVerdictsOfMinority(log, outage, outages))).ToHashSet();
        return late.Count == 0 ? log : log with { Events = log.Events.Select(Weaken).ToArray() };

        LogEvent Weaken(LogEvent found) =>
            late.Contains(found) ? found with { Kind = LogEventKind.LateVerdict } : found;

        bool IsLate(LogOutage outage) => outage.Listers.Count == 1 && outage.To == outage.From
            && outages.Exists(earlier => earlier.Member == outage.Member && earlier.From < outage.From
                && !earlier.IsOpen && (HasWaited(outage, earlier) || BeginsLog(outage, earlier)
                    || WasOwed(outage, earlier)
                    || (outage.From - earlier.End < 2 * Spreading
                        && (WasAway(outage, earlier) || IsUnshared(outage, earlier)))));

        // A node that wakes up reads all that has waited in its connections, however old it is.
        bool HasWaited(LogOutage outage, LogOutage earlier) => outage.First.Kind == LogEventKind.Failed
            && outages.Exists(away => away.Member == outage.First.Author
                && away.From < earlier.End && !away.IsOpen && (outage.From - away.End).Duration() <= Moment);

        // So can a log begin that was cut during a freeze. Those that run on would have got a new verdict too.
        bool BeginsLog(LogOutage outage, LogOutage earlier) => outage.First.Kind == LogEventKind.Failed
            && outage.From - log.Members[outage.First.Author].First <= Moment
            && earlier.Listers.Except(outage.Listers).Count(other => log.Members[other].Last >= outage.From) > 1;

        // TCP repeats a packet at growing intervals, so a node can get a verdict minutes after all others, or once
        // more from a second sender.
        bool WasOwed(LogOutage outage, LogOutage earlier) => outage.First.Kind == LogEventKind.Failed
            && outage.From - earlier.End < MaxHold && earlier.Listers.Count > 2
            && log.Members[outage.First.Author].First < earlier.From && !outage.IsOpen
            && outage.End - outage.From < Spreading
            && (!earlier.Listers.Overlaps(outage.Listers) || HasLostMajority(outage.First, earlier.From));

        bool HasLostMajority(LogEvent verdict, TimeSpan since) => EventIndex
            .Within(EventIndex.AsArray(log.Events), since, verdict.At)
            .Any(found => found.Kind == LogEventKind.LostMajority && found.Author == verdict.Author);

        // The only node that reports it was away when the others reported it.
        bool WasAway(LogOutage outage, LogOutage earlier) => outages.Exists(away =>
            away.Member == outage.First.Author && away.From < earlier.End
            && (away.IsOpen || outage.From - away.End < 2 * Spreading));

        // A new verdict reaches all nodes at once. An old one can have waited on a link that was cut.
        static bool IsUnshared(LogOutage outage, LogOutage earlier) => outage.First.Kind == LogEventKind.Failed
            && outage.From - earlier.End < Spreading && earlier.Listers.Except(outage.Listers).Count() > 1;
    }

    /// <summary>Returns the members that run, while nodes that take part have yet to clear their flag.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="absent">The members that are known to take no part.</param>
    public static List<AbsentMember> FindStillFlagged(LogFacts facts, List<AbsentMember> absent)
    {
        if (!facts.Log.Events.Any(found => found.Kind == LogEventKind.Available))
        {
            return [];
        }

        var missing = absent.Where(one => one.Kind != Absence.ListedAsFailed).Select(one => one.Member).ToHashSet();

        // A node that was removed hears of nothing.
        var present = facts.Authors.Except(absent.Select(one => one.Member))
            .Where(member => LoneRefusals.FindLasting(facts, member) is null).ToList();

        // A node that has ended cannot clear its flag when the others do.
        var running = present.Except(LastEvidence.FindRefusing(facts)).Where(one => !MayHaveEnded(facts, one)).ToList();
        return
        [
            .. from outage in facts.AllOutages.Reverse().DistinctBy(one => one.Member).Take(MaxOutages)
               let witnesses = outage.IsOpen ? present : running
               where !missing.Contains(outage.Member) && MayKeepFlag(facts, outage)
                   && witnesses.Exists(other => HoldsFlag(facts, other, outage.Member))
               orderby outage.Member
               select new AbsentMember(outage.Member, Absence.StillFlagged, Onsets.OfAbsence(facts, outage)),
        ];
    }

    /// <summary>Returns the nodes that stay silent after another has cleared the flag of a replica.</summary>
    /// <remarks>That flag goes as soon as the replica answers. Such a node is down, or it is still cut off.</remarks>
    public static List<AbsentMember> FindUnrecovered(LogFacts facts, List<AbsentMember> absent)
    {
        if (facts.Log.Program.ReportsProbes || facts.Log.IsFiltered)
        {
            return [];
        }

        var clears = facts.Within(facts.End - MaxHold, facts.End - 2 * Moment)
            .Where(found => found is { Kind: LogEventKind.Joined, IsInferred: false }).TakeLast(MaxOutages)
            .Where(clear => StaleReplicas.FindPrimary(facts, clear.Subject, clear.At) is not null).ToList();
        var silent = facts.Authors.Except(absent.Select(one => one.Member))
            .Where(member => MajorityLosses.WasUnavailable(facts.By(member), facts.End))
            .Where(member => clears.Exists(clear => facts.Log.Members[member].Last < clear.At - Moment
                && HoldsFlag(facts, member, clear.Subject)));
        return [.. silent.Select(member => SilentMembers.Of(facts, member))];
    }

    /// <summary>Returns whether a line follows a verdict that only its author gets, although other nodes run.</summary>
    /// <remarks>A new verdict reaches all nodes at once. A node that wakes up reads messages of any age.</remarks>
    public static bool FollowsOldVerdict(LogFacts facts, LogEvent line)
    {
        var near = facts.Within(line.At - Moment, line.At + Moment).ToLookup(found => found.Author == line.Author);
        return near[true].Any(found => found.Kind is LogEventKind.Failed or LogEventKind.LateVerdict)
            && near[false].Any() && !near[false].Any(found => found.IsFailure
                || MajorityLosses.WasUnavailable(facts.By(found.Author), line.At));
    }

    /// <summary>Returns whether an incident rests on one relayed verdict, soon after a return of its node.</summary>
    public static bool MayRestOnOldVerdict(LogFacts facts, LikelyCause cause) =>
        cause is { IsStated: false, Outages: [{ First.Kind: LogEventKind.Failed, Listers.Count: 1 } outage] }
        && facts.OutagesOf(outage.Member)
            .Any(earlier => !earlier.IsOpen && earlier.From < outage.From && outage.From - earlier.End < MaxHold);

    /// <summary>Returns whether no recent line shows that a node which was back still runs.</summary>
    public static bool IsQuiet(LogFacts facts, int member) => facts.End - facts.Log.Members[member].Last > Spreading
        && !facts.About(member, facts.End - Spreading, facts.End).Any(found => found.Kind == LogEventKind.Joined);

    /// <summary>Says which of the nodes that are still flagged can have failed again unnoticed.</summary>
    public static IEnumerable<string> DescribeQuiet(LogFacts facts, List<AbsentMember> absent)
    {
        int[] quiet =
        [
            .. absent.Where(one => one.Kind == Absence.StillFlagged && IsQuiet(facts, one.Member))
                .Select(one => one.Member),
        ];
        if (quiet.Length > 0)
        {
            yield return $"{facts.NamesOf(quiet)} ran{LastLines.AsOf(facts, quiet)}. A node that fails again while it "
                + "is flagged leaves no line: ask it with PING.";
        }
    }

    /// <summary>Says which nodes run on with a flag that most others have long cleared.</summary>
    public static IEnumerable<string> DescribeHolders(LogFacts facts, List<AbsentMember> absent) =>
        from one in absent
        where one.Kind == Absence.StillFlagged
        let clears = facts.About(one.Member, one.Since.At, facts.End)
            .Where(found => found is { Kind: LogEventKind.Joined, IsInferred: false }).ToList()
        let holders = facts.Authors.Where(other => HoldsFlag(facts, other, one.Member)).ToList()
        where holders.Count > 0 && clears.Select(found => found.Author).Except(holders).Count() > holders.Count
        where holders.TrueForAll(holder => facts.Log.Members[holder].Last - clears[^1].At > Spreading)
        where !holders.Exists(holder => SlowScripts.IsUnfinished(facts, holder))
        let name = facts.NameOf(one.Member)
        let step = holders.TrueForAll(holder => HasFlaggedLately(facts, holder, one.Member))
            ? ". A flag on a primary is kept for twice cluster-node-timeout. If it lasts longer, check" : ": check"
        select $"Most nodes had cleared the flag of {name} by {facts.TimeOf(clears[^1].At)}, but not "
            + $"{facts.NamesOf(holders)}{step} the network from there to {name}.";

    private static bool HasFlaggedLately(LogFacts facts, int holder, int member) =>
        facts.By(holder, facts.End - UsualFlagTime, facts.End)
            .Any(found => (found.IsFailure || found.Kind == LogEventKind.LateVerdict) && found.Subject == member);

    /// <summary>Says which nodes replicate again without any cleared flag. That of a replica goes at once.</summary>
    public static IEnumerable<string> DescribeUncleared(LogFacts facts, EndState state) =>
        from one in state.Absent
        where one.Kind == Absence.StillFlagged
        let start = facts.Restarts.LastOf(found => found.Author == one.Member && found.At > one.Since.At)?.At
        where facts.End - start > Moment
            || (start is { } at && facts.Next(one.Member, LogEventKind.Synchronized, at) is not null)
        let since = facts.About(one.Member, start.GetValueOrDefault(), facts.End)
        where since.Any(found => found.Kind == LogEventKind.Following)
            && !since.Any(found => found is { Kind: LogEventKind.Joined, IsInferred: false })
        select ExplainUncleared(facts, one);

    /// <summary>Returns whether a node was told to forget a member since that has been absent.</summary>
    public static bool WasForgotten(LogFacts facts, AbsentMember absent) =>
        facts.Log.ForgetRequests.Any(request => request.Subject == absent.Member && request.At > absent.Since.At);

    /// <summary>Says why nodes refuse commands at the end; null unless each of them only has to wait.</summary>
    public static string? DescribeWait(LogFacts facts, IReadOnlyList<int> refusing, IReadOnlyList<AbsentMember> absent)
    {
        var hasAllPrimaries = absent.All(one => one is { Kind: Absence.ListedAsFailed, RanUntil: not null }
            || StaleReplicas.FindPrimary(facts, one.Member, facts.End) is not null);
        if (refusing.Count > 0 && hasAllPrimaries && refusing.All(member => HasSavedFlag(facts, member)))
        {
            return "A node that restarts keeps the flags that it had saved. That of a primary clears by itself, after "
                + "twice cluster-node-timeout. If the refusal lasts longer, copy the logs again.";
        }

        var held = absent.Where(one => refusing.Any(member => HoldsFlag(facts, member, one.Member))).ToList();
        var others = refusing.Where(member => !WaitsForFlag(facts, member, held)).ToList();
        if (held.Exists(one => one.Kind != Absence.StillFlagged)
            || !others.TrueForAll(member => WaitsToRejoin(facts, member) && !LastLines.MayBeFailed(facts, member))
            || (held.Count == 0 && others.Count > 0 && !others.Exists(one => ReplicaCauses.IsPrimary(facts, one))))
        {
            return null;
        }

        var sentences = new List<string>();
        if (held.Count > 0)
        {
            sentences.Add("The flag of a primary with slots clears by itself if the others reach it, but no sooner "
                + "than twice cluster-node-timeout after it was set.");
        }

        if (others.Count > 0)
        {
            sentences.Add("A primary that has just regained the majority waits for up to 5 s before it serves again.");
        }

        var check = held.Count > 0 ? "check the cluster bus port of the flagged node, and " : "";
        sentences.Add($"If the refusal lasts longer, {check}copy the logs again.");
        return string.Join(' ', sentences);
    }

    // It has just restarted while it flagged a primary, which has started or has been found again since.
    private static bool HasSavedFlag(LogFacts facts, int member) =>
        facts.Restarts.LastOf(start => start.Author == member) is { } restart && facts.End - restart.At <= UsualFlagTime
        && facts.AllOutages.Any(outage => outage.Member != member && outage.From < restart.At
            && MajorityLosses.ListsAsFailed(
                facts.By(member, outage.From, restart.At).TakeWhile(found => found != restart), outage.Member)
            && facts.About(outage.Member, restart.At - Moment, facts.End)
                .Any(found => found.Kind is LogEventKind.Joined or LogEventKind.Resumed));

    /// <summary>
    /// Returns the earlier loss of the majority by the node that flags a member, if that member hears the others at the
    /// same moment. Nodes that are reached again count the suspicions from the time of the cut.
    /// </summary>
    public static LogEvent? FindLossBefore(LogFacts facts, LogOutage outage)
    {
        var state = facts.By(outage.First.Author, TimeSpan.MinValue, outage.From)
            .LastOf(found => found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found));
        var hears = facts.By(outage.Member, outage.From - Moment, outage.From + Moment)
            .Any(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed
                || found is { Kind: LogEventKind.Joined, IsInferred: false } && found.At <= outage.From);
        return hears && outage.First.Kind != LogEventKind.Unheard
            && state is { Kind: LogEventKind.LostMajority } loss && outage.From - loss.At > Moment ? loss : null;
    }

    /// <summary>
    /// Returns whether the majority is back, and only some of these silent members can have brought it back.
    /// </summary>
    public static bool HaveRestoredMajority(LogFacts facts, IReadOnlyList<int> silent)
    {
        if (silent.Count == 0)
        {
            return false;
        }

        var ended = RefusingPrimaries.FindStopped(facts, []).SelectMany(cause => cause.Members);
        var missed = silent.Union(ended).ToList();
        var outages = facts.AllOutages.Reverse().DistinctBy(one => one.Member)
            .Where(one => missed.Contains(one.Member)).ToList();
        if (missed.Count < 2 || outages.Count < missed.Count
            || outages.Exists(one => one.IsOpen || one.First.Kind != LogEventKind.Unheard))
        {
            return false;
        }

        var from = outages.Min(one => one.From);
        return facts.AllOutages.All(one => missed.Contains(one.Member) || WasOver(one))
            && !facts.Within(from, facts.End).Any(found => found.Kind == LogEventKind.Started)
            && !facts.Within(outages.Max(one => one.End), facts.End).Any(MajorityLosses.IsRefusal);

        // A node that is still flagged, such as a replaced primary or an old id, counts toward no majority.
        bool WasOver(LogOutage outage) => outage.End < from
            && (!outage.IsOpen || outage.IsListed || EndState.HasNewId(facts, outage));
    }

    /// <summary>Returns whether the end of an outage is only inferred, so that no line has cleared the flag.</summary>
    public static bool IsUncleared(LogFacts facts, LogOutage outage) => !outage.IsOpen
        && facts.About(outage.Member, outage.End, outage.End).Any(found => found.IsInferred);

    private static string ExplainUncleared(LogFacts facts, AbsentMember absent)
    {
        var name = facts.NameOf(absent.Member);
        var attempt = facts.By(absent.Member).LastOf(found => found.Kind is LogEventKind.PrimaryUnreachable
            or LogEventKind.PrimaryRefused or LogEventKind.Synchronized or LogEventKind.Started);
        if (attempt is { Kind: LogEventKind.PrimaryUnreachable } failed)
        {
            return $"{name} got no connection to its primary at {facts.TimeOf(failed.At)}, and no other node reports "
                + "its return: check the network.";
        }

        const string Remedy = "if CLUSTER NODES lacks it there, add it with CLUSTER MEET.";
        return WasForgotten(facts, absent) ? $"The others seem to have forgotten {name}: {Remedy}"
            : $"Check that the port of its cluster bus is open. The others may instead have forgotten {name}: {Remedy}";
    }

    // A node that is cut off misses all others, and still counts the reports from an earlier failure of one of them.
    // It passes that verdict on to its own side.
    private static List<LogEvent> FindVerdictsOfMinority(ClusterLog log, LogOutage outage, List<LogOutage> outages)
    {
        if (outage.To - outage.From > Moment)
        {
            return [];
        }

        var lines = EventIndex.Within(EventIndex.AsArray(log.Events), outage.From - MaxHold, outage.To).ToList();
        var verdicts = lines.FindAll(one => one.IsFailure && one.Subject == outage.Member && one.At >= outage.From);
        if (verdicts.FindAll(found => found.Kind == LogEventKind.DeclaredFailed) is not [var verdict]
            || StateOf(verdict.Author) is not { Kind: LogEventKind.LostMajority } loss
            || !lines.Exists(found => found.Kind == LogEventKind.Joined && found.Subject == outage.Member))
        {
            return [];
        }

        var areMissed = outage.Listers.All(lister => outages.Exists(other => other.Member == lister
            && other.From <= verdict.At + RejoinDelay && (other.IsOpen || other.End >= verdict.At)));
        var isServedElsewhere = outage.Listers.Count == 1 && lines.Select(found => found.Author).Distinct()
            .Any(author => StateOf(author) is { Kind: LogEventKind.Available } ok && ok.At > loss.At - Spreading);
        return areMissed || isServedElsewhere ? verdicts : [];

        LogEvent? StateOf(int node) => lines.LastOf(found =>
            found.Author == node && (found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found)));
    }

    // Its log has no id, and ends before the lasting failure of a node whose log is not known.
    private static bool MayHaveEnded(LogFacts facts, int member) => facts.Log.Members[member].IsAnonymous
        && facts.AllOutages.Any(outage => outage.IsOpen && !facts.Log.Members[outage.Member].HasFile
            && outage.From > facts.Log.Members[member].Last + Moment);

    private static bool WaitsForFlag(LogFacts facts, int member, List<AbsentMember> flagged) =>
        flagged.Exists(one => HoldsFlag(facts, member, one.Member))
        && facts.By(member).LastOf(MajorityLosses.IsRefusal)?.Kind == LogEventKind.Unavailable;

    // It misses the majority, and it or another node has just regained that.
    private static bool WaitsToRejoin(LogFacts facts, int member)
    {
        if (facts.By(member).LastOf(MajorityLosses.IsRefusal) is not { Kind: LogEventKind.LostMajority } loss)
        {
            return false;
        }

        // What it alone has lost, as by a reset, does not come back with the return of another node.
        return !loss.IsUnconfirmed && facts.Within(facts.End - RejoinDelay, facts.End)
            .Any(found => found.At > loss.At + Moment && IsReturn(found));

        bool IsReturn(LogEvent found) => found.Kind switch
        {
            LogEventKind.Joined => found.Subject == member,
            LogEventKind.Available => facts.By(found.Author, loss.At - Spreading, found.At).LastOf(one =>
                MajorityLosses.IsRefusal(one) || one.Kind == LogEventKind.Started)?.Kind == LogEventKind.LostMajority,
            _ => false,
        };
    }

    // A node that is reset forgets all others, with their flags.
    private static bool HoldsFlag(LogFacts facts, int holder, int member)
    {
        var since = Resets.FindLast(facts, holder)?.At ?? TimeSpan.MinValue;
        return MajorityLosses.ListsAsFailed(facts.By(holder, since, facts.End).Where(one => !one.IsInferred), member);
    }

    private static bool MayKeepFlag(LogFacts facts, LogOutage outage)
    {
        var back = outage.IsOpen ? FindSignOfLife(facts, outage) : outage.ReturnedAt;

        // A flag stays for as long as a single link is cut.
        var wasCutOff = !outage.IsOpen && !IsUncleared(facts, outage) && CutLinks.FindLoss(facts, outage) is not null;
        return back is { } at && !facts.Log.Members[outage.Member].IsRenamed
            && (facts.End - at <= Spreading || facts.End - outage.From <= MaxHold || wasCutOff);
    }

    // It has started again, or has got an answer: just now, or from a node that flags it.
    private static TimeSpan? FindSignOfLife(LogFacts facts, LogOutage outage)
    {
        var last = facts.By(outage.Member, outage.To, facts.End).LastOf(found => found.Kind
            is LogEventKind.Resumed or LogEventKind.LostMajority or LogEventKind.Stopped || found.IsCrash
            || (found is { Kind: LogEventKind.Joined, IsInferred: false }
                && (facts.End - found.At <= Spreading || outage.Listers.Contains(found.Subject))));
        return last switch
        {
            { Kind: LogEventKind.Joined } join => join.At,
            { Kind: LogEventKind.Resumed } start when !WasCutOff(start) => start.At,
            _ => null,
        };

        // It had lost the majority while those that flag it had one. A start does not end that.
        bool WasCutOff(LogEvent start) => outage.First.Kind != LogEventKind.Unheard
            && facts.By(outage.Member, outage.From - Spreading, start.At)
                .LastOf(found => found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found))
                ?.Kind == LogEventKind.LostMajority;
    }
}
