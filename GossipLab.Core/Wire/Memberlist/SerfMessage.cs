namespace GossipLab.Core.Wire.Memberlist;

/// <summary>The kinds of messages that Serf sends as <see cref="UserMessage"/> and within queries.</summary>
public enum SerfKind : byte
{
    /// <summary>A member wants to leave, or is removed.</summary>
    Leave = 0,

    /// <summary>A member joined the cluster.</summary>
    Join = 1,

    /// <summary>The state of a member, sent with its member list.</summary>
    State = 2,

    /// <summary>An event that a user sent to all members.</summary>
    UserEvent = 3,

    /// <summary>A question to all members.</summary>
    Query = 4,

    /// <summary>An answer to a query.</summary>
    QueryResponse = 5,

    /// <summary>The answer to the question which member has a name.</summary>
    ConflictResponse = 6,

    /// <summary>A request to change the encryption keys.</summary>
    KeyRequest = 7,

    /// <summary>The answer to a request about encryption keys.</summary>
    KeyResponse = 8,

    /// <summary>A message that the receiver passes on.</summary>
    Relay = 9,

    /// <summary>A message to one member. Only GossipLab knows it; Serf's agents log a warning and ignore it.</summary>
    Direct = 240,
}

/// <summary>A message of Serf. Its times are Lamport times, which count events instead of seconds.</summary>
public abstract record SerfMessage;

/// <summary>A member wants to leave, so that its death is no failure.</summary>
/// <param name="Time">The Lamport time of the leave.</param>
/// <param name="Node">The name of the member.</param>
/// <param name="IsPruned">Whether the others remove the member at once. Older versions do not send it.</param>
public sealed record SerfLeave(long Time, string Node, bool? IsPruned) : SerfMessage;

/// <summary>A member joined the cluster.</summary>
/// <param name="Time">The Lamport time of the join.</param>
/// <param name="Node">The name of the member.</param>
public sealed record SerfJoin(long Time, string Node) : SerfMessage;

/// <summary>An event that a user sent to all members.</summary>
/// <param name="Time">The Lamport time of the event.</param>
/// <param name="Name">The name of the event.</param>
/// <param name="Payload">The content of the event.</param>
/// <param name="IsCoalesced">Whether members may skip older events of the same name.</param>
public sealed record SerfUserEvent(long Time, string Name, ReadOnlyMemory<byte> Payload, bool IsCoalesced)
    : SerfMessage
{
    /// <summary>Maximum size of name and payload together, in bytes (Serf's UserEventSizeLimit).</summary>
    public const int MaxBytes = 512;
}

/// <summary>A question to all members.</summary>
/// <param name="Time">The Lamport time of the query.</param>
/// <param name="Id">The random number of the query, which answers repeat.</param>
/// <param name="Name">The name of the query.</param>
/// <param name="Payload">The content of the query.</param>
public sealed record SerfQuery(long Time, uint Id, string Name, ReadOnlyMemory<byte> Payload) : SerfMessage
{
    /// <summary>The member that asks, with the address for answers.</summary>
    public required MemberSource Source { get; init; }

    /// <summary>Conditions on the answering members, as Serf encodes them.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Filters { get; init; } = [];

    /// <summary>1 asks for an acknowledgement; 2 forbids to pass the query on.</summary>
    public uint Flags { get; init; }

    /// <summary>Whether members that satisfy the filters acknowledge the query.</summary>
    public bool WantsAck => (Flags & 1) != 0;

    /// <summary>Whether an agent asks, for example about encryption keys, and not a user.</summary>
    public bool IsInternal => Name.StartsWith("_serf_", StringComparison.Ordinal);

    /// <summary>Whether members pass the query on.</summary>
    public bool IsPassedOn => (Flags & 2) == 0;

    /// <summary>The number of members that relay each answer.</summary>
    public byte RelayFactor { get; init; }

    /// <summary>The time for answers.</summary>
    public TimeSpan Timeout { get; init; }
}

/// <summary>An answer to a query.</summary>
/// <param name="Time">The Lamport time of the query.</param>
/// <param name="Id">The number of the query.</param>
/// <param name="From">The answering member.</param>
/// <param name="Flags">1 for an acknowledgement without content.</param>
/// <param name="Payload">The answer; for internal queries again a Serf message.</param>
public sealed record SerfQueryResponse(long Time, uint Id, string From, uint Flags, ReadOnlyMemory<byte> Payload)
    : SerfMessage
{
    /// <summary>Maximum size of the encoded answer, in bytes (Serf's QueryResponseSizeLimit).</summary>
    public const int MaxBytes = 1024;
}

/// <summary>A message about names or keys. Its fields can contain encryption keys, so it must not be logged.</summary>
/// <param name="Kind">One of the kinds for names and keys.</param>
/// <param name="Fields">The fields as they are sent.</param>
public sealed record SerfInternalMessage(SerfKind Kind, MsgpackValue Fields) : SerfMessage;

/// <summary>A message that the receiver passes on to another member.</summary>
/// <param name="To">The other member.</param>
/// <param name="Zone">The IPv6 zone of its address; usually empty.</param>
/// <param name="Message">The Serf message to pass on.</param>
public sealed record SerfRelay(MemberSource To, string Zone, ReadOnlyMemory<byte> Message) : SerfMessage;

/// <summary>A message of a program to one member.</summary>
/// <param name="From">The name of the sender.</param>
/// <param name="Payload">The content of the message.</param>
public sealed record SerfDirectMessage(string From, ReadOnlyMemory<byte> Payload) : SerfMessage;

/// <summary>What a member knows beyond the member list: sent together with the list.</summary>
/// <param name="Time">The Lamport time for joins and leaves.</param>
/// <param name="EventTime">The Lamport time for events.</param>
/// <param name="QueryTime">The Lamport time for queries.</param>
public sealed record SerfState(long Time, long EventTime, long QueryTime) : SerfMessage
{
    /// <summary>The time of the last join or leave of each member.</summary>
    public IReadOnlyList<(string Node, long Time)> StatusTimes { get; init; } = [];

    /// <summary>The members that left and were not removed yet.</summary>
    public IReadOnlyList<string> LeftMembers { get; init; } = [];

    /// <summary>Recent events; those of one Lamport time are neighbors.</summary>
    public IReadOnlyList<SerfUserEvent> Events { get; init; } = [];

    /// <summary>The number of Lamport times for which a member keeps events. Default 512.</summary>
    public int EventCapacity { get; init; } = 512;
}
