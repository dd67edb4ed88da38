namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds what goes wrong between primaries and replicas, and failovers that somebody asked for.</summary>
internal static class ReplicaCauses
{
    /// <summary>The advice for a replica that no longer has to take over.</summary>
    public const string PastFailoverAdvice = "That reason is over, so force no failover now. Check that the shard has "
        + "its data and a replica, and look at cluster-replica-validity-factor if the replica should have taken over.";

    public const string ShutdownAdvice = "A replica serves no slots, so no failover was needed. If you planned the "
        + "shutdown, that explains this. But a primary cannot be replaced while it has no replica, and "
        + "min-replicas-to-write can make it refuse writes.";

    /// <summary>The advice after the shutdown of a primary that has handed over.</summary>
    public const string HandoverAdvice = "A failover was requested with the shutdown, and a replica took over at once. "
        + "If you planned it, that explains this.";

    public const string VoteAdvice =
        "Check that a majority of the primaries runs, and that the replica reaches their port of the cluster bus. "
        + "They also ignore a replica that CLUSTER NODES there does not list.";

    private const int MinAttempts = 2;
    private const int MinPrimaries = 3;
    private const int MaxIdle = 3;
    private const int MaxPlanned = 10;
    private static readonly TimeSpan MaxPauseOfWork = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan Together = MajorityLosses.Together;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromMinutes(2);

    /// <summary>Finds nodes that all restarted, and have not found each other since.</summary>
    public static Explanation? OldAddresses(LogFacts facts)
    {
        var lost = facts.Problems.Where(found => found.Kind == LogEventKind.LostMajority
                && facts.Next(found.Author, LogEventKind.Available, found.At) is null
                && HasMetNobodySinceRestart(facts, found))
            .ToList();
        int[] members = [.. lost.Select(found => found.Author).Distinct().Order()];

        // Two nodes that restart behind a cut miss the majority too.
        if (members.Length < MinPrimaries || 2 * members.Length <= facts.Authors.Count)
        {
            return null;
        }

        // A verdict needs a majority, so a node that lost it then, before its restart, was cut off.
        if (facts.AllOutages.Any(outage => outage.IsOpen && members.Contains(outage.Member)
            && outage.First.Kind != LogEventKind.Unheard && !outage.Listers.Any(members.Contains)
            && facts.By(outage.Member, outage.From - Together, outage.From + Together)
                .TakeWhile(found => !IsResumed(found)).Any(found => found.Kind == LogEventKind.LostMajority)))
        {
            return null;
        }

        var from = members.Min(member => facts.By(member).Last(IsResumed).At) - Together;
        var attempts = facts.Problems.Where(found => found.Kind == LogEventKind.PrimaryUnreachable && found.At >= from)
            .ToList();
        var all = facts.NamesOf(members);
        var dials = attempts is [.., var last]
            ? $": {facts.NameOf(last.Author)} still dials {PrimaryOf(facts, last)}, where nobody answers." : ".";
        return new Explanation(new LikelyCause(FaultKind.OldAddresses, members)
        {
            Title = $"{all} restarted, and no longer find each other at the addresses that they had saved{dials}",
            Advice = "Tell one node the new address of each other one.",
            IsStated = true,
            Period = new IncidentPeriod(from + Together, Until: null),
            For =
            [
                facts.Cite("They started with their saved members.", found => IsResumed(found) && found.At >= from),
                facts.Cite("Then each of them missed the majority.", lost.Contains),
            ],
            Against = [new LogEvidence("A firewall that came with the restart causes the same lines.", [])],
        }, found => found.At >= from && members.Contains(found.Subject));

        static bool IsResumed(LogEvent found) => found.Kind == LogEventKind.Resumed;
    }

