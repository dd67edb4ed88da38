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
           where last.Count > 1 && facts.End - last[^1].At <= MaxPause && SeemsToLead(facts, stalls.Key.Author)
           where facts.Servers.Contains(stalls.Key.Subject) && state.Absent.All(one => one.Member != stalls.Key.Subject)
           where !MayHaveRecovered(facts, last[^2])
           select last,
    ];

    /// <summary>Returns a sentence on those servers; null if there are none.</summary>
    public static string? Describe(LogFacts facts, EndState state) => FindLasting(facts, state) is [_, ..] stalls
        ? $"The leader cannot send entries to {facts.NamesOf([.. stalls.Select(same => same[0].Subject).Order()])}."
        : null;

    /// <summary>Returns an incident for each of those servers that has none which lasts.</summary>
    public static List<LikelyCause> FindIncidents(LogFacts facts, EndState state, List<LikelyCause> incidents) =>
    [
        .. from stalls in FindLasting(facts, state)
           let last = stalls[^1]
           where !incidents.Exists(one => one.Period.Until is null && one.Members.Any(last.Concerns))
           select new LikelyCause(FaultKind.Unknown, [last.Subject])
           {
               Title = $"The entries of the leader {facts.AuthorOf(last)} do not get through to "
                   + $"{facts.NameOf(last.Subject)}, although it can connect. No cause was found.",
               Advice = "Check whether large packets get lost between the two (ping -M do -s 1472, the MTU of each "
                   + $"interface and tunnel). Then look at the disk and the load of {facts.NameOf(last.Subject)}. "
                   + "Stop no other server meanwhile: this one does not help to store writes.",
               From = stalls[0].At,
               To = last.At,
               Period = new IncidentPeriod(stalls[0].At, Until: null) { LastSeen = last.At },
               For = [new("Its attempts time out on open connections.", facts.LinesOf(stalls))],
           },
    ];

    // A tail can lack the election. A candidate, whose requests can stall too, reports each of its own.
    private static bool SeemsToLead(LogFacts facts, int server) => RaftServers.Leads(facts, server)
        || facts.Log.Elections.All(found => found.Author != server);

    // A server that was frozen or cut off has stalled the attempts that began before its return.
    private static bool MayHaveRecovered(LogFacts facts, LogEvent stall) =>
        facts.OutagesOf(stall.Subject).Any(outage => outage is { First.IsSecondPool: false } && outage.End >= stall.At)
        || facts.Log.RaftConnections.Any(found => found.Subject == stall.Subject && found.At > stall.At);
}
