namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The time from the end of a leader to the next election. Only this shows that the cluster had no leader: a member
/// that finds none may be the only one.
/// </summary>
/// <param name="Leader">Index of the server that had led.</param>
/// <param name="End">The first line that shows that it no longer led. It can have ended before.</param>
/// <param name="Election">The next line about an election; null if there is none.</param>
internal sealed record LeaderVacancy(int Leader, LogEvent End, LogEvent? Election)
{
    private const int MaxTerms = 100;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // Only a leader sends a snapshot, and only a leader registers an agent.
    private static readonly LogEventKind[] SignsOfLeader =
        [LogEventKind.LeaderKnown, LogEventKind.SnapshotInstalled, LogEventKind.Registered];

    // The report of an election reaches all members within this time.
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(3);

    // A server waits for up to 10 s until it starts an election.
    private static readonly TimeSpan UsualElection = TimeSpan.FromSeconds(12);

    /// <summary>Time from which the leader was missed and silent until its end; null if it was not.</summary>
    /// <remarks>A leader that is frozen steps down only when it wakes up.</remarks>
    public TimeSpan? SilentSince { get; private init; }

    /// <summary>Whether the logs of all servers show that no other one was elected during that silence.</summary>
    public bool IsSilenceVacant { get; private init; }

    /// <summary>The time from which the lines show that there was no leader.</summary>
    public TimeSpan From => IsSilenceVacant && SilentSince is { } since ? since : MissedSince ?? End.At;

    // The time from which most servers found no leader, if that is well before the first line about its end.
    private TimeSpan? MissedSince { get; init; }

