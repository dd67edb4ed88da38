using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>What one node believes about the members. Screens and measurements read it.</summary>
public interface IFailureDetector
{
    /// <summary>The members that the node knows. The value spreads to those that it believes alive.</summary>
    IRoster Roster { get; }

    /// <summary>The node's own incarnation; 0 before the start.</summary>
    Incarnation Incarnation { get; }

    /// <summary>Returns the state of a member; null if the node does not list it.</summary>
    /// <param name="id">The member.</param>
    MemberState? StateOf(NodeId id);

    /// <summary>Finds the record of a member.</summary>
    /// <param name="id">The member.</param>
    /// <param name="member">The record, if the node lists the member.</param>
    bool TryFind(NodeId id, out Member member);

    /// <summary>Returns when the suspicion of a member ends; null if there is none or it has no deadline.</summary>
    /// <param name="id">The member.</param>
    Instant? SuspicionDeadline(NodeId id);

    /// <summary>Returns a snapshot for an inspector.</summary>
    MembershipView View();
}
