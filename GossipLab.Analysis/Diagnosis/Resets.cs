namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that were told to forget their cluster. Such a node writes the lines of a lost majority, and after a
/// hard reset Valkey 9.1.0 flags its old id at once. Redis 8.8.0 reports only a hard reset, but a replica shows
/// a soft one by its role.
/// </summary>
internal static class Resets
{
    private const string Advice = "If you meant to remove it, check that its slots have an owner and its shard a "
        + "replica. If it was a mistake, and its old id still has slots, run CLUSTER FAILOVER FORCE on its replica. "
        + "A primary can be reset only without keys, so that one may be empty too: check INFO keyspace. "
        + "Then add the node again (CLUSTER MEET, CLUSTER REPLICATE), and remove an old id that is still listed "
        + "(CLUSTER FORGET).";

    private const string ReplicaAdvice = "If you meant to remove it, check that each primary still has a replica. If "
        + "it was a mistake, add the node again (CLUSTER MEET, CLUSTER REPLICATE), and remove an old id that is still "
        + "listed (CLUSTER FORGET).";

    private const string Inference = "It was a replica, and refuses commands as a primary (M), without an election.";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the log with a reset for each replica that begins to refuse commands as a primary.</summary>
    /// <remarks>Without an election or a restart, only a reset makes it one. So does del-node.</remarks>
    public static ClusterLog Infer(ClusterLog log)
    {
        if (log.Program.IsOfReplica is not { } isOfReplica
            || !log.Events.Any(found => found.Kind == LogEventKind.Unavailable))
        {
            return log;
        }

        var turns = new EventIndex(log, found => found.Author, found => found.Kind is LogEventKind.Following
            or LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.Started or LogEventKind.Resumed
            or LogEventKind.Identified or LogEventKind.Reset or LogEventKind.ReplicaConnected);
        var events = new List<LogEvent>(log.Events.Count);
        var resets = new TimeSpan?[log.Members.Count];
        foreach (var found in log.Events)
        {
            if (found is { Kind: LogEventKind.Unavailable, Line: >= 0 }
                && turns.Of(found.Author, TimeSpan.MinValue, found.At + Moment).LastOrNull()
                    is { Kind: LogEventKind.Following or LogEventKind.Synchronized } turn
                && turn.At < found.At && !(resets[found.Author] > turn.At) && IsOfPrimary(found, turn))
            {
                events.Add(found with { Kind = LogEventKind.Reset, IsInferred = true });
                resets[found.Author] = found.At;
            }

            events.Add(found);
        }

        return log with { Events = events.ToArray() };

        // Lines in syslog have no role. A replica that has lost its primary in another way connects again at once.
        bool IsOfPrimary(LogEvent refusal, LogEvent turn) => !isOfReplica(log.Texts[refusal.Line])
            ?? EventIndex.Within(EventIndex.AsArray(log.Events), refusal.At - Moment, refusal.At).Any(lost =>
                lost.Kind == LogEventKind.PrimaryLost && lost.Author == refusal.Author && lost.At > turn.At);
    }

    /// <summary>Says which former replicas are members again after a reset, but have not got a primary.</summary>
    public static IEnumerable<string> DescribeIdle(LogFacts facts, EndState state) =>
        from member in facts.Authors.Except(state.Absent.Select(one => one.Member))
        where !facts.Log.Program.ReportsProbes && !facts.Log.Members[member].IsRenamed
        let roles = facts.By(member).Select(found => found.Kind)
            .Where(kind => kind is LogEventKind.Reset or LogEventKind.Following or LogEventKind.ReplicaConnected)
        where roles.LastOrDefault() == LogEventKind.Reset && roles.Contains(LogEventKind.Following)
        select $"{facts.NameOf(member)} has been no replica since its reset, so its shard can lack one.";