    /// <summary>Finds a node that announces a new address, at which its replica does not reach it.</summary>
    public static Explanation? WrongAnnouncement(LogFacts facts)
    {
        var attempts = facts.Problems.Where(found => found.Kind == LogEventKind.PrimaryUnreachable).ToList();
        var accused = facts.Accused();
        foreach (var change in facts.Log.Events.Where(found => found.Kind == LogEventKind.AddressChanged)
            .Reverse().DistinctBy(found => (found.Subject, found.Address)))
        {
            var member = change.Subject;
            var address = facts.AddressOf(change);

            // A later process can be at another address, of which nobody has heard.
            var end = facts.By(member, change.At + Moment, facts.End).FirstOf(OwnLines.IsStartOrStop)?.At;
            var failed = attempts.Where(one => one.At > change.At && one.At < change.At + Together && !(one.At > end))
                .Count(one => PrimaryOf(facts, one) == address);
            var isMissed = accused.Contains(member) && facts.Outages.Any(outage => outage.Member == member
                && outage.IsOpen && outage.From > change.At && ReachesOthers(facts, outage));
            if (failed >= MinAttempts || (isMissed && facts.UnconfirmedAddresses.Contains(change)))
            {
                return Describe(facts, change);
            }
        }

        return null;
    }

    /// <summary>Finds a replica that says why it does not take over.</summary>
    public static Explanation? FailoverBlocked(LogFacts facts)
    {
        var lines = facts.Problems
            .Where(found => found.Kind is LogEventKind.TooOldToTakeOver or LogEventKind.ElectionLost)
            .Where(found => !FailedHandovers.IsOfDemotion(facts, found)).ToList();
        if (lines is not [{ Author: var member }, ..])
        {
            return null;
        }

        // What it says after it has replicated or served as a primary again is about another failure.
        var recovery = facts.By(member, lines[0].At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted);
        var own = lines.FindAll(found => found.Author == member && !(found.At > recovery?.At));
        var reason = (own[0].Kind, own[^1].Kind) switch
        {
            _ when FailedHandovers.IsOfEarlierFailover(facts, own[^1]) =>
                "it had to wait after its attempt in an earlier failover",
            (_, LogEventKind.ElectionLost) => "it got too few votes",
            (LogEventKind.ElectionLost, _) => "it got too few votes, until it had been without a connection to its "
                + "primary for too long to try again",
            _ when LastCopies.IsBeforeFirstCopy(facts, own[0]) => "it had not replicated since its own start",
            _ => "it had been without a connection to its primary for too long, or had never had one",
        };
        var end = facts.Next(member, LogEventKind.Available, own[^1].At)
            ?? facts.By(member, own[^1].At, facts.End).FirstOf(IsEndOfLinkFault)
            ?? ShardMembers.FindNextPrimary(facts, own[^1]);
        var name = facts.NameOf(member);
        var title = $"{name} did not take over from its primary: {reason}.";
        if (facts.Next(member, LogEventKind.Promoted, own[^1].At) is { } won && !(won.At > end?.At + Moment))
        {
            var isEmptied = facts.By(member, own[^1].At, won.At).Any(one => one.Kind == LogEventKind.LoadedNothing);
            var loss = isEmptied ? ", after it had flushed its data and loaded 0 keys" : "";
            title = $"At first, {title} It took over at {facts.TimeOf(won.At)}{loss}."
                + FailedHandovers.DescribeOldVerdict(facts, won);
        }
        else if (end is null)
        {
            title += FailedHandovers.DescribeLostVotes(facts, own);
        }
        else
        {
            title += end.Value.Author == member ? FailedHandovers.DescribeLaterCandidacy(facts, end.Value)
                : $" {facts.AuthorOf(end.Value)} served the shard from {facts.TimeOf(end.Value.At)} on.";
        }

        var flags = facts.AllOutages.Where(one => one.From <= own[0].At).ToList();
        var lasting = flags.FindAll(one => one.Contains(own[0].At));
        if ((flags.Count > 0 && lasting.Count == 0)
            || lasting.Exists(one => Recoveries.FindLossBefore(facts, one) is not null))
        {
            title += " Running nodes were flagged at that time, so its primary may be healthy and need no failover.";
        }

        return new Explanation(new LikelyCause(FaultKind.FailoverBlocked, [member])
        {
            Title = title,
            Advice = "Bring the primary back, or force the failover.",
            IsStated = true,
            Period = new IncidentPeriod(own[0].At, end?.At),
            For = [facts.Cite("It says so itself.", own.ToHashSet().Contains)],
        }, own.ToHashSet().Contains);
    }

