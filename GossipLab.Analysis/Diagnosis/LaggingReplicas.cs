namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Replicas that are behind a missing primary which may still run. If both are back while the primary is still flagged,
/// a replica gets a partial resynchronization, and can win an election in the middle of it. With Valkey 9.1.0, each of
/// eight such runs lost 25 to 71 % of the keys, after a freeze or a cut. None lost any in the order advised here.
/// </summary>
/// <param name="Primary">Index of the primary; null if no line names it.</param>
/// <param name="Replicas">Indexes of the replicas.</param>
/// <param name="Running">Those of them whose process has not ended.</param>
/// <param name="SeemsEnded">
/// Whether the primary is silent and refuses connections. It then runs only if a firewall rejects them.
/// </param>
internal sealed record LaggingReplicas(int? Primary, int[] Replicas, int[] Running, bool SeemsEnded)
{
    /// <summary>When such a replica may run again.</summary>
    public const string WhenToStart =
        "only when CLUSTER NODES on the other primaries no longer flags that primary as failed";

    private const int MaxTold = 3;

    /// <summary>Returns such replicas for the first few primaries.</summary>
    public static List<LaggingReplicas> Find(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var shards =
            from replica in facts.Log.Program.HasReplicas ? facts.Authors : []
            let primary = StaleReplicas.FindPrimary(facts, replica, facts.End)
            where HasEnded(replica) || (state.Absent.All(one => one.Member != replica) && IsBehind(facts, replica))
            where primary is { } known ? MayRunUnreplaced(facts, state, known) : IsBlocked(causes, replica)
            where !HasPrimaryRestarted(facts, replica, primary)
            orderby replica
            group replica by primary into shard
            let running = shard.Where(replica => !HasEnded(replica))
            select new LaggingReplicas(shard.Key, [.. shard], [.. running], SeemsEnded(shard.Key, shard));
        return [.. shards.OrderBy(shard => shard.SeemsEnded).Take(MaxTold)];

        bool SeemsEnded(int? primary, IEnumerable<int> replicas) =>
            !state.Absent.Any(one => one.Member == primary && one.Kind == Absence.Unreached)
            && ((primary is { } known && StaleReplicas.HasEnded(causes, known))
                || replicas.All(replica => IsRefused(facts, replica)));

        bool HasEnded(int replica) => StaleReplicas.HasEnded(causes, replica)
            || state.Absent.Any(one => one.Member == replica && one.Kind == Absence.Left);
    }

    /// <summary>Puts the order of the return before the steps of an open incident of one of these nodes.</summary>
    public static LikelyCause WithOrder(LogFacts facts, LikelyCause incident, List<LaggingReplicas> shards)
    {
        var steps = shards
            .Where(shard => !shard.SeemsEnded || incident.Kind == FaultKind.FailoverBlocked)
            .Where(shard => incident.Members.Any(member => member == shard.Primary || shard.Replicas.Contains(member)))
            .Select(shard => shard.Advise(facts));
        return DestructiveRepairs.IsOpen(incident)
            ? incident with { Advice = AdviceSteps.Join([.. steps, incident.Advice]) } : incident;
    }

    /// <summary>Returns a note with the order of the return, and its reason.</summary>
    public string Describe(LogFacts facts) =>
        $"{Advise(facts)} Otherwise a replica can take over in the middle of its copy, and the shard loses the rest.";

    private string Advise(LogFacts facts)
    {
        var replicas = facts.NamesOf(Replicas);
        var primary = Primary is { } known ? facts.NameOf(known) : "the missing primary";
        var first = Running.Length == 0 ? $"do not start {replicas} yet" : $"first stop {facts.NamesOf(Running)}";
        var fate = SeemsEnded ? "still runs behind a firewall" : "only hangs or is cut off";
        return $"If {primary} {fate}, {first}. Then bring that primary back, and start {replicas} {WhenToStart}.";
    }

    private static bool MayRunUnreplaced(LogFacts facts, EndState state, int primary) =>
        !ReportedExits.IsDown(facts, primary) && state.Absent.Any(one => one.Member == primary
            && one.Kind is Absence.Down or Absence.Unreached or Absence.ListedAsFailed or Absence.Silent
                or Absence.Suspected
            && !StaleReplicas.HasSuccessor(facts, one));

    // One that was in sync has all that it can get, or takes over before its primary returns.
    private static bool IsBehind(LogFacts facts, int replica) => facts.By(replica).LastOf(found => found.Kind
        is LogEventKind.Started or LogEventKind.TooOldToTakeOver or LogEventKind.Synchronized or LogEventKind.Promoted)
        is { Kind: LogEventKind.Started or LogEventKind.TooOldToTakeOver };

    private static bool IsBlocked(List<LikelyCause> causes, int replica) => causes.Exists(cause =>
        cause.Kind == FaultKind.FailoverBlocked && DestructiveRepairs.IsOpen(cause) && cause.Members.Contains(replica));

    // A process that hangs does not refuse connections.
    private static bool IsRefused(LogFacts facts, int replica) => facts.By(replica).LastOf(found => found.Kind
        is LogEventKind.PrimaryRefused or LogEventKind.Synchronized or LogEventKind.Started)?.Kind
        == LogEventKind.PrimaryRefused;

    // Then the replica can have the better copy.
    private static bool HasPrimaryRestarted(LogFacts facts, int replica, int? primary) => facts.Restarts.Any(start =>
        (primary is null ? ReplicaCauses.IsPrimary(facts, start.Author) : start.Author == primary)
        && facts.Next(replica, LogEventKind.Synchronized, start.At) is null);
}
