using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>Snapshot of a node's membership state, for inspectors. An immutable copy, created on request.</summary>
public sealed record MembershipView
{
    /// <summary>Incarnation of the node itself.</summary>
    public required Incarnation Incarnation { get; init; }

    /// <summary>All known members, the node itself included, sorted by number.</summary>
    public required IReadOnlyList<MemberView> Members { get; init; }

    /// <summary>Number of members that the node believes alive, itself included.</summary>
    public required int Live { get; init; }

    /// <summary>Number of members that the node suspects.</summary>
    public required int Suspects { get; init; }

    /// <summary>Number of dead members in the node's member table.</summary>
    public required int Dead { get; init; }

    /// <summary>Number of left members in the node's member table.</summary>
    public required int Left { get; init; }

    /// <summary>
    /// Number of failed members that the node tries to reconnect to, including those removed from the member table.
    /// </summary>
    public int Failed { get; init; }

    /// <summary>Local health score of the node; 0 is healthy.</summary>
    public int Health { get; init; }

    /// <summary>Maximum local health score of the node.</summary>
    public int WorstHealth { get; init; }

    /// <summary>Queued membership updates in send order.</summary>
    public IReadOnlyList<Rumor> Rumors { get; init; } = [];

    /// <summary>Number of times that the node sends each update.</summary>
    public int RumorLimit { get; init; }

    /// <summary>The running probe, or null.</summary>
    public ProbeView? Probe { get; init; }

    /// <summary>Number of pings that the node has sent for other members and that are still open.</summary>
    public int Relays { get; init; }

    /// <summary>
    /// Time of the next tick for probes, or of the next round of another failure detector. A tick starts no probe while
    /// one is running.
    /// </summary>
    public Instant NextProbe { get; init; }

    /// <summary>Time of the next gossip tick; null while there are no updates to send.</summary>
    public Instant? NextGossip { get; init; }

    /// <summary>Time of the next push/pull exchange; null for never.</summary>
    public Instant? NextSync { get; init; }

    /// <summary>Time of the next reconnect attempt; null for never.</summary>
    public Instant? NextReconnect { get; init; }

    /// <summary>Whether the node is joining and waits for an answer of a contact.</summary>
    public bool IsJoining { get; init; }

    /// <summary>Why a contact refuses the joining node; null if none does.</summary>
    public NameConflict? NameConflict { get; init; }

    /// <summary>Whether the node has announced that it is leaving.</summary>
    public bool IsLeaving { get; init; }
}

/// <summary>One member in a <see cref="MembershipView"/>.</summary>
/// <param name="Member">The record of the member.</param>
/// <param name="Suspicion">The running suspicion of the member, or null.</param>
public sealed record MemberView(Member Member, SuspicionView? Suspicion);

/// <summary>A running suspicion in a <see cref="MembershipView"/>.</summary>
/// <param name="Started">Start time of the suspicion.</param>
/// <param name="Deadline">
/// Time until which the suspect can refute, unless another accuser shortens the suspicion.
/// </param>
/// <param name="Confirmations">Number of other members that confirmed the first accuser.</param>
/// <param name="Wanted">
/// Number of confirmations after which the timeout reaches its minimum; 0 if confirmations have no effect.
/// </param>
/// <param name="Accusers">The accusers in the order in which they were received.</param>
public sealed record SuspicionView(
    Instant Started, Instant Deadline, int Confirmations, int Wanted, IReadOnlyList<NodeId> Accusers);

/// <summary>A running probe in a <see cref="MembershipView"/>.</summary>
public sealed record ProbeView
{
    /// <summary>The member that is probed.</summary>
    public required NodeId Subject { get; init; }

    /// <summary>Sequence number of the ping.</summary>
    public required uint Sequence { get; init; }

    /// <summary>Current phase of the probe.</summary>
    public required ProbePhase Phase { get; init; }

    /// <summary>Time at which the ping was sent.</summary>
    public required Instant Began { get; init; }

    /// <summary>Time at which helpers are asked.</summary>
    public required Instant Timeout { get; init; }

    /// <summary>Time at which the probe fails.</summary>
    public required Instant Deadline { get; init; }

    /// <summary>The members that help with the indirect probe.</summary>
    public required IReadOnlyList<NodeId> Helpers { get; init; }

    /// <summary>Number of helpers that reported that they got no answer either.</summary>
    public required int NacksHeard { get; init; }

    /// <summary>Number of helpers that were asked for a nack.</summary>
    public required int NacksWanted { get; init; }
}