    /// <summary>Returns the advice for a replica that has lost elections; null for another incident.</summary>
    public static string? AdviseOnVotes(LogFacts facts, LikelyCause cause, string usual) => cause switch
    {
        { Kind: not FaultKind.FailoverBlocked } or { Problems: not [{ Kind: LogEventKind.ElectionLost }, ..] } => null,
        _ when FailedHandovers.IsOfEarlierFailover(facts, cause.Problems[^1]) =>
            "A replica tries again by itself four times cluster-node-timeout after its last attempt.",
        { Period.Until: null } => $"{AdviseOnVotes(facts, cause.Problems[^1].Author)}\n{usual}",
        _ when FailedHandovers.HadPrimaryAgain(facts, cause.Problems[^1]) =>
            "Its primary was back by then, so no failover was needed. Do not force one.",
        _ => $"That is over, so force no failover now. {VoteAdvice}",
    };

    /// <summary>Returns what to check for a replica that still lacks votes.</summary>
    public static string AdviseOnVotes(LogFacts facts, int replica)
    {
        var since = facts.By(replica).LastOf(found => found.IsFailure)?.At ?? facts.End;
        if (facts.Log.ForgetRequests.LastOf(found => found.Subject == replica) is { } request
            && facts.End - request.At <= ProblemPeriod.Pause)
        {
            return $"CLUSTER FORGET was run for {facts.NameOf(replica)} at {facts.TimeOf(request.At)}. Primaries that "
                + $"do not list it give it no vote, also for FORCE: run CLUSTER MEET with them there. {VoteAdvice}";
        }

        var voters = facts.About(replica, since - Moment, facts.End).Where(found => Votes.IsVote(facts.Log, found))
            .Select(found => found.Author).Distinct().Order().ToList();
        var primaries = facts.Authors.Count(member => IsPrimary(facts, member));
        return voters.Count < 2 || 2 * voters.Count <= primaries ? VoteAdvice
            : $"{facts.NamesOf(voters)} have given theirs, which can have got lost on the way: check that they reach "
                + $"the port of the cluster bus of {facts.NameOf(replica)}.";
    }

    /// <summary>Returns a sentence for each replica whose last word on its primary is that it lost it.</summary>
    public static IEnumerable<string> DescribeLostPrimaries(LogFacts facts) => facts.Authors
        .Select(member => FindLastingLoss(facts, member)).OfType<LogEvent>().Take(MaxIdle)
        .Select(loss => $"{facts.NameOf(loss.Author)} lost the connection to its primary at {facts.TimeOf(loss.At)}, "
            + $"and no known line shows that it replicates again.{StalledReplications.DescribeSilence(facts, loss)}");

    /// <summary>Returns a sentence for each primary that has lost a replica too recently for a verdict.</summary>
    public static IEnumerable<string> DescribeJustLostReplicas(LogFacts facts) => FindWithoutReplica(facts)
        .Where(member => IsPrimary(facts, member))
        .Select(primary => facts.By(primary).Last(found => found.Kind == LogEventKind.ReplicaLost))
        .Where(loss => facts.End - loss.At <= Together && !ReplicationPeers.IsDropped(facts.Log, loss)).Take(MaxIdle)
        .Select(loss => $"{facts.NameOf(loss.Author)} lost the connection to a replica at {facts.TimeOf(loss.At)}, "
            + $"and no known line shows that it returned.{ReplacedConnections.DescribeDoubt(facts, loss)}");

    /// <summary>Returns the line with which a replica lost its primary, if that is its last word on it.</summary>
    public static LogEvent? FindLastingLoss(LogFacts facts, int member)
    {
        var last = facts.By(member).LastOf(found => found.Kind is LogEventKind.PrimaryLost or LogEventKind.Reset
            or LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Started or LogEventKind.Stopped);

        // A replica that takes over reports the loss afterward.
        return last?.Kind == LogEventKind.PrimaryLost && !IsPrimary(facts, member) ? last : null;
    }

