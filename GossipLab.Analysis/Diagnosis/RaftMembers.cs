namespace GossipLab.Analysis.Diagnosis;

/// <summary>Reads who remains in Raft after a removal. Its line lists them by their addresses.</summary>
internal static class RaftMembers
{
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
