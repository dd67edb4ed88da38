namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the nodes whose last snapshot has failed. With their default settings, Redis 8.8.0 and Valkey 9.1.0 refuse all
/// writes until a snapshot succeeds. They serve reads, and no other node notices it.
/// </summary>
internal static class FailedSaves
{
    private const int MaxListed = 3;

    /// <summary>Returns an effect for each such node that has not ended or restarted, and for repairs.</summary>
    public static IEnumerable<Interruption> Find(LogFacts facts, EndState state)
    {
        var down = FindEnded(facts, state);
        return facts.Log.Saves.GroupBy(found => found.Author).ExceptBy(down, own => own.Key)
            .Select(own => FindFirstLasting(facts, own)).OfType<LogEvent>().Take(MaxListed)
            .Select(failure => Describe(facts, failure)).Concat(FindRepaired(facts).TakeLast(MaxListed));
    }

    /// <summary>Returns the nodes that no longer run, so that their last error has no effect.</summary>
    public static IEnumerable<int> FindEnded(LogFacts facts, EndState state) => state.Absent
        .Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member)
        .Concat(LastEvidence.FindRefusing(facts));

    /// <summary>Returns a space and a sentence if a node was a replica at the end of a time; else nothing.</summary>
    public static string DescribeRole(LogFacts facts, int node, TimeSpan from, TimeSpan? until)
    {
        if (!IsReplicaAt(facts, node, until ?? facts.End))
        {
            return "";
        }

        var change = facts.By(node, from, until ?? facts.End).FirstOf(found => facts.IsOfReplica(found) == true);
        return change is { } first && !IsReplicaAt(facts, node, from)
            ? $" It was a replica from {facts.TimeOf(first.At)} on, and took no writes of clients then."
            : " It was a replica, which takes no writes of clients.";
    }

    /// <summary>Returns a sentence for the headline for each role of the nodes that still cannot write.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="effects">The times in which nodes could not write a file.</param>
    /// <param name="what">What they cannot do, such as "save a snapshot".</param>
    public static IEnumerable<string> DescribeLasting(LogFacts facts, IEnumerable<Interruption> effects, string what) =>
        from node in effects.Where(one => one.IsOngoing).SelectMany(one => one.Members)
        group node by IsReplicaAt(facts, node, facts.End) into same
        let result = same.Key ? "writes may fail there after a failover" : "writes may fail"
        select $"{facts.NamesOf([.. same])} cannot {what}, so {result}.";

    private static bool IsReplicaAt(LogFacts facts, int node, TimeSpan at) => facts.By(node, TimeSpan.MinValue, at)
        .LastOf(found => found.Line >= 0 && !OwnLines.IsStartOrStop(found)) is { } last
        && facts.IsOfReplica(last) == true;

    private static IEnumerable<Interruption> FindRepaired(LogFacts facts)
    {
        var failures = new Dictionary<int, LogEvent>();
        foreach (var save in facts.Log.Saves)
        {
            if (save.Kind == LogEventKind.SaveFailed)
            {
                failures.TryAdd(save.Author, save);
            }
            else if (failures.Remove(save.Author, out var first)
                && !facts.By(save.Author, first.At, save.At).Any(found => found.Kind == LogEventKind.Started))
            {
                yield return new Interruption([save.Author], first.At, save.At, IsOngoing: false)
                {
                    Basis = TimeBasis.Exact,
                    Text = $"{facts.AuthorOf(save)} could not save a snapshot {facts.Between(first.At, save.At)}. With "
                        + "the default settings, a primary refuses all writes meanwhile, unless only a SAVE or a "
                        + "shutdown has failed.",
                };
            }
        }
    }

    private static LogEvent? FindFirstLasting(LogFacts facts, IGrouping<int, LogEvent> own)
    {
        var start = facts.By(own.Key).LastOf(found => found.Kind == LogEventKind.Started)?.At ?? TimeSpan.MinValue;
        return own.Reverse().TakeWhile(found => found.Kind == LogEventKind.SaveFailed && found.At >= start)
            .LastOrNull();
    }

    private static Interruption Describe(LogFacts facts, LogEvent failure) =>
        new([failure.Author], failure.At, Until: null, IsOngoing: true)
        {
            Basis = TimeBasis.Exact,
            Text = $"{facts.AuthorOf(failure)} could not save a snapshot at {facts.TimeOf(failure.At)}, and no later "
                + "one has succeeded. With the default settings, a primary then refuses all writes (MISCONF), unless "
                + "only a SAVE or a shutdown has failed." + DescribeRole(facts, failure.Author, failure.At, until: null)
                + " Check its disk, its data directory and its memory, then run BGSAVE. Until that works, do not "
                + "restart or promote it: a failover ends a node that cannot write its files.",
        };
}