    /// <summary>Says which replicas are still refused by their primaries at the end; null if none is.</summary>
    public static string? DescribeRefused(LogFacts facts)
    {
        int[] replicas =
            [.. facts.Authors.Where(member => IsRefused(member) && OwnLines.FindFinalShutdown(facts, member) is null)];
        return replicas.Length == 0 ? null : $"{facts.NamesOf(replicas)} cannot replicate: the address of the primary "
            + "refuses connections, so its process has ended, unless a firewall rejects them.";

        bool IsRefused(int member) => facts.By(member, facts.End - Moment, facts.End).LastOf(found =>
            found.Kind is LogEventKind.PrimaryRefused or LogEventKind.Synchronized or LogEventKind.Promoted)
            is { Kind: LogEventKind.PrimaryRefused };
    }

    /// <summary>Finds a replica whose primary refuses its password.</summary>
    public static Explanation? ReplicationBroken(LogFacts facts)
    {
        var lines = facts.Problems.Where(found => found.Kind == LogEventKind.ReplicationRefused).ToList();
        if (lines is not [{ Author: var member }, ..])
        {
            return null;
        }

        var repair = facts.By(member, lines[0].At, facts.End).FirstOf(IsEndOfLinkFault);
        var own = lines.FindAll(found => found.Author == member && !(found.At > repair?.At));
        var end = facts.By(member, own[^1].At, facts.End)
            .FirstOf(found => IsEndOfLinkFault(found) || found.Kind == LogEventKind.Started);
        var hasNoPrimary = facts.Next(member, LogEventKind.PrimaryRefused, own[^1].At) is not null;
        return new Explanation(new LikelyCause(FaultKind.ReplicationBroken, [member])
        {
            Title = end is null && !hasNoPrimary
                ? $"{facts.NameOf(member)} has lost its primary, which refuses its password."
                : $"{facts.NameOf(member)} had lost its primary, which refused its password.",
            Advice = "Give the replica the password of its primary.",
            IsStated = true,
            Period = new IncidentPeriod(own[0].At, end?.At) { LastSeen = hasNoPrimary ? own[^1].At : null },
            For = [facts.Cite($"{LogFacts.Count(own.Count, "attempt")} failed.", own.ToHashSet().Contains)],
        }, own.ToHashSet().Contains);
    }

    /// <summary>Returns the failovers that were requested, with the planned restarts around them.</summary>
    /// <remarks>A forced failover is an emergency measure, so it is no part of planned work.</remarks>
    public static IEnumerable<LikelyCause> Planned(LogFacts facts)
    {
        var requests = facts.Log.Events.Where(found => found is { Kind: LogEventKind.Promoted, IsForced: true }
            || IsGrantedRequest(facts, found)).ToList();
        var restarts = facts.Restarts.Where(one => !facts.Starts.IsAfterCrash(one) && !WasMissedAround(facts, one))
            .Where(start => !NewAddresses.ComesWithUnconfirmed(facts, start) && !NewIdentities.IsOutside(facts, start))
            .Except(facts.StartsAfterTotalOutages.SelectMany(starts => starts));
        var planned = requests.Where(found => !found.IsForced).Concat(restarts).OrderBy(found => found.At);
        return LogFacts.Split(planned, MaxPauseOfWork)
            .Concat(LogFacts.Split(requests.Where(found => found.IsForced), Together))
            .Where(steps => steps.Exists(found => found.Kind != LogEventKind.Started))
            .OrderBy(steps => steps[0].At).TakeLast(MaxPlanned).Select(steps => DescribeRequests(facts, steps));
    }

    private static bool WasMissedAround(LogFacts facts, LogEvent start) => facts.OutagesOf(start.Author).Any(outage =>
        outage.From <= start.At + MaxPauseOfWork && (outage.IsOpen || outage.End >= start.At - MaxPauseOfWork));

    // A request times out at a primary that hangs. The replica is elected later, because that one is flagged.
    private static bool IsGrantedRequest(LogFacts facts, LogEvent found) => found.Kind == LogEventKind.FailoverRequested
        && facts.Next(found.Author, LogEventKind.Promoted, found.At) is { } won && won.At - found.At <= Together
        && (found.IsForced || won.At - found.At <= FailedHandovers.MaxRequest);

