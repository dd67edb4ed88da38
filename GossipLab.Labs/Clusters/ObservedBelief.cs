using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Labs.Clusters;

/// <summary>The known belief of a node about another node.</summary>
public enum ObservedBelief : byte
{
    /// <summary>The belief is unknown, because the observer does not run or did not report it.</summary>
    Unknown,

    /// <summary>The observer does not list the other node: it never knew the node or has removed it.</summary>
    Absent,

    /// <summary>The observer believes the other node alive.</summary>
    Alive,

    /// <summary>The observer suspects the other node.</summary>
    Suspect,

    /// <summary>The observer believes the other node dead.</summary>
    Dead,

    /// <summary>The observer knows that the other node left the cluster.</summary>
    Left,
}

/// <summary>A belief of the selected node about another node.</summary>
/// <param name="Subject">The other node.</param>
/// <param name="Belief">The belief.</param>
/// <param name="Incarnation">The incarnation of the other node that the observer knows.</param>
/// <param name="Since">
/// The time since when the observer holds the belief; null if that is unknown. For a member that it has forgotten, the
/// time of the verdict before that.
/// </param>
/// <param name="Suspicion">The timeout and the confirmations of a suspicion; null if they are unknown.</param>
public readonly record struct BeliefRow(
    NodeId Subject, ObservedBelief Belief, uint Incarnation, Instant? Since, SuspicionView? Suspicion = null);

/// <summary>Converts the states in the member list of a node to beliefs.</summary>
public static class ObservedBeliefs
{
    /// <summary>Returns the belief for a state; null if the observer does not list the member.</summary>
    public static ObservedBelief Of(MemberState? state) => state switch
    {
        null => ObservedBelief.Absent,
        MemberState.Alive => ObservedBelief.Alive,
        MemberState.Suspect => ObservedBelief.Suspect,
        MemberState.Dead => ObservedBelief.Dead,
        _ => ObservedBelief.Left,
    };
}
