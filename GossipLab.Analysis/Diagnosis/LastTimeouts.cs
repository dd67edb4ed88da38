namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: connections that time out in the last minute are told by an incident that is not
/// over. Other members can hide a cut from the gossip, and then nothing else shows it.
/// </summary>
internal static class LastTimeouts
{
    private const int MinTimeouts = 2;
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(60);

    // An attempt from before a repair can still time out after it.
    private static readonly TimeSpan MaxAttempt = TimeSpan.FromSeconds(12);

    /// <summary>Returns an incident without a cause if the others leave out such connections; otherwise none.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts, EndState state, List<LikelyCause> incidents)
    {
        var timeouts = FindUntold(facts, state, incidents);

        // The gossip exchanges its state only with members that it lists as alive, and only every 30 s.
        if (timeouts.Count < MinTimeouts && !timeouts.Exists(found => found.IsSync))
        {
            yield break;
        }

        var ends = RaftPort.FindEnds(timeouts);
        var between = ends is [_] ? $"{facts.NamesOf(ends)} and others" : facts.NamesOf(ends);
        var verb = facts.HaveNoRoute(timeouts) ? "failed" : "timed out";
        yield return new LikelyCause(FaultKind.Unknown, ends)
        {
            Title = $"Connections between {between} {verb} in the last minute of the logs. No cause was found.",
            Advice = "Check the routes and firewall rules between the ends of the quoted connections. Other members "
                + "pass on their pings, so the list of members need not show a cut.",
            IsStated = true,
            From = timeouts[0].At,
            To = timeouts[^1].At,
            Period = new IncidentPeriod(timeouts[0].At, Until: null) { LastSeen = timeouts[^1].At },
            For = [new("No connection could be made.", facts.LinesOf(timeouts))],
        };
    }

    /// <summary>Tells of a single such connection, which is too little for an incident, if all are over.</summary>
    public static IEnumerable<string> DescribeSingle(LogFacts facts, EndState state, List<LikelyCause> incidents) =>
        from timeout in incidents.Exists(one => one.Period.Until is null) ? [] : FindUntold(facts, state, incidents)
        select $"A connection of {facts.AuthorOf(timeout)} to {facts.NameOf(timeout.Subject)} failed at "
            + $"{facts.TimeOf(timeout.At)}, and no incident explains it. That can be the first sign of a blocked "
            + $"port: try a write through {facts.AuthorOf(timeout)}.";

    // Without an incident, the summary is about them.
    private static List<LogEvent> FindUntold(LogFacts facts, EndState state, List<LikelyCause> incidents) =>
        incidents.Count == 0 || facts.Log.IsFiltered ? [] :
        [
            .. PartialPartitions.FindTimeouts(facts, facts.Within(facts.End - Recent, facts.End))
                .Where(found => facts.End - found.At <= Recent && !state.Absent.Any(one => found.Concerns(one.Member)))
                .Where(found => !incidents.Exists(one => CanCause(one, found)) && !IsOutdated(facts, found))
                .OrderBy(found => found.At),
        ];

    private static bool CanCause(LikelyCause incident, LogEvent timeout) => !LeavesPortsOpen(incident)
        && (incident.Members.Count == 0 || incident.Members.Any(timeout.Concerns))
        && !(incident.Period.Until < timeout.At - MaxAttempt) && !IsOfOtherDirection(incident, timeout);

    // A block of the connections to a member does not explain that its own time out.
    private static bool IsOfOtherDirection(LikelyCause incident, LogEvent timeout) =>
        incident is { Kind: FaultKind.BlockedTcp, Members: [var member] } && timeout.Author == member
        && incident.Problems.All(found => found.Author != member);

    private static bool LeavesPortsOpen(LikelyCause incident) => incident.IsHarmless || incident.IsRejection
        || incident.Kind is FaultKind.DiskWriteFailed or FaultKind.TlsMismatch or FaultKind.DemotedServer;

    // One of its ends has returned or restarted since, or a leader has reached the other.
    private static bool IsOutdated(LogFacts facts, LogEvent timeout)
    {
        var from = timeout.At - MaxAttempt;
        return facts.About(timeout.Author, from, facts.End).Concat(facts.About(timeout.Subject, from, facts.End))
                .Any(found => OwnLines.IsStartOrStop(found) || IsMeeting(found))
            || facts.Log.RaftConnections.Any(found => found.At >= from && ShowsRepair(found));

        bool IsMeeting(LogEvent found) => found.Kind == LogEventKind.Joined && ShowsRepair(found)
            && !(timeout.IsSync && found.IsSecondPool);

        // A firewall can block a single direction, so the other one does not outweigh a later timeout.
        bool ShowsRepair(LogEvent found) =>
            IsBetweenEnds(found) && (found.Author == timeout.Author || found.At > timeout.At);

        bool IsBetweenEnds(LogEvent found) => found.Concerns(timeout.Author) && found.Concerns(timeout.Subject);
    }
}
