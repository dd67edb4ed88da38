namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers to which the leader cannot send entries, as when large packets are lost. Its empty messages are
/// small and arrive, so it stays the leader. Seen with Consul 1.7.3.
/// </summary>
internal static class StalledFollowers
{
    private const int MaxStalls = 200;

    // An attempt times out after 10 s, and the next one follows within 10 s.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(25);

    /// <summary>Returns for each such server the last attempts, two or more, if they go on until the end.</summary>
    public static List<List<LogEvent>> FindLasting(LogFacts facts, EndState state) =>
    [
        .. from stalls in facts.Log.RaftStalls.TakeLast(MaxStalls).GroupBy(found => (found.Author, found.Subject))
           let last = LogFacts.Split(stalls, MaxPause)[^1]
           where last.Count > 1 && facts.End - last[^1].At <= MaxPause && RaftServers.Leads(facts, stalls.Key.Author)
           where facts.Servers.Contains(stalls.Key.Subject) && state.Absent.All(one => one.Member != stalls.Key.Subject)
           where !MayHaveRecovered(facts, last[^2])
           select last,
    ];

    /// <summary>Returns a sentence on those servers; null if there are none.</summary>
    public static string? Describe(LogFacts facts, EndState state) => FindLasting(facts, state) is [_, ..] stalls
        ? $"The leader cannot send entries to {facts.NamesOf([.. stalls.Select(same => same[0].Subject).Order()])}."
        : null;

    // A server that was frozen or cut off has stalled the attempts that began before its return.
    private static bool MayHaveRecovered(LogFacts facts, LogEvent stall) =>
        facts.OutagesOf(stall.Subject).Any(outage => outage is { First.IsSecondPool: false } && outage.End >= stall.At)
        || facts.Log.RaftConnections.Any(found => found.Subject == stall.Subject && found.At > stall.At);
}
