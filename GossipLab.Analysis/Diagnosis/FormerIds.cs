namespace GossipLab.Analysis.Diagnosis;

/// <summary>The id under which the author of a log ran before its first start in that log.</summary>
/// <param name="Log">The log.</param>
/// <param name="Id">The id.</param>
/// <param name="IsInferred">Whether no address ties the two, but only that no other log can have this id.</param>
internal sealed record FormerId(LogSource Log, string Id, bool IsInferred);

/// <summary>
/// Finds the old ids of nodes that started without their saved state. A rotation drops the only line in which a node
/// names its id, so the failure of that id would seem to be that of a further node, and never end.
/// </summary>
/// <param name="names">The names in the lines.</param>
/// <param name="addresses">The addresses in the lines.</param>
/// <param name="events">The events as <see cref="ClusterLogBuilder"/> collects them.</param>
/// <param name="logs">The logs.</param>
/// <param name="labels">For a node id, the address or name that the lines give with it.</param>
internal sealed class FormerIds(IReadOnlyList<string> names, IReadOnlyList<string> addresses, List<LogEvent> events,
    List<LogSource> logs, IReadOnlyDictionary<string, string> labels)
{
    private const int MaxStarts = 32;
    private static readonly TimeSpan MaxStart = TimeSpan.FromSeconds(5); // From the first line to the one with the id.

    private List<LogEvent> OwnHosts =>
        field ??= events.FindAll(found => found is { Kind: LogEventKind.OwnHost, Address: >= 0 });

    /// <summary>Returns the old ids that only one log can have.</summary>
    public List<FormerId> Find()
    {
        var starts = events.Where(found => found.Kind is LogEventKind.Identified or LogEventKind.Resumed)
            .OrderBy(found => found.At).DistinctBy(found => found.Author);
        var fresh =
            from start in starts
            join log in logs on start.Author equals log.Index
            where start.Kind == LogEventKind.Identified && start.At - log.First > MaxStart
            select FindBefore(log, start.At);
        var claims = fresh.Take(MaxStarts).OfType<FormerId>().GroupBy(former => former.Id);
        return [.. claims.Where(same => same.Count() == 1).Select(same => same.First())];
    }

    private FormerId? FindBefore(LogSource log, TimeSpan start)
    {
        var owned = logs.SelectMany(other => other.OwnNames).ToHashSet();
        var failed = events.Where(found => found.Subject >= 0).GroupBy(found => names[found.Subject])
            .Where(lines => LogName.IsNodeId(lines.Key) && !owned.Contains(lines.Key))
            .Where(lines => lines.Any(found => found.IsFailure && found.At <= start + MaxStart))
            .Where(lines => !lines.Any(found => found.Author == log.Index && found.At < start)).ToList();
        if (FindAtSameAddress(log) is { } id)
        {
            return failed.Exists(lines => lines.Key == id) ? new FormerId(log, id, IsInferred: false) : null;
        }

        // Only a known line shows an earlier process: the script that starts a node can write for long before it.
        var last = events.Where(found => found.Author == log.Index && found.At < start - MaxStart)
            .Max(found => (TimeSpan?)found.At);
        return failed.FindAll(lines => StaysFailedAfter(lines, last)) is [var only] && IsOfNoOtherLog(only)
            && !labels.ContainsKey(only.Key) ? new FormerId(log, only.Key, IsInferred: true) : null;
    }

    private static bool StaysFailedAfter(IEnumerable<LogEvent> lines, TimeSpan? time) => lines
        .OrderByDescending(found => found.At).TakeWhile(found => found.Kind != LogEventKind.Joined)
        .LastOf(found => found.IsFailure)?.At > time;

    // No node names itself in a line about another one.
    private bool IsOfNoOtherLog(IEnumerable<LogEvent> lines) => !logs.Where(log => log.OwnNames.Count == 0)
        .ExceptBy(lines.Select(found => found.Author), log => log.Index).Any();

    private string? FindAtSameAddress(LogSource log)
    {
        if (OwnHosts.FirstOf(found => found.Author == log.Index) is not { } place
            || OwnHosts.Exists(other => other.Author != log.Index && other.Address == place.Address))
        {
            return null;
        }

        var there = labels.Where(label => LogAddress.Host(label.Value) == addresses[place.Address]).ToList();
        var isShared = there.DistinctBy(label => label.Value).Count() > 1
            || LogAddress.IsLocal(addresses[place.Address]);
        return !isShared && there.Select(label => label.Key).Except(log.OwnNames).ToList() is [var id] ? id : null;
    }
}
