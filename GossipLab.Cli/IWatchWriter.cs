using GossipLab.Core.Primitives;
using GossipLab.Services.RealClusters.Polling;

namespace GossipLab.Cli;

/// <summary>Prints what the members of a watched cluster believe.</summary>
internal interface IWatchWriter
{
    /// <summary>Prints who believes what about whom.</summary>
    /// <param name="cluster">The answers of the members.</param>
    /// <param name="agreement">Whether the members agree.</param>
    /// <param name="now">The present time, for ages.</param>
    void WriteBeliefs(PolledCluster cluster, PollAgreement agreement, Instant now);

    /// <summary>Prints what an answer changed.</summary>
    void WriteUpdate(PolledCluster cluster, PollUpdate update);
}