    /// <summary>Returns the first reset after which a node refused commands, with the verdicts on its old id.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        if (facts.Problems.FirstOf(found => found.Kind == LogEventKind.LostMajority && FindAt(facts, found) is not null)
            is not { Author: var member } refusal)
        {
            return null;
        }

        var reset = FindAt(facts, refusal).GetValueOrDefault();
        var back = facts.Next(member, LogEventKind.Available, refusal.At);
        var outage = facts.Outages.FirstOrDefault(one => one.Member == member && one.From >= reset.At - Moment
            && one.From <= reset.At + MajorityLosses.Together && !(one.From > back?.At));
        var role = facts.By(member, TimeSpan.MinValue, reset.At).LastOf(found => found.Kind is LogEventKind.Following
            or LogEventKind.ReplicaConnected or LogEventKind.Promoted);
        var wasReplica = reset.IsInferred || role?.Kind == LogEventKind.Following;
        var keys = role is not null && !wasReplica
            ? " A primary can be reset only without keys: if it had slots, check INFO keyspace in its shard." : "";
        var cause = new LikelyCause(FaultKind.NodeReset, [member])
        {
            Title = $"{facts.NameOf(member)} was taken out of the cluster on request (CLUSTER RESET or del-node).",
            Advice = (back, wasReplica) switch
            {
                (null, true) => ReplicaAdvice,
                (null, false) => Advice,
                _ => "If you did not plan it, find out who ran the command. CLUSTER NODES shows whether the node has "
                    + $"its old role again, and whether an old id is left.{keys}",
            },
            IsStated = true,
            Period = new IncidentPeriod(reset.At, back?.At) { Basis = TimeBasis.Exact },
            For =
            [
                facts.Cite(reset.IsInferred ? Inference : "It says so itself.", found => found == reset),
                .. outage is null ? [] : Consequences.Of(facts, [member], outage.From),
            ],
        };
        return new Explanation(cause, found => found == refusal
            || (found.Subject == member && found.IsFailure && outage?.Contains(found.At) == true));
    }

    /// <summary>Returns the nodes that no line shows in the cluster since their reset, or as shut down.</summary>
    public static IEnumerable<AbsentMember> FindOutside(LogFacts facts, IReadOnlyList<LikelyCause> causes) =>
        from cause in causes
        where cause is { Kind: FaultKind.NodeReset, Period.Until: null }
        where OwnLines.FindFinalShutdown(facts, cause.Members[0]) is null
        select new AbsentMember(cause.Members[0], Absence.Reset, cause.Period.Start);

    /// <summary>Returns whether a node that was reset knows the others again, and misses only its own slots.</summary>
    /// <remarks>After a soft reset, the others of Valkey 9.1.0 send MEET by themselves.</remarks>
    public static bool HasMetOthers(LogFacts facts, int member) => FindLast(facts, member) is { } reset
        && facts.Log.Side.Of(LogEventKind.SlotsUnserved).Any(one => one.Author == member && one.At > reset.At + Moment);

    /// <summary>Returns the last reset of a node; null if its log shows none.</summary>
    public static LogEvent? FindLast(LogFacts facts, int member) =>
        facts.By(member).LastOf(found => IsReset(facts, found));

    /// <summary>Returns whether a line shows a reset of its author.</summary>
    /// <remarks>After a soft reset, a replica of Redis only drops its primary without another or an election.</remarks>
    public static bool IsReset(LogFacts facts, LogEvent found) => found.Kind == LogEventKind.Reset
        || (found.Kind == LogEventKind.PrimaryLost && StaleReplicas.IsOfPrimary(facts, found)
            && !facts.By(found.Author, found.At - 2 * Moment, found.At + 2 * Moment)
                .Any(other => other.Kind is LogEventKind.Promoted or LogEventKind.Following));

    /// <summary>
    /// Returns the last attempt of a replica to connect, and the first line that it then wrote as a primary; or null.
    /// </summary>
    /// <remarks>A replica that refuses commands already writes no line of a reset. A takeover can end it.</remarks>
    public static (LogEvent Attempt, LogEvent Sign)? FindWithoutPrimary(LogFacts facts, int replica)
    {
        var turn = facts.By(replica).LastOf(found =>
            found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.Started);
        if (turn is not { Kind: LogEventKind.Following } attempt)
        {
            return null;
        }

        var sign = facts.By(replica, attempt.At + Moment / 2, facts.End)
            .FirstOf(found => StaleReplicas.IsOfPrimary(facts, found));
        return sign is { IsCrash: false } line ? (attempt, line) : null;
    }

    /// <summary>Returns the reset that the author of a line reports at that moment; null if there is none.</summary>
    public static LogEvent? FindAt(LogFacts facts, LogEvent line) => facts
        .By(line.Author, line.At - Moment, line.At + Moment).FirstOf(found => found.Kind == LogEventKind.Reset);
}
