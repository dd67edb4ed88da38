namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps servers that have started empty out of the next election. At the address of a voter, such a server votes for
/// any other, also for one that lacks writes. With Consul 1.7.3 that lost 50 of 100 keys, with three servers and with
/// five. Without the empty ones, an election is safe.
/// </summary>
internal static class EmptyVoters
{
    private static readonly TimeSpan Forming = TimeSpan.FromSeconds(5);

    /// <summary>Warns of such servers, while others are missing and none is known to lead.</summary>
    /// <remarks>It does not say who has data: a leader sends it within a second, and its log can be missing.</remarks>
    public static IEnumerable<string> Describe(LogFacts facts, EndState state)
    {
        if (Find(facts, state) is not [_, ..] empty)
        {
            yield break;
        }

        var risk = !HasRivals(facts, empty)
            ? $"Copy all data folders. Then bring back {facts.NamesOf([.. facts.Servers.Except(empty)])} with its data."
            : "At the address of a voter, an empty server votes for any other, also for one that lacks writes. So if "
                + "there is no leader, copy all data folders, and keep the empty servers stopped until the others have "
                + "elected one.";
        yield return $"{facts.NamesOf(empty)} last started with an empty data folder, and no election follows in these "
            + $"logs. {risk} If the servers that have data elect none, see the guide \"Watching a running cluster\" "
            + "on a recovery. It tells how to find the server with the most data.";
    }

    /// <summary>Returns a sentence for the headline if such servers have found no leader; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts, EndState state)
    {
        var empty = Find(facts, state);
        var hasNoLeader = empty.Count > 0 && empty.TrueForAll(server => facts.Log.Elections.Any(found =>
            found.Kind == LogEventKind.LeaderMissing && found.Author == server
            && facts.Next(server, LogEventKind.Started, found.At) is null));
        return hasNoLeader && 2 * empty.Count > facts.Servers.Count
            ? $"{facts.NamesOf(empty)} started without data, and no election follows, so writes may fail." : null;
    }

    /// <summary>Returns the lasting end of a server with the step that has to come before any start.</summary>
    public static LikelyCause WithOrder(LogFacts facts, LikelyCause incident, EndState state)
    {
        if (incident.Period.Until is not null || !Consistency.IsEnd(incident)
            || !incident.Members.Any(facts.Servers.Contains)
            || Find(facts, state) is not [_, ..] empty || !HasRivals(facts, empty))
        {
            return incident;
        }

        var step = $"While there is no leader, keep {facts.NamesOf(empty)} stopped, whatever other steps say. Start an "
            + "empty server only once the others have one.";
        var isOnlyOfEmpty = incident.Kind == FaultKind.Shutdown && incident.Members.All(empty.Contains);
        return incident with { Advice = isOnlyOfEmpty ? step : AdviceSteps.Join(step, incident.Advice) };
    }

    // If only one server has data, it is the right one to win.
    private static bool HasRivals(LogFacts facts, List<int> empty) =>
        facts.Servers.Count - empty.Count > 1 || !facts.AreAllServersKnown;

    private static List<int> Find(LogFacts facts, EndState state)
    {
        var election = facts.Log.Elections.LastOf(found => found.IsElection && !IsOld(facts, found, state));
        var starts = facts.Servers.Select(server => FindEmptyStart(facts, server, election)).OfType<LogEvent>()
            .ToList();
        var empty = starts.ConvertAll(start => start.Author);
        var missing = state.Absent.Where(one => one.Kind != Absence.Replaced).Select(one => one.Member)
            .Intersect(facts.Servers).Except(empty).ToList();
        if (facts.Log.IsFiltered || empty.Count == 0 || missing.Count == 0)
        {
            return [];
        }

        // A server that the others do not reach finds no leader, also if they have one.
        var present = facts.Servers.Except(state.Absent.Select(one => one.Member)).ToList();
        var isLeaderMissed = EmptyServers.FindWithoutLeader(facts, starts.Min(start => start.At)).Any(present.Contains);
        var isMajorityInDoubt = 2 * (missing.Count + empty.Count) >= facts.Servers.Count
            && starts.Exists(start => EmptyServers.HasLostState(facts, start)
                && facts.Authors.Any(author => facts.Log.Members[author].First < start.At - Forming));
        return isLeaderMissed || isMajorityInDoubt ? empty : [];
    }

    private static LogEvent? FindEmptyStart(LogFacts facts, int server, LogEvent? election)
    {
        var latest = facts.By(server).LastOf(found => found is { Kind: LogEventKind.Started, IsLateStart: false });
        if (latest is not { } start)
        {
            return null;
        }

        var isInOldCluster = election is { } last ? start.At >= last.At : EmptyServers.HasLostState(facts, start);

        // An agent registers only with a leader.
        var hasHadLeader = EmptyServers.IsAdded(facts, start)
            || facts.Log.Side.Of(LogEventKind.Registered).Any(found => found.Author == server && found.At >= start.At);
        return start.Number == 0 && isInOldCluster && !hasHadLeader ? start : null;
    }

    // A server that joins hears of old elections too.
    private static bool IsOld(LogFacts facts, LogEvent report, EndState state) =>
        report.Kind == LogEventKind.LeaderElected && state.Absent.Any(one =>
            one.Since.At < report.At && facts.NameOf(one.Member) == LateElections.NameOfWinner(facts.Log, report));
}
