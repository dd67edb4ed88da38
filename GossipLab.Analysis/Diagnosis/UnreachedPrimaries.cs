namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that restart where their replicas do not reach them, as with a wrong "bind" or an old announced
/// address. Their own connections to the others work, so Redis 8.8.0 flags nobody, and no replica takes over.
/// </summary>
internal static class UnreachedPrimaries
{
    private const int MaxStarts = 20;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxDowntime = TimeSpan.FromMinutes(2);

    /// <summary>Returns an incident for each such start that none of some causes accounts for.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes) =>
        facts.Log.Program.ReportsProbes ? [] :
        [
            .. from start in facts.Restarts.TakeLast(MaxStarts)
               where !NewIdentities.IsOutside(facts, start)
               from replica in facts.Authors
               let attempts = FindAttempts(facts, start, replica)
               where attempts is [.., var last] && last.At - start.At >= MinDuration
               where !causes.Exists(cause => Covers(cause, start, attempts[^1]))
               select Describe(facts, start, attempts),
        ];

    // The attempts of a replica while the process ran. One that is flagged or starts again can have ended at once.
    private static List<LogEvent> FindAttempts(LogFacts facts, LogEvent start, int replica)
    {
        var next = facts.By(start.Author, start.At + Moment, facts.End).FirstOf(OwnLines.IsStartOrStop);
        var until = next?.At ?? facts.End;
        if (replica == start.Author || next?.Kind == LogEventKind.Started || !IsReplicaOf(facts, replica, start))
        {
            return [];
        }

        var attempts = facts.By(replica, start.At + Moment, until).TakeWhile(found => !EndsAttempts(found))
            .Where(found => found.Kind is LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable).ToList();
        var isFlagged = facts.OutagesOf(start.Author).Any(outage => outage.Contains(start.At + MinDuration)
            || (outage.From > start.At && outage.From <= until));

        // Refusals that last are those of a process that has ended, as far as any line tells.
        var mayHaveEnded = next is null && attempts is [.., { Kind: LogEventKind.PrimaryRefused } last]
            && facts.Next(replica, LogEventKind.Synchronized, last.At) is null;
        return isFlagged || mayHaveEnded ? [] : attempts;
    }

    // A log that begins with the restart has no address, but shows that its node went on as a primary.
    private static bool IsReplicaOf(LogFacts facts, int replica, LogEvent start)
    {
        var last = facts.By(replica, start.At - MaxDowntime, start.At)
            .LastOf(found => found.Kind == LogEventKind.PrimaryLost || EndsAttempts(found));
        if (last is not { Kind: LogEventKind.PrimaryLost } loss)
        {
            return false;
        }

        return StaleReplicas.FindPrimary(facts, replica, loss.At) is { } primary ? primary == start.Author
            : facts.Restarts.Where(one => one.At >= loss.At).All(one => one.Author == start.Author)
                && facts.Next(start.Author, LogEventKind.Following, start.At) is null
                && facts.AllOutages.All(outage => outage.Member == start.Author || outage.From < loss.At);
    }

    private static bool EndsAttempts(LogEvent found) =>
        found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted || OwnLines.IsStartOrStop(found);

    private static bool Covers(LikelyCause cause, LogEvent start, LogEvent attempt) =>
        (cause.Members.Contains(start.Author) || cause.Members.Contains(attempt.Author))
        && cause.Period.From <= attempt.At && !(cause.Period.Until < start.At + MinDuration);

    private static LikelyCause Describe(LogFacts facts, LogEvent start, List<LogEvent> attempts)
    {
        var last = attempts[^1];
        var primary = facts.NameOf(start.Author);
        var place = ReplicationPeers.AddressIn(facts, last) is { } address ? $" at {address}" : "";
        var end = facts.By(last.Author, last.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted);
        var isRecent = facts.End - last.At <= MinDuration;
        var cause = new LikelyCause(FaultKind.ReplicationBroken, [last.Author])
        {
            Title = $"{facts.NameOf(last.Author)} could not connect to its primary {primary}{place} after the start "
                + $"of that one at {facts.TimeOf(start.At)}. {primary} was not flagged, so no replica took over. "
                + "Requests to its slots fail if clients cannot connect either.",
            Advice = $"Check that {primary} listens at that address and announces the one that it has: bind, port "
                + "and cluster-announce-ip. Then check its firewall.",
            IsStated = true,
            Period = new IncidentPeriod(start.At, end?.At) { LastSeen = isRecent ? null : last.At },
            For = [new($"{LogFacts.Count(attempts.Count, "attempt")} failed.", facts.LinesOf(attempts))],
        };
        return facts.Explain(new Explanation(cause, attempts.Contains)) with { From = start.At, To = last.At };
    }
}
