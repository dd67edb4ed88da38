using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>Converts observed nodes to the marks that the stage draws. Unknown data is drawn as unknown.</summary>
public static class ObservedMarks
{
    /// <summary>Returns the mark of a node.</summary>
    /// <param name="cluster">The observed state of the cluster.</param>
    /// <param name="id">The id of the node.</param>
    public static NodeMark Of(ObservedCluster cluster, NodeId id)
    {
        var node = cluster.Node(id);
        var (ring, aux) = cluster.Lens is { } observer
            ? (observer == id ? (byte)0 : NodeMark.RingOf(cluster.Beliefs.Of(observer, id)), (byte)0)
            : RingOfMost(cluster, node);
        var value = node.Value ?? default;
        return new NodeMark(
            FillOf(cluster, node), ring, BadgesOf(cluster, node), aux, value.Value,
            (uint)Math.Clamp(value.Generation.Number, 0, uint.MaxValue), node.Incarnation ?? 0)
            .WithSubject(id, cluster.Narration.Narrator, cluster.Narration, cluster.Lens);
    }

    private static byte FillOf(ObservedCluster cluster, ClusterNode node)
    {
        var slot = node.IsUp ? cluster.Census.SlotOf(node.Value) : 0;
        if (slot == 0)
        {
            return node.Value is not { } value ? NodeMark.NoValue
                : value.Generation > Generation.Zero ? NodeMark.Stale : (byte)0;
        }

        return cluster.Census.Values.Count > 1 ? (byte)(slot | NodeMark.Tie) : (byte)slot;
    }

    private static byte BadgesOf(ObservedCluster cluster, ClusterNode node)
    {
        var badges = 0;
        badges |= node.Process is ProcessState.Ended or ProcessState.NotStarted ? NodeMark.Down : 0;
        badges |= node.Process == ProcessState.NotStarted ? NodeMark.NotStarted : 0;
        badges |= node.Process == ProcessState.Left ? NodeMark.HasLeft : 0;
        badges |= node.Process == ProcessState.Paused ? NodeMark.Paused : 0;
        badges |= cluster.Lens == node.Id ? NodeMark.Crown : 0;
        badges |= cluster.Network.LossOf(node.Id) > 0 ? NodeMark.Lossy : 0;
        return (byte)badges;
    }

    private static (byte Ring, byte Aux) RingOfMost(ObservedCluster cluster, ClusterNode node)
    {
        var others = cluster.Beliefs.CountsOf(node.Id);
        return NodeMark.RingOfMost(others.Suspect, others.Dead)
            ?? (IsUnknown(node) ? NodeMark.Unknown
                : node.Process == ProcessState.Left ? NodeMark.Left : (byte)0, (byte)0);
    }

    private static bool IsUnknown(ClusterNode node) => node.Process == ProcessState.Unknown
        || (node is { IsUp: true, IsObserved: false, Value: null } && node.Process != ProcessState.Paused);
}
