namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that start from an older snapshot than the one that they saved at their shutdown: after a restore,
/// or with an old volume. With Redis 8.8.0, one had saved 353 keys and loaded 73.
/// </summary>
internal static class ExchangedSnapshots
{
    // The age is given in whole seconds.
    private static readonly TimeSpan Rounding = TimeSpan.FromSeconds(2);

    /// <summary>Returns the warning for the start of a primary from a snapshot; null if that is its last one.</summary>
    public static DataWarning? Describe(LogFacts facts, LogEvent start)
    {
        if (FindFinalSave(facts, start) is not { } stop || FindTimeOfSnapshot(facts, start) is not { } saved
            || saved >= stop.At - Rounding)
        {
            return null;
        }

        var name = facts.AuthorOf(start);
        var text = $"Data may be lost: {name} started at {facts.TimeOf(start.At)} from a snapshot of about "
            + $"{facts.TimeOf(saved)}, although it had saved a newer one at its shutdown at {facts.TimeOf(stop.At)}. "
            + "It went on as primary without the writes in between.";
        var isCopied = facts.Next(start.Author, LogEventKind.ReplicaConnected, start.At) is not null;
        var rescue = isCopied ? "" : ", and copy the data files of its replicas before they connect";
        var advice = $"Unless you meant to restore that file, look for the newer one{rescue}.";
        return new DataWarning(start.At, $"{text} {advice}") { HasRescue = !isCopied };
    }

    // Returns the request to shut down. A save that follows it has all writes, however long it takes.
    private static LogEvent? FindFinalSave(LogFacts facts, LogEvent start) =>
        facts.Starts.ShutdownBefore(start) is { IsInferred: false } stop
        && EventIndex.Within(facts.Log.Side.Of(LogEventKind.Saved), stop.At, start.At)
            .Any(save => save.Author == start.Author) ? stop : null;

    private static TimeSpan? FindTimeOfSnapshot(LogFacts facts, LogEvent start) => EventIndex
        .Within(facts.Log.Side.Of(LogEventKind.Loading), start.At, start.At + Rounding)
        .Where(load => load.Author == start.Author && load.Line >= 0)
        .Select(load => load.At - facts.Log.Program.SnapshotAge?.Invoke(facts.Log.Texts[load.Line]))
        .FirstOrDefault(time => time is not null);
}
