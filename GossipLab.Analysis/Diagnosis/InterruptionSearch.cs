namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the times in which nodes refused commands, or found no leader or no server.</summary>
internal static class InterruptionSearch
{
    private const string OwnView = "That is the view of this node alone. It misses several others, so it may be the "
        + "one that is cut off: ask another node with CLUSTER INFO.";

    private const int MaxListed = 10;
    private const int MinWitnesses = 3;

    // Members notice the same thing within these times.
    private static readonly TimeSpan SameStart = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan SameEnd = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // An agent without a leader says so again within this time.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(30);

    // A server that starts waits for up to 10 s until its first election.
    private static readonly TimeSpan FirstElection = TimeSpan.FromSeconds(15);

    /// <summary>Returns the interruptions that last, then the others, by start.</summary>
    /// <remarks>Of very many, those of the last hours are told, and of these the longest.</remarks>
    /// <param name="facts">The log.</param>
    /// <param name="state">Who is missing at its end.</param>
    public static List<Interruption> Find(LogFacts facts, EndState state) =>
        Interruption.InOrder(FindReported(facts, state)
            .Concat(FailedRequests.Find(facts, []).Select(one => one.ToInterruption(facts))));

    /// <summary>Returns the interruptions that members report as such, in any order.</summary>
    public static IEnumerable<Interruption> FindReported(LogFacts facts, EndState state)
    {
        var ended = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member)
            .ToHashSet();
        var silent = state.Absent
            .Where(one => one.Kind is Absence.ListedAsFailed or Absence.Silent or Absence.Unreached)
            .Where(one => facts.End - facts.Log.Members[one.Member].Last > SameEnd).ToList();
        var doubted = silent.Where(one => one.Kind != Absence.Unreached).Select(one => one.Member).ToHashSet();
        doubted.UnionWith(facts.Authors.Where(member => LastLines.MayBeFailed(facts, member)));
        doubted.UnionWith(LastEvidence.FindEnded(facts, state.Absent));
        var refusals = facts.Authors.SelectMany(member => RefusalsOf(facts, member))
            .Where(report => report.Until is not null || !doubted.Contains(report.First.Author));
        var outages = Longest(Join(facts, Group(refusals.Where(IsTelling), IsSame)));
        var missing = FindGaps(facts, facts.Log.Elections).Where(IsTelling).Select(WithDoubt).ToList();
        var vacancies = facts.Vacancies;
        var apart = missing.Where(gap => !vacancies.Exists(vacancy => Covers(vacancy, gap)));
        var gaps = Longest(Group(apart, IsSameGap));
        var leaderless = vacancies.Select(vacancy => Summarize(facts, vacancy, missing)).OfType<Interruption>()
            .OrderBy(one => HoursSince(one.Until ?? facts.End))
            .ThenByDescending(one => (one.Until ?? TimeSpan.MaxValue) - one.From).Take(MaxListed);
        var searches = FindGaps(facts, facts.Log.ServerSearches).Where(IsTelling).Select(WithDoubt);
        var serverless = Longest(Group(searches, IsSameGap));
        var described = outages.Select(same => Summarize(same) with
        {
            Text = DescribeRefusal(facts, same, silent),
            Basis = TimeBasis.Exact,
        });
        return RefusalPeriods.Merge(facts, described)
            .Concat(FindLastRefusals(facts, doubted))
            .Concat(RefusalPeriods.FindEarlier(facts))
            .Concat(RefusalPeriods.FindBeforeRestarts(facts))
            .Concat(RefusalPeriods.FindAroundSilences(facts))
            .Concat(RefusalPeriods.FindSinceStarts(facts, state))
            .Concat(TotalOutages.Find(facts))
            .Concat(FailedSaves.Find(facts, state))
            .Concat(FailedAppends.Find(facts, state))
            .Concat(leaderless)
            .Concat(gaps.Select(same => Summarize(same) with { Text = DescribeGap(facts, same, state) }))
            .Concat(serverless.Select(same => Summarize(same) with { Text = DescribeServerless(facts, same) }));

        // A process that has ended reports no end, so its last state tells nothing.
        bool IsTelling(Report report) => report.Until is not null || !ended.Contains(report.First.Author);

        // A member that is missed, and that has not repeated its report, may have ended. A filter drops elections.
        Report WithDoubt(Report gap) => facts.Log.IsFiltered || (doubted.Contains(gap.First.Author)
            && facts.End - facts.Log.Members[gap.First.Author].Last > FirstElection)
            ? gap with { IsOngoing = false } : gap;

