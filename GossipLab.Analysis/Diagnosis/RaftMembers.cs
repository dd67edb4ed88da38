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
        if (removal.Line < 0)
        {
            return false;
        }

        var text = facts.Log.Texts[removal.Line];
        var listed = facts.AllServers.SelectMany(HostsOf).Distinct()
            .Where(host => text.Contains($":{host}:", StringComparison.Ordinal)).ToList();
        return listed.Count == removal.Number && !listed.Intersect(HostsOf(server)).Any();

        IEnumerable<string> HostsOf(int member) => facts.Log.Members[member].Addresses.Select(LogAddress.Host);
    }
}
