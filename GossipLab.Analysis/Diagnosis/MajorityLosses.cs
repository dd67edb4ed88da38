namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Some programs declare a node failed only with a majority. Without one, their logs name nobody: the missing nodes
/// are then those that do not report the loss.
/// </summary>
internal static class MajorityLosses
{
    /// <summary>The sides of a partition time out at about the same time. A usual timeout is 15 s.</summary>
    public static readonly TimeSpan Together = TimeSpan.FromSeconds(20);

    private const int MaxStarts = 200;
    private static readonly TimeSpan WritableDelay = TimeSpan.FromSeconds(2); // Until a primary counts the others.
    // Twice the default timeout, and a round of pings.
    private static readonly TimeSpan MaxSavedFlag = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SameStep = TimeSpan.FromSeconds(0.02);

    /// <summary>Returns the log with <see cref="LogEventKind.LostMajority"/> and its missing nodes.</summary>
    public static ClusterLog Infer(ClusterLog log)
    {
        log = WithLossesDuringRefusals(WithoutVerdictsOfStart(log));
        if (!log.Events.Any(found => found.Kind == LogEventKind.Unavailable))
        {
            // The failure of a replica causes no refusal, but its verdict is passed on like any other.
            var hasFlags = !log.Program.ReportsProbes && log.Events.Any(found => found.Kind == LogEventKind.Available);
            return hasFlags ? Recoveries.WithoutLateVerdicts(log) : log;
        }

        var current = Recoveries.WithoutLateVerdicts(log with { Events = Classify(log) });
        var classified = new LoneRefusals(current).Mark();
        LogEvent[] inferred =
        [
            .. new UnheardNodes(classified).Find(), .. FindUnreportedReturns(classified),
            .. FindReturnsUnderNewIds(classified), .. FindReturnsAfterForget(classified),
        ];
        return classified with { Events = LogClocks.InOrder([.. classified.Events, .. inferred]) };
    }

    /// <summary>Returns whether a node refused requests at a time. It then reports no further loss.</summary>
    public static bool WasUnavailable(IEnumerable<LogEvent> written, TimeSpan at) => written
        .Where(found => found.At < at && (found.Kind == LogEventKind.Available || IsRefusal(found)))
        .Select(IsRefusal).LastOrDefault();

    /// <summary>Returns whether what nodes refuse at the end of the logs can follow from an event at a time.</summary>
    public static bool MayRefuseSince(LogFacts facts, EndState state, TimeSpan at) => state.MayLackMembers
        && (state.Refusing.Count == 0
            || state.Refusing.Any(member => facts.Next(member, LogEventKind.Available, at) is null
                && !(facts.By(member).LastOf(IsRefusal)?.At > at + Together)));

    /// <summary>Returns whether a node goes on to serve after the verdict at which another begins to refuse.</summary>
    /// <remarks>Each node has its own setting for whether it needs all slots to be served.</remarks>
    public static bool OthersServeOn(LogFacts facts, LogEvent refusal) =>
        facts.By(refusal.Author, refusal.At - Moment, refusal.At).LastOf(found => found.IsFailure) is { } verdict
        && facts.About(verdict.Subject, verdict.At - Moment, verdict.At + Moment)
            .Where(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed)
            .Any(found => facts.By(found.Author).LastOf(one => one.Kind == LogEventKind.Available || IsRefusal(one))
                is { Kind: LogEventKind.Available } state && state.At < found.At);

    /// <summary>Returns whether most nodes served again well before a refusal of others ended.</summary>
    /// <remarks>Their own refusals can have begun before their logs.</remarks>
    public static bool HaveMostServed(LogFacts facts, Interruption refusal)
    {
        var earlier = facts.Within(refusal.From, (refusal.Until ?? facts.End) - WritableDelay)
            .Where(found => found.Kind == LogEventKind.Available).Select(found => found.Author);
        return 2 * earlier.Except(refusal.Members).Count() > facts.Authors.Count;
    }

