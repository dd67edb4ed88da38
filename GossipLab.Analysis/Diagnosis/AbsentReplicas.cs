namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Warns of the return of a replica that has been away. It can replace a primary that has newer keys, or drop keys that
/// its shard has lost since. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class AbsentReplicas
{
    private const int MaxTold = 3;

    /// <summary>Returns a warning for each one whose primary runs, but is flagged too.</summary>
    /// <remarks>Bringing back the replica first cost 189, 222 and 37 keys in three runs.</remarks>
    public static IEnumerable<string> DescribeOrder(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from replica in state.Absent
        where replica.Kind is Absence.Down or Absence.Unreached or Absence.ListedAsFailed
        where !StaleReplicas.HasEnded(causes, replica.Member)
        from primary in state.Absent
        where primary.Member == StaleReplicas.FindPrimary(facts, replica.Member, facts.End)
        where primary.Kind is Absence.Unreached or Absence.StillFlagged
        where primary.Since.At - replica.Since.At > StaleReplicas.MaxSpread
        where !StaleReplicas.HasSuccessor(facts, primary)

        // After a restart without its last keys, the replica can be the better copy.
        where RestartedPrimaries.FindLatest(facts).Where(start => start.Author == primary.Member)
            .All(start => start.At < replica.Since.At - StaleReplicas.MaxSpread)
        select DescribeOrder(facts.NameOf(replica.Member), facts.NameOf(primary.Member), primary.Kind)).Take(MaxTold);

    /// <summary>Returns a warning for each one that may hang, and whose primary was flagged meanwhile.</summary>
    /// <remarks>
    /// The report waits in its connections. Valkey 9.1.0 took over on it in five of five runs, which cost 430 to
    /// 500 of 1,505 keys; Redis 8.8.0 got no votes. A kill and a start lost none in four runs.
    /// </remarks>
    public static IEnumerable<string> DescribeOldReport(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from replica in state.Absent
        where replica.Kind is Absence.Down or Absence.ListedAsFailed && !HasStatedEnd(facts, replica.Member)

        // After a loss in its shard, its memory can have the last copy.
        where !facts.DataWarnings.Exists(loss => loss.At > replica.Since.At - StaleReplicas.MaxSpread)
        let followed = StaleReplicas.FindPrimary(facts, replica.Member, facts.End)
        from flag in followed is { } known ? FindLastFlag(facts, known, replica) : []
        let primary = flag.Member
        where !StaleReplicas.HasEnded(causes, primary) && !HasStatedEnd(facts, primary)
        let start = facts.Next(primary, LogEventKind.Started, replica.Since.At - StaleReplicas.MaxSpread)
        where start is null
            || (LastCopies.HasGotKeys(facts, primary) && !StaleReplicas.HasEnded(causes, replica.Member))

        // Beside a primary that has ended, that kill cost all keys of the shard.
        let hasRunOn = start is null && state.Absent.Where(one => one.Member == primary)
            .All(one => one.Kind is Absence.Unreached or Absence.StillFlagged)
        select DescribeOldReport(facts.NameOf(replica.Member), facts.NameOf(primary), hasRunOn)).Take(MaxTold);

    /// <summary>Adds to an incident the step to copy its files, unless the primary has run on unchanged.</summary>
    /// <remarks>The start of two stopped replicas overwrote the last 209 keys of a shard.</remarks>
    public static LikelyCause WithRescue(LogFacts facts, LikelyCause incident, EndState state)
    {
        int[] replicas =
        [
            .. state.Absent.Where(one => one.Kind == Absence.Down && incident.Affected.Contains(one.Member))
                .Select(one => one.Member).Where(member => HasLostPrimary(facts, state, member)).Order(),
        ];
        if (replicas.Length == 0 || incident.Kind == FaultKind.FailoverBlocked || !DestructiveRepairs.IsOpen(incident)
            || DestructiveRepairs.HasOwnRescue(incident))
        {
            return incident;
        }

        var folders = replicas.Length == 1 ? "its data folder" : "their data folders";
        var step = $"Before you start {facts.NamesOf(replicas)}, copy {folders}. The primary is missing, has restarted "
            + "or was replaced, so that can be the last copy of some keys, which a replica drops as it connects.";
        return incident with { Advice = AdviceSteps.Join(step, incident.Advice) };
    }

    private static string DescribeOrder(string replica, string primary, Absence absence)
    {
        var repair = absence == Absence.Unreached ? $"Repair the way to {primary} first. " : "";
        return $"{replica}, a replica of {primary}, was missed before it, and may lack its last writes. It can take "
            + $"over as soon as it is back, and {primary} then drops them. Copy the data files of {primary}, run SAVE "
            + $"there, and keep that file too. {repair}Bring {replica} back only when CLUSTER NODES on the other "
            + $"primaries no longer flags {primary} as failed.";
    }

    private static string DescribeOldReport(string replica, string primary, bool hasRunOn)
    {
        var risk = $"If {replica} only hangs, it can take over as it wakes up, even after {primary} is back: the "
            + $"report that {primary} had failed waits in its connections. {primary} then drops the writes that "
            + $"{replica} lacks. So copy the data files of {primary}. Once it answers, run SAVE there, and keep that "
            + "file too.";
        var order = hasRunOn
            ? $"Only if that has worked, and INFO keyspace on {primary} shows all keys, restart {replica} instead of "
                + $"waking it: kill it, and start it {LaggingReplicas.WhenToStart}."
            : $"Do not kill {replica}, whose memory can have the only copy. If {primary} is back with all keys, run "
                + $"this diagnosis again before you wake {replica}.";
        return $"{risk} {order}";
    }

    private static bool HasStatedEnd(LogFacts facts, int member) =>
        OwnLines.FindFinalShutdown(facts, member) is not null || ReportedExits.IsDown(facts, member);

    // The last flag on a primary since its replica is silent, unless the primary has been replaced since.
    private static IEnumerable<LogOutage> FindLastFlag(LogFacts facts, int primary, AbsentMember replica) => facts
        .OutagesOf(primary)
        .Where(outage => outage.FirstFailure?.At > facts.Log.Members[replica.Member].Last)
        .Where(outage => !facts.Within(outage.From, facts.End).Any(found => found.Kind == LogEventKind.Promoted
            && (StaleReplicas.FindReplaced(facts, found) ?? primary) == primary))
        .TakeLast(1);

    private static bool HasLostPrimary(LogFacts facts, EndState state, int replica) =>
        StaleReplicas.FindPrimary(facts, replica, facts.End) is { } primary
        && facts.Log.Members[replica].Last is { } last
        && (state.Absent.Any(one => one.Member == primary) || facts.By(primary, last, facts.End)
            .Any(found => found.Kind is LogEventKind.Started or LogEventKind.Following));
}
