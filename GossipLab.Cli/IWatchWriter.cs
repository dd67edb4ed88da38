using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Cli;

/// <summary>Prints what the members of a watched cluster believe.</summary>
internal interface IWatchWriter
{
    /// <summary>Prints who believes what about whom.</summary>
    /// <param name="cluster">The answers of the members.</param>
    /// <param name="verdict">The conclusion.</param>
    /// <param name="now">The present time, for ages.</param>
    void WriteBeliefs(PolledCluster cluster, ClusterVerdict verdict, Instant now);

    /// <summary>Prints a verdict that has changed.</summary>
    void WriteVerdict(ClusterVerdict verdict);

    /// <summary>Prints what an answer changed.</summary>
    void WriteUpdate(PolledCluster cluster, PollUpdate update);
}
