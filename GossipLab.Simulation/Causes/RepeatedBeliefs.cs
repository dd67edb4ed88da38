using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Records the times at which a changed run reaches the state that a question is about.</summary>
internal interface IRepeatedStates : IClusterObserver
{
    /// <summary>The times, in rising order.</summary>
    IReadOnlyList<Instant> Moments { get; }

    /// <summary>Called when the observation of the cluster begins.</summary>
    void Begin(SimulatedCluster cluster);
}

/// <summary>Records each time at which an observer changes its belief about a member to a given state.</summary>
/// <param name="observer">The node whose belief is watched.</param>
/// <param name="subject">The member that the belief is about.</param>
/// <param name="belief">The state to watch for; null for "not in the member list".</param>
internal sealed class RepeatedBeliefs(NodeId observer, NodeId subject, MemberState? belief) : IRepeatedStates
{
    private readonly List<Instant> _moments = [];
    private bool _isHeld;

    /// <inheritdoc/>
    public bool UsesEventNumbers => false;

    /// <summary>Times at which the observer changed to the state.</summary>
    public IReadOnlyList<Instant> Moments => _moments;

    /// <summary>Reads the current belief when the observation of the cluster begins.</summary>
    public void Begin(SimulatedCluster cluster) => _isHeld = observer.Index < cluster.NodeCount
        && MemberBeliefs.StateOf(cluster.Node(observer), subject) == belief;

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (stamp.Node == observer && what.Subject == subject && what.Kind == NodeEventKind.BeliefChanged)
        {
            var isHeld = (what.Rule == Rule.MemberReaped ? null : (MemberState?)what.State) == belief;
            if (isHeld && !_isHeld)
            {
                _moments.Add(stamp.At);
            }

            _isHeld = isHeld;
        }
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        // A restarted node has lost its earlier beliefs.
        _isHeld &= !(command is KillNode && stamp.Node == observer);
    }
}
