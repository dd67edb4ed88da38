namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>
/// Notices a log that has the lines of several members. One member reports each change once, has one address, and
/// does not accuse itself.
/// </summary>
internal static class MixedAuthors
{
    // Old versions of Consul report a change for each of two pools, and do not name the pool.
    private const int MinReports = 3;

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(10);

    /// <summary>Returns a member whose log has several authors, and what shows that; null if there is none.</summary>
    public static (int Author, string Sign)? Find(ClusterLog log) =>
        FindRepeatedChange(log) ?? FindSeveralAddresses(log) ?? FindOwnFailure(log) ?? FindNoticed(log);

    /// <summary>Returns such a log with the reason for leaving it out; null if there is none.</summary>
    /// <remarks>Its time has a date, because the logs that remain can be of another day.</remarks>
    public static UnusableLog? FindUnusable(ClusterLog log) =>
        Find(log with { Times = TimeFormat.Dated }) is var (author, sign)
            ? new UnusableLog(log.Members[author].Name, log.Members[author].Paths,
                $"It seems to have more than one author: {sign}. {Advise(log.Members[author])}")
            : null;

    // Nodes that have swapped their volumes have each other's ids.
    private static string Advise(LogMember member) => member is { IsRenamed: true, Paths.Count: > 1 }
        ? $"Its files, {LogFacts.List([.. member.Paths.Select(LogPaths.NameOf)])}, share the ids of "
            + "nodes, as after a swap of volumes. Give the lines before and after that restart separately."
        : "Give one file per member.";

    /// <summary>Returns the answer for logs of which one has several authors; null if none has.</summary>
    public static string? Describe(ClusterLog log)
    {
        if (Find(log) is not var (author, sign))
        {
            return null;
        }

        return $"The text that was read as the log of {log.Members[author].Name} has lines of several members: {sign}. "
            + "They cannot be separated, because the lines do not tell who wrote them. Give one file per member, or "
            + "let the collector write the name of the pod or host before each line. For a journal, use \"-o json\".";
    }

    private static (int Author, string Sign)? FindNoticed(ClusterLog log)
    {
        foreach (var (author, member) in log.Members.Index())
        {
            if (member.SignOfOthers is { } sign)
            {
                return (author, sign);
            }
        }

        return null;
    }

    // A member can miss its earlier name, and one of the same name in another data center.
    private static (int Author, string Sign)? FindOwnFailure(ClusterLog log) => log.Events
        .FirstOf(found => found.Author == found.Subject && !found.IsSecondPool && !log.Members[found.Author].IsRenamed
            && found.Kind is LogEventKind.Suspicion or LogEventKind.Failed or LogEventKind.DeclaredFailed) is { } own
            ? (own.Author, $"at {log.Times.Write(own.At)} it reports its own failure") : null;

    private static (int Author, string Sign)? FindRepeatedChange(ClusterLog log)
    {
        var runs = new Dictionary<(int Author, int Subject, bool IsSecondPool), (LogEvent First, int Count)>();
        var starts = new TimeSpan[log.Members.Count];
        foreach (var found in log.Events)
        {
            if (found.Kind == LogEventKind.Started)
            {
                starts[found.Author] = found.At;
            }

            if (found.Kind is not (LogEventKind.Failed or LogEventKind.Joined or LogEventKind.Left
                or LogEventKind.Removed or LogEventKind.Available or LogEventKind.Unavailable))
            {
                continue;
            }

            var key = (found.Author, found.Subject, found.IsSecondPool);
            var (first, count) = runs.GetValueOrDefault(key);
            var isSame = count > 0 && first.Kind == found.Kind && found.At - first.At <= Moment
                && starts[found.Author] <= first.At;
            runs[key] = isSame ? (first, count + 1) : (found, 1);
            if (isSame && count + 1 >= MinReports && found.Kind != LogEventKind.Left)
            {
                var name = log.Members[found.Subject].Name;
                var change = found.Kind switch
                {
                    LogEventKind.Joined => $"{name} has joined",
                    LogEventKind.Available => "it serves requests",
                    LogEventKind.Unavailable => "it refuses requests",
                    _ => $"{name} is gone",
                };
                return (found.Author, $"at {log.Times.Write(first.At)} it reports again and again that {change}");
            }
        }

        return null;
    }

    // A member reaches another one from the same address, until it restarts.
    private static (int Author, string Sign)? FindSeveralAddresses(ClusterLog log)
    {
        var latest = new Dictionary<(int Author, int Subject, bool IsSecondPool), (string Host, TimeSpan At)>();
        foreach (var found in log.Events)
        {
            if (found.Kind == LogEventKind.Started)
            {
                latest.Clear();
            }

            if (found is not { IsConnectionError: true, IsJoin: false, Line: >= 0 }
                || LogAddress.FindOwnEnd(log.Texts[found.Line]) is not { IsEmpty: false } own)
            {
                continue;
            }

            var key = (found.Author, found.Subject, found.IsSecondPool);
            var host = own.ToString();
            if (latest.TryGetValue(key, out var before) && before.Host != host && found.At - before.At <= Moment)
            {
                return (found.Author, $"at {log.Times.Write(found.At)} it connects from {before.Host} and from {host}");
            }

            latest[key] = (host, found.At);
        }

        return null;
    }
}
