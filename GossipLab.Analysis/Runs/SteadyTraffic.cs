using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// Computes the bytes that a node sends per second in a long-running cluster. Push/pull exchanges of the full state are
/// minutes apart and are the largest messages, so short runs do not measure their share reliably; they count with their
/// average cost. All other traffic is measured.
/// </summary>
public static class SteadyTraffic
{
    /// <summary>Returns the bytes sent per node and second, without compression; 0 at the start of a run.</summary>
    /// <param name="cluster">The cluster at the end of its run.</param>
    /// <param name="lasted">Duration of the run.</param>
    public static double BytesPerNodeSecond(SimulatedCluster cluster, TimeSpan lasted)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (lasted <= TimeSpan.Zero)
        {
            return 0;
        }

        return (cluster.Counters.Bytes - ExchangedBytes(cluster)) / lasted.TotalSeconds / cluster.NodeCount
            + ExchangedPerSecond(cluster.Scenario.Node, cluster.NodeCount);
    }

    /// <summary>Returns the bytes of all push/pull exchanges of a run so far.</summary>
    internal static long ExchangedBytes(SimulatedCluster cluster) =>
        cluster.Counters.BytesOf(MessageKind.SyncRequest) + cluster.Counters.BytesOf(MessageKind.SyncReply);

    /// <summary>
    /// Returns the average cost of push/pull exchanges: each node sends one request and one reply per interval.
    /// </summary>
    /// <param name="options">Settings of the nodes.</param>
    /// <param name="nodes">Number of nodes in the cluster.</param>
    /// <returns>Bytes sent per node and second.</returns>
    internal static double ExchangedPerSecond(GossipNodeOptions options, int nodes)
    {
        var interval = options.Membership.SyncInterval;
        var exchanges = options.MembershipKind == MembershipKind.Swim
            || options.MembershipKind is ProtocolDefinition { ExchangesMemberLists: true };
        if (!exchanges || interval == TimeSpan.Zero || nodes < 2)
        {
            return 0;
        }

        var stretch = options.MembershipKind == MembershipKind.Swim ? SwimMembership.SyncIntervalFactor(nodes) : 1;
        return 2 * MessageSize.OfExchange(nodes) / (interval * stretch).TotalSeconds;
    }
}
