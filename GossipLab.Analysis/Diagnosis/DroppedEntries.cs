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
        select Describe(facts, drop, restarted)).TakeLast(1);

    private static DataWarning Describe(LogFacts facts, LogEvent drop, int[] restarted)
    {
        var bound = drop.Number == byte.MaxValue ? "at least " : "";
        var start = $"Data may be lost: {facts.NameOf(drop.Author)} dropped {bound}{drop.Number} entries of its Raft "
            + $"log at {facts.TimeOf(drop.At)}, after a restart of {facts.NamesOf(restarted)}.";
        if (facts.Log.Side.Of(LogEventKind.ElectedAlone).LastOf(one => one.At < drop.At) is not { } alone
            || !restarted.Contains(alone.Author)
            || facts.Next(alone.Author, LogEventKind.Started, alone.At) is not null)
        {
            return new DataWarning(drop.At, $"{start} That is harmless if they were never acknowledged, but not if a "
                + "restart was with old data or none. Check the latest keys.");
        }

        var name = facts.NameOf(alone.Author);
        return new DataWarning(drop.At, $"{start} {name} had elected itself as the only voter at "
            + $"{facts.TimeOf(alone.At)}, so its history can have replaced all that the cluster had. Check old keys "
            + $"too, and restore a snapshot if they are gone. Turn off \"bootstrap\" on {name} if it is set.")
        {
            Extent = LossExtent.PerhapsAll,
        };
    }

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
