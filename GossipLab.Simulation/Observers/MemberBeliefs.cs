using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;

namespace GossipLab.Simulation.Observers;

/// <summary>
/// Reads what nodes believe of each other from their own tables, and defines the disagreement index that the lab,
/// sweeps, lessons and the command line use.
/// </summary>
public static class MemberBeliefs
{
    private const byte Unlisted = 1;
    private const byte Listed = 2;

    /// <summary>
    /// Returns what a node believes of a member. Null if the node does not list the member, because it forgot it or
    /// never knew it.
    /// </summary>
    public static MemberState? StateOf(GossipNode node, NodeId subject)
    {
        ArgumentNullException.ThrowIfNull(node);
        if (node.Swim is { } swim)
        {
            return swim.StateOf(subject);
        }

        return node.Detector is { } detector ? detector.StateOf(subject) : MemberState.Alive;
    }

    /// <summary>
    /// Returns whether the nodes detect members themselves. Without a failure detector, all nodes use one fixed list.
    /// </summary>
    public static bool HasFailureDetector(SimulatedCluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return cluster.Node(new NodeId(0)).Detector is not null;
    }

    /// <summary>
    /// Returns the disagreement index: the share of unordered pairs of running nodes whose views of the members differ
    /// in any way; 0 to 1. A member that one node lists as alive and another does not list counts as a difference.
    /// </summary>
    public static double Disagreement(SimulatedCluster cluster)
    {
        if (!HasFailureDetector(cluster))
        {
            return 0;
        }

        var sizes = new Dictionary<ulong, int>();
        for (var observer = 0; observer < cluster.NodeCount; observer++)
        {
            if (cluster.Condition(new NodeId(observer)).IsUp)
            {
                var view = 0UL;
                for (var subject = 0; subject < cluster.NodeCount; subject++)
                {
                    view += Hash(subject, Mark(cluster, observer, subject));
                }

                sizes[view] = sizes.GetValueOrDefault(view) + 1;
            }
        }

        return Disagreement(sizes.Values);
    }

    /// <summary>Returns the share of unordered pairs of nodes whose views differ; 0 to 1.</summary>
    /// <param name="sizes">The sizes of the groups of nodes with equal views.</param>
    public static double Disagreement(IEnumerable<int> sizes)
    {
        ArgumentNullException.ThrowIfNull(sizes);
        long all = 0;
        long agreeing = 0;
        foreach (var size in sizes)
        {
            all += size;
            agreeing += (long)size * (size - 1) / 2;
        }

        return Disagreement(all, agreeing);
    }

    /// <summary>Returns the share of unordered pairs of nodes whose views differ; 0 to 1.</summary>
    /// <param name="observers">The number of nodes that have a view.</param>
    /// <param name="agreeing">The number of unordered pairs of nodes whose views are equal.</param>
    public static double Disagreement(long observers, long agreeing)
    {
        var pairs = observers * (observers - 1) / 2;
        return pairs == 0 ? 0 : (pairs - agreeing) / (double)pairs;
    }

    /// <summary>
    /// Returns a belief as a number, 0 for alive. A node believes itself alive; a stopped node counts as believing all
    /// members alive.
    /// </summary>
    public static byte Mark(SimulatedCluster cluster, int observer, int subject)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (observer == subject || !cluster.Condition(new NodeId(observer)).IsUp)
        {
            return 0;
        }

        return StateOf(cluster.Node(new NodeId(observer)), new NodeId(subject)) switch
        {
            null => Unlisted,
            MemberState.Alive => 0,
            var state => (byte)(Listed + (byte)state.Value),
        };
    }

    /// <summary>
    /// Returns what a belief adds to the hash of a view. Two views are equal if the sums of these values are equal.
    /// </summary>
    public static ulong Hash(int subject, byte mark) => mark == 0 ? 0 : KeyedRandom.Mix(((ulong)subject << 8) | mark);
}
