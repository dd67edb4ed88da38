namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Two leaders, as several servers were recovered with peers.json while the others still had their quorum behind a cut.
/// With Consul 1.7.3, the repair of the network then cost the others their 10 latest keys, in 2 of 2 runs.
/// </summary>
/// <param name="Recovered">Index of the leader of the recovered servers.</param>
/// <param name="Other">Index of the leader of the others.</param>
internal sealed record RivalLeaders(int Recovered, int Other)
{
    /// <summary>Returns the two if the logs of both end with them as leaders; otherwise null.</summary>
    /// <remarks>A server that leads alone has an incident of its own.</remarks>
    public static RivalLeaders? Find(LogFacts facts)
    {
        var recoveries = facts.Log.Side.Of(LogEventKind.PeersRecovered);
        var won = facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipAcquired
            && recoveries.Any(recovery => recovery.Author == found.Author && recovery.At < found.At));
        if (won is not { } election || LoneLeaders.IsLone(facts, election) || !StillLeads(facts, election.Author))
        {
            return null;
        }

        var others = facts.Servers.Except(recoveries.Select(recovery => recovery.Author))
            .Where(server => StillLeads(facts, server) && facts.Log.Members[server].Last > recoveries[^1].At)
            .Where(server => facts.Log.Elections.Any(found => found.Author == server
                && found.Kind == LogEventKind.LeadershipAcquired && found.At < election.At));
        return others.Select(other => new RivalLeaders(election.Author, other)).FirstOrDefault();
    }

    /// <summary>Returns the sentence for the headline.</summary>
    public string Describe(LogFacts facts) => $"{facts.NameOf(Other)} and {facts.NameOf(Recovered)} both led as of "
        + "their last lines. If both still run, there are two clusters, each with its own data.";

    /// <summary>Returns how to save the writes of both.</summary>
    public string Advise(LogFacts facts) => $"{facts.NameOf(Other)} still led when {facts.NameOf(Recovered)} was "
        + "recovered with peers.json. When the two sides meet, one drops its writes. Before you repair "
        + "the network, save a snapshot on each leader (consul snapshot save). Then stop the side that you give up, "
        + "and start it with empty data folders.";

    private static bool StillLeads(LogFacts facts, int server) =>
        RaftServers.Leads(facts, server) && OwnLines.FindFinalShutdown(facts, server) is null;
}