    private static LikelyCause DescribeRequests(LogFacts facts, List<LogEvent> steps)
    {
        var requests = steps.FindAll(found => found.Kind != LogEventKind.Started);
        var restarts = steps.FindAll(found => found.Kind == LogEventKind.Started);
        int[] members = [.. requests.Select(found => found.Author).Distinct().Order()];
        var times = steps.Concat(restarts.Select(facts.Starts.ShutdownBefore).OfType<LogEvent>())
            .Select(found => found.At).Order().ToList();

        // The restarts of members that were missed are left out.
        var near = facts.Restarts.Count(one => !facts.Starts.IsAfterCrash(one)
            && one.At >= times[0] - MaxPauseOfWork && one.At <= times[^1] + MaxPauseOfWork);
        var bound = near > restarts.Count ? "At least " : "";
        var title = (restarts.Count, requests.Count) switch
        {
            (0, 1) => $"{facts.NamesOf(members)} became primary because somebody asked for a failover.",
            (0, var count) => $"Somebody asked for {count} failovers, to {facts.NamesOf(members)}.",
            _ => $"{bound}{LogFacts.Count(restarts.Count, "planned restart")} and "
                + $"{LogFacts.Count(requests.Count, "requested failover")}.",
        };
        int[] forced = [.. requests.Where(found => found.IsForced).Select(found => found.Author).Distinct().Order()];
        var isLossy = restarts.Exists(start => DataLosses.MayFollowFrom(facts, start, Together));
        var verdict = isLossy ? "Data may have been lost meanwhile: see the warning." : "That is no fault.";
        var result = forced.Length == 0 ? verdict
            : $"The failover to {facts.NamesOf(forced)} was forced: writes that had not been replicated are lost."
                + ReplacedPrimaries.DescribeKept(facts, requests[^1]);
        return new LikelyCause(FaultKind.PlannedFailover, members)
        {
            Title = $"{title} {result}",
            Advice = "If nobody of you asked for it, look for an operator or a maintenance job that does.",
            From = times.Min(),
            To = times.Max(),
            Period = new IncidentPeriod(times.Min(), times.Max()),
            For = [facts.Cite("The failover was requested.", requests.ToHashSet().Contains)],
        };
    }

    /// <summary>Returns whether an incident is a shutdown, and all of its members were replicas then.</summary>
    public static bool IsShutdownOfReplicas(LogFacts facts, LikelyCause cause) =>
        cause.Kind == FaultKind.Shutdown
        && cause.Members.All(member => facts.By(member, cause.Period.From, cause.Period.Until ?? facts.End)
            .Where(found => found.Kind == LogEventKind.Stopped).ToList() is [_, ..] stops
            && stops.TrueForAll(stop => facts.IsOfReplica(stop) == true));

    /// <summary>Returns whether each shutdown of an incident came with a failover, as by SHUTDOWN FAILOVER.</summary>
    public static bool IsHandover(LogFacts facts, LikelyCause cause) => cause.Kind == FaultKind.Shutdown
        && cause.Members.All(member => facts.By(member, cause.Period.From, cause.Period.Until ?? facts.End)
            .FirstOf(found => found.Kind == LogEventKind.Stopped) is { } stop && facts.IsOfReplica(stop) != true
            && (facts.Within(stop.At, stop.At + Moment / 2).Any(found => IsGrantedRequest(facts, found))
                || HasHandedOverUnseen(facts, stop)));

    /// <summary>Returns whether the last event in the log of a member shows it as a primary.</summary>
    public static bool IsPrimary(LogFacts facts, int member) => facts.Log.Program.HasReplicas
        && facts.By(member)
            .LastOf(found => found
                is { Line: >= 0, Kind: not LogEventKind.StartFailed, IsLoadFailure: false, IsInferred: false }
                or { Kind: LogEventKind.Promoted })
            is { Kind: not LogEventKind.Started } last
        && (last.Kind == LogEventKind.Promoted || facts.IsOfReplica(last) == false);