        IEnumerable<List<Report>> Longest(List<List<Report>> groups) => groups.OrderBy(same => HoursSince(EndOf(same)))
            .ThenByDescending(same => (Summarize(same).IsOngoing, EndOf(same) - same[0].First.At)).Take(MaxListed);

        int HoursSince(TimeSpan time) => (int)(facts.End - time).TotalHours;
    }

    /// <summary>Returns whether a member was without a leader for longer than an election takes.</summary>
    public static bool HasLongGap(LogFacts facts) =>
        FindGaps(facts, facts.Log.Elections).Any(gap => !(gap.Until - gap.First.At <= MaxElection));

    /// <summary>Returns whether a client knows no server at the end of the logs.</summary>
    public static bool LacksServer(LogFacts facts) =>
        FindGaps(facts, facts.Log.ServerSearches).Any(gap => gap.IsOngoing);

    private static IEnumerable<Report> FindGaps(LogFacts facts, IReadOnlyList<LogEvent> lines) =>
        lines.Where(found => found.Kind != LogEventKind.LeadershipLost).GroupBy(found => found.Author)
            .SelectMany(own => GapsOf(facts, own)).Select(gap => WithKnownLeader(facts, gap));

    private static bool Covers(LeaderVacancy vacancy, Report gap) =>
        vacancy.Covers(gap.First.At, gap.Until ?? gap.Last);

    private static IEnumerable<Report> RefusalsOf(LogFacts facts, int member)
    {
        LogEvent? first = null;
        foreach (var found in facts.By(member))
        {
            if (found.Kind is LogEventKind.Unavailable or LogEventKind.LostMajority)
            {
                first ??= found;
            }
            else if (found.Kind == LogEventKind.Started && first is not null)
            {
                first = found; // The time before is told apart: the node was down for a part of it.
            }
            else if (found.Kind == LogEventKind.Available && first is { } start)
            {
                var isTold = start.Kind == LogEventKind.Started
                    ? found.At - start.At > SameEnd : RefusalPeriods.FindSilence(facts, start, found.At) is null;
                if (isTold)
                {
                    yield return WithCut(facts, new Report(start, found.At, found.At, IsOngoing: false));
                }

                first = null;
            }
        }

        if (first is { } open)
        {
            yield return WithCut(facts, new Report(open, facts.End, Until: null, IsOngoing: true));
        }
    }

    private static Report WithCut(LogFacts facts, Report refusal) => refusal with
    {
        IsCutOff = facts.By(refusal.First.Author, refusal.First.At + Moment, refusal.Last)
            .TakeWhile(found => found.Kind != LogEventKind.Started)
            .Any(found => found.Kind == LogEventKind.LostMajority),
    };

    // These nodes are missed and write nothing more, so no line tells whether their refusal lasts.
    private static IEnumerable<Interruption> FindLastRefusals(LogFacts facts, HashSet<int> doubted)
    {
        var open = doubted.Order().SelectMany(member => RefusalsOf(facts, member)).Where(one => one.IsOngoing).ToList();
        if (open.Count > 0)
        {
            var all = Summarize(open);
            var later = open.Count == 1 ? "" : " or later";
            yield return all with
            {
                IsOngoing = false,
                Basis = TimeBasis.Exact,
                Text = $"{facts.NamesOf(all.Members)} began to refuse commands at {facts.TimeOf(all.From)}"
                    + $"{later}, and no known line ends that. It lasts while the process runs.",
            };
        }
    }

    // A member can also find a leader without an election, and then writes nothing.
    private static IEnumerable<Report> GapsOf(LogFacts facts, IEnumerable<LogEvent> own)
    {
        var gaps = new List<Report>();
        TimeSpan? elected = null;
        foreach (var found in own)
        {
            var isOpen = gaps is [.., { Until: null } last] && found.At - last.Last <= MaxPause;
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
                gaps.Add(new Report(found, found.At, Until: null, isOngoing) { LastFound = elected });
            }
        }

        return gaps.Where(gap => !IsOfStart(facts, gap) && !IsOfLeave(facts, gap))
            .Select(gap => gap.IsOngoing && RaftServers.HasRegainedContact(facts, gap.First.Author, gap.Last)
                ? gap with { IsOngoing = false } : gap)
            .Select(gap => WithLaterElection(facts, gap));
    }

    // A server can name its leader without ever reporting the election.
    private static Report WithKnownLeader(LogFacts facts, Report gap)
    {
        var isOpen = gap is { Until: null, First.Kind: LogEventKind.LeaderMissing };
        return isOpen && LeaderVacancy.FindKnown(facts, gap.First.Author, gap.Last) is { } known
            ? gap with { Until = known.At, IsOngoing = false } : gap;
    }

    // The report of an election is gossip, which a member can miss although it follows the new leader.
    private static Report WithLaterElection(LogFacts facts, Report gap)
    {
        if (gap is not { IsOngoing: true, First: { Kind: LogEventKind.LeaderMissing, Author: var member } })
        {
            return gap;
        }

        var last = facts.Log.Members[member].Last;
        var election = facts.Log.Elections.FirstOf(found => found.IsElection && found.At > gap.Last);
        if (election is not { } later || last < later.At - Moment || MayBeApart(facts, member, later.Author))
        {
            return gap;
        }

        return gap with { IsOngoing = false, LaterElection = later };
    }

    private static bool MayBeApart(LogFacts facts, int member, int other) =>
        facts.OutagesOf(member).Any(IsOpen) || facts.OutagesOf(other).Where(IsOpen)
            .Any(outage => outage.Accusers.Contains(member) || outage.Listers.Contains(member));

    private static bool IsOpen(LogOutage outage) => outage.IsOpen && !outage.First.IsSecondPool;

    // A server that wakes up misses the leader for a moment, and a leader writes its lines in any order.
    private static bool IsOfWaking(LogFacts facts, LogEvent miss) => facts.OutagesOf(miss.Author).Any(outage =>
        outage is { IsFailed: true, IsOpen: false } && (outage.End - miss.At).Duration() <= SameEnd
        && facts.Log.Members[miss.Author].Silences.Any(silence =>
            silence.From <= outage.From && (miss.At - silence.To).Duration() <= Moment));

    // A server that leaves is no longer told of the leader. That does not explain a miss well before.
    private static bool IsOfLeave(LogFacts facts, Report gap) => facts
        .About(gap.First.Author, gap.Last - MaxElection, gap.First.At + FirstElection)
        .Any(found => found.Author == found.Subject && found.Kind is LogEventKind.Left or LogEventKind.Stopped);

    // A process that has just started has yet to learn of the leader. Its log may begin right after the start.
    private static bool IsOfStart(LogFacts facts, Report gap)
    {
        var earliest = gap.Until - MaxElection ?? gap.Last - FirstElection;
        return gap.Until - facts.Log.Members[gap.First.Author].First <= Moment
            || facts.By(gap.First.Author, earliest, gap.First.At)
                .Any(found => found.Kind == LogEventKind.Started && !(gap.LastFound > found.At + Moment));
    }

    private static List<List<Report>> Group(IEnumerable<Report> reports, Func<Report, Report, bool> isSame)
    {
        var groups = new List<List<Report>>();
        foreach (var report in reports.OrderBy(one => one.First.At))
        {
            if (groups.TakeLast(MaxListed).LastOrDefault(same => isSame(same[0], report)) is { } group)
            {
                group.Add(report);
            }
            else
            {
                groups.Add([report]);
            }
        }

        return groups;
    }

    private static bool IsSame(Report first, Report later) => later.First.At - first.First.At <= SameStart
        && later.IsOngoing == first.IsOngoing
        && (later.Until == first.Until || (later.Until - first.Until)?.Duration() <= SameEnd);

    // A member notices that there is no leader only when it needs one, but one election ends that for all.
    private static bool IsSameGap(Report first, Report later) => IsSame(first, later)
        || (first.IsOngoing && later.IsOngoing)
        || (later.First.At <= first.Until && (later.Until - first.Until)?.Duration() <= SameEnd);

    // Nodes regain the majority at different times, and a failover that had to wait for it follows at once.
    private static List<List<Report>> Join(LogFacts facts, List<List<Report>> groups)
    {
        var joined = new List<List<Report>>();
        foreach (var group in groups)
        {
            if (joined.TakeLast(MaxListed).LastOrDefault(earlier => Continues(facts, earlier, group)) is { } outage)
            {
                outage.AddRange(group);
            }
            else
            {
                joined.Add(group);
            }
        }

        return joined;
    }

    private static bool Continues(LogFacts facts, List<Report> earlier, List<Report> later)
    {
        var start = later[0].First.At;
        if (start > EndOf(earlier) + Moment || EndOf(later) < EndOf(earlier) - 2 * SameEnd)
        {
            return false;
        }

        var isTogether = start - earlier[0].First.At <= SameStart && EndOf(later) <= EndOf(earlier) + 2 * SameEnd
            && earlier[0].IsOngoing == later[0].IsOngoing && !earlier.Concat(later).Any(IsForAll);
        return isTogether ? IsWide(facts, [.. earlier, .. later]) : IsWide(facts, earlier) && IsWide(facts, later);
    }

    // A node that has just learned of a failure refuses commands for a reason that holds for all.
    private static bool IsForAll(Report report) =>
        report is { First: { Kind: LogEventKind.Unavailable, IsForSlots: false }, IsCutOff: false };

    // Nodes that are declared failed meanwhile are on the side without the majority.
    private static bool IsWide(LogFacts facts, List<Report> same)
    {
        var members = same.Select(report => report.First.Author).ToHashSet();
        return same.Exists(one => IsForAll(one) && !(one.IsOngoing && MajorityLosses.OthersServeOn(facts, one.First)))
            || (members.Count >= MinWitnesses && 2 * members.Count >= facts.Authors.Count
            && !facts.Within(same[0].First.At - SameStart, same[0].First.At + SameStart).Any(found =>
                found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed && members.Contains(found.Subject)));
    }

    private static TimeSpan EndOf(List<Report> same) => same.Max(report => report.Until ?? report.Last);

    private static Interruption Summarize(List<Report> same)
    {
        var isOngoing = same.Exists(report => report.IsOngoing);
        return new Interruption([.. same.Select(report => report.First.Author).Distinct().Order()],
            same.Min(report => report.First.At), isOngoing ? null : same.Max(report => report.Until), isOngoing)
        {
            IsOwnView = same[0].First.Kind == LogEventKind.LeaderMissing,
            LastMiss = same[0].First.Kind is LogEventKind.LeaderMissing or LogEventKind.ServerMissing
                ? same.Max(report => report.Last) : null,
        };
    }

    // Without an election, it takes a member that misses the leader to tell that from the end of the logs. A leader
    // that has just stepped down and runs on is such a member.
    private static Interruption? Summarize(LogFacts facts, LeaderVacancy vacancy, List<Report> gaps)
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

    private static string DescribeRefusal(LogFacts facts, List<Report> same, List<AbsentMember> silent)
    {
        var lasting = same.FindAll(report => report.IsOngoing);
        var text = lasting.Count > 0 ? DescribeLasting(facts, lasting, silent) : DescribeEnded(facts, same);
        if (lasting.Count > 0 && lasting.Count < same.Count)
        {
            var ended = same.FindAll(report => !report.IsOngoing);
            var names = facts.NamesOf(Summarize(ended).Members);
            text += $" {names} also could not serve commands {DescribeTime(facts, ended)}; "
                + "only those refusals have ended.";
        }

        return text;
    }

    private static string DescribeLasting(LogFacts facts, List<Report> lasting, List<AbsentMember> silent)
    {
        var all = Summarize(lasting);
        var isServed = facts.Within(all.From, facts.End).Any(found => found.Kind == LogEventKind.Available
            && !MajorityLosses.WasUnavailable(facts.By(found.Author), TimeSpan.MaxValue));
        var isAlone = facts.OnlyAuthor >= 0 && MayBeCutOff(facts, all.From);
        var isWhole = IsWide(facts, lasting) && !isServed && !isAlone;
        var whole = isWhole ? $"The cluster is unavailable{ConditionOf(lasting)}: " : "";
        var latest = lasting.Max(report => report.First.At);
        var have = all.Members.Count == 1 ? "has" : "have";
        var process = all.Members.Count == 1 ? "its process has" : "their processes have";
        var limit = all.Members.All(member => silent.Exists(one => one.Member == member))
            ? $" unless {process} ended" : LastLines.AsOf(facts, all.Members);
        var since = facts.TimeOf(all.From);
        if (latest - all.From > Moment)
        {
            return $"{whole}{facts.NamesOf(all.Members)} have refused commands, still going on{limit}. The first "
                + $"began at {since}, the last at {facts.TimeOf(latest)}.";
        }

        var text = $"{whole}{facts.NamesOf(all.Members)} {have} refused commands since {since}, still going on{limit}.";
        return isAlone ? $"{text} {OwnView}" : text;
    }

    // A node that already refuses commands shows a cut only by missing several others.
    private static bool MayBeCutOff(LogFacts facts, TimeSpan from) => facts.Within(from, facts.End)
        .Where(found => found.Kind == LogEventKind.PossiblyFailing).DistinctBy(found => found.Subject).Count() > 1;

    private static string DescribeEnded(LogFacts facts, List<Report> same)
    {
        var all = Summarize(same);
        var isOfOldVerdict = same is [var only] && Recoveries.FollowsOldVerdict(facts, only.First);
        var isWhole = IsWide(facts, same) && !isOfOldVerdict && !MajorityLosses.HaveMostServed(facts, all);
        var whole = isWhole ? $"The cluster was unavailable{ConditionOf(same)}: " : "";

        // A primary that is flagged because of old suspicions has served all the time.
        var mayBeHealthy = isOfOldVerdict || facts.AllOutages.Any(outage =>
            (outage.From - all.From).Duration() <= SameEnd && Recoveries.FindLossBefore(facts, outage) is not null);
        var before = IsCertain(same) && !mayBeHealthy
            ? RefusalPeriods.DescribeTimeBefore(facts, same.First(IsForAll).First)
            : RefusalPeriods.DescribeRefusedReplicas(facts, all.From);

        // A node can also freeze while it refuses commands, and without a majority no line shows that.
        return $"{whole}{facts.NamesOf(all.Members)} could not serve commands {DescribeTime(facts, same)}{before}.";
    }

    // One duration stands for several nodes only if they began together and ended together.
    private static string DescribeTime(LogFacts facts, List<Report> ended)
    {
        var from = ended.Min(report => report.First.At);
        var until = EndOf(ended);
        var length = LogFacts.Duration(until - from);
        var when = facts.TimeOf(until) == facts.TimeOf(from)
            ? $"at {facts.TimeOf(from)}" : $"from {facts.TimeOf(from)} to {facts.TimeOf(until)}";
        var isShared = ended.TrueForAll(report => report.First.At - from <= Moment && until - report.Last <= Moment);
        var most = ended.Select(report => report.Last).Order().ElementAt(ended.Count / 2);
        var early = until - most > SameStart ? $" (most only until {facts.TimeOf(most)})" : "";
        return isShared ? $"for {length}, {when}" : $"for some or all of the {length} {when}{early}";
    }

    private static bool IsCertain(List<Report> same)
    {
        var from = same.Min(report => report.First.At);
        return same.Exists(report => IsForAll(report) && report.First.At - from <= SameEnd);
    }

    // No line tells how many nodes there are, so those without a majority may be a small part.
    private static string ConditionOf(List<Report> same) =>
        IsCertain(same) ? "" : ", if these are the logs of all nodes";

    private static string DescribeGap(LogFacts facts, List<Report> same, EndState state)
    {
        var all = Summarize(same);
        var first = facts.TimeOf(all.From);
        var last = facts.TimeOf(same.Max(report => report.Last));
        var when = last == first ? $"at {first}" : $"at times between {first} and {last}";
        var latest = same[^1].First;
        var isApart = same[^1].LastFound > all.From && all.Members.Count > 1;
        var part = isApart ? $" ({facts.NameOf(latest.Author)} only from {facts.TimeOf(latest.At)} on)" : "";
        var start = $"{facts.NamesOf(all.Members)} found no leader {when}{part}";
        var end = all switch
        {
            { Until: { } until } => $", then learned of a new one by {facts.TimeOf(until)}.",
            { IsOngoing: true } => ". No known line tells of a new one, so that seems to be still going on"
                + $"{LastLines.AsOf(facts, all.Members)}.",
            _ when same[^1].LaterElection is { } later => $". {facts.NameOf(later.Author)} knew a new one at "
                + $"{facts.TimeOf(later.At)}. No known line tells when {facts.NamesOf(all.Members)} learned of it.",
            _ => ". No known line tells when that ended.",
        };
        if (all.IsOngoing && state.HasLostQuorum)
        {
            return $"{start}{end}";
        }

        var view = all.Members.Count == 1 ? "its own view" : "their own view";
        var limit = $"That is {view}, and does not tell when or whether the cluster had none.";
        return $"{start}{end} {LeaderVacancy.DescribeStepDown(facts, all) ?? limit}";
    }

    private static string DescribeServerless(LogFacts facts, List<Report> same)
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
            _ => $"{start}, so requests that need one failed there. No known line tells when that ended.",
        };
    }

    /// <summary>What one member reports: its first and last sign, and the line that ends it.</summary>
    private sealed record Report(LogEvent First, TimeSpan Last, TimeSpan? Until, bool IsOngoing)
    {
        /// <summary>Time at which the member had last found what it misses; null if no line tells.</summary>
        public TimeSpan? LastFound { get; init; }

        /// <summary>Whether the member lost the majority while it already refused commands.</summary>
        public bool IsCutOff { get; init; }

        /// <summary>An election after its last sign that only other members report; null if there is none.</summary>
        public LogEvent? LaterElection { get; init; }
    }
}
