namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers whose Raft log was overwritten by that of restarted ones. Raft drops only entries that were never
/// acknowledged, unless servers start with older data than they had, as after the rollback of a virtual machine.
/// </summary>
internal static class DroppedEntries
{
    // A leader that ends or is cut off usually has one or two entries under way.
    private const int MinSuspicious = 3;
    private static readonly TimeSpan Registering = TimeSpan.FromSeconds(30);

    /// <summary>Warns of the last such case with many entries.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) => (
        from drop in facts.Log.Side.Of(LogEventKind.EntriesDropped)
        where drop.Number >= MinSuspicious
        let restarted = FindRestarted(facts, drop)
        where RaftServers.HaveMajority(facts, restarted.Append(drop.Author)) && restarted.Length > 0
        let bound = drop.Number == byte.MaxValue ? "at least " : ""
        select new DataWarning(drop.At, $"Data may be lost: {facts.NameOf(drop.Author)} dropped {bound}{drop.Number} "
            + $"entries of its Raft log at {facts.TimeOf(drop.At)}, after a restart of {facts.NamesOf(restarted)}. "
            + "That is harmless if they were never acknowledged, but not if a restart was with old data or none. "
            + "Check the latest keys.")).TakeLast(1);

    // The other servers that have restarted since the author last knew a leader.
    private static int[] FindRestarted(LogFacts facts, LogEvent drop)
    {
        var known = facts.Log.Elections.LastOf(found =>
            found.IsElection && found.Author == drop.Author && drop.At - found.At > InterruptionReport.SameEnd);

        // Tails can lack the start. The name of a server that is back without its data is refused at once.
        var renamed = EventIndex.Within(facts.Log.Side.Of(LogEventKind.NameTaken), drop.At, drop.At + Registering);
        return
        [
            .. facts.Restarts.Where(start => start.At < drop.At && !(start.At < known?.At))
                .Concat(renamed).Select(start => start.Author).Intersect(facts.Servers).Except([drop.Author]).Order(),
        ];
    }
}
