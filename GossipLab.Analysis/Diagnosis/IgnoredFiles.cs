namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that restart without the file that has their keys. A node loads only its append-only file or only
/// its snapshot, and CONFIG SET appendonly lasts only until a restart. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class IgnoredFiles
{
    /// <summary>The lines that only a process with an append-only file writes.</summary>
    public static readonly LogEventKind[] AppendFileSigns =
        [LogEventKind.AppendFileWritten, LogEventKind.AppendFileLoaded, LogEventKind.AppendFileCreated];

    /// <summary>Says which files to copy before they are overwritten.</summary>
    public static IEnumerable<string> Describe(LogFacts facts)
    {
        var starts = RestartedPrimaries.FindLatest(facts).Concat(FindCutStarts(facts)).OrderBy(start => start.Author)
            .ToList();
        if (starts.FindAll(start => IgnoresSnapshot(facts, start)) is [_, ..] withSnapshot)
        {
            yield return $"Copy dump.rdb of {NamesOf(withSnapshot)} now, if there is one: it may still have the keys, "
                + "until the next save or shutdown. A node that starts with appendonly ignores its snapshot.";
        }

        if (starts.FindAll(start => IgnoresAppendFile(facts, start)) is [_, ..] withFile)
        {
            yield return $"Copy appendonlydir of {NamesOf(withFile)} now: it may still have the keys. The process "
                + "before had an append-only file, and this one has not loaded it. A start with appendonly loads it, "
                + "and drops the writes since: first run SAVE and copy dump.rdb. CONFIG SET appendonly yes overwrites "
                + "the old file.";
        }

        if (starts.FindAll(start => MissesSnapshot(facts, start)) is [_, ..] elsewhere)
        {
            yield return $"{NamesOf(elsewhere)} had saved a snapshot, and found none at the next start. If the folder "
                + "or the volume has changed, the old dump.rdb may still have the keys. Copy it before a start with "
                + "that folder: a node that turns into a replica overwrites it.";
        }

        string NamesOf(List<LogEvent> lines) => facts.NamesOf(lines.ConvertAll(start => start.Author));
    }

    /// <summary>Returns whether the shutdown before a start wrote a snapshot, but no append-only file.</summary>
    public static bool HasNewerSnapshot(LogFacts facts, LogEvent start) =>
        facts.Starts.ShutdownBefore(start) is { IsInferred: false } stop
        && Has(facts, start, LogEventKind.Saved, stop.At, start.At)
        && !Has(facts, start, LogEventKind.AppendFileWritten, stop.At, start.At);

    /// <summary>Returns the restarts after which the keys can still be in a file.</summary>
    public static IEnumerable<LogEvent> FindStarts(LogFacts facts) => RestartedPrimaries.FindLatest(facts)
        .Where(start =>
            IgnoresAppendFile(facts, start) || IgnoresSnapshot(facts, start) || MissesSnapshot(facts, start));

    // A tail can begin between the first line of a primary and that on its new append-only file.
    private static IEnumerable<LogEvent> FindCutStarts(LogFacts facts) =>
        from member in facts.Authors
        from first in facts.By(member).Take(1)
        where first.Kind == LogEventKind.Resumed && IgnoresSnapshot(facts, first)
        where !facts.By(member).Any(found => found.Kind is LogEventKind.Started or LogEventKind.Following)
        select first;

    private static bool IgnoresSnapshot(LogFacts facts, LogEvent start) =>
        Has(facts, start, LogEventKind.AppendFileCreated, start.At, start.At + StoppedProcesses.Ending)
        || (HasNewerSnapshot(facts, start) && Has(facts, start, LogEventKind.AppendFileLoaded, start.At, facts.End));

    // A later start may have used the old folder again.
    private static bool MissesSnapshot(LogFacts facts, LogEvent start) =>
        Has(facts, start, LogEventKind.Saved, PreviousStartOf(facts, start), start.At)
        && !facts.Log.DiskLoads.Any(found => found.Author == start.Author && found.At >= start.At)
        && !IgnoresSnapshot(facts, start) && !IgnoresAppendFile(facts, start);

    private static TimeSpan PreviousStartOf(LogFacts facts, LogEvent start) => facts
        .By(start.Author, TimeSpan.MinValue, start.At)
        .LastOf(found => found.Kind == LogEventKind.Started && found != start)?.At ?? TimeSpan.MinValue;

    private static bool IgnoresAppendFile(LogFacts facts, LogEvent start)
    {
        var previous = PreviousStartOf(facts, start);
        return AppendFileSigns.Any(kind => Has(facts, start, kind, previous, start.At))
            && !AppendFileSigns.Any(kind => Has(facts, start, kind, start.At, facts.End));
    }

    private static bool Has(LogFacts facts, LogEvent start, LogEventKind kind, TimeSpan from, TimeSpan to) =>
        EventIndex.Within(facts.Log.Side.Of(kind), from, to).Any(found => found.Author == start.Author);
}
