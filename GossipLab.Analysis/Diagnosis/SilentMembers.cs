namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the members that nobody reports as failed, but whose logs lack a line that a running member writes.
/// </summary>
internal static class SilentMembers
{
    private const int MaxCompared = 500;
    private const int MaxNewcomers = 8;
    private const int ProbesOfSuspicion = 15;
    private const int MinAttempts = 3;
    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ReconnectInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CatchingUp = TimeSpan.FromSeconds(60);

    // No line tells the timeout. With up to 5 minutes, a majority has declared a missing node failed by then.
    private static readonly TimeSpan MaxVerdictDelay = TimeSpan.FromMinutes(8);

    /// <summary>Returns these members, each with the time of its last line.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="absent">The members that are known to take no part.</param>
    public static List<AbsentMember> Find(LogFacts facts, HashSet<int> absent)
    {
        if (facts.Log.IsFiltered)
        {
            return [];
        }

        var quiet = facts.Authors
            .Where(member => !absent.Contains(member) && facts.End - LastOf(facts, member) > Moment).ToList();
        var silent = quiet.FindAll(member => IsSilent(facts, member, LastOf(facts, member)));
        silent.AddRange(FindUnlisted(facts, [.. quiet.Except(silent)]));

        // A verdict goes to the address that a node announces.
        var uninformed = quiet.Except(silent).Except(facts.UnconfirmedAddresses.Select(change => change.Subject))
            .Where(member => LacksVerdict(facts, member)).ToList();
        silent.AddRange(WithoutNeeded(facts, uninformed, absent));
        return [.. silent.Order().Select(member => Of(facts, member)), .. FindWithEmptyLog(facts, absent)];
    }

    /// <summary>Returns a silent member. An empty log has no line since the others begin, or for longer.</summary>
    public static AbsentMember Of(LogFacts facts, int member)
    {
        var since = facts.Log.Members[member].Last is { } last ? new StatedTime(last, TimeBasis.Exact)
            : new StatedTime(facts.Log.Members.Min(one => one.First).GetValueOrDefault(), TimeBasis.Open);
        return new AbsentMember(member, Absence.Silent, since);
    }

    /// <summary>Returns the nodes whose flag a silent one has not cleared, if nothing else speaks against it.</summary>
    /// <remarks>A running node that is still cut off from only these writes nothing either.</remarks>
    public static int[] FindUncleared(LogFacts facts, int member)
    {
        var last = LastOf(facts, member);
        if (facts.Log.Program.ReportsProbes || HasStoppedTrying(facts, member, last)
            || IsStillUnheard(facts, member, last))
        {
            return [];
        }

        var owed = FindOwed(facts, member).ToList();
        return owed.TrueForAll(found => found.Kind == LogEventKind.Joined)
            ? [.. owed.Select(found => found.Subject).Distinct().Order()] : [];
    }

    /// <summary>Returns the member whose attempts after its leave are all that speaks against a silent one.</summary>
    /// <remarks>A firewall of that member alone gives the same lines, and healthy members write nothing.</remarks>
    public static int? FindOnlyWitness(LogFacts facts, AbsentMember absent)
    {
        if (absent.Kind != Absence.Silent || !facts.Log.Program.ReportsProbes)
        {
            return null;
        }

        var last = LastOf(facts, absent.Member);
        return facts.Authors.Where(other => LastOf(facts, other) > last + Settling).ToList() is [var only]
            && facts.By(absent.Member).LastOf(found => found.Subject == only)?.Kind == LogEventKind.Left ? only : null;
    }

