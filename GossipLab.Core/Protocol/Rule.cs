using System.Diagnostics.CodeAnalysis;

namespace GossipLab.Core.Protocol;

/// <summary>
/// The protocol rule that allowed an event. The dotted name of the rule (<see cref="RuleNames"/>) is shown to users and
/// explained in docs/reference/PROTOCOL.md. The numbers are part of trace hashes and never change. Numbers without a
/// name belong to the protocol of the run.
/// </summary>
[SuppressMessage("Design", "CA1027", Justification = "The numbers have a gap, but they are no flags.")]
public enum Rule : byte
{
    /// <summary>A client set the value at this node.</summary>
    ValueSet,

    /// <summary>A client's write was refused, because the generation would exceed its bounds.</summary>
    ValueSetRefused,

    /// <summary>An offered value had a newer generation and was accepted.</summary>
    ValueAccepted,

    /// <summary>An offered value of the same generation won the tie-break and was accepted.</summary>
    ValueTieWon,

    /// <summary>An offered value of the same generation was kept as a sibling of the node's own value.</summary>
    ValueSiblingKept,

    /// <summary>An offered value was already known.</summary>
    ValueKnown,

    /// <summary>An offered value had an older generation.</summary>
    ValueOlder,

    /// <summary>An offered value of the same generation lost the tie-break.</summary>
    ValueTieLost,

    /// <summary>An offered generation was negative or above the maximum.</summary>
    ValueOutOfBounds,

    /// <summary>The node stopped spreading the value because of its stop rule.</summary>
    SpreadStopped,

    /// <summary>The node started to spread a new value.</summary>
    SpreadStarted,

    /// <summary>The node started a probe.</summary>
    ProbeStarted,

    /// <summary>The probed member did not answer the direct ping in time. The node asks helpers.</summary>
    ProbeIndirect,

    /// <summary>The probed member answered, directly or through a helper.</summary>
    ProbeAcked,

    /// <summary>The probed member answered only over a stream.</summary>
    ProbeStreamAcked,

    /// <summary>Neither the node nor its helpers got an answer from the probed member.</summary>
    ProbeFailed,

    /// <summary>A helper reported that the probed member did not answer it either.</summary>
    ProbeNacked,

    /// <summary>The node, as a helper, forwarded an ack.</summary>
    RelayAcked,

    /// <summary>The node, as a helper, got no answer and sent a nack.</summary>
    RelayNacked,

    /// <summary>A member that was unknown so far was announced as alive.</summary>
    AliveJoined,

    /// <summary>A known member announced a newer incarnation of itself.</summary>
    AliveAccepted,

    /// <summary>A suspect refuted the suspicion with a newer incarnation.</summary>
    AliveClearsSuspect,

    /// <summary>A dead or left member returned with a newer incarnation.</summary>
    AliveRevives,

    /// <summary>A known name was announced with another address. The update was refused.</summary>
    AliveConflict,

    /// <summary>An alive member became a suspect.</summary>
    SuspectAccepted,

    /// <summary>Another accuser confirmed a running suspicion and shortened it.</summary>
    SuspectConfirmed,

    /// <summary>A suspicion timed out.</summary>
    SuspicionTimeout,

    /// <summary>Another node announced the death of a member.</summary>
    DeadAccepted,

    /// <summary>A member announced that it is leaving.</summary>
    LeftAccepted,

    /// <summary>The node was accused and raised its incarnation to refute.</summary>
    SelfRefuted,

    /// <summary>The local health score of the node changed.</summary>
    HealthChanged,

    /// <summary>A member that was dead or left for long enough was removed from the member table.</summary>
    MemberReaped,

    /// <summary>The node merged the full state of another member (push/pull).</summary>
    SyncMerged,

    /// <summary>The node tried to reconnect to a failed member.</summary>
    ReconnectTried,

    /// <summary>The node sent a join request to a contact.</summary>
    JoinTried,

    /// <summary>The node announced its leave often enough.</summary>
    LeaveSpread,

    /// <summary>A message was refused because it was malformed or out of bounds.</summary>
    MessageRefused = 38,

    /// <summary>A client's write waits until a majority of the members has answered.</summary>
    ValueQuorumAsked,

    /// <summary>A majority did not answer in time. The write is refused.</summary>
    ValueQuorumMissed,

    /// <summary>An offered generation is far ahead. The node asks members whether they hold it.</summary>
    ValueFarAhead,

    /// <summary>Members confirmed a generation that is far ahead. The node accepted its value.</summary>
    ValueCaughtUp,

    /// <summary>A confirmed value that is far ahead replaced a value that was set at this node.</summary>
    ValueSetOvertaken,

    /// <summary>
    /// A client's write was refused: members may hold a much newer value, and the node is still asking them.
    /// </summary>
    ValueSetBehind,

    /// <summary>An update was refused: its incarnation is implausibly high and only one member reports it.</summary>
    IncarnationRefused,

    /// <summary>
    /// A contact still has the name of the joining node at another address and refuses the new one. The node asks
    /// again.
    /// </summary>
    JoinBlocked,

    /// <summary>A majority stores the value of a write in two phases. The write is done.</summary>
    ValueQuorumStored,

    /// <summary>A value was set, but no majority confirmed it in time. The outcome of the write is unknown.</summary>
    ValueQuorumUnconfirmed,
}
