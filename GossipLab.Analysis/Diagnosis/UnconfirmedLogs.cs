namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the logs that no line ties to the others. Logs that report the same things at the same times are of one
/// cluster, and on one clock.
/// </summary>
internal static class UnconfirmedLogs
{
    private const string Assumption = "Unless it says otherwise, this answer assumes logs of one cluster, copied at "
        + "the same time, and clocks that agree within 2 s.";

    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(1);

    /// <summary>Says what an answer assumes about several logs, and for which of them no line confirms it.</summary>
    /// <returns>Null unless there are several logs.</returns>
    public static string? Describe(ClusterLog log)
    {
        if (log.Members.Count(member => member.HasFile) < 2)
        {
            return null;
        }

        var names = Find(log).ConvertAll(member => log.Members[member].Name);
        if (names.Count == 0 || log.Members.Count(member => member.HasLog) < 2)
        {
            return Assumption;
        }

        var verb = names.Count == 1 ? "reports" : "report";
        return names.Count == log.Members.Count(member => member.HasLog)
            ? $"{Assumption} That is not confirmed: no two logs report a change of the cluster at the same time."
            : $"{Assumption} That is not confirmed for {LogFacts.List(names)}, which {verb} no change of the cluster "
                + "at the same time as the others.";
    }

    /// <summary>Returns the authors outside the largest group of logs that are tied to each other.</summary>
    public static List<int> Find(ClusterLog log)
    {
        var groups = new DisjointSets(log.Members.Count);
        var latest = new Dictionary<SharedReport, LogEvent>();
        foreach (var found in log.Events)
        {
            if (SharedReport.Of(found) is not { } report || found.IsInferred)
            {
                continue;
            }

            if (latest.TryGetValue(report, out var before) && found.At - before.At <= Tolerance)
            {
                groups.Unite(before.Author, found.Author);
            }

            latest[report] = found;
        }

        var authors = Enumerable.Range(0, log.Members.Count).Where(member => log.Members[member].HasLog).ToList();
        var largest = authors.GroupBy(groups.RootOf).MaxBy(group => group.Count())?.ToList() ?? [];
        return largest.Count > 1 ? [.. authors.Except(largest)] : authors;
    }
}
