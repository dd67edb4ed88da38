namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds reports of an election that arrive after the end of its winner. Gossip keeps such reports for members that
/// were cut off, and these then write "New leader elected" although there is none.
/// </summary>
internal static class LateElections
{
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);
    private static readonly char[] Separators = [' ', '=', '"', '}'];

    /// <summary>Returns the log without these reports.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        var end = log.Members.Max(member => member.Last);
        var ended = log.Members.Index().Where(one => end - one.Item.Last > Ending).DistinctBy(one => one.Item.Name)
            .ToDictionary(one => one.Item.Name, one => one.Index);
        if (ended.Count == 0 || log.Elections.Count == 0)
        {
            return log;
        }

        return log with { Elections = [.. log.Elections.Where(found => !IsLate(log, found, ended))] };
    }

    // The line ends with the name of the winner.
    private static bool IsLate(ClusterLog log, LogEvent report, Dictionary<string, int> ended)
    {
        if (report is not { Kind: LogEventKind.LeaderElected, Line: >= 0 }
            || log.Texts[report.Line].Split(Separators, StringSplitOptions.RemoveEmptyEntries) is not [.., var name]
            || !ended.TryGetValue(name, out var winner) || log.Members[winner].Last is not { } last)
        {
            return false;
        }

        // If its log was only copied early, the others still list it.
        var since = EventIndex.Within(EventIndex.AsArray(log.Events), last, report.At)
            .Where(found => found.Subject == winner && !found.IsSecondPool);
        return report.At - last > Ending
            && since.LastOf(found => found.IsFailure || found.Kind == LogEventKind.Joined) is { IsFailure: true };
    }
}
