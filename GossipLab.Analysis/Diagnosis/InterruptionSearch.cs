using static GossipLab.Analysis.Diagnosis.InterruptionReport;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the times in which nodes refused commands, or found no leader or no server.</summary>
internal static class InterruptionSearch
{
    private const string OpenEnd = "No known line tells whether or when that ended.";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // An agent without a leader says so again within this time.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan MaxSearchPause = TimeSpan.FromSeconds(31);
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(30);

    // A request waits for a leader for up to 7 s.
    private static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(7.5);

    // A server that starts waits for up to 10 s until its first election.
    private static readonly TimeSpan FirstElection = TimeSpan.FromSeconds(15);

    /// <summary>Returns the interruptions that last, then the others, by start.</summary>
    /// <remarks>Of very many, those of the last hours are told, and of these the longest.</remarks>
    /// <param name="facts">The log.</param>
    /// <param name="state">Who is missing at its end.</param>
    /// <param name="causes">Its incidents with a cause.</param>
    public static List<Interruption> Find(LogFacts facts, EndState state, List<LikelyCause> causes) =>
        Interruption.InOrder(FindReported(facts, state)
            .Concat(LastEvidence.FindUnservedShards(facts, state))
            .Concat(LostService.FindUnservedSlots(facts, state))
            .Concat(NewIdentities.FindUnservedSlots(facts, state))
            .Concat(TakenAddress.FindUnservedSlots(facts))
            .Concat(ShardDowntimes.Find(facts))
            .Concat(TotalOutages.FindLasting(facts))
            .Concat(FailedStores.FindPastOutage(facts, causes))
            .Concat(FailedRequests.Find(facts, []).Select(one => one.ToInterruption(facts))));

    /// <summary>Returns the interruptions that members report as such, in any order.</summary>
    public static IEnumerable<Interruption> FindReported(LogFacts facts, EndState state)
    {
        var silent = state.Absent
            .Where(one => one.Kind is Absence.ListedAsFailed or Absence.Silent or Absence.Unreached)
            .Where(one => facts.End - facts.Log.Members[one.Member].Last > SameEnd).ToList();
        var doubted = silent.Where(one => one.Kind != Absence.Unreached).Select(one => one.Member).ToHashSet();
        doubted.UnionWith(facts.Authors.Where(member => LastLines.MayBeFailed(facts, member)));
        doubted.UnionWith(LastEvidence.FindEnded(facts, state.Absent));
        doubted.UnionWith(RefusedConnections.FindLeftBehind(facts));
        var missing = FindGaps(facts, facts.Log.Elections).Where(IsTelling).Select(WithDoubt).ToList();
        var vacancies = facts.Vacancies;
        var apart = missing.Where(gap => !vacancies.Exists(vacancy => Covers(vacancy, gap)));
        var gaps = Longest(facts, Group(apart, IsSameGap));
        var leaderless = vacancies.Select(vacancy => OfVacancy(facts, vacancy, missing)).OfType<Interruption>()
            .OrderBy(one => HoursSince(one.Until ?? facts.End))
            .ThenByDescending(one => (one.Until ?? TimeSpan.MaxValue) - one.From).Take(MaxListed);
        var searches = FindGaps(facts, facts.Log.ServerSearches).Where(IsTelling).Select(WithDoubt);
        var serverless = Longest(facts, Group(searches, IsSameGap));
        var ownViews = gaps.Select(same => Summarize(same) with { Text = DescribeGap(facts, same, state) });
        return RefusalSearch.Find(facts, state, silent, doubted)
            .Concat(TotalOutages.Find(facts))
            .Concat(FailedSaves.Find(facts, state))
            .Concat(FailedAppends.Find(facts, state))
            .Concat(leaderless.Concat(ownViews).Select(gap => LateElections.WithDoubt(facts, gap)))
            .Concat(serverless.Select(same => Summarize(same) with { Text = DescribeServerless(facts, same) }));

        bool IsTelling(InterruptionReport gap) => gap.IsTelling(facts, state);

        // A member that is missed, and that has not repeated its report, may have ended. A filter drops elections.
        // A client without a server knows no member that it could probe, so it writes only about every 30 s.
        InterruptionReport WithDoubt(InterruptionReport gap)
        {
            var pause = gap.First.Kind == LogEventKind.ServerMissing ? MaxSearchPause : FirstElection;
            var mayHaveEnded = doubted.Contains(gap.First.Author)
                && facts.End - facts.Log.Members[gap.First.Author].Last > pause;
            return facts.Log.IsFiltered || mayHaveEnded ? gap with { IsOngoing = false } : gap;
        }

        int HoursSince(TimeSpan time) => (int)(facts.End - time).TotalHours;
    }

