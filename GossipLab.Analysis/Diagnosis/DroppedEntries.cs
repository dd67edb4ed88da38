using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers whose Raft log was overwritten by that of restarted ones. Raft drops only entries that were never
/// acknowledged, unless servers start with older data than they had, as after the rollback of a virtual machine.
/// </summary>
internal static class DroppedEntries
{
    // A leader that ends or is cut off usually has one or two entries under way.
    private const int MinSuspicious = 3;

    // The first leader of a cluster can lose its term with some entries under way.
    private const int MinHistory = 10;
    private const string Export = "consul kv export -stale";
    private static readonly TimeSpan Registering = TimeSpan.FromSeconds(30);
    private static readonly PhraseSearch WholeLog = new(ProgramCatalog.Logs.SelectMany(log => log.WholeLogMarks));

    /// <summary>Warns of the last such case with many entries.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) => (
        from drop in facts.Log.Side.Of(LogEventKind.EntriesDropped)
        where drop.Number >= MinSuspicious
        let restarted = FindRestarted(facts, drop)
        where IsOfWholeLog(facts, drop)
            || (RaftServers.HaveMajority(facts, restarted.Append(drop.Author)) && restarted.Length > 0)
        select Describe(facts, drop, restarted)).TakeLast(1);

    /// <summary>Tells of the last case with many entries if logs lack the restarts that would explain it.</summary>
    public static string? DescribeUnsure(LogFacts facts)
    {
        var drop = facts.Log.Side.Of(LogEventKind.EntriesDropped).LastOf(found => found.Number >= MinHistory);
        if (drop is not { } line || facts.DataWarnings.Count > 0
            || facts.Servers.TrueForAll(server => facts.Next(server, LogEventKind.Started, TimeSpan.MinValue)?.At
                < line.At - ProblemPeriod.Pause))
        {
            return null;
        }

        return $"{DescribeDrop(facts, line)}. That is harmless if they were never acknowledged, but not if other "
            + "servers had restarted with old data or none. Check the latest keys, and give whole logs.";
    }

    /// <summary>Adds to a warning that servers which dropped entries at its time can still have those keys.</summary>
    public static DataWarning WithRescue(LogFacts facts, DataWarning warning)
    {
        var drop = EventIndex.Within(facts.Log.Side.Of(LogEventKind.EntriesDropped), warning.At, facts.End)
            .Where(found => found.At <= warning.At + Registering || IsOfReturn(found))
            .LastOf(found => found.Number >= MinSuspicious && MayHaveApplied(facts, found));
        var rescue = drop is { } line && !warning.Text.Contains(Export, StringComparison.Ordinal)
            ? AdviseRescue(facts, line) : "";
        return rescue.Length == 0 ? warning : warning with { Text = warning.Text + rescue, HasRescue = true };

        // A server that was away at that time drops them when it is back.
        bool IsOfReturn(LogEvent found) => facts.OutagesOf(found.Author)
            .Any(outage => outage.Contains(warning.At) && found.At <= outage.End + Registering);
    }

    /// <summary>Returns whether a server has dropped all its entries since a time.</summary>
    public static bool HasDroppedAll(LogFacts facts, int server, TimeSpan since) => facts.Log.Side
        .Of(LogEventKind.EntriesDropped)
        .Any(drop => drop.Author == server && drop.At >= since && IsOfWholeLog(facts, drop));

    // A server that has led a cluster of its own drops only the entries of that one.
    private static bool IsOfWholeLog(LogFacts facts, LogEvent drop) =>
        drop is { Number: >= MinHistory, Line: >= 0 } && WholeLog.IsIn(facts.Log.Texts[drop.Line])
        && !facts.Log.Side.Of(LogEventKind.ElectedAlone).Any(one => one.Author == drop.Author && one.At < drop.At);

    private static DataWarning Describe(LogFacts facts, LogEvent drop, int[] restarted)
    {
        var start = $"Data may be lost: {DescribeDrop(facts, drop)}";
        var isWhole = IsOfWholeLog(facts, drop);
        var alone = facts.Log.Side.Of(LogEventKind.ElectedAlone).LastOf(one => one.At < drop.At
            && (isWhole || restarted.Contains(one.Author))
            && !(facts.Next(one.Author, LogEventKind.Started, one.At)?.At < drop.At));
        if (alone is null && !isWhole)
        {
            var kept = MayHaveApplied(facts, drop) ? AdviseRescue(facts, drop) : "";
            return new DataWarning(drop.At, $"{start}, after a restart of {facts.NamesOf(restarted)}. That is harmless "
                + "if they were never acknowledged, but not if a restart was with old data or none. Check the latest "
                + $"keys.{kept}") { HasRescue = kept.Length > 0 };
        }

        var reason = alone is not { } won
            ? "Its leader had none of them, and can have replaced all that the cluster had."
            : $"{facts.AuthorOf(won)} had elected itself as the only voter at {facts.TimeOf(won.At)}, so its history "
                + "can have replaced all that the cluster had.";
        var setting = alone is { } lone ? $" Turn off \"bootstrap\" on {facts.AuthorOf(lone)} if it is set." : "";
        var rescue = AdviseRescue(facts, drop);
        return new DataWarning(drop.At,
            $"{start}. {reason}{rescue} Check old keys too, and restore a snapshot if they are gone.{setting}")
        {
            Extent = LossExtent.PerhapsAll,
            HasRescue = rescue.Length > 0,
        };
    }

    // A server that has just started has not applied the entries that it drops.
    private static bool MayHaveApplied(LogFacts facts, LogEvent drop) =>
        !facts.By(drop.Author, drop.At - ProblemPeriod.Pause, drop.At).Any(facts.Restarts.Contains);

    private static string DescribeDrop(LogFacts facts, LogEvent drop)
    {
        var bound = drop.Number == byte.MaxValue ? "at least " : "";
        return $"{facts.AuthorOf(drop)} dropped {bound}{drop.Number} entries of its Raft log at "
            + facts.TimeOf(drop.At);
    }

    // Two such servers returned 198 of 231 keys to a stale read, until their restart (Consul 1.7.3).
    private static string AdviseRescue(LogFacts facts, LogEvent drop)
    {
        var drops = EventIndex.Within(facts.Log.Side.Of(LogEventKind.EntriesDropped), drop.At - Registering, drop.At);
        int[] running =
        [
            .. drops.Where(one => !facts.By(one.Author, one.At, facts.End).Any(OwnLines.IsStartOrStop))
                .Select(one => one.Author).Distinct().Order(),
        ];
        return running.Length == 0 ? "" : $" The old keys can still be in the memory of {facts.NamesOf(running)}: "
            + $"before any restart, run \"{Export}\" there. Then restart these, as they can fail to "
            + "apply new writes.";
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