    /// <summary>Returns the vacancies that follow the leaders whose own logs have their election.</summary>
    public static List<LeaderVacancy> Find(LogFacts facts)
    {
        var lines = LoneLeaders.WithoutOverturnedTerms(facts);
        var vacancies = new List<LeaderVacancy>();
        var terms = lines.Where(found => found.Kind == LogEventKind.LeadershipAcquired).TakeLast(MaxTerms);
        foreach (var won in terms.Where(won => !LoneLeaders.IsLone(facts, won) || HaveOthersLeft(facts, won)))
        {
            var later = EventIndex.Within(lines, won.At, TimeSpan.MaxValue).Where(found => found != won);
            if (FindEnd(facts, won, later) is not { } end)
            {
                vacancies.AddRange(FindDuringFreeze(facts, won, later));
                continue;
            }

            // A leader that is frozen or cut off can be replaced before any line shows its end. With the logs of all
            // servers, the new leader has a line of its own, and other reports until then are late ones.
            var isComplete = HasLogsOfAllServers(facts, won.At);
            var next = later.FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired
                || (found.IsElection && found.At - won.At > Spreading && !LedOn(facts, end, found.At)
                    && !(isComplete && found.At < end.At)));
            if (end.Kind != LogEventKind.Stopped)
            {
                next ??= FindSignOfLeader(facts, won.Author, end.At);
            }

            if (next is not { } election)
            {
                vacancies.Add(new LeaderVacancy(won.Author, end, Election: null));
            }
            else if (election.At - end.At >= Moment)
            {
                var own = EventIndex.Within(lines, election.At, election.At + Moment)
                    .FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired);
                vacancies.Add(new LeaderVacancy(won.Author, end, own ?? election));
            }
            else if (isComplete && (FindFreeze(facts, won, election) ?? FindLastMiss(facts, won, election)) is { } sign)
            {
                vacancies.Add(new LeaderVacancy(won.Author, sign, election));
            }
        }

        vacancies.RemoveAll(vacancy => !HasLogsOfAllServers(facts, vacancy.From) && vacancy.HasCalmTime(facts, lines));
        vacancies.RemoveAll(vacancy => LoneLeaders.Outlasts(facts, vacancy.End));
        return vacancies.ConvertAll(vacancy => vacancy.WithSilence(facts).WithMisses(facts));
    }

    /// <summary>Returns the times for which the logs show that no server led. There can be more.</summary>
    public static IEnumerable<IncidentPeriod> FindProved(LogFacts facts, EndState state)
    {
        foreach (var vacancy in facts.Vacancies.Where(one => HasLogsOfAllServers(facts, one.From)))
        {
            if (vacancy.Election is { Kind: LogEventKind.LeadershipAcquired } election)
            {
                yield return new IncidentPeriod(vacancy.From, election.At);
            }
        }

        foreach (var silence in RaftServers.FindCommonSilences(facts))
        {
            yield return silence with { Until = FindLaterProof(facts, silence) ?? silence.Until };
        }

        if (state.LacksLeader)
        {
            yield return new IncidentPeriod(FindLastingStart(facts), Until: null);
        }
        else if (FindLasting(facts, state) is { } lasting && !MayLeadElsewhere(facts, state))
        {
            // A server without a leader writes only at each election, so its log can end that much earlier.
            yield return facts.End - lasting.Until <= UsualElection ? lasting with { Until = null } : lasting;
        }
    }

    /// <summary>Returns the last vacancy, up to where all servers that may run show it; null if it has ended.</summary>
    public static IncidentPeriod? FindLasting(LogFacts facts, EndState state)
    {
        if (facts.Log.IsFiltered || facts.Vacancies is not [.., { Election: null } last]
            || !HasLogsOfAllServers(facts, last.From))
        {
            return null;
        }

        var down = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member);
        var until = facts.Servers.Except(down).Min(server => facts.Log.Members[server].Last);
        return until - last.From > UsualElection ? new IncidentPeriod(last.From, until) : null;
    }

    /// <summary>Returns the last vacancy if a member still misses the leader, and logs of servers can lack.</summary>
    public static LeaderVacancy? FindUnproved(LogFacts facts) =>
        !facts.Log.IsFiltered && facts.Vacancies is [.., { Election: null } last]
        && facts.End - last.From > UsualElection
        && facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeaderMissing) is { } miss
        && miss.At > last.From && facts.End - miss.At <= UsualElection ? last : null;

    /// <summary>Tells of a leader from before the logs that has stepped down with no successor; else null.</summary>
    public static string? DescribeStepDown(LogFacts facts)
    {
        var last = facts.Log.Elections.LastOf(found => found.IsElection || found.Kind == LogEventKind.LeadershipLost);
        if (last is not { Kind: LogEventKind.LeadershipLost } end || facts.Log.IsFiltered
            || facts.Vacancies.Exists(one => one.Election is null) || facts.End - end.At <= UsualElection
            || facts.Log.KnownLeaders.Any(found => found.At > end.At) || KnewSuccessor(facts, end)
            || LoneLeaders.Outlasts(facts, end) || WasReplacedBefore(facts, end))
        {
            return null;
        }

        var miss = facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeaderMissing);
        return miss is { } latest && facts.End - latest.At <= UsualElection
            ? $"{facts.AuthorOf(end)} stepped down as the leader at {facts.TimeOf(end.At)}, and these logs have no "
                + "election since, so writes may fail." : null;
    }

    // A leader that stood still steps down only when it wakes up.
    private static bool WasReplacedBefore(LogFacts facts, LogEvent end) =>
        facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipAcquired) is { } won
        && won.Author != end.Author && RaftServers.Leads(facts, won.Author)
        && !facts.OutagesOf(won.Author).Any(outage => outage.IsOpen && outage.Listers.Any(one => one != end.Author));

    /// <summary>Tells of a leader that stepped down when a past gap began, and had no successor; else null.</summary>
    public static string? DescribeStepDown(LogFacts facts, Interruption gap)
    {
        var changes = facts.Log.Elections
            .Where(found => found.At >= gap.From - 3 * UsualElection && found.At < gap.Until - Spreading)
            .Where(found => found.IsElection || found.Kind == LogEventKind.LeadershipLost).ToList();
        if (changes is not [{ Kind: LogEventKind.LeadershipLost } end, ..] || changes.Exists(one => one.IsElection)
            || (end.At - gap.From).Duration() > UsualElection || gap.Members.Intersect(facts.Servers).Count() < 2
            || KnewSuccessor(facts, end))
        {
            return null;
        }

        return $"{facts.NameOf(end.Author)} had stepped down as the leader at {facts.TimeOf(end.At)}, and these logs "
            + "have no election until then. Unless another server led, writes failed.";
    }

    /// <summary>Adds to a freeze that its member was the leader, if another server was elected meanwhile.</summary>
    public static LikelyCause WithSuccessor(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.FrozenProcess, Members: [var member] })
        {
            return cause;
        }

        var term = facts.Log.Elections.LastOf(found => found.At < cause.From
            && found.Kind is LogEventKind.LeadershipAcquired or LogEventKind.LeadershipLost);
        var next = facts.Log.Elections.FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired
            && found.At >= cause.From && found.At - cause.From <= 3 * UsualElection);
        if (term is not { Kind: LogEventKind.LeadershipAcquired } own || own.Author != member
            || next is not { } won || won.Author == member || won.At > cause.Period.Until
            || facts.Restarts.Any(start => start.Author == member && start.At > own.At && start.At < won.At))
        {
            return cause;
        }

        var text = $"It was the leader, so writes failed or waited. {facts.NameOf(won.Author)} was elected at "
            + $"{facts.TimeOf(won.At)}.";
        return cause with { For = [.. cause.For, new LogEvidence(text, facts.LinesOf([won]))] };
    }

    /// <summary>Returns the first line after a time in which a server names its leader; null for none.</summary>
    public static LogEvent? FindKnown(LogFacts facts, int server, TimeSpan after) =>
        facts.Log.KnownLeaders.FirstOf(found => found.Author == server && found.At > after);

    private static LogEvent? FindSignOfLeader(LogFacts facts, int server, TimeSpan after) => SignsOfLeader
        .SelectMany(facts.Log.Side.Of).Where(found => found.Author == server && found.At > after)
        .OrderBy(found => found.At).FirstOrNull();

    /// <summary>Returns whether a time in which a member found no leader lies within this one.</summary>
    public bool Covers(TimeSpan from, TimeSpan to) => from >= From - Moment && !(to > Election?.At + Spreading);

    /// <summary>Returns the vacancy as sentences.</summary>
    public string Describe(LogFacts facts)
    {
        var what = End.Kind switch
        {
            LogEventKind.LeadershipLost => "stepped down at",
            LogEventKind.Stopped => "was shut down at",
            LogEventKind.ConnectionSilent => "stood still at",
            LogEventKind.Suspicion => "was missed and wrote nothing from",
            _ => "had ended by",
        };
        var freeze = this switch
        {
            { IsSilenceVacant: true } => $"stood still from {facts.TimeOf(From)} at the latest, then ",
            { MissedSince: not null } => $"was missed by most servers from {facts.TimeOf(From)} on, and ",
            _ => "",
        };
        var end = $"{facts.NameOf(Leader)}, the leader, {freeze}{what} {facts.TimeOf(End.At)}";
        if (Election is not { } election)
        {
            var limit = HasLogsOfAllServers(facts, End.At)
                ? "They include all servers, so unless one was elected after its log was copied"
                : "Unless a server whose log is missing was elected";
            var restart = facts.Next(Leader, LogEventKind.Started, End.At + Moment);
            var back = restart is { } start ? $", was started again at {facts.TimeOf(start.At)}" : "";
            var sequel = facts.Log.Elections.Any(one => one.Kind == LogEventKind.LeadershipAcquired && one.At > End.At)
                ? "no leader that stays" : "no election";
            return $"{end}{back}, and {sequel} follows in these logs. {limit}, the cluster has no leader, and "
                + "writes fail. An election needs a majority of the servers.";
        }

        var at = facts.TimeOf(election.At);
        var name = facts.NameOf(election.Author);
        if (election.Kind != LogEventKind.LeadershipAcquired)
        {
            return $"{end}. The next election is reported by {name} at {at}; a server may have led before that.";
        }

        // Only the log of a server itself is certain to have its election.
        var condition = HasLogsOfAllServers(facts, From) ? ""
            : ", unless a server whose lines are missing led in between";
        return $"The cluster had no leader for at least {LogFacts.Duration(election.At - From)}{condition}: {end}, and "
            + $"{name} was elected at {at}.{DescribeEarlierMiss(facts, election)}";
    }

    // A leader that wakes up learns of its successor first, and reports the end of its own term after that.
    private static bool KnewSuccessor(LogFacts facts, LogEvent end) => facts.Log.Elections.Any(found =>
        found.Kind == LogEventKind.LeaderElected && found.Author == end.Author
        && found.At <= end.At && end.At - found.At <= Spreading
        && LateElections.NameOfWinner(facts.Log, found) != facts.NameOf(end.Author));

    // The last voter of a cluster elects itself alone too.
    private static bool HaveOthersLeft(LogFacts facts, LogEvent won) => facts.Servers.Count > 1
        && facts.Servers.Except([won.Author]).All(server => facts.About(server, TimeSpan.MinValue, won.At + Spreading)
            .LastOf(found => found is { Kind: LogEventKind.Left or LogEventKind.Joined, IsSecondPool: false })
            is { Kind: LogEventKind.Left, IsForced: false });

    // The first server that is back finds the end of the leader only seconds later. That one has been silent since.
    private static TimeSpan? FindLaterProof(LogFacts facts, IncidentPeriod silence) => facts.Vacancies
        .Where(one => one.From > silence.Until)
        .Where(one => facts.Log.Members[one.Leader].FindSilenceStart(one.From - Moment) <= silence.From + Moment)
        .Where(one => !facts.Log.Elections.Any(line => line.IsElection && line.At > silence.From && line.At < one.From))
        .Min(one => (TimeSpan?)one.From);

    // Unless the loss of the quorum is certain, a majority whose logs end can run behind a cut.
    private static bool MayLeadElsewhere(LogFacts facts, EndState state) => facts.Servers.Count
        < 2 * state.Absent.Count(one => one.Kind == Absence.Down && facts.Servers.Contains(one.Member));

    // A server that is cut off misses the leader earlier than the others, so the one that misses it last counts.
    private static TimeSpan FindLastingStart(LogFacts facts)
    {
        if (facts.Vacancies is [.., { Election: null } last] && HasLogsOfAllServers(facts, last.From))
        {
            return last.From;
        }

        var misses = facts.Log.Elections.LatestFirst().TakeWhile(found => !found.IsElection)
            .Where(found => facts.Servers.Contains(found.Author)).ToList();
        var ends = facts.Servers.ConvertAll(server => DividedViews.LastingOf(facts, server).LastOrDefault()?.From);
        var lastEnd = ends.Contains(null) ? null : ends.Max();
        var firsts = misses.GroupBy(found => found.Author).Select(own => FindAbsence(own.Last()))
            .DefaultIfEmpty(lastEnd ?? facts.End);

        // A server without a log can have led until the last of the others lost it. So can the last winner.
        var leader = facts.Log.Elections.Where(found => found.Kind == LogEventKind.LeadershipAcquired).TakeLast(1)
            .Select(found => found.Author).Except(misses.Select(found => found.Author));
        var losses = facts.Servers.Where(server => !facts.Log.Members[server].HasLog).Concat(leader)
            .SelectMany(facts.OutagesOf)
            .Where(outage => outage is { IsOpen: true, First.IsSecondPool: false });
        return firsts.Concat(losses.Select(outage => outage.From)).Max();

        // A server that finds no leader from its start on has followed none while it was down.
        TimeSpan FindAbsence(LogEvent miss) => facts.Restarts
            .Where(start => start.Author == miss.Author && start.At <= miss.At && miss.At - start.At <= UsualElection)
            .Where(start => !facts.Log.KnownLeaders.Any(one => one.Author == miss.Author && one.At > start.At))
            .SelectMany(start => facts.OutagesOf(miss.Author).Where(outage => outage.Contains(start.At - Moment)
                && facts.Log.Members[miss.Author].FindSilenceStart(start.At - Moment) <= outage.From))
            .Select(outage => outage.From).Append(miss.At).Min();
    }

    // Members without a leader say so every few seconds. So a long calm means that a server without a log has led.
    private bool HasCalmTime(LogFacts facts, LogEvent[] elections)
    {
        var until = Election?.At ?? facts.End;
        var signs = EventIndex.Within(elections, End.At, until).Prepend(End).Append(End with { At = until });
        return LogFacts.Split(signs, ProblemPeriod.Pause).Count > 1;
    }

    private LeaderVacancy WithSilence(LogFacts facts)
    {
        if (End.Kind is not (LogEventKind.LeadershipLost or LogEventKind.Stopped)
            || FindLastSilence(facts) is not { } silence)
        {
            return this;
        }

        // A leader that is cut off is silent too, until its lease of 2.5 s ends.
        var outage = facts.OutagesOf(Leader).FirstOrDefault(one => !one.First.IsSecondPool && HasWitness(facts, one)
            && one.From >= silence.From && one.From < silence.To - Spreading && one.Contains(silence.To - Moment));
        if (outage is null || facts.Log.Elections.Any(one => one.IsElection && one.At > outage.From && one.At < End.At))
        {
            return this;
        }

        // A leader that works can be silent too, and clients can seek it at the address that it had before.
        var isMissedByServer = outage.Accusers.Union(outage.Listers).Any(facts.Servers.Contains);
        if (!isMissedByServer && facts.MemberMoves.ContainsKey(Leader))
        {
            return this;
        }

        var isVacant = outage.IsFailed && isMissedByServer && HasLogsOfAllServers(facts, outage.From);
        return this with { SilentSince = outage.From, IsSilenceVacant = isVacant };
    }

    // A leader that hangs and is then killed leaves no line until its restart. But no leader has a majority while
    // most servers find none.
    private LeaderVacancy WithMisses(LogFacts facts)
    {
        var lastLine = FindLastSilence(facts)?.From ?? facts.Log.Members[Leader].FindSilenceStart(End.At - Moment);
        if (IsSilenceVacant || lastLine is not { } since || !HasLogsOfAllServers(facts, since))
        {
            return this;
        }

        // A leader that has taken the votes of the others, as after a move, needs none of them.
        if (facts.Log.VoteChanges.LastOf(found => found.Author == Leader && found.At <= since + Moment)
            is { Kind: LogEventKind.NonVoterAdded })
        {
            return this;
        }

        var misses = facts.Log.Elections.Concat(facts.Log.KnownLeaders)
            .Where(found => found.At > since && found.At < End.At).OrderBy(found => found.At).Reverse()
            .TakeWhile(found => found.Kind == LogEventKind.LeaderMissing).Reverse();
        var ofMajority = misses.Where(found => facts.Servers.Contains(found.Author))
            .DistinctBy(found => found.Author).Skip(facts.Servers.Count / 2).FirstOrNull();
        return End.At - ofMajority?.At > Spreading ? this with { MissedSince = ofMajority?.At } : this;
    }

    private static bool HasLogsOfAllServers(LogFacts facts, TimeSpan from) => facts.AreAllServersKnown
        && ReplacedServers.ServersAt(facts, from).All(server => facts.Log.Members[server].First <= from);

    // A member that is cut off misses a healthy leader too.
    private static bool HasWitness(LogFacts facts, LogOutage outage) => outage.Accusers.Union(outage.Listers)
        .Any(witness => !facts.OutagesOf(witness).Any(own => own.IsFailed && own.Contains(outage.From)));

    private LogSilence? FindLastSilence(LogFacts facts) => facts.Log.Members[Leader].Silences
        .Where(one => one.To <= End.At && End.At - one.To <= Spreading && one.Duration > Spreading)
        .Select(one => (LogSilence?)one).LastOrDefault();

    private string DescribeEarlierMiss(LogFacts facts, LogEvent election)
    {
        var name = facts.NameOf(Leader);
        if (IsSilenceVacant || End.Kind == LogEventKind.ConnectionSilent)
        {
            return "";
        }

        if (SilentSince is { } since)
        {
            return $" {name} had been missed and silent since {facts.TimeOf(since)}, and a frozen leader steps down "
                + $"only when it wakes up. So it may have been {LogFacts.Duration(election.At - since)} or more.";
        }

        if (End.Kind == LogEventKind.LeadershipLost && facts.OnlyAuthor == Leader
            && FindLastSilence(facts) is { } silence
            && facts.By(Leader, silence.To, silence.To + Spreading).Any(found => found.Kind == LogEventKind.Refutation))
        {
            return $" {name} had been silent and suspected before. If it was frozen, add the time of the freeze: a "
                + "frozen leader steps down only when it wakes up.";
        }

        // A leader that is killed writes no line, so its restart can be the first proof of its end.
        var outage = facts.OutagesOf(Leader).FirstOrDefault(one => one is { IsFailed: true, First.IsSecondPool: false }
            && one.From < End.At - Spreading && one.Contains(End.At - Moment) && Onsets.HasCredibleWitness(facts, one));

        // A leader that writes on meanwhile can have been missed by a minority alone.
        if (outage is null || End.Kind is LogEventKind.LeadershipLost or LogEventKind.Stopped
            || facts.By(Leader, outage.From, End.At - Moment).Any()
            || facts.Log.Members[Leader].FindSilenceBefore(End.At - Spreading)?.From > outage.From + Spreading
            || facts.Log.Elections.Any(one => one.IsElection && one.At > outage.From && one.At < End.At))
        {
            return "";
        }

        // A single witness can take long from its first suspicion to a verdict.
        var silentSince = facts.Log.Members[Leader].FindSilenceBefore(End.At - Spreading)?.From;
        var missed = facts.OutagesOf(Leader)
            .Where(one => one is { IsFailed: false, First.IsSecondPool: false } && one.From > silentSince)
            .Where(one => outage.From - one.From <= 3 * UsualElection && Onsets.HasCredibleWitness(facts, one))
            .Select(one => one.From).Append(Onsets.OfAbsence(facts, outage).At).Min();
        return missed >= From - Spreading ? "" : $" {name} had been missed since {facts.TimeOf(missed)}, so it may "
            + $"have been {LogFacts.Duration(election.At - missed)} or more.";
    }

    // A member that returns reports the leader as new. One that was replaced would have stepped down at once.
    private static bool LedOn(LogFacts facts, LogEvent end, TimeSpan report) => end.Kind == LogEventKind.LeadershipLost
        && end.At - report > 2 * Spreading && facts.By(end.Author, report + Spreading, end.At - 2 * Moment).Any();

    // A leader that is still frozen has written no end of its term.
    private static IEnumerable<LeaderVacancy> FindDuringFreeze(
        LogFacts facts, LogEvent won, IEnumerable<LogEvent> later)
    {
        if (later.FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired) is { } election
            && HasLogsOfAllServers(facts, won.At) && FindFreeze(facts, won, election) is { } freeze)
        {
            yield return new LeaderVacancy(won.Author, freeze, election);
        }
    }

    // No server that runs finds the end of the leader if all are down. A leader that is only cut off writes on.
    private static LogEvent? FindLastMiss(LogFacts facts, LogEvent won, LogEvent election) => facts
        .OutagesOf(won.Author).FirstOrDefault(outage => outage is { IsFailed: true, First.IsSecondPool: false }
            && outage.First.Kind == LogEventKind.Suspicion && outage.From > facts.Log.Members[won.Author].Last
            && election.Kind == LogEventKind.LeadershipAcquired && election.At - outage.From > UsualElection)?.First;

    // It accepted a connection without an answer, and wrote nothing from then until it had been replaced.
    private static LogEvent? FindFreeze(LogFacts facts, LogEvent won, LogEvent election)
    {
        var before = election.At - Moment;
        var lastLine = facts.Log.Members[won.Author].FindSilenceStart(before);
        if (election.Kind != LogEventKind.LeadershipAcquired || lastLine is not { } since || since > before)
        {
            return null;
        }

        return facts.About(won.Author, since, before).FirstOf(found =>
            found.Kind == LogEventKind.ConnectionSilent && found.At > won.At
            && facts.OutagesOf(won.Author).Any(one => one.Contains(found.At + Moment) && one.Contains(before)));
    }

    private static LogEvent? FindEnd(LogFacts facts, LogEvent won, IEnumerable<LogEvent> later)
    {
        LogEvent?[] signs =
        [
            later.FirstOf(found => found.Kind == LogEventKind.LeadershipLost && found.Author == won.Author),
            facts.By(won.Author, won.At, TimeSpan.MaxValue)
                .FirstOf(found => OwnLines.IsStartOrStop(found) && !found.IsLateStart),
            RaftPort.RefusalsOf(facts, won.Author)
                .FirstOf(found => found.At - won.At > Spreading && RaftPort.ShowsEnd(facts, won.Author, found)),
        ];
        return signs.MinBy(sign => sign?.At ?? TimeSpan.MaxValue);
    }
}