    /// <summary>Returns whether several members, with all servers that write, have long found no leader.</summary>
    public static bool IsOfAllThatWrite(LogFacts facts, Interruption gap, EndState state) =>
        gap is { IsOngoing: true, IsOwnView: true, Members.Count: > 1 } && gap.LastMiss - gap.From > FirstElection
        && facts.Authors.Any(facts.Servers.Contains) && !HasAbsentWitness(facts, gap, state)
        && facts.Authors.Intersect(facts.Servers).Except(gap.Members).All(other =>
            state.Absent.Any(one => one.Member == other && (facts.Log.Members[other].Last <= gap.From
                || (one.Kind is Absence.Down or Absence.Left
                    && gap.LastMiss - facts.Log.Members[other].Last > MaxElection))));

    /// <summary>Returns the servers without a log that nobody misses, if they are enough to have a leader.</summary>
    public static int[] FindUnseenServers(LogFacts facts, EndState state)
    {
        int[] unseen = [.. facts.Servers.Except(facts.Authors).Except(state.Absent.Select(one => one.Member)).Order()];
        return 2 * unseen.Length > facts.Servers.Count ? unseen : [];
    }

    /// <summary>Returns whether a member was without a leader for longer than an election takes.</summary>
    public static bool HasLongGap(LogFacts facts) =>
        FindGaps(facts, facts.Log.Elections).Any(gap => !(gap.Until - gap.First.At <= MaxElection));

    /// <summary>Returns whether a client knows no server at the end of the logs.</summary>
    public static bool LacksServer(LogFacts facts) =>
        FindGaps(facts, facts.Log.ServerSearches).Any(gap => gap.IsOngoing);

    // Those that others miss may be cut off from a leader. A client adds nothing to the word of the servers.
    private static bool HasAbsentWitness(LogFacts facts, Interruption gap, EndState state)
    {
        var servers = gap.Members.Intersect(facts.Servers).ToList();
        var witnesses = servers.Count > 0 ? servers : gap.Members;
        return state.Absent.Any(one => witnesses.Contains(one.Member));
    }

    private static IEnumerable<InterruptionReport> FindGaps(LogFacts facts, IReadOnlyList<LogEvent> lines) =>
        lines.Where(found => found.Kind != LogEventKind.LeadershipLost).GroupBy(found => found.Author)
            .SelectMany(own => GapsOf(facts, own)).Select(gap => WithKnownLeader(facts, gap));

    private static bool Covers(LeaderVacancy vacancy, InterruptionReport gap) =>
        vacancy.Covers(gap.First.At, gap.Until ?? gap.Last);

    // A member can also find a leader without an election, and then writes nothing.
    private static IEnumerable<InterruptionReport> GapsOf(LogFacts facts, IEnumerable<LogEvent> own)
    {
        var gaps = new List<InterruptionReport>();
        TimeSpan? elected = null;

        // A client reports each server that it finds, so it has had none between two such lines.
        var lastFound = own.LastOf(found => found.Kind == LogEventKind.ServerFound)?.At;
        foreach (var found in own)
        {
            if (gaps.Count > 0 && WithKnownLeader(facts, gaps[^1]) is var known && known.Until < found.At - SameEnd)
            {
                gaps[^1] = known;
            }

            var isOpen = gaps is [.., { Until: null } last]
                && (found.At - last.Last <= MaxPause || (elected is not null && found.At <= lastFound));
            if (isOpen && IsOnlyHeard(facts, found))
            {
                continue;
            }

            if (found.IsElection || found.Kind == LogEventKind.ServerFound)
            {
                elected = found.At;
                if (isOpen)
                {
                    gaps[^1] = gaps[^1] with { Until = found.At, IsOngoing = false };
                }
            }
            else if (isOpen)
            {
                gaps[^1] = gaps[^1] with { Last = found.At, IsOngoing = facts.End - found.At <= MaxPause };
            }
            else if (!(found.At - elected <= SameEnd) && !IsOfWaking(facts, found)
                && !OwnLines.IsLeaving(facts, found))
            {
                var isOngoing = facts.End - found.At <= MaxPause;
                gaps.Add(new InterruptionReport(found, found.At, Until: null, isOngoing) { LastFound = elected });
            }
        }

        return gaps.Where(gap => !IsOfStart(facts, gap) && !IsOfLeave(facts, gap))
            .Select(gap => gap.IsOngoing && MayBeOver(facts, gap) ? gap with { IsOngoing = false } : gap)
            .Select(gap => WithLaterElection(facts, gap));
    }