    /// <summary>Returns whether a suspicion without a verdict or an answer can last at the end of the logs.</summary>
    public static bool MayBeSuspected(LogFacts facts, LogOutage outage)
    {
        var since = facts.About(outage.Member, outage.To, facts.End);
        if (outage.Accusers.All(accuser => since.Any(found => found.Author == accuser
            && found is { Kind: LogEventKind.Left, IsSecondPool: false })))
        {
            return false;
        }

        // Only the member itself can change its tags, and that news ends a suspicion.
        if (facts.Log.Updates.Any(found => found.Subject == outage.Member && found.At > outage.To
            && found.IsSecondPool == outage.First.IsSecondPool && outage.Accusers.Contains(found.Author)))
        {
            return false;
        }

        // A suspicion that nobody confirms lasts longer.
        var probes = IsLeftAlone(facts, outage.Member, outage.From) ? 2 * ProbesOfSuspicion : ProbesOfSuspicion;

        // A member that has just written may run, unless one that takes part goes on to miss it.
        var isStillMissed = OwnLines.FindFinalShutdown(facts, outage.Member) is null
            && outage.Accusers.Any(accuser => !facts.OutagesOf(accuser).Any(own => own.IsOpen));
        var missed = isStillMissed ? outage.To : outage.From;
        return facts.End - outage.To <= probes * facts.ProbeInterval
            && !(facts.Log.Members[outage.Member].Last >= missed - facts.ProbeInterval * 2);
    }

    /// <summary>Says which suspected members are silent while just one log goes on; null if none is.</summary>
    public static string? DescribeSuspected(LogFacts facts, EndState state)
    {
        int[] silent =
        [
            .. state.Absent.Where(one => one.Kind == Absence.Suspected && IsLeftAlone(facts, one.Member, one.Since.At))
                .Select(one => one.Member),
        ];
        if (silent.Length == 0)
        {
            return null;
        }

        var last = facts.TimeOf(silent.Max(member => LastOf(facts, member)));
        return $"{facts.NamesOf(silent)} missed pings and wrote nothing after {last}, and may be down. Only one log "
            + "goes on, and it ends before a verdict.";
    }

    /// <summary>Returns the reservation for members that count as down only because their logs end.</summary>
    public static IEnumerable<string> DescribeEndedLogs(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> absent)
    {
        var inferred = FindInferredEnds(causes);
        var down = absent.FindAll(one => one.Kind == Absence.Down && inferred.Contains(one.Member)
            && !facts.By(one.Member).LastOrDefault().IsLoadFailure && !ReportedExits.IsDown(facts, one.Member));
        if (down.Count > 0)
        {
            var names = facts.NamesOf([.. down.Select(one => one.Member)]);
            var isUnnamed = down.Exists(one => causes.Any(cause => IsOnlySilent(cause, one.Member)));
            var other = isUnnamed ? "still run" : "only be cut off";
            yield return down.Count == 1
                ? $"If the log of {names} was copied before the others, it may {other}."
                : $"If the logs of {names} were copied before the others, they may {other}.";
        }
    }

    /// <summary>Returns whether a member counts as ended only as it was silent when the majority was lost.</summary>
    public static bool IsOnlySilent(LikelyCause cause, int member) =>
        cause is { IsStated: false, Period.Until: null } && Consistency.IsEnd(cause) && cause.Outages.Any(outage =>
            outage is { First.Kind: LogEventKind.Unheard, IsListed: false } && outage.Member == member);

    /// <summary>Returns the members whose lasting end no line states.</summary>
    public static HashSet<int> FindInferredEnds(IReadOnlyList<LikelyCause> causes) =>
    [
        .. causes.Where(Consistency.IsEnd).Where(cause => cause is { IsStated: false, Period.Until: null })
            .SelectMany(cause => cause.Members),
    ];

    /// <summary>Returns whether a majority can be back without a member, and has yet to declare it failed.</summary>
    public static bool MayStillBeMissing(LogFacts facts, LogOutage outage)
    {
        var isOneOfSeveral = facts.AllOutages.Any(other => other.Member != outage.Member && other.From == outage.From
            && !other.IsOpen && other.End <= outage.End);
        var delay = isOneOfSeveral ? MaxVerdictDelay : MajorityLosses.Together;
        return facts.End - outage.End < delay || MayStillRefuse(facts, outage);
    }