    /// <summary>Returns why logs with primaries and replicas do not prove health; null if nothing is open.</summary>
    public static string? FindDoubt(LogFacts facts)
    {
        if (facts.Authors.Where(member => IsLeftWithoutPrimary(facts, member)).ToArray() is [_, ..] replicas)
        {
            var next = OwnLines.DescribeShutdowns(facts)
                ?? "Add its log and those of the other nodes, if they are missing.";
            return $"{facts.NamesOf(replicas)} cannot replicate: the address of the primary refuses connections. The "
                + $"primary has stopped or listens elsewhere (bind, port), or a firewall rejects them. {next}";
        }

        var events = facts.Log.Events;
        var promotions = events.Count(found => found is { Kind: LogEventKind.Promoted, IsForced: false });
        if (promotions > events.Count(found => found.Kind == LogEventKind.FailoverRequested)
            || events.Any(found => found.Kind is LogEventKind.Unavailable)
            || (events.Any(found => found.Kind == LogEventKind.Joined)
                && events.Any(found => found.Kind is LogEventKind.Available or LogEventKind.Following)))
        {
            var refusals = events.Where(found => found.Kind == LogEventKind.Unavailable).ToList();
            var sign = UnseenPromotions.DescribeAt(facts, refusals)
                ?? "A node stopped, returned or was replaced, but these lines do not show that it was missed. ";
            return $"{sign}Add the logs of the other nodes, from some minutes before and after.";
        }

        if (facts.Log.ForgetRequests.LastOf(request => MayRunOutside(facts, request)) is { } forgotten)
        {
            return $"CLUSTER FORGET was run for {facts.NameOf(forgotten.Subject)} at {facts.TimeOf(forgotten.At)}, and "
                + "no known line shows that it ended. Check with CLUSTER NODES whether the others list it.";
        }

        var lost = FindWithoutReplica(facts);
        if (lost.FindAll(member => LastTurnOf(facts, member) == LogEventKind.Following) is [_, ..] demoted)
        {
            return $"No known line shows that {facts.NamesOf(demoted)} got a copy after turning from a primary into a "
                + "replica. Check master_link_status there.";
        }

        if (lost.FindAll(member => LastTurnOf(facts, member) != LogEventKind.Synchronized) is [_, ..] primaries)
        {
            return $"{facts.NamesOf(primaries)} lost the connection to a replica, and no known line shows that it "
                + "returned. Look whether that replica runs, and add its log if it is missing.";
        }

        return NewAddresses.Describe(facts, told: []).FirstOrDefault();
    }

