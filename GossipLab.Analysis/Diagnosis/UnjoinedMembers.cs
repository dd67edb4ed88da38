namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the members that have met nobody since their start. Nobody can miss these.</summary>
internal static class UnjoinedMembers
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // Consul tries to join every 30 s. It waits 10 s for a connection, unless that is refused.
    private static readonly TimeSpan NextAttempt = TimeSpan.FromSeconds(35);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);

    /// <summary>Returns those whose attempts to join have failed, unless they are among the known ones.</summary>
    public static List<AbsentMember> Find(LogFacts facts, List<AbsentMember> known) =>
    [
        .. from member in FindAlone(facts).Union(FindSelfJoined(facts)).Union(FindApart(facts))
               .Except(known.Select(one => one.Member))
           let start = facts.By(member).Last(found => found.Kind == LogEventKind.Started)
           select new AbsentMember(member, Absence.NotRejoined, new StatedTime(start.At, TimeBasis.Exact)),
    ];

    /// <summary>Returns an incident for each that has joined only itself, unless it has one that is not over.</summary>
    public static List<LikelyCause> FindIncidents(LogFacts facts, EndState state, List<LikelyCause> incidents) =>
    [
        .. from absent in state.Absent.IntersectBy(FindSelfJoined(facts), one => one.Member)
           where absent.Kind == Absence.NotRejoined
           where !incidents.Exists(one => one.Period.Until is null && one.Members.Contains(absent.Member))
           let name = facts.NameOf(absent.Member)
           select new LikelyCause(FaultKind.Unknown, [absent.Member])
           {
               Title = $"{name} reached no other member at its start. It joined only itself, and then tries its "
                   + "contacts no more.",
               Advice = $"Tell {name} to join another member at its present address, and check that its contacts are "
                   + "up to date. If that fails, look at its network, and at their logs: only these tell a rejection.",
               From = absent.Since.At,
               To = facts.End,
               Period = new IncidentPeriod(absent.Since.At, Until: null),
               For = [new("Its join lists no other member.", facts.LinesOf(facts.By(absent.Member)
                   .Where(found => found.Kind == LogEventKind.JoinSucceeded).TakeLast(1)))],
           },
    ];

    /// <summary>Returns an incident for members that had left, and have met only each other since.</summary>
    public static IEnumerable<LikelyCause> FindGroup(LogFacts facts, EndState state)
    {
        var apart = state.Absent.IntersectBy(FindApart(facts), one => one.Member)
            .Where(one => one.Kind == Absence.NotRejoined).ToList();
        if (apart.Count < 2)
        {
            yield break;
        }

        int[] members = [.. apart.Select(one => one.Member).Order()];
        var from = apart.Min(one => one.Since.At);
        var joins = members.Select(member => facts.Next(member, LogEventKind.JoinSucceeded, from)).OfType<LogEvent>();
        yield return new LikelyCause(FaultKind.Unknown, members)
        {
            Title = $"{facts.NamesOf(members)} joined only each other after their start, and then try their contacts "
                + "no more.",
            Advice = "Tell them to join one of the other members at its present address, and correct their contacts. "
                + "If that fails, look at the network.",
            From = from,
            To = facts.End,
            Period = new IncidentPeriod(from, Until: null),
            For = [new("No other member lists them after these joins.", facts.LinesOf(joins))],
        };
    }

    /// <summary>Adds to a failure without a cause that the new process of its member has joined only itself.</summary>
    public static LikelyCause WithJoinOfItself(LogFacts facts, LikelyCause incident)
    {
        if (incident is not { Kind: FaultKind.Unknown, Members: [var member], Period.Until: null }
            || facts.Restarts.LastOf(found => found.Author == member) is not { } start || start.At < incident.From
            || FindJoinOfItself(facts, start) is not { } join)
        {
            return incident;
        }

        // A further join would be rejected too.
        if (facts.Within(start.At, facts.End).Any(found => found.Concerns(member)
            && found.Kind is LogEventKind.OtherDatacenter or LogEventKind.SameId or LogEventKind.KeyMismatch))
        {
            return incident with { Advice = "Its new process is rejected: correct that first." };
        }

        return incident with
        {
            Title = $"{incident.Title} It joined only itself at {facts.TimeOf(join.At)}, and then tries its contacts "
                + "no more, so it stays out also after a repair.",
            Advice = $"Tell {facts.NameOf(member)} to join another member, or restart it. If that fails, look at its "
                + "network.",
        };
    }

    /// <summary>Returns the successful join of a process that has met nobody since its start; otherwise null.</summary>
    /// <remarks>
    /// An agent that is among its own contacts takes that for a success, also behind a cut, and tries the others no
    /// more. Seen with Consul 1.7.3.
    /// </remarks>
    public static LogEvent? FindJoinOfItself(LogFacts facts, LogEvent start) =>
        facts.By(start.Author, start.At, facts.End).Any(found => !found.IsSecondPool && FailedJoins.IsCompany(found))
            ? null : facts.Next(start.Author, LogEventKind.JoinSucceeded, start.At);

    /// <summary>Says which of them have stopped writing, although they would try again.</summary>
    public static IEnumerable<string> DescribeSilent(LogFacts facts, List<AbsentMember> absent)
    {
        int[] silent =
        [
            .. absent.Where(one => one.Kind == Absence.NotRejoined).Select(one => one.Member)
                .Intersect(FindAlone(facts)).Where(member => facts.End - facts.Log.Members[member].Last > MaxPause),
        ];
        if (silent.Length > 0)
        {
            var last = silent.Max(member => facts.Log.Members[member].Last.GetValueOrDefault());
            yield return $"{facts.NamesOf(silent)} wrote nothing after {facts.TimeOf(last)}, and may have ended or "
                + "given up. Nobody misses a member that has not joined.";
        }
    }

    /// <summary>Returns the summary if the only problem is that members started before their contacts.</summary>
    public static string? DescribePending(LogFacts facts)
    {
        var joins = facts.Joins.All;
        if (joins.Count == 0 || facts.AllOutages.Count > 0 || !facts.Problems.TrueForAll(found => found.IsJoin)
            || !joins.TrueForAll(attempts => IsPending(facts, attempts)))
        {
            return null;
        }

        int[] members = [.. joins.Select(attempts => attempts.Last.Author).Distinct().Order()];
        var at = facts.TimeOf(joins.Min(attempts => attempts.First.At));
        var what = members.Length == 1
            ? $"{facts.AuthorOf(joins[0].First)} has not joined yet: its contacts refused it at its start"
            : $"{facts.NamesOf(members)} have not joined yet: their contacts refused them at their start";
        return $"No fault was found, but {what} at {at}. That is normal while members start together. If a member is "
            + "still missing a minute later, check the address and the port, and whether it tries again.";
    }

    /// <summary>Says since when a member can have been down that had met nobody before its restart; or null.</summary>
    public static string? DescribeUnnoticedEnd(LogFacts facts, LogEvent restart)
    {
        var member = restart.Author;
        var before = restart.At - StoppedProcesses.Ending;
        if (facts.By(member, TimeSpan.MinValue, before).LastOf(OwnLines.IsStartOrStop) is not
            { Kind: LogEventKind.Started } start || facts.Log.Members[member].FindSilenceBefore(before) is not { } gap)
        {
            return null;
        }

        var own = facts.By(member, start.At, before).ToList();
        var isAlone = own.Exists(found => found.IsJoin && found.IsConnectionError)
            && !own.Concat(facts.About(member, start.At, before)).Any(FailedJoins.IsCompany);
        return isAlone && gap.To >= before && !facts.Log.Program.HidesJoinSuccess
            ? $"It had not joined, so nobody missed it: it can have been down since {facts.TimeOf(gap.From)}." : null;
    }

    // The contacts were started with it, and their logs show that they run.
    private static bool IsPending(LogFacts facts, FailedAttempts attempts)
    {
        var host = LogAddress.Host(facts.AddressOf(attempts.Last));
        return attempts is { IsFromStart: true, IsRepeated: false, IsAlone: true }
            && attempts.Last.Kind == LogEventKind.ConnectionRefused && facts.End - attempts.First.At < NextAttempt
            && facts.Authors.Any(author => facts.Log.Members[author].Addresses.Select(LogAddress.Host).Contains(host)
                && facts.Next(author, LogEventKind.Started, attempts.First.At - StoppedProcesses.Ending) is not null);
    }

    // Without a line for a success, a member can have joined unseen.
    private static IEnumerable<int> FindAlone(LogFacts facts) => facts.Joins.All
        .Where(attempts => attempts is { IsAlone: true, IsFromStart: true } && !facts.Log.Program.HidesJoinSuccess)
        .Select(attempts => attempts.Last.Author).Distinct();

    // Nobody tries to reconnect to a member that has left. A server that ran all the time would report its join.
    private static List<int> FindApart(LogFacts facts)
    {
        var starts = facts.Restarts.LatestFirst().DistinctBy(start => start.Author)
            .Where(start => facts.Log.Program.ReportsProbes && !facts.Log.IsFiltered && HadLeft(start))
            .Where(start => facts.Next(start.Author, LogEventKind.JoinSucceeded, start.At) is not null)
            .ToDictionary(start => start.Author);
        var isApart = starts.Count > 1 && starts.Values.All(MeetsOnlyThese)
            && facts.Servers.Except(starts.Keys).Any(server => starts.Values.All(start => RunsBeyond(server, start)));
        return isApart ? [.. starts.Keys.Order()] : [];

        bool HadLeft(LogEvent start) => facts.About(start.Author, TimeSpan.MinValue, start.At)
            .LastOf(found => found.Author != start.Author && found is { IsAnnouncement: true, IsSecondPool: false })
            is { Kind: LogEventKind.Left } && IsUnlisted(start);

        bool IsUnlisted(LogEvent start) => !facts.About(start.Author, start.At, facts.End)
            .Any(found => found.Kind == LogEventKind.Joined && !facts.Restarts.Any(other =>
                other.Author == found.Author && (other.At - start.At).Duration() <= MaxPause));

        bool MeetsOnlyThese(LogEvent start) => facts.By(start.Author, start.At, facts.End)
            .Where(found => found.Kind == LogEventKind.Joined).Select(found => found.Subject).Append(start.Author)
            .ToHashSet().SetEquals(starts.Keys);

        bool RunsBeyond(int server, LogEvent start) => facts.Log.Members[server].First < start.At
            && facts.Log.Members[server].Last > start.At + StoppedProcesses.Ending;
    }

    private static bool HasTriedFormerPeers(LogFacts facts, LogEvent start) => facts.Log.Side.Of(LogEventKind.Rejoining)
        .Any(found => found.Author == start.Author && found.At >= start.At - Moment && !found.IsSecondPool);

    // One that joins only itself at once has no other contacts. An address without a machine fails after 3 s.
    private static IEnumerable<int> FindSelfJoined(LogFacts facts) =>
        from start in facts.Restarts.LatestFirst().DistinctBy(start => start.Author)
        where facts.Log.Program is { ReportsProbes: true, HidesJoinSuccess: false } && !facts.Log.IsFiltered
        where Reservations.HasStartedAlone(facts, start.Author, start.At - StoppedProcesses.Ending)
        let success = FindJoinOfItself(facts, start)
        where success?.At > start.At + Moment || (success is not null && HasTriedFormerPeers(facts, start))
        where facts.Log.Members[start.Author].First < start.At || facts.HasLeft(start.Author)
        where !facts.About(start.Author, start.At, facts.End).Any(FailedJoins.IsCompany)
        select start.Author;
}