    // A primary refuses connections from the outage on, also after its inferred end.
    private static bool MayStillRefuse(LogFacts facts, LogOutage outage) => facts
        .Within(outage.End + Settling, outage.End + 2 * Settling)
        .Where(found => found.Kind == LogEventKind.PrimaryRefused).Any(refusal => facts
            .By(refusal.Author, outage.From, outage.End).Any(found => found.Kind == LogEventKind.PrimaryRefused));

    // Of all logs, only one has lines after that time. If its author were cut off, the others would accuse it.
    private static bool IsLeftAlone(LogFacts facts, int member, TimeSpan since) =>
        facts.Log.Members[member].Last < since && facts.End - since > Settling
        && facts.Authors.Where(other => LastOf(facts, other) >= since).ToList() is [var only]
        && !facts.OutagesOf(only).Any(outage => outage.IsOpen);

    private static TimeSpan LastOf(LogFacts facts, int member) => facts.Log.Members[member].Last.GetValueOrDefault();

    // A verdict takes a majority of the primaries, so it cannot show that those it needs, or most nodes, are down.
    private static List<int> WithoutNeeded(LogFacts facts, List<int> uninformed, HashSet<int> absent)
    {
        if (2 * uninformed.Count > facts.Authors.Count)
        {
            return [];
        }

        var primaries = facts.Authors.Where(member => ReplicaCauses.IsPrimary(facts, member)).ToList();
        var running = primaries.Except(uninformed).Except(absent).Count();
        return 2 * running > primaries.Count ? uninformed : [.. uninformed.Except(primaries)];
    }

    private static IEnumerable<AbsentMember> FindWithEmptyLog(LogFacts facts, HashSet<int> absent) =>
        from member in Enumerable.Range(0, facts.MemberCount).Except(facts.Authors).Except(absent)
        where IsStillUnheard(facts, member, TimeSpan.MinValue)
        select Of(facts, member);

    private static bool IsSilent(LogFacts facts, int member, TimeSpan last)
    {
        if (facts.Log.Program.ReportsProbes)
        {
            return IsForgotten(facts, member, last) || HasMissedElection(facts, member, last)
                || HasStoppedCampaigning(facts, member, last) || HasStoppedReconnecting(facts, member, last);
        }

        // A node that was removed hears of nothing.
        if (LoneRefusals.FindLasting(facts, member) is not null)
        {
            return false;
        }

        return HasStoppedTrying(facts, member, last) || IsStillUnheard(facts, member, last)
            || FindOwed(facts, member).Any(found => !IsVerdict(found));
    }

    private static bool LacksVerdict(LogFacts facts, int member) => !facts.Log.Program.ReportsProbes
        && LoneRefusals.FindLasting(facts, member) is null && FindOwed(facts, member).Any(IsVerdict);

    private static bool IsVerdict(LogEvent found) => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed;

    private static IEnumerable<LogEvent> FindOwed(LogFacts facts, int member) => facts
        .Within(LastOf(facts, member) + Moment, facts.End).TakeLast(MaxCompared)
        .Where(found => IsOwed(facts, member, found) && !WasSeenSince(facts, member, found.At));

    // A process that starts lists only those that it reaches, so it never reports the others as failed.
    private static bool IsForgotten(LogFacts facts, int member, TimeSpan last)
    {
        var restarts = facts.Restarts.Where(one => one.At > last && facts.End - one.At > Settling).ToList();
        if (restarts is not [var first, ..] || WasSeenSince(facts, member, first.At))
        {
            return false;
        }

        // A single one that this member had already missed may be cut off.
        var restarted = restarts.Select(one => one.Author).ToHashSet();
        if (restarted.Count == 1 && MajorityLosses.ListsAsFailed(facts.By(member), first.Author))
        {
            return false;
        }

        // So may one that it has seen leave, unless a machine of the others answers it.
        var hasLeft = facts.By(member).LastOf(found => found.Subject == first.Author)?.Kind == LogEventKind.Left;
        if (restarted.Count == 1 && hasLeft && !facts.By(first.Author, restarts[^1].At, facts.End)
            .Where(found => OtherPorts.FindContact(facts, found) is null)
            .Any(found => found.Kind is LogEventKind.ConnectionRefused or LogEventKind.ConnectionSilent))
        {
            return false;
        }

        return facts.Authors.All(other => restarted.Contains(other) || !(facts.Log.Members[other].Last > first.At));
    }

