namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that delete keys, because their slot was assigned to another node before these were moved. Valkey
/// 9.1.0 logs that, in the same words as after a complete CLUSTER MIGRATESLOTS. Redis 8.8.0 writes no line.
/// </summary>
internal static class EmptiedSlots
{
    private const int MaxTold = 3;
    private static readonly TimeSpan SameStep = TimeSpan.FromSeconds(2);

    /// <summary>Returns a warning for each of the last such primaries.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) => facts.Log.Side.Of(LogEventKind.SlotEmptied)
        .GroupBy(found => found.Author).SelectMany(own => LogFacts.Split(own, SameStep))
        .Where(lines => !FollowsExport(facts, lines[0])).GroupBy(lines => lines[0].Author).TakeLast(MaxTold)
        .Select(own => Describe(facts, [.. own.SelectMany(lines => lines)]));

    // A tail can begin after the line of the export.
    private static bool FollowsExport(LogFacts facts, LogEvent deletion) =>
        facts.Log.Members[deletion.Author].First > deletion.At - SameStep
        || EventIndex.Within(facts.Log.Side.Of(LogEventKind.SlotExported), deletion.At - SameStep, deletion.At)
            .Any(export => export.Author == deletion.Author);

    private static DataWarning Describe(LogFacts facts, List<LogEvent> lines) => new(lines[^1].At,
        $"Data may be lost: {facts.AuthorOf(lines[0])} deleted its keys of {LogFacts.Count(lines.Count, "slot")} "
        + $"{facts.Between(lines[0].At, lines[^1].At)}, as another node had become the owner. That happens if CLUSTER "
        + "SETSLOT NODE comes before the keys are moved. Its log names each \"dirty slot\": check it with CLUSTER "
        + "COUNTKEYSINSLOT on the new owner, and keep backups from being overwritten.");
}