    // The report of an election is gossip. It also reaches a server that the leader cannot reach, which goes on to miss
    // one for longer than a request can have waited.
    private static bool IsOnlyHeard(LogFacts facts, LogEvent report)
    {
        if (!report.IsElection || !facts.Servers.Contains(report.Author))
        {
            return false;
        }

        var near = EventIndex
            .Within(EventIndex.AsArray(facts.Log.Elections), report.At - MaxHold, report.At + MaxHold + FirstElection)
            .Where(found => found.Author == report.Author && found.Kind != LogEventKind.LeadershipLost).ToList();
        var misses = near.SkipWhile(found => found.At <= report.At).TakeWhile(found => !found.IsElection).ToList();
        return misses is [var first, .., var last] && first.At <= report.At + MaxHold && last.At > report.At + MaxHold
            && !near.Exists(found => found.Kind == LogEventKind.LeadershipAcquired && found.At <= last.At)
            && !(LeaderVacancy.FindKnown(facts, report.Author, report.At - MaxHold)?.At <= last.At);
    }

    // A registration needs a leader, and so does a replication. A request from before an election can fail after it.
    private static bool MayBeOver(LogFacts facts, InterruptionReport gap) =>
        RaftServers.HasRegainedContact(facts, gap.First.Author, gap.Last)
        || facts.Log.RaftConnections.Any(found => found.Subject == gap.First.Author && found.At > gap.Last)
        || facts.Log.Registrations.Any(found =>
            found.Kind == LogEventKind.Registered && found.Author == gap.First.Author && found.At > gap.Last)
        || (gap.First.Kind == LogEventKind.LeaderMissing && gap.Last - gap.LastFound <= MaxHold
            && facts.End - gap.Last > MaxHold && !facts.Log.Elections.Any(found => found.At > gap.Last));

    // A server can name its leader without ever reporting the election.
    private static InterruptionReport WithKnownLeader(LogFacts facts, InterruptionReport gap)
    {
        var isOpen = gap is { Until: null, First.Kind: LogEventKind.LeaderMissing };
        return isOpen && LeaderVacancy.FindKnown(facts, gap.First.Author, gap.Last) is { } known
            && !(FindStartAfterPause(facts, gap)?.At < known.At)
            ? gap with { Until = known.At, IsOngoing = false } : gap;
    }

    // A process that is down misses no leader.
    private static LogEvent? FindStartAfterPause(LogFacts facts, InterruptionReport gap) =>
        facts.Next(gap.First.Author, LogEventKind.Started, gap.Last) is { } start && start.At - gap.Last > MaxPause
            ? start : null;

    // The report of an election is gossip, which a member can miss although it follows the new leader.
    private static InterruptionReport WithLaterElection(LogFacts facts, InterruptionReport gap)
    {
        if (gap is not { IsOngoing: true, First: { Kind: LogEventKind.LeaderMissing, Author: var member } })
        {
            return gap;
        }

        var last = facts.Log.Members[member].Last;
        var election = facts.Log.Elections
            .FirstOf(found => found.IsElection && found.At > gap.Last && found != facts.Log.DoubtfulElection);
        if (election is not { } later || last < later.At - Moment || MayBeApart(facts, member, later.Author))
        {
            return gap;
        }

        return gap with { IsOngoing = false, LaterElection = later };
    }

