using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Protocols;

/// <summary>
/// The replicas of a protocol. Consecutive nodes form a shard, and the last one of each starts as its primary: with one
/// replica each, n1, n3 and n5 are the primaries of n0, n2 and n4.
/// </summary>
/// <param name="PerPrimary">The setting with the number of replicas of each primary.</param>
/// <param name="Promoted">The rule that a replica reports when it has become the primary.</param>
public sealed record ReplicaModel(RunSetting<GossipNodeOptions> PerPrimary, ProtocolRule Promoted)
{
    /// <summary>Returns the model of the protocol of some settings; null if the protocol has no replicas.</summary>
    /// <param name="node">The settings.</param>
    public static ReplicaModel? Of(GossipNodeOptions node) => (node.MembershipKind as ProtocolDefinition)?.Replicas;

    /// <summary>Returns the number of replicas of each primary; 0 if the protocol has none.</summary>
    /// <param name="node">The settings.</param>
    public static int CountOf(GossipNodeOptions node) => (int?)Of(node)?.PerPrimary.Get(node) ?? 0;

    /// <summary>Returns settings with another number of replicas; the same if the protocol has none.</summary>
    /// <param name="node">The settings.</param>
    /// <param name="perPrimary">The number of replicas of each primary.</param>
    public static GossipNodeOptions With(GossipNodeOptions node, int perPrimary) =>
        Of(node)?.PerPrimary.With(node, perPrimary) ?? node;

    /// <summary>Returns the node that starts as the primary of a shard.</summary>
    /// <param name="shard">The number of the shard, from 0.</param>
    /// <param name="perPrimary">The number of replicas of each primary.</param>
    public static NodeId FirstPrimaryOf(int shard, int perPrimary) => new(shard * (perPrimary + 1) + perPrimary);
}