    /// <summary>Says where to look if one node goes on to refuse, while most others serve again.</summary>
    /// <remarks>Redis 8.8.0 did so while it imported a slot from the primary that was replaced.</remarks>
    public static IEnumerable<string> DescribeOwnView(LogFacts facts, int[] refusing) =>
        from member in refusing
        let refusal = facts.By(member).Last(IsRefusal)
        where refusing.Length == 1 && refusal.Kind == LogEventKind.Unavailable
        where facts.Within(refusal.At, facts.End).Any(found => found.Kind == LogEventKind.Promoted)
        where 2 * facts.Authors.Count(other => facts.Next(other, LogEventKind.Available, refusal.At) is not null)
            > facts.Authors.Count
        select $"The others served again after a failover. If {facts.NameOf(member)} still refuses, look in "
            + "CLUSTER NODES there for a slot that it was importing, for noaddr, and for nodes that only it misses.";

    /// <summary>Says if the only node that refuses has just started with a flag that others have cleared.</summary>
    /// <remarks>Valkey 9.1.0 kept that of a primary for 35 s after its start, although all nodes ran.</remarks>
    public static IEnumerable<string> DescribeSavedFlag(LogFacts facts, int[] refusing) =>
        from member in refusing
        where refusing.Length == 1
        from start in facts.By(member).Where(found => found.Kind == LogEventKind.Started).TakeLast(1)
        where facts.End - start.At <= MaxSavedFlag
        from flag in facts.By(member, TimeSpan.MinValue, start.At).Where(found => found.IsFailure).TakeLast(1)
        let returns = facts.About(flag.Subject, flag.At, facts.End)
            .Where(found => found is { Kind: LogEventKind.Joined, IsInferred: false }).ToList()
        where returns.Count > 0 && returns.TrueForAll(found => found.Author != member)
        select $"{facts.NameOf(member)} had flagged {facts.NameOf(flag.Subject)} before its start at "
            + $"{facts.TimeOf(start.At)}. Such an old flag can be the reason, and ends by itself after twice "
            + "cluster-node-timeout from that start.";

    /// <summary>Returns whether nodes have missed the majority, and each of them has served since.</summary>
    public static bool IsRegained(LogFacts facts)
    {
        var losses = facts.Authors
            .Select(author => facts.By(author).LastOf(found => found.Kind == LogEventKind.LostMajority))
            .OfType<LogEvent>().ToList();
        return losses.Count > 0 && losses.TrueForAll(loss => !WasUnavailable(facts.By(loss.Author), TimeSpan.MaxValue));
    }

    /// <summary>Returns whether the last of some lines of a node leave it with a verdict on another one.</summary>
    public static bool ListsAsFailed(IEnumerable<LogEvent> written, int subject) => written
        .Where(found => found.Kind == LogEventKind.Started || (found.Subject == subject
            && found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed or LogEventKind.LateVerdict
                or LogEventKind.Joined))
        .Select(found => found.IsFailure || found.Kind == LogEventKind.LateVerdict).LastOrDefault();

    /// <summary>Returns whether a node has started with a new id, and has not been added to the cluster.</summary>
    public static bool IsOutside(IEnumerable<LogEvent> written) => written
        .LastOrDefault(found => found.Kind is LogEventKind.Identified or LogEventKind.Available).Kind
        == LogEventKind.Identified;

    /// <summary>Returns whether the author of a line begins to refuse requests.</summary>
    public static bool IsRefusal(LogEvent found) =>
        found.Kind is LogEventKind.Unavailable or LogEventKind.LostMajority;

