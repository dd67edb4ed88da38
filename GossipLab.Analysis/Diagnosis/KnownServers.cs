namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Follows the servers that each client knows. A client reports that it knows none only when it needs one, which can
/// be half a minute after it has removed the last.
/// </summary>
internal static class KnownServers
{
    /// <summary>Says which missing members are servers, if only the lines of clients tell that.</summary>
    public static IEnumerable<string> DescribeMissing(LogFacts facts, EndState state)
    {
        int[] missing =
        [
            .. facts.Log.Side.Of(LogEventKind.ServerRemoved).Select(found => found.Subject)
                .Intersect(state.Absent.Where(one => one.Kind == Absence.ListedAsFailed).Select(one => one.Member))
                .Order(),
        ];
        if (missing.Length > 1 && facts.Servers.Count == 0)
        {
            yield return $"{facts.NamesOf(missing)} are servers, and writes need a majority of the servers.";
        }
    }

    /// <summary>Returns the lines in which clients miss or find a server. Removing the last one is a miss.</summary>
    /// <param name="events">All events, in the order of time.</param>
    public static List<LogEvent> FindSearches(IReadOnlyList<LogEvent> events)
    {
        // Only a log with the start of the process has all its servers. A process that starts lists itself.
        var known = new Dictionary<int, HashSet<int>>();
        var searches = new List<LogEvent>();
        foreach (var found in events)
        {
            switch (found.Kind)
            {
                case LogEventKind.Joined when found.Subject == found.Author:
                    known[found.Author] = [];
                    break;
                case LogEventKind.ServerFound:
                    known.GetValueOrDefault(found.Author)?.Add(found.Address);
                    searches.Add(found);
                    break;
                case LogEventKind.ServerRemoved when found.Address >= 0:
                    if (known.TryGetValue(found.Author, out var servers) && servers.Remove(found.Address)
                        && servers.Count == 0)
                    {
                        searches.Add(found with { Kind = LogEventKind.ServerMissing });
                    }

                    break;
                case LogEventKind.ServerMissing:
                    searches.Add(found);
                    break;
            }
        }

        return searches;
    }
}
