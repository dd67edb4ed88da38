namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that drop a replica at the limit of its output buffer. The synchronization that follows can fill the
/// buffer again, and no node is flagged. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class FullReplicaBuffers
{
    private const int MaxIncidents = 8;
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(1);

    /// <summary>Returns an incident for each time in which a primary did that.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) => facts.Log.FullReplicaBuffers
        .GroupBy(found => found.Author).SelectMany(own => LogFacts.Split(own, 10 * MaxPause))
        .OrderBy(drops => drops[^1].At).TakeLast(MaxIncidents).Select(drops => Describe(facts, drops));

    // Several replicas can be dropped together, and each needs a copy.
    private static LogEvent? FindLastCopy(LogFacts facts, List<LogEvent> drops) => EventIndex
        .Within(facts.Log.Side.Of(LogEventKind.CopySent), drops[^1].At, facts.End)
        .Where(copy => copy.Author == drops[^1].Author)
        .Skip(drops.Count(drop => drops[^1].At - drop.At < Together) - 1).FirstOrNull();

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> drops)
    {
        var primary = drops[0].Author;
        var last = drops[^1].At;
        var request = facts.End - last > MaxPause ? facts.Next(primary, LogEventKind.ReplicaConnected, last) : null;
        var back = FindLastCopy(facts, drops) ?? request;
        var count = drops.Count == 1 ? "" : $" {drops.Count} times";
        return new LikelyCause(FaultKind.ReplicaBufferFull, [primary])
        {
            Title = $"{facts.NameOf(primary)} dropped a replica{count} at the limit of its output buffer. That replica "
                + "lacks the latest writes until it has synchronized again.",
            Advice = "Look at master_link_status on the replica. If it stays down or this recurs, raise "
                + "client-output-buffer-limit replica and repl-backlog-size on the primary, or send smaller writes.",
            IsStated = true,
            From = drops[0].At,
            To = last,
            Period = new IncidentPeriod(drops[0].At, back?.At) { LastSeen = last },
            For = [new("It says so itself.", facts.LinesOf(drops))],
        };
    }
}