    private static List<int> FindUnlisted(LogFacts facts, List<int> quiet)
    {
        if (quiet.Count == 0 || !facts.Log.Program.ReportsProbes)
        {
            return [];
        }

        // Of two agents with one name, each takes the other for itself.
        var joins = facts.Log.Events.Where(found => found.Kind == LogEventKind.JoinSucceeded).TakeLast(MaxNewcomers)
            .Where(join => facts.Log.Members[join.Author].Namesake is null).ToList();
        var verdicts = facts.Echoes.Where(found => found.IsFailure).ToLookup(found => found.Subject);
        var removals = facts.Log.ServerRemovals.ToLookup(found => found.Subject);
        return quiet.FindAll(member => IsUnknownToNewcomer(facts, member, joins)
            || IsFailedInEchoes(facts, member, verdicts[member]) || IsRemovedByClient(facts, member, removals[member]));
    }

    // A member that joins gets the list of its contact, and each member that runs reports the newcomer.
    private static bool IsUnknownToNewcomer(LogFacts facts, int member, List<LogEvent> joins) =>
        facts.Log.Members[member].Namesake?.TookOver is null
        && !WasSeenSince(facts, member, LastOf(facts, member) + Moment) && joins.Exists(join =>
            join.At >= LastOf(facts, member) + Settling && HasJoinedWithout(facts, join.Author, member));

    // If the member misses a peer of the newcomer, a cut can lie between them.
    private static bool HasJoinedWithout(LogFacts facts, int newcomer, int member)
    {
        var peers = PeersOf(facts, newcomer);
        var isApart = peers.Any(peer => Misses(facts, member, peer));
        return facts.Next(newcomer, LogEventKind.Started, TimeSpan.MinValue) is not null && !peers.Contains(member)
            && !isApart && peers.Overlaps(PeersOf(facts, member));
    }