    private static LogEventKind? LastTurnOf(LogFacts facts, int member) => facts.By(member)
        .LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Synchronized or LogEventKind.Promoted)
        ?.Kind;

    private static bool MayRunOutside(LogFacts facts, LogEvent request) =>
        facts.Log.Members[request.Subject] is { HasFile: true, IsRenamed: false }
        && OwnLines.FindFinalShutdown(facts, request.Subject) is null;

    private static bool IsEndOfLinkFault(LogEvent found) =>
        found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted;

    private static bool HasMetNobodySinceRestart(LogFacts facts, LogEvent loss) => facts
        .By(loss.Author, loss.At - MaxDetection, loss.At)
        .LastOf(found => found.Kind is LogEventKind.Resumed or LogEventKind.Synchronized or LogEventKind.Joined
            or LogEventKind.ReplicaConnected)?.Kind == LogEventKind.Resumed;

    // A node that is cut off hears from nobody.
    private static bool ReachesOthers(LogFacts facts, LogOutage outage)
    {
        var own = facts.By(outage.Member, outage.From, facts.End).ToList();
        var hearsOthers = own.TakeWhile(found => found.Kind != LogEventKind.LostMajority)
            .Any(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Mentioned or LogEventKind.Joined);

        // A node that is cut off would have refused commands by now.
        var writesOn = facts.Log.Members[outage.Member].Last > outage.From + Together;
        return hearsOthers
            || (writesOn && own.Count == 0 && !MajorityLosses.WasUnavailable(facts.By(outage.Member), facts.End));
    }

    // The last second does not count: then all nodes may have ended together.
    private static bool IsLeftWithoutPrimary(LogFacts facts, int member) => facts.By(member).LatestFirst()
        .TakeWhile(found => found.Kind is not (LogEventKind.Synchronized or LogEventKind.Promoted))
        .Where(found => found.Kind == LogEventKind.PrimaryRefused).ToList() is [var last, .., var first]
        && last.At - first.At >= Together / 4;

    // If another log reports the same moment, it tells more.
    private static List<int> FindWithoutReplica(LogFacts facts)
    {
        var ends = new EventIndex(facts.Log, _ => 0, found =>
            found.Kind is LogEventKind.PrimaryLost or LogEventKind.Stopped);
        return
        [
            .. from member in facts.Authors
               let last = facts.By(member).LastOrDefault(found =>
                   found.Kind is LogEventKind.ReplicaLost or LogEventKind.ReplicaConnected or LogEventKind.Following)
               where last.Kind == LogEventKind.ReplicaLost
                   && ends.Of(0, last.At - Moment, last.At + Moment).All(other => other.Author == member)
               select member,
        ];
    }

    private static string PrimaryOf(LogFacts facts, LogEvent attempt) => facts
        .By(attempt.Author, attempt.At - MaxDetection, attempt.At).Where(found => found.Kind == LogEventKind.Following)
        .Select(facts.AddressOf).LastOrDefault("the address of its primary");

    private static Explanation Describe(LogFacts facts, LogEvent change)
    {
        var member = change.Subject;
        var address = facts.AddressOf(change);
        var runs = facts.Log.Members[member].Last is { } last && last > change.At ? " runs, but it" : "";
        var correction = facts.About(member, change.At, facts.End)
            .FirstOf(found => found.Kind == LogEventKind.AddressChanged && found.Address != change.Address);
        LogEvidence[] evidence =
        [
            facts.Cite($"It announced this address at {facts.TimeOf(change.At)}.", found => found == change),
            facts.Cite("Its replica finds no way to it.", IsAttempt),
            facts.Cite($"It was {facts.Log.Program.FailedWord}.", found => IsAfter(found) && found.IsFailure),
            facts.Cite("It reaches the others itself.", found => IsAfter(found) && found.Author == member
                && found.Kind is LogEventKind.Synchronized or LogEventKind.Available),
        ];
        return new Explanation(new LikelyCause(FaultKind.WrongAddress, [member])
        {
            Title = correction is { } next
                ? $"{facts.NameOf(member)} announced {address}, where its replica did not reach it, and then "
                    + $"{facts.AddressOf(next)}."
                : $"{facts.NameOf(member)}{runs} announces {address}, where the others do not reach it.",
            Advice = "Check the address that it announces.",
            IsStated = true,
            Period = new IncidentPeriod(change.At, correction?.At),
            For = [.. evidence.Where(one => one.Lines.Count > 0)],
        }, found => IsAttempt(found) || (IsAfter(found) && found.IsFailure && IsRunning()));

        bool IsAfter(LogEvent found) => found.Subject == member && found.At >= change.At
            && !(found.At > correction?.At);

        // A crash after the change is another incident.
        bool IsRunning() => facts.AllOutages.Any(outage => outage.Member == member && outage.From > change.At
            && outage.IsOpen && facts.Log.Members[member].Last > outage.From);

        bool IsAttempt(LogEvent found) => found.Kind == LogEventKind.PrimaryUnreachable && found.At >= change.At
            && PrimaryOf(facts, found) == address;
    }

    // Without the log of the winner, only the votes show that the request has led to an election.
    private static bool HasHandedOverUnseen(LogFacts facts, LogEvent stop) =>
        EventIndex.Within(facts.Log.Side.Of(LogEventKind.HandedOver), stop.At, stop.At + Moment)
            .Any(line => line.Author == stop.Author)
        && facts.Within(stop.At, stop.At + Moment)
            .Any(found => Votes.IsVote(facts.Log, found) && !facts.Log.Members[found.Subject].HasLog);
}
