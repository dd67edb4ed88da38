namespace GossipLab.Analysis.Diagnosis;

/// <summary>The start of a process with the id of another node, which ran on.</summary>
/// <param name="Id">That id.</param>
/// <param name="At">Time of the line in which the process names it.</param>
internal sealed record CopiedId(string Id, TimeSpan At);

/// <summary>
/// Tells the log of a node that was copied from a running one from the log of that original. The id stays with the
/// original. Otherwise the starts, roles and shutdowns of both would count for one node.
/// </summary>
internal static class CopiedNodes
{
    private const int MaxCopies = 8;
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);

    /// <summary>Marks the logs of copies. Returns whether the sources have to be linked again.</summary>
    /// <param name="log">What linking them has given.</param>
    /// <param name="sources">The logs.</param>
    /// <param name="names">The names in their lines.</param>
    /// <param name="events">The events as <see cref="ClusterLogBuilder"/> collects them.</param>
    public static bool Separate(
        ClusterLog log, IReadOnlyList<LogSource> sources, NameTable names, List<LogEvent> events)
    {
        var firsts = DuplicateIds.FindChanges(log).OrderBy(change => change.At).DistinctBy(change => change.Subject)
            .Take(MaxCopies).ToList();
        if (firsts.Count == 0)
        {
            return false;
        }

        var facts = new LogFacts(log);
        foreach (var first in firsts)
        {
            var line = events.Find(found =>
                (found.Kind, found.At, found.Address, found.Line) == (first.Kind, first.At, first.Address, first.Line));
            MarkCopy(facts, first, names.Names[line.Subject], sources);
        }

        return sources.Any(source => source.CopiedId is not null);
    }

    // The copy is the last to name the id. It had another one before, or another log has named this one earlier.
    private static void MarkCopy(LogFacts facts, LogEvent first, string id, IReadOnlyList<LogSource> sources)
    {
        var holders = sources.Where(source => source.HasTimes && source.FindFirstStartAs(id) <= first.At + Starting)
            .OrderBy(source => source.FindFirstStartAs(id)).ToList();
        if (holders is not [.., var copy] || copy.FindFirstStartAs(id) is not { } start
            || facts.Within(start, start).Any(found => found.Kind == LogEventKind.Identified))
        {
            return;
        }

        var originals = holders.FindAll(other => start - other.FindFirstStartAs(id) > Starting);
        if (originals.Count == 0 && copy.OwnNames[0] == id)
        {
            return;
        }

        // A node that has only moved is missed before its start, and its old log ends.
        if (originals.Exists(other => other.Last - start > Starting) || DuplicateIds.IsShared(facts, first.Subject))
        {
            copy.CopiedId = new CopiedId(id, start);
        }
    }
}
