using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;

namespace GossipLab.Labs.Clusters;

/// <summary>
/// What the nodes of a cluster believed about each other at one moment, and the values that they held. What nobody
/// reported is unknown. It takes one byte per pair of nodes.
/// </summary>
/// <param name="nodes">The number of nodes.</param>
public sealed class BeliefSnapshot(int nodes)
{
    /// <summary>Maximum number of nodes up to which the incarnations of the beliefs are stored.</summary>
    public const int MaxWithIncarnations = 64;

    private readonly ObservedBelief[] _beliefs = new ObservedBelief[nodes * nodes];
    private readonly uint?[] _incarnations = new uint?[nodes <= MaxWithIncarnations ? nodes * nodes : 0];
    private readonly VersionedValue?[] _values = new VersionedValue?[nodes];
    private readonly bool[] _areUp = new bool[nodes];

    /// <summary>Number of nodes in the cluster.</summary>
    public int Nodes => nodes;

    /// <summary>Whether real nodes reported the beliefs.</summary>
    public bool IsObserved { get; init; }

    /// <summary>
    /// Returns whether a real node has stopped, and no other believes it running. Members drop such a node from their
    /// lists at different times, which is no disagreement.
    /// </summary>
    public bool IsGone(int node) => IsObserved && !IsUp(node) && Enumerable.Range(0, nodes)
        .All(observer => Belief(observer, node) is not (ObservedBelief.Alive or ObservedBelief.Suspect));

    /// <summary>Returns whether the process of a node is running. Only running nodes have a view.</summary>
    public bool IsUp(int node) => _areUp[node];

    /// <summary>Returns the value of a node; null if it is unknown.</summary>
    public VersionedValue? Value(int node) => _values[node];

    /// <summary>Returns what one node believes about another.</summary>
    public ObservedBelief Belief(int observer, int subject) => _beliefs[observer * nodes + subject];

    /// <summary>
    /// Returns the incarnation of a subject that an observer knows; null if it is unknown or was not stored.
    /// </summary>
    public uint? Incarnation(int observer, int subject) =>
        _incarnations.Length > 0 ? _incarnations[observer * nodes + subject] : null;

    /// <summary>Adds a running node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="value">The value that it holds; null if it is unknown.</param>
    public void SetUp(int node, VersionedValue? value)
    {
        _areUp[node] = true;
        _values[node] = value;
    }

    /// <summary>Sets a belief. A belief of a node about itself has only an incarnation.</summary>
    public void Set(int observer, int subject, ObservedBelief belief, uint? incarnation)
    {
        var place = observer * nodes + subject;
        _beliefs[place] = belief;
        if (_incarnations.Length > 0)
        {
            _incarnations[place] = incarnation;
        }
    }

    /// <summary>
    /// Copies the current beliefs and values of simulated nodes. Call only from the thread that owns the cluster.
    /// </summary>
    public static BeliefSnapshot Of(SimulatedCluster cluster)
    {
        var copy = new BeliefSnapshot(cluster.NodeCount);
        for (var observer = 0; observer < cluster.NodeCount; observer++)
        {
            if (cluster.Condition(new NodeId(observer)).IsUp)
            {
                copy.Copy(cluster, observer);
            }
        }

        return copy;
    }

    private void Copy(SimulatedCluster cluster, int observer)
    {
        var node = cluster.Node(new NodeId(observer));
        var detector = node.Detector;
        SetUp(observer, node.Store.Current);
        for (var subject = 0; subject < nodes; subject++)
        {
            var id = new NodeId(subject);
            var member = new Member { State = MemberState.Alive };
            var isListed = detector is null || detector.TryFind(id, out member);
            var listed = isListed ? member.Incarnation.Number : 0;
            var incarnation = observer == subject ? detector?.Incarnation.Number ?? 0 : listed;
            Set(observer, subject, ObservedBeliefs.Of(isListed ? member.State : null), incarnation);
        }
    }
}
