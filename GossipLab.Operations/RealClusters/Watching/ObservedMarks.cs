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
        var (ring, aux) = cluster.Lens switch
        {
            null => RingOfMost(cluster, node),
            { } observer when observer == id => ((byte)0, (byte)0),
            { } observer => (NodeMark.RingOf(cluster.Beliefs.Of(observer, id)), (byte)0),
        };
        var fill = FillOf(cluster, node);
        if (fill == NodeMark.NoValue && ring is NodeMark.Suspect or NodeMark.Dead or NodeMark.Left
            && cluster.FindReading(id) is { Answers: true })
        {
            fill |= NodeMark.Answers;
        }

        var value = node.Value ?? default;
        return new NodeMark(
            fill, ring, BadgesOf(cluster, node), aux, value.Value,
            (uint)Math.Clamp(value.Generation.Number, 0, uint.MaxValue), node.Incarnation ?? 0)
            .WithSubject(id, cluster.Narration.Narrator, cluster.Narration, cluster.Lens);
    }

    private static byte FillOf(ObservedCluster cluster, ClusterNode node)
    {
        var slot = node.IsUp ? cluster.Census.SlotOf(node.Value) : 0;
        if (slot == 0)
        {
            if (node.Value is not { } value)
            {
                return NodeMark.NoValue;
            }

            return value.Generation > Generation.Zero ? NodeMark.Stale : (byte)0;
        }

        return cluster.Census.Values.Count > 1 ? (byte)(slot | NodeMark.Tie) : (byte)slot;
    }

    private static byte BadgesOf(ObservedCluster cluster, ClusterNode node)
    {
        var badges = 0;
        if (node.Process is ProcessState.Ended or ProcessState.NotStarted)
        {
            badges |= NodeMark.Down;
        }

        if (node.Process == ProcessState.NotStarted)
        {
            badges |= NodeMark.NotStarted;
        }

        if (HasLeft(cluster, node))
        {
            badges |= NodeMark.HasLeft;
        }

        if (node.Process == ProcessState.Paused)
        {
            badges |= NodeMark.Paused;
        }

        if (cluster.Lens == node.Id)
        {
            badges |= NodeMark.Observer;
        }

        if (cluster.Network.LossOf(node.Id) > 0)
        {
            badges |= NodeMark.Lossy;
        }

        return (byte)badges;
    }

    private static (byte Ring, byte Aux) RingOfMost(ObservedCluster cluster, ClusterNode node)
    {
        var others = cluster.Beliefs.CountsOf(node.Id);
        if (NodeMark.RingOfMost(others.Suspect, others.Dead + cluster.CountRemovals(node.Id)) is { } doubted)
        {
            return doubted;
        }

        if (HasLeft(cluster, node))
        {
            return (NodeMark.Left, 0);
        }

        return (IsUnknown(node) ? NodeMark.Unknown : (byte)0, 0);
    }

    private static bool HasLeft(ObservedCluster cluster, ClusterNode node) =>
        node.Process == ProcessState.Left || cluster.FindReading(node.Id) is { HasLeft: true };

    private static bool IsUnknown(ClusterNode node) => node.Process == ProcessState.Unknown
        || (node is { IsUp: true, IsObserved: false, Value: null } && node.Process != ProcessState.Paused);
}
