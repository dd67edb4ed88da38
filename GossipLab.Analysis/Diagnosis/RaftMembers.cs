namespace GossipLab.Analysis.Diagnosis;

/// <summary>Reads who remains in Raft after a removal. Its line lists them by their addresses.</summary>
internal static class RaftMembers
{
    private const int MaxRemovals = 20;

    /// <summary>Returns the times from each removal of a server to its next vote, or to the end of the logs.</summary>
    public static IEnumerable<(TimeSpan From, TimeSpan To)> FindTimesOutside(LogFacts facts, int server) =>
        from removal in facts.Log.Side.Of(LogEventKind.VoterRemoved).TakeLast(MaxRemovals)
        where Lack(facts, removal, server)
        let vote = facts.Log.VoteChanges
            .FirstOf(found => found.Kind == LogEventKind.VoterAdded && found.Subject == server && found.At > removal.At)
        select (removal.At, vote?.At ?? facts.End);

    /// <summary>Returns whether a removal leaves Raft without a server, and with only voters that are known.</summary>
    public static bool Lack(LogFacts facts, LogEvent removal, int server)
    {
        var listed = FindHosts(facts, removal);
        return removal.Line >= 0 && listed.Count == removal.Number && !listed.Intersect(HostsOf(facts, server)).Any();
    }

    /// <summary>Returns whether a server is among those that remain after a removal.</summary>
    public static bool Has(LogFacts facts, LogEvent removal, int server) =>
        FindHosts(facts, removal).Intersect(HostsOf(facts, server)).Any();

    private static List<string> FindHosts(LogFacts facts, LogEvent removal) => removal.Line < 0 ? [] :
    [
        .. facts.AllServers.SelectMany(server => HostsOf(facts, server)).Distinct()
            .Where(host => facts.Log.Texts[removal.Line].Contains($":{host}:", StringComparison.Ordinal)),
    ];

    private static IEnumerable<string> HostsOf(LogFacts facts, int member) =>
        facts.Log.Members[member].Addresses.Select(LogAddress.Host);
}
