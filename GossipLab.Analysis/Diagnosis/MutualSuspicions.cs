namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds running nodes that suspect each other. A cut that leaves no side a majority leads to no verdict, so these
/// lines can be its only sign. Seen with Valkey 9.1.0; Redis 8.8.0 logs no suspicion at its default level.
/// </summary>
internal static class MutualSuspicions
{
    private const int MaxSuspicions = 500;

    // Nodes ping each other at least every half timeout, so both ends notice a cut within this time.
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(10);

    /// <summary>Tells of the last such pair of which no incident tells; nothing if there is none.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, List<LikelyCause> incidents) => (
        from one in facts.Events.Where(IsSuspicion).TakeLast(MaxSuspicions)
        from other in facts.By(one.Subject, one.At, one.At + Together)
        where IsSuspicion(other) && other.Subject == one.Author
        where !incidents.Exists(incident => MayExplain(incident, one))
        select $"{facts.NameOf(one.Author)} and {facts.NameOf(other.Author)} both ran, and called each other "
            + $"\"possibly failing\" {facts.Between(one.At, other.At)}. That points to a cut of the network or to "
            + "overload, for which there is no incident.").TakeLast(1);

    /// <summary>Tells of a replica that has missed its running primary, if only other faults have incidents.</summary>
    public static IEnumerable<string> DescribeOfPrimary(LogFacts facts, List<LikelyCause> incidents) => (
        from one in incidents.Count == 0 ? [] : facts.Events.Where(IsSuspicion).TakeLast(MaxSuspicions)
        where facts.End - one.At <= StaleReplicas.ReplicationTimeout
        where !incidents.Exists(incident => MayExplain(incident, one)) && !facts.OutagesOf(one.Subject).Any()
        where facts.Log.Members[one.Subject].Last > one.At + Together
        where facts.Next(one.Author, LogEventKind.Synchronized, one.At) is null
        where StaleReplicas.FindPrimary(facts, one.Author, facts.End) == one.Subject
        select $"{facts.NameOf(one.Author)} missed its primary {facts.NameOf(one.Subject)} at {facts.TimeOf(one.At)}, "
            + "although that ran on. If they are still cut off from each other, its replication stalls, and a "
            + "failover would lose writes.").TakeLast(1);

    /// <summary>Tells of primaries that lost the majority when just one other was missing, and was replaced.</summary>
    /// <remarks>A failover needs three primaries, so that those have missed a further one.</remarks>
    public static IEnumerable<string> DescribeLostMajority(LogFacts facts, List<LikelyCause> incidents) =>
        from won in facts.Events.Where(found => found is { Kind: LogEventKind.Promoted, IsForced: false }).TakeLast(1)
        let losses = facts.Within(won.At - Together, won.At)
            .Where(found => found is { Kind: LogEventKind.LostMajority, IsInferred: false })
            .Where(found => StaleReplicas.IsOfPrimary(facts, found)).DistinctBy(found => found.Author).ToList()
        where losses.Count == 2
        let near = incidents.FindAll(one => one.Period.From <= won.At && !(one.Period.Until < won.At - 3 * Together))
        where near is [{ Kind: FaultKind.StoppedProcess, Members: [var dead] }]
            && losses.TrueForAll(loss => loss.Author != dead && !facts.OutagesOf(loss.Author).Any())
        select $"{facts.NamesOf([.. losses.Select(loss => loss.Author).Order()])} lost the majority at "
            + $"{facts.TimeOf(losses[0].At)}, which one missing primary does not explain. Check the network between "
            + "the two: a cut there leaves no other line, and may last.";

    private static bool IsSuspicion(LogEvent found) => found.Kind == LogEventKind.PossiblyFailing;

    private static bool MayExplain(LikelyCause incident, LogEvent suspicion) =>
        (incident.Members.Count == 0 || incident.Members.Any(suspicion.Concerns)
            || incident.Kind is FaultKind.TakenAddress or FaultKind.OldAddresses)
        && incident.Period.From <= suspicion.At + 3 * Together && !(incident.Period.Until < suspicion.At - Together);
}