    // The far side of a cut misses both members of the near one.
    private static bool MayBeApart(LogFacts facts, int member, int other)
    {
        var againstMember = FindAccusers(member);
        var againstOther = FindAccusers(other);
        return againstOther.Contains(member) || againstMember.Contains(other)
            || (facts.OutagesOf(member).Any(IsOpen) && !againstMember.Overlaps(againstOther));

        HashSet<int> FindAccusers(int accused) =>
            [.. facts.OutagesOf(accused).Where(IsOpen).SelectMany(outage => outage.Accusers.Concat(outage.Listers))];
    }

    private static bool IsOpen(LogOutage outage) => outage.IsOpen && !outage.First.IsSecondPool;

    // A server that wakes up misses the leader for a moment, and a leader writes its lines in any order.
    private static bool IsOfWaking(LogFacts facts, LogEvent miss) => facts.OutagesOf(miss.Author).Any(outage =>
        outage is { IsFailed: true, IsOpen: false } && (outage.End - miss.At).Duration() <= SameEnd
        && facts.Log.Members[miss.Author].Silences.Any(silence =>
            silence.From <= outage.From && (miss.At - silence.To).Duration() <= Moment));

    // A server that leaves is no longer told of the leader. That does not explain a miss well before,
    // nor one of its next process.
    private static bool IsOfLeave(LogFacts facts, InterruptionReport gap) => facts
        .About(gap.First.Author, gap.Last - MaxElection, gap.First.At + FirstElection)
        .Where(found => found.Author == found.Subject && found.Kind is LogEventKind.Left or LogEventKind.Stopped)
        .Any(leave => !(facts.Next(leave.Author, LogEventKind.Started, leave.At)?.At <= gap.First.At));

    // A process that has just started has yet to learn of the leader. Its log may begin right after the start.
    private static bool IsOfStart(LogFacts facts, InterruptionReport gap)
    {
        var earliest = gap.Until - MaxElection ?? gap.Last - FirstElection;
        return gap.Until - facts.Log.Members[gap.First.Author].First <= Moment
            || facts.Log.Side.Of(LogEventKind.Bootstrapped).Concat(facts.Log.Side.Of(LogEventKind.FirstEntries))
                .Any(found => (gap.Until - found.At)?.Duration() <= FirstElection && gap.Until - gap.Last <= Moment
                    && gap.First.At >= found.At - Moment)
            || facts.By(gap.First.Author, earliest, gap.First.At)
                .Any(found => found.Kind == LogEventKind.Started && !(gap.LastFound > found.At + Moment));
    }

    // A member notices that there is no leader only when it needs one, but one election ends that for all.
    private static bool IsSameGap(InterruptionReport first, InterruptionReport later) => IsSame(first, later)
        || (first.IsOngoing && later.IsOngoing)
        || (later.First.At <= first.Until && (later.Until - first.Until)?.Duration() <= SameEnd);

    // Without an election, it takes a member that misses the leader to tell that from the end of the logs. A leader
    // that has just stepped down and runs on is such a member.
    private static Interruption? OfVacancy(LogFacts facts, LeaderVacancy vacancy, List<InterruptionReport> gaps)
    {
        var covered = gaps.FindAll(gap => Covers(vacancy, gap));
        var isFresh = vacancy.End.Kind == LogEventKind.LeadershipLost && facts.End - vacancy.End.At <= FirstElection
            && OwnLines.FindFinalShutdown(facts, vacancy.Leader) is null;
        var isMissed = gaps.Exists(gap => gap.IsOngoing && gap.Last >= vacancy.From - Moment);
        if (vacancy.Election is null && covered.Count == 0 && !isFresh && !isMissed)
        {
            return null;
        }

        int[] members = [.. covered.Select(gap => gap.First.Author).Append(vacancy.Leader).Distinct().Order()];
        var isOngoing = vacancy.Election is null && (isFresh || isMissed);
        return new Interruption(members, vacancy.From, vacancy.Election?.At, isOngoing)
        {
            Text = vacancy.Describe(facts),
            LastMiss = covered.Max(gap => (TimeSpan?)gap.Last),
        };
    }

