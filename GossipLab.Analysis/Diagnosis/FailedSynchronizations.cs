namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds replicas that reach their primary again and again, and never get its data. The reasons are many, such as a
/// limit of clients, a disk or lost packets, and no node is flagged. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class FailedSynchronizations
{
    private const int MaxIncidents = 8;

    // A replica that gets an error tries again within a second.
    private const int MinLastingAttempts = 5;

    private const string Advice = "The warnings in the log of the replica have the reason: often maxclients, an ACL "
        + "or a failed save at the primary, the disk of the replica, lost packets or repl-timeout. Until "
        + "master_link_status is up, the replica has old data or none, so do not stop its primary.";

    private const string ReasonAdvice = "Remove the reason in the quoted line: after a write error, make room on the "
        + "disk of the replica; after NOPERM, allow its user PSYNC and REPLCONF at the primary. Until "
        + "master_link_status is up, the replica has old data or none, so do not stop its primary.";

    private const string BusyAdvice = "Its primary answers BUSY, also to clients: a script blocks it. Run SCRIPT KILL "
        + "or FUNCTION KILL there.";

    private const string ProtectedAdvice = "Its primary answers DENIED: it is in protected mode, and refuses all "
        + "clients of other machines too. If a firewall guards it, turn protected-mode off from its own machine. A "
        + "password ends that mode too, but then all clients need it, and the replicas as masterauth.";

    // After a failover, a primary can put off its replicas for some seconds.
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(10);

    // A primary that answers again within this time is not the node that was flagged in between.
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(2);

    // An attempt is given up after a timeout without data.
    private static readonly TimeSpan MaxPause = 2 * StaleReplicas.ReplicationTimeout;

    /// <summary>Returns an incident for each such time that none of some causes accounts for.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes) =>
    [
        .. facts.Log.PrimaryReplies.GroupBy(found => found.Author)
            .SelectMany(own => SplitAtResults(facts, own))
            .Where(replies => IsLong(facts, replies) && !IsTold(facts, causes, replies))
            .OrderBy(replies => replies[^1].At).TakeLast(MaxIncidents).Select(replies => Describe(facts, replies)),
    ];

    private static bool IsLong(LogFacts facts, List<LogEvent> replies) => replies[^1].At - replies[0].At >= MinDuration
        || (replies.Count > 1 && HasMetUnknownFormat(facts, replies))
        || (replies.Count >= MinLastingAttempts && replies[^1].At - replies[0].At >= MaxRetry
            && facts.End - replies[^1].At <= MaxRetry);

    // No further attempt can succeed then.
    private static bool HasMetUnknownFormat(LogFacts facts, List<LogEvent> replies) => EventIndex
        .Within(facts.Log.Side.Of(LogEventKind.SnapshotFormatUnknown), replies[0].At, replies[^1].At)
        .Any(found => found.Author == replies[0].Author);

    private static List<List<LogEvent>> SplitAtResults(LogFacts facts, IEnumerable<LogEvent> replies)
    {
        var runs = new List<List<LogEvent>>();
        foreach (var reply in replies)
        {
            if (runs is not [.., [.., var before]] || reply.At - before.At > MaxPause
                || facts.By(reply.Author, before.At, reply.At)
                    .Any(found => EndsAttempts(found) || (found.IsFailure && reply.At - before.At > MaxRetry)))
            {
                runs.Add([]);
            }

            runs[^1].Add(reply);
        }

        return runs;
    }

    // A replica that stands still, or whose primary is away, has other reasons to connect again.
    private static bool EndsAttempts(LogEvent found) => IsResult(found) || found.Kind
        is LogEventKind.Started or LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
        or LogEventKind.LostMajority or LogEventKind.Reset;

    private static bool IsResult(LogEvent found) => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted;

    private static bool IsTold(LogFacts facts, List<LikelyCause> causes, List<LogEvent> replies)
    {
        var member = replies[0].Author;
        var from = replies[0].At;
        var to = replies[^1].At;
        return facts.By(member, from, to).Any(found => found.Kind == LogEventKind.ReplicationRefused)
            || (replies[0].Kind == LogEventKind.PrimaryBusy && replies[^2].Kind == LogEventKind.PrimaryBusy
                && causes.Exists(one => one.Kind == FaultKind.SlowScript && one.From <= from))
            || SlowLoads.IsAnyAt(facts, from + (to - from) / 2)
            || facts.OutagesOf(member).Any(outage => outage.From <= to && outage.End >= from
                && (outage.IsOpen || to - outage.End < MinDuration))
            || causes.Exists(one => one.Kind == FaultKind.WrongAddress && one.From <= from && !(one.Period.Until < to)
                && one.Members.Contains(StaleReplicas.FindPrimary(facts, member, from - MaxRetry) ?? -1))
            || causes.Exists(one => one.Kind == FaultKind.ReplicaBufferFull && one.From <= to && one.To >= from);
    }

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> replies)
    {
        var member = replies[0].Author;
        var last = replies[^1].At;
        var result = facts.By(member, last, facts.End).FirstOf(IsResult);
        var attempts = $"It reached its primary {replies.Count} times {facts.Between(replies[0].At, last)}";
        var cause = new LikelyCause(FaultKind.ReplicationBroken, [member])
        {
            Title = result is null ? $"{facts.NameOf(member)} does not complete its synchronization. {attempts}."
                : $"{facts.NameOf(member)} could not complete its synchronization. {attempts}.",
            Advice = replies[0].Kind switch
            {
                LogEventKind.PrimaryBusy => BusyAdvice,
                LogEventKind.PrimaryProtected => ProtectedAdvice,
                _ => Advice,
            },
            IsStated = true,
            From = replies[0].At,
            To = last,
            Period = new IncidentPeriod(replies[0].At, result?.At) { LastSeen = last },
            For = [new("Each new attempt shows that the one before has failed.", facts.LinesOf(replies))],
        };
        if (EventIndex.Within(facts.Log.Side.Of(LogEventKind.CopyFailed), replies[0].At, last + MaxRetry)
            .LastOf(found => found.Author == member && found.Line >= 0) is { } reason)
        {
            return cause with
            {
                Advice = ReasonAdvice,
                For = [new("It gives the reason itself.", facts.LinesOf([reason])), .. cause.For],
            };
        }

        if (StrandedNodes.FindCallOfItself(facts, member, last) is not { } change)
        {
            return LoadFailures.WithUnknownFormat(facts, cause, last);
        }

        return cause with
        {
            Title = $"{facts.NameOf(member)} started at {facts.AddressOf(change)}, the saved address of its primary, "
                + "and dialed itself.",
            Advice = result is null ? MovedNodes.AdviseReplica(facts, member)
                : "That is over. Keep the addresses across restarts, or let no node take that of another.",
            For = [new("It reports that address for its own id.", facts.LinesOf([change])), .. cause.For],
        };
    }
}
