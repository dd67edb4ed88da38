using System.Net;
using GossipLab.Core.Protocol;

namespace GossipLab.Membership;

/// <summary>A member of the cluster, as this program sees it.</summary>
/// <param name="Name">The unique name of the member.</param>
/// <param name="Address">The address at which the member listens for gossip.</param>
/// <param name="State">Whether the member is alive, suspected, dead (failed) or left.</param>
/// <param name="Tags">The tags that the member announces about itself.</param>
public sealed record GossipMember(
    string Name, IPEndPoint Address, MemberState State, IReadOnlyDictionary<string, string> Tags);

/// <summary>What changed about a member.</summary>
public enum GossipMemberChangeKind
{
    /// <summary>The member joined the cluster, or returned.</summary>
    Joined,

    /// <summary>The member changed its tags.</summary>
    Updated,

    /// <summary>The member does not answer. It still counts as present, and can refute the suspicion.</summary>
    Suspected,

    /// <summary>The member refuted a suspicion.</summary>
    Recovered,

    /// <summary>The member is considered dead.</summary>
    Failed,

    /// <summary>The member left the cluster on purpose.</summary>
    Left,

    /// <summary>A member that failed or left is no longer listed.</summary>
    Removed,

    /// <summary>Others suspected this member itself. It has contradicted; often it lacked processor time.</summary>
    SelfSuspected,

    /// <summary>
    /// Others declared this member itself dead, and may have taken over its work. It has contradicted. A member that
    /// was cut off learns it when the contact returns.
    /// </summary>
    SelfDeclaredDead,

    /// <summary>
    /// The reader was too slow and lost changes. It must forget all members: a <see cref="Joined"/> follows for each
    /// present one. The member of this change is this one itself.
    /// </summary>
    Reset,
}

/// <summary>A change of a member.</summary>
/// <param name="Kind">What changed.</param>
/// <param name="Member">The member after the change.</param>
/// <param name="Accuser">
/// The name of the member that reported a suspicion or a failure, possibly this one; null for other changes.
/// </param>
public sealed record GossipMemberChange(GossipMemberChangeKind Kind, GossipMember Member, string? Accuser = null);

/// <summary>An event that a user or a program sent to all members, for example with "serf event".</summary>
/// <param name="Name">The name of the event.</param>
/// <param name="Payload">The content of the event.</param>
public sealed record GossipEvent(string Name, ReadOnlyMemory<byte> Payload)
{
    /// <summary>Whether this member sent the event.</summary>
    public bool IsOwn { get; init; }

    /// <summary>
    /// Lamport time of a received event. Events arrive in any order; one that was sent after another had arrived has a
    /// later time. Events that are sent at the same moment can have the same time.
    /// </summary>
    public long Time { get; init; }

    /// <summary>
    /// Whether only the newest event of this name counts. Serf agents then call their handlers only for the newest one
    /// of those that arrive within about 3 s. Default false; "serf event" sets it.
    /// </summary>
    public bool IsCoalesced { get; init; }

    /// <summary>Number of events before this one that the reader lost, because it was too slow.</summary>
    public int Missed { get; init; }
}