    // A primary of Valkey 9.1.0 that restarts in a minority turns its saved suspicions into verdicts, and spreads them.
    private static ClusterLog WithoutVerdictsOfStart(ClusterLog log)
    {
        var events = EventIndex.AsArray(log.Events);
        var unfounded = (
            from start in events.Where(found => found.Kind == LogEventKind.Resumed).TakeLast(MaxStarts)
            let next = EventIndex.Within(events, start.At, start.At + 3 * WritableDelay / 2)
            where next.Any(found => found.Kind == LogEventKind.InMinority && found.Author == start.Author)
            from same in next.Where(found => found.IsFailure).GroupBy(found => found.Subject)
            where same.Where(found => found.Kind == LogEventKind.DeclaredFailed).ToList() is [var only]
                && only.Author == start.Author && only.At - start.At <= WritableDelay
            from verdict in same
            select verdict).ToHashSet();
        return unfounded.Count == 0 ? log : log with { Events = Array.ConvertAll(events, Weaken) };

        LogEvent Weaken(LogEvent found) =>
            unfounded.Contains(found) ? found with { Kind = LogEventKind.PossiblyFailing } : found;
    }

    // A node that refuses requests already has no change of its state to report, but can report its new reason. That
    // counts as a loss if a node that has a majority declares it failed. The other such lines are dropped.
    private static ClusterLog WithLossesDuringRefusals(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.InMinority))
        {
            return log;
        }

        var reasons = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.InMinority);
        var verdicts = new EventIndex(log, found => found.Subject, found => found.Kind == LogEventKind.DeclaredFailed);
        var refusingSince = new TimeSpan?[log.Members.Count];
        var events = new List<LogEvent>(log.Events.Count);
        foreach (var found in log.Events)
        {
            if (found.Kind == LogEventKind.Unavailable)
            {
                refusingSince[found.Author] = found.At;
            }
            else if (found.Kind is LogEventKind.Available or LogEventKind.Started)
            {
                refusingSince[found.Author] = null;
            }

            if (found.Kind != LogEventKind.InMinority)
            {
                events.Add(found);
            }
            else if (found.At - refusingSince[found.Author] > Moment && IsConfirmed(found))
            {
                events.Add(found with { Kind = LogEventKind.LostMajority });
            }
        }

        return log with { Events = events.ToArray() };

        bool IsConfirmed(LogEvent reason) => verdicts.Of(reason.Author, reason.At - Together, reason.At + Together)
            .Take(1).Any(verdict => !reasons.Of(verdict.Author, reason.At - Together, verdict.At).Any());
    }

    // A node that refuses requests without a failure just before, or another reason, has lost the majority.
    private static LogEvent[] Classify(ClusterLog log)
    {
        var forSlots = UnassignedSlots.FindRefusals(log);
        var forFlags = FindRefusalsForOldFlags(log);
        var lastFailure = new TimeSpan?[log.Members.Count];
        LogEvent[] events = [.. log.Events];
        foreach (ref var found in events.AsSpan())
        {
            if (found.IsFailure)
            {
                lastFailure[found.Author] = found.At;
            }
            else if (found.Kind == LogEventKind.Unavailable && forFlags.Contains(found))
            {
                found = found with { IsForOldFlag = true };
            }
            else if (found.Kind == LogEventKind.Unavailable && forSlots.Contains(found))
            {
                found = found with { IsForSlots = true };
            }
            else if (found.Kind == LogEventKind.Unavailable && !(found.At - lastFailure[found.Author] < Moment)
                && !LacksItsVerdict(log, found))
            {
                found = found with { Kind = LogEventKind.LostMajority };
            }
        }

        return events;
    }

    // A tail can begin between a verdict and the refusal for it. Valkey then gives the reason, and others can have the
    // verdict.
    private static bool LacksItsVerdict(ClusterLog log, LogEvent refusal)
    {
        if (log.Members[refusal.Author].First < refusal.At)
        {
            return false;
        }

        var from = refusal.At - SameStep;
        var to = refusal.At + SameStep;
        return EventIndex.Within(log.Side.Of(LogEventKind.SlotsUnserved), from, to)
                .Any(reason => reason.Author == refusal.Author)
            || EventIndex.Within(EventIndex.AsArray(log.Events), from, to)
                .Any(found => found.IsFailure && found.Subject != refusal.Author);
    }

    // A replica that has taken over behind a cut is still flagged when the others learn that it has slots.
    private static HashSet<LogEvent> FindRefusalsForOldFlags(ClusterLog log)
    {
        var turns = log.Events.Where(found => found.Kind == LogEventKind.Mentioned).TakeLast(MaxStarts).ToList();
        if (turns.Count == 0)
        {
            return [];
        }

        var events = EventIndex.AsArray(log.Events);
        var written = new EventIndex(log, found => found.Author);
        var refusals = events.Where(found => found.Kind == LogEventKind.Unavailable).TakeLast(MaxStarts);
        var forced = events.Where(found => found is { Kind: LogEventKind.Promoted, IsForced: true }).ToList();
        return
        [
            .. from turn in turns
               from refusal in EventIndex.Within(events, turn.At - Together / 2, turn.At + Together / 2)
                   .Where(found => found.Kind == LogEventKind.Unavailable).Take(MaxStarts)
               where ((refusal.At - turn.At).Duration() <= Moment && IsFirstNews(turn)) || EndsWithFlag(refusal, turn)
               where ListsAsFailed(written.Of(refusal.Author, TimeSpan.MinValue, refusal.At), turn.Subject)
               where !WinsOnlyAfter(refusal, turn)
               select refusal,
            .. refusals.Where(IsForReturn),
        ];

        // So is a replaced primary that returns and gets its slots back, because its successor has given them up.
        bool IsForReturn(LogEvent refusal) => written.Of(refusal.Author, refusal.At, refusal.At + Moment)
            .Any(clear => clear.Kind == LogEventKind.Joined && EndsWithFlag(refusal, clear)
                && written.Of(clear.Subject, refusal.At - Moment, refusal.At)
                    .Any(found => found.Kind == LogEventKind.Resumed));

        bool WinsOnlyAfter(LogEvent refusal, LogEvent turn) => written
            .Of(turn.Subject, refusal.At + Moment, turn.At + Moment).Any(found => found.Kind == LogEventKind.Promoted);

        bool IsFirstNews(LogEvent turn) => forced.Exists(won => won.Author == turn.Subject && turn == turns
            .FirstOf(other => other.Subject == won.Author && other.At >= won.At));

        // Each node learns that with its own next ping, and serves again as it clears the flag.
        bool EndsWithFlag(LogEvent refusal, LogEvent turn) =>
            written.Next(refusal.Author, LogEventKind.Available, refusal.At) is { } end
            && written.Of(refusal.Author, end.At - Moment / 10, end.At)
                .Any(found => found.Kind == LogEventKind.Joined && found.Subject == turn.Subject)
            && !written.Of(refusal.Author, refusal.At - Moment, refusal.At).Any(found => found.IsFailure);
    }

    // A node that has forgotten a primary, and learns of it again, clears no flag. But if the flag had made it refuse
    // commands, and nobody has taken over, it serves again only without that flag.
    private static IEnumerable<LogEvent> FindReturnsAfterForget(ClusterLog log)
    {
        var written = new EventIndex(log, found => found.Author);
        var lastTurn = log.Events.LastOf(found => found.Kind is LogEventKind.Promoted or LogEventKind.Mentioned)?.At;
        return
            from outage in LogOutage.Find(log)
            where outage.IsOpen && !log.Members[outage.Member].IsRenamed && !(lastTurn > outage.From)
            let start = written.Of(outage.Member, outage.From, TimeSpan.MaxValue)
                .LastOf(found => found.Kind is LogEventKind.Resumed or LogEventKind.Following)
            where start?.Kind == LogEventKind.Resumed
            from lister in outage.Listers
            let own = written.Of(lister, outage.From, TimeSpan.MaxValue).ToList()
            let flag = own.LastOf(found => found.IsFailure && found.Subject == outage.Member)
            where own.Exists(found => IsRefusal(found) && (found.At - flag?.At)?.Duration() <= Moment / 10)
            where !own.Exists(found => found.Kind == LogEventKind.Started)
            from served in own.Where(found => found.Kind == LogEventKind.Available || IsRefusal(found)).TakeLast(1)
            where served.Kind == LogEventKind.Available && served.At > start?.At
            select served with { Kind = LogEventKind.Joined, Subject = outage.Member };
    }

    // Nobody clears the flag of an old id. A second verdict of the same process is therefore about the new one.
    private static IEnumerable<LogEvent> FindReturnsUnderNewIds(ClusterLog log)
    {
        var written = new EventIndex(log, found => found.Author);
        return
            from member in Enumerable.Range(0, log.MemberCount)
            where log.Members[member].IsRenamed
            let verdicts = log.Events.Where(found => found.IsFailure && found.Subject == member).ToList()
            let states = written.Of(member, TimeSpan.MinValue, TimeSpan.MaxValue)
                .Where(found => found.Kind is LogEventKind.Identified or LogEventKind.Available).ToList()
            from step in states.Zip(states.Skip(1))
            where step is { First.Kind: LogEventKind.Identified, Second.Kind: LogEventKind.Available }
            where verdicts.Exists(verdict => IsSecond(verdict, step.Second.At))
            from lister in verdicts.Where(one => one.At < step.Second.At).Select(one => one.Author).Distinct()
            select step.Second with { Kind = LogEventKind.Joined, Author = lister, IsInferred = true };

        bool IsSecond(LogEvent verdict, TimeSpan back) => verdict.At > back + Moment
            && ListsAsFailed(written.Of(verdict.Author, TimeSpan.MinValue, back), verdict.Subject)
            && written.Of(verdict.Author, back, verdict.At).All(found => found.Kind != LogEventKind.Started);
    }

    // A node that serves again is reached by a majority, also if those that declared it failed write nothing more.
    private static IEnumerable<LogEvent> FindUnreportedReturns(ClusterLog log)
    {
        var written = new EventIndex(log, found => found.Author);
        foreach (var outage in LogOutage.Find(log).Where(one => one.IsOpen && !log.Members[one.Member].IsRenamed))
        {
            var states = written.Of(outage.Member, outage.From - Together, TimeSpan.MaxValue)
                .Where(found => found.Kind is LogEventKind.Available or LogEventKind.LostMajority).ToList();
            if (states is not [.., { Kind: LogEventKind.LostMajority } loss, { Kind: LogEventKind.Available } back]
                || back.At <= outage.To + Moment)
            {
                continue;
            }

            // After a forced takeover, its own side can have a majority too.
            var own = written.Of(outage.Member, outage.From, back.At);
            if (outage.Listers.All(lister => ListsAsFailed(own, lister)) && log.Events.Any(found =>
                found is { Kind: LogEventKind.Promoted, IsForced: true } && found.At > loss.At && found.At <= back.At))
            {
                continue;
            }

            // The others keep the flag of a primary for a while, also if they reach it.
            var last = outage.Listers.Max(lister => log.Members[lister].Last);
            var hasRestarted = written.Of(outage.Member, loss.At, back.At).Any(one => one.Kind == LogEventKind.Started);
            var mayBeHeld = last < outage.From + Recoveries.MaxHold && !hasRestarted;

            // A process that starts serves until it misses the majority, also within a cut.
            var isTooEarly = hasRestarted && log.Members.Max(member => member.Last) - back.At < Together;
            if ((last < back.At && !isTooEarly) || mayBeHeld)
            {
                yield return back with { Kind = LogEventKind.Joined, Author = outage.First.Author, IsInferred = true };
            }
        }
    }
}
