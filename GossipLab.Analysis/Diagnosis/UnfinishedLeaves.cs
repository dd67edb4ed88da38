namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds servers that left while no leader could remove them from Raft. The command reports success and the gossip
/// lists them as left, but the majority still counts them. Seen with Consul 1.7.3.
/// </summary>
internal static class UnfinishedLeaves
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns an incident for the latest such leave of each server, unless another tells of it.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes) =>
    [
        .. from timeout in FindTimeouts(facts)
           where !causes.Exists(cause => cause.Kind is FaultKind.Shutdown or FaultKind.Partition
               && cause.Members.Contains(timeout.Author) && !(cause.Period.Until < timeout.At))
           select IncidentOf(facts, timeout),
    ];

    /// <summary>Returns the servers that are still away after such a leave.</summary>
    public static int[] FindLasting(LogFacts facts) =>
        [.. FindTimeouts(facts).Where(one => FindStart(facts, one) is null).Select(one => one.Author).Order()];

    /// <summary>Returns a sentence if there are such servers; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts) => FindLasting(facts) is [_, ..] servers
        ? $"No known line shows that Raft has removed {facts.NamesOf(servers)}, so the majority may be lost." : null;

    // A follower that was removed need not hear of that, and writes the same line.
    private static IEnumerable<LogEvent> FindTimeouts(LogFacts facts) =>
        from timeout in facts.Log.Side.Of(LogEventKind.LeaveTimedOut).LatestFirst().DistinctBy(one => one.Author)
        let since = FindLeave(facts, timeout).At - Moment
        let until = FindStart(facts, timeout)?.At ?? facts.End
        where !facts.Log.IsFiltered && !HasOtherLeader(facts, timeout.Author, until)
        where !EventIndex.Within(facts.Log.Side.Of(LogEventKind.VoterRemoved), since, until).Any()
        select timeout;

    private static bool HasOtherLeader(LogFacts facts, int server, TimeSpan time)
    {
        var lines = facts.Log.Elections.Where(found => found.At <= time).ToList();
        var elected = lines.LastOf(found => found.IsElection)?.At ?? TimeSpan.Zero;
        var hasWon = lines.Exists(found => found.Kind == LogEventKind.LeadershipAcquired && found.Author == server
            && elected - found.At <= Moment);
        return !hasWon && !lines.Exists(found => found.At > elected && found.Author != server
            && found.Kind == LogEventKind.LeaderMissing && facts.Servers.Contains(found.Author));
    }

    private static LogEvent FindLeave(LogFacts facts, LogEvent timeout) => facts
        .By(timeout.Author, TimeSpan.MinValue, timeout.At)
        .LastOf(found => found.Kind == LogEventKind.Left && found.Subject == timeout.Author) ?? timeout;

    private static LogEvent? FindStart(LogFacts facts, LogEvent timeout) =>
        facts.Next(timeout.Author, LogEventKind.Started, timeout.At);

    private static LikelyCause IncidentOf(LogFacts facts, LogEvent timeout)
    {
        var name = facts.NameOf(timeout.Author);
        var from = FindLeave(facts, timeout).At;
        var back = FindStart(facts, timeout)?.At;
        var repair = back is null ? $"Start {name} again with its data. " : "";
        return new LikelyCause(FaultKind.Shutdown, [timeout.Author])
        {
            Title = $"{name} left, but its removal from Raft timed out. Such a server still counts for the majority.",
            Advice = $"{repair}Let servers leave one at a time, and wait until there is a leader and the list of Raft "
                + "peers is shorter.",
            IsStated = true,
            From = from,
            To = timeout.At,
            Period = new IncidentPeriod(from, back),
            For = [new("It says so, and no leader reports a removal.", facts.LinesOf([timeout]))],
        };
    }
}