    private static string DescribeGap(LogFacts facts, List<InterruptionReport> same, EndState state)
    {
        var all = Summarize(same);
        var first = facts.TimeOf(all.From);
        var last = facts.TimeOf(same.Max(report => report.Last));
        var when = last == first ? $"at {first}" : $"at times between {first} and {last}";
        var late = same[^1].LastFound > all.From ? same[^1].First
            : same.Select(report => report.First).LastOf(miss => IsLateMiss(facts, miss, all.From));
        var part = late is { } latest && all.Members.Count > 1
            ? $" ({facts.NameOf(latest.Author)} only from {facts.TimeOf(latest.At)} on)" : "";
        var start = $"{facts.NamesOf(all.Members)} found no leader {when}{part}";
        var end = all switch
        {
            { Until: { } until } when LoneLeaders.HasElectedItself(facts.Log, all) =>
                $", then elected itself at {facts.TimeOf(until)}.",
            { Until: { } until } => $", then learned of one by {facts.TimeOf(until)}.",
            { IsOngoing: true } => ". No known line tells of a new one, so that seems to be still going on"
                + $"{LastLines.AsOf(facts, all.Members)}.",
            _ when same[^1].LaterElection is { } later => $". {facts.NameOf(later.Author)} knew a new one at "
                + $"{facts.TimeOf(later.At)}. No known line tells when {facts.NamesOf(all.Members)} learned of it.",
            _ when same is [var only] && FindStartAfterPause(facts, only) is { } restart =>
                $". It was started again at {facts.TimeOf(restart.At)}.",
            _ when FindLatestEnd(facts, same) is { } latestEnd =>
                $". That was over by {facts.TimeOf(latestEnd)}; no known line tells when it ended.",
            _ => $". {OpenEnd}",
        };
        if (all.IsOngoing && state.HasLostQuorum)
        {
            return $"{start}{end}";
        }

        if (IsOfAllThatWrite(facts, all, state))
        {
            return FindUnseenServers(facts, state) is [_, ..] unseen
                ? $"{start}{end} Without the log of {facts.NamesOf(unseen)}, it is open whether there is a leader that "
                    + "these members did not reach. A client works again as soon as it asks a server that has one."
                : $"{start}{end} No log of another server goes on. Writes through these members fail.";
        }

        var view = all.Members.Count == 1 ? "its own view" : "their own view";
        var limit = $"That is {view}, and does not tell when or whether the cluster had none.";
        return $"{start}{end} {LeaderVacancy.DescribeStepDown(facts, all) ?? limit}";
    }

    // A server notices a lost leader within seconds, so one that reports that much later had a leader until then.
    private static bool IsLateMiss(LogFacts facts, LogEvent miss, TimeSpan first) =>
        facts.Servers.Contains(miss.Author) && miss.At - first > MaxElection
        && (facts.Log.Members[miss.Author].First < miss.At - FirstElection || facts.Log.Elections.Any(found =>
            found.Kind == LogEventKind.LeadershipLost && found.Author == miss.Author
            && (found.At - miss.At).Duration() <= FirstElection));

    // The time by which each of the members has reported an election again; null if one never has.
    private static TimeSpan? FindLatestEnd(LogFacts facts, List<InterruptionReport> same)
    {
        var ends = same.ConvertAll(gap => facts.Log.Elections
            .FirstOf(found => found.IsElection && found.Author == gap.First.Author && found.At > gap.Last)?.At);
        return ends.Contains(null) ? null : ends.Max();
    }

    private static string DescribeServerless(LogFacts facts, List<InterruptionReport> same)
    {
        var all = Summarize(same);
        var first = facts.TimeOf(same[^1].First.At) != facts.TimeOf(all.From) ? ", the first" : "";
        var start = $"{facts.NamesOf(all.Members)} knew no server{first} at {facts.TimeOf(all.From)}";
        return all switch
        {
            { Until: { } until } when facts.TimeOf(until) == facts.TimeOf(all.From) =>
                $"{start}, and found one in the same second. Requests that need a server failed there meanwhile.",
            { Until: { } until } => $"{start}, and found one at {facts.TimeOf(until)}. Requests that need a server "
                + "failed there meanwhile.",
            { IsOngoing: true } => $"{start}. None is found later, so that seems to be still going on"
                + $"{LastLines.AsOf(facts, all.Members)}. Requests that need a server fail there, such as writes and "
                + "lookups without a cache.",
            { LastMiss: { } last } when last - all.From > SameStart => $"{start}, and still none at "
                + $"{facts.TimeOf(last)}, so requests that need one failed there. {OpenEnd}",
            _ => $"{start}, so requests that need one failed there. {OpenEnd}",
        };
    }
}