    private static HashSet<int> PeersOf(LogFacts facts, int member) =>
    [
        .. facts.By(member).Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })
            .Select(found => found.Subject).Where(peer => peer != member),
    ];

    // A fault of the accuser can explain its verdict. But a member that runs would have reported that fault.
    private static bool IsFailedInEchoes(LogFacts facts, int member, IEnumerable<LogEvent> verdicts) => verdicts
        .Where(verdict => verdict.At >= LastOf(facts, member) + CatchingUp)
        .Any(verdict => !WasSeenSince(facts, member, verdict.At) && !Misses(facts, member, verdict.Author));

    // The log of the client can begin right after its verdict.
    private static bool IsRemovedByClient(LogFacts facts, int server, IEnumerable<LogEvent> removals) => removals
        .Where(removal => removal.At > LastOf(facts, server) + Settling && !Misses(facts, server, removal.Author))
        .Any(removal => !facts.About(server, removal.At - Moment, facts.End).Any());

    private static bool Misses(LogFacts facts, int member, int other) => facts.OutagesOf(other)
        .Any(outage => outage.IsOpen && (outage.Listers.Contains(member) || outage.Accusers.Contains(member)));

    // A member that was away reports an election that the others have reported long before. Gossip can also
    // bring an old report late, so neither a single line nor the first report of a member shows an election.
    private static bool HasMissedElection(LogFacts facts, int member, TimeSpan last)
    {
        var elections = facts.Log.Elections.Where(found => found.IsElection).ToList();
        if (elections.LastOf(found => found.Author == member) is not { } known)
        {
            return false;
        }

        var latest = elections[^1];
        var informed = elections.Where(found => (found.At - known.At).Duration() <= Settling)
            .Select(found => found.Author).ToHashSet();

        // That a leader is missed after a report does not confirm the report.
        var news = facts.Log.Elections.Where(found => found.At > last + Settling && found.At <= latest.At)
            .Where(found => latest.At - found.At < CatchingUp).ToList();
        var reported = elections.Where(found => found.Author == member && last - found.At <= CatchingUp)
            .Select(found => LateElections.NameOfWinner(facts.Log, found)).ToList();
        var isOld = news.TrueForAll(found => LateElections.NameOfWinner(facts.Log, found) is { } winner
            && reported.Contains(winner) && winner != facts.NameOf(found.Author));
        var isOwn = LateElections.NameOfWinner(facts.Log, latest) == facts.NameOf(member);
        return !isOld && !isOwn && latest.At > last + 2 * Settling && news.Count > 1
            && !WasSeenSince(facts, member, latest.At)
            && news.Exists(found => found.Kind != LogEventKind.LeaderElected || informed.Contains(found.Author))
            && !facts.AllOutages.Any(outage => outage.Member == latest.Author && outage.IsFailed
                && outage.From < latest.At && latest.At - outage.End < CatchingUp)
            && facts.Log.Members[member].IsVerbose == facts.Log.Members[latest.Author].IsVerbose;
    }

    // A candidate of Raft starts a new election within 10 s, until it knows a leader.
    private static bool HasStoppedCampaigning(LogFacts facts, int member, TimeSpan last)
    {
        if (facts.End - last <= MinAttempts * ElectionTimeout || !facts.Servers.Contains(member))
        {
            return false;
        }

        var since = last - MinAttempts * ElectionTimeout;
        var own = facts.Log.Elections.Where(found => found.Author == member && found.At >= since).ToList();
        return own.Count >= MinAttempts && own.TrueForAll(found => found.Kind == LogEventKind.LeaderMissing)
            && last - own[^1].At <= ElectionTimeout && LeaderVacancy.FindKnown(facts, member, since) is null;
    }

    // Serf tries one failed member every 30 s, and skips no turn while it lists at least half of all as failed.
    private static bool HasStoppedReconnecting(LogFacts facts, int member, TimeSpan last)
    {
        if (facts.End - last <= MinAttempts * ReconnectInterval || WasSeenSince(facts, member, last)
            || !facts.By(member, last - ReconnectInterval - Moment, last).Any(found => found.IsReconnect))
        {
            return false;
        }

        var failed = facts.By(member).Where(found => !found.IsSecondPool).GroupBy(found => found.Subject)
            .Count(lines => lines.LastOf(ChangesStatus) is { IsFailure: true });
        return 2 * failed >= facts.Size;

        static bool ChangesStatus(LogEvent found) =>
            found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Left;
    }

    // A replica that is refused tries again every second.
    private static bool HasStoppedTrying(LogFacts facts, int member, TimeSpan last) => facts.End - last > Settling
        && facts.By(member, last, last).Any(found => found.Kind == LogEventKind.PrimaryRefused);

    private static bool IsStillUnheard(LogFacts facts, int member, TimeSpan last) => facts.OutagesOf(member)
        .Any(outage => outage.First.Kind == LogEventKind.Unheard && last < outage.From
            && MayStillBeMissing(facts, outage)
            && !facts.About(member, outage.From, facts.End).Any(found => found.Kind == LogEventKind.Failed));

    // Every node reports a verdict that is new to it, the end of one that it knows, and the loss of the majority.
    private static bool IsOwed(LogFacts facts, int member, LogEvent found) => found.Kind switch
    {
        LogEventKind.Failed or LogEventKind.DeclaredFailed when found.Subject != member =>
            facts.Log.Events.Any(one => one.Kind == LogEventKind.Available)
            && !MajorityLosses.ListsAsFailed(facts.By(member), found.Subject)
            && !IsMissed(facts, found.Author, found.At) && !MayKnowAlready(facts, member, found)
            && !HasSavedFlag(facts, member, found.Subject) && !IsFromItsAbsence(facts, member, found),
        LogEventKind.Joined when found.Subject != member && IsReported(facts, found) =>
            facts.End - found.At > Recoveries.Spreading && !IsMissed(facts, found.Author, found.At)
            && MajorityLosses.ListsAsFailed(facts.By(member), found.Subject) && !StaysCutOff(facts, found),

        // A loss takes a timeout. A node that ran just before has not caused it, and can be on the other side of a cut.
        LogEventKind.LostMajority => !found.IsUnconfirmed && found.At - LastOf(facts, member) > Settling
            && !MajorityLosses.ListsAsFailed(facts.By(member), found.Author)
            && !MajorityLosses.WasUnavailable(facts.By(member), found.At)
            && facts.Next(found.Author, LogEventKind.Available, found.At) is null
            && !facts.About(found.Author, found.At - MajorityLosses.Together, facts.End).Any(one => one.IsFailure),
        _ => false,
    };

    // A node can be cut off from only some others. The rest clear its flag, and go on to serve while it cannot.
    private static bool StaysCutOff(LogFacts facts, LogEvent clear) =>
        facts.By(clear.Subject).LastOf(found => found.Kind is LogEventKind.Available or LogEventKind.LostMajority)
            is { Kind: LogEventKind.LostMajority }
        && !MajorityLosses.WasUnavailable(facts.By(clear.Author), TimeSpan.MaxValue);

    // A log without its start can have lost the verdict, unless it has the return of that node or the verdict is new.
    private static bool MayKnowAlready(LogFacts facts, int member, LogEvent verdict) =>
        facts.Next(member, LogEventKind.Started, TimeSpan.MinValue) is null
        && !facts.By(member).Any(found => found.Kind == LogEventKind.Joined && found.Subject == verdict.Subject)
        && !IsNewToMost(facts, verdict);

    // A node saves its flags, and has them again after a restart.
    private static bool HasSavedFlag(LogFacts facts, int member, int flagged) => facts.By(member)
        .LastOf(found => found.Subject == flagged && (IsVerdict(found) || IsClearing(facts, found))) is { } last
        && IsVerdict(last) && facts.Next(member, LogEventKind.Resumed, last.At) is not null;

    private static bool IsClearing(LogFacts facts, LogEvent found) =>
        found.Kind == LogEventKind.Joined && IsReported(facts, found);

    // A node that starts finds out for itself what the others may have reported before their logs begin.
    private static bool IsNewToMost(LogFacts facts, LogEvent verdict)
    {
        var reporters = facts.About(verdict.Subject, verdict.At - Moment, verdict.At + Moment).Where(IsVerdict)
            .Select(found => found.Author).Distinct()
            .Count(author => !facts.By(author, verdict.At - CatchingUp, verdict.At)
                .Any(found => found.Kind == LogEventKind.Resumed));
        return 2 * reporters > facts.Authors.Count;
    }

    // A return that is only inferred has the line with which its author serves again.
    private static bool IsReported(LogFacts facts, LogEvent join) => !join.IsInferred
        && !facts.By(join.Author, join.At, join.At).Any(found =>
            found.Line == join.Line && found.Kind is LogEventKind.Available or LogEventKind.Started);

    // A verdict can reach a node late. It was never sent to those that were away when it was reached.
    private static bool IsFromItsAbsence(LogFacts facts, int member, LogEvent verdict) =>
        verdict.Kind == LogEventKind.Failed && facts.OutagesOf(verdict.Subject)
            .Any(outage => outage.Contains(verdict.At) && IsMissed(facts, member, outage.From));

    private static bool IsMissed(LogFacts facts, int member, TimeSpan at) =>
        facts.AllOutages.Any(outage => outage.Member == member && outage.Contains(at));

    private static bool WasSeenSince(LogFacts facts, int member, TimeSpan from) =>
        facts.About(member, from, facts.End).Any(found => found.Kind == LogEventKind.Joined);
}
