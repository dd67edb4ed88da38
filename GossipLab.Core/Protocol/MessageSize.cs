namespace GossipLab.Core.Protocol;

/// <summary>
/// Calculates the size of a message in bytes as memberlist encodes it: msgpack maps with field names, the sender's
/// name, address and port, compound headers and checksums. Captured messages have these sizes (MessageSizeTests). Not
/// included: compression, encryption, labels, the headers of UDP, TCP and IP, and what Serf adds to acks and exchanges.
/// A value message counts as the article's HTTP request line without headers.
/// </summary>
public static class MessageSize
{
    /// <summary>
    /// Maximum size of a packet of updates, in bytes (memberlist's UDPBufferSize), without its checksum.
    /// </summary>
    public const int MaxPacketBytes = 1400;

    /// <summary>Size of the header of a compound message, in bytes.</summary>
    public const int CompoundHeaderBytes = 2;

    /// <summary>Overhead of each part of a compound message, in bytes.</summary>
    public const int CompoundPartBytes = 2;

    /// <summary>Minimum size of an update as a separate message, in bytes.</summary>
    internal const int MinUpdateBytes = 31;

    // Sizes of an IPv4 address, a port above 255, six version numbers, a boolean and a nil, in bytes.
    private const int Address = 5;
    private const int Port = 3;
    private const int Versions = 7;
    private const int Flag = 1;
    private const int Nil = 1;

    // Added to packets whose receiver has a record in the sender's member table: gossip, and pings of a suspect.
    private const int Checksum = 5;

    private static readonly int Ping =
        Map("Node", "SeqNo", "SourceAddr", "SourceNode", "SourcePort") + Address + Port;

    private static readonly int PingRequest =
        Map("Nack", "Node", "Port", "SeqNo", "SourceAddr", "SourceNode", "SourcePort", "Target")
        + Flag + Port + Address + Port + Address;

    private static readonly int Ack = Map("Payload", "SeqNo") + Nil;
    private static readonly int Nack = Map("SeqNo");
    private static readonly int Sync = Map("Join", "Nodes", "UserStateLen") + Flag + IntegerBytes(0);
    private static readonly int Accusation = Map("From", "Incarnation", "Node");

    private static readonly int Alive =
        Map("Addr", "Incarnation", "Meta", "Node", "Port", "Vsn") + Address + Port + Versions;

    // A map without the byte for the message type.
    private static readonly int Record =
        Map("Addr", "Incarnation", "Meta", "Name", "Port", "State", "Vsn") - 1 + Address + Port + Flag + Versions;

    /// <summary>Returns the size of a message with the updates that it carries, in bytes.</summary>
    /// <param name="message">The message.</param>
    /// <param name="from">The sender; pings contain its name.</param>
    public static int Of(in Message message, NodeId from) =>
        message.Updates.Count == 0 ? Bare(message, from) : WithUpdates(message, from);

    /// <summary>Returns the size of one update as a separate message, in bytes.</summary>
    public static int Of(in MemberUpdate update) => update.State == MemberState.Alive
        ? Alive + IntegerBytes(update.Incarnation.Number) + RawBytes(update.Meta.Bytes) + NameBytes(update.Subject)
        : Accusation + IntegerBytes(update.Incarnation.Number) + NameBytes(update.Subject) + NameBytes(update.From);

    /// <summary>Returns the size of a gossip message, in bytes. A single update has no compound header.</summary>
    /// <param name="updates">The number of its updates; at least 1.</param>
    /// <param name="partBytes">Their size as parts of a compound message.</param>
    internal static int OfGossip(int updates, int partBytes) =>
        Checksum + partBytes + (updates == 1 ? -CompoundPartBytes : CompoundHeaderBytes);

    /// <summary>Returns the size of one record of a push/pull exchange, in bytes.</summary>
    /// <param name="subject">The member.</param>
    /// <param name="incarnation">Its incarnation.</param>
    /// <param name="meta">Its metadata.</param>
    internal static int OfRecord(NodeId subject, Incarnation incarnation, in MemberMeta meta) =>
        Record + IntegerBytes(incarnation.Number) + RawBytes(meta.Bytes) + NameBytes(subject);

    /// <summary>
    /// Returns the size of a message with all records of a cluster whose members never refuted and have no metadata.
    /// </summary>
    /// <param name="nodes">The number of members.</param>
    internal static long OfExchange(int nodes)
    {
        long bytes = Sync + IntegerBytes((uint)nodes);
        for (var index = 0; index < nodes; index++)
        {
            bytes += OfRecord(new NodeId(index), Incarnation.Zero.Next, default);
        }

        return bytes;
    }

    private static int WithUpdates(in Message message, NodeId from)
    {
        var bare = Bare(message, from);
        if (message.Kind is MessageKind.SyncRequest or MessageKind.SyncReply)
        {
            return bare + RecordBytes(message.Updates);
        }

        var parts = PartBytes(message.Updates);
        if (message.Kind == MessageKind.Gossip)
        {
            return OfGossip(message.Updates.Count, parts);
        }

        var isToSuspect = message is { Kind: MessageKind.Ping, Flag: true };
        return bare + CompoundHeaderBytes + CompoundPartBytes + parts + (isToSuspect ? Checksum : 0);
    }

    private static int PartBytes(in MemberUpdates updates)
    {
        if (updates.Records is { } records)
        {
            return records.Bytes;
        }

        var bytes = 0;
        foreach (ref readonly var update in updates.Items)
        {
            bytes += CompoundPartBytes + Of(update);
        }

        return bytes;
    }

    private static int RecordBytes(in MemberUpdates state)
    {
        if (state.Records is { IsFullState: true } records)
        {
            return records.Bytes;
        }

        var bytes = 0;
        foreach (ref readonly var update in state.Items)
        {
            bytes += OfRecord(update.Subject, update.Incarnation, update.Meta);
        }

        return bytes;
    }

    private static int Bare(in Message message, NodeId from) => message.Kind switch
    {
        MessageKind.Push or MessageKind.Exchange =>
            36 + DigitsIn(message.Value.Value) + DigitsIn(message.Value.Generation.Number),
        MessageKind.PullReply or MessageKind.ExchangeReply =>
            17 + DigitsIn(message.Value.Value) + DigitsIn(message.Value.Generation.Number),
        MessageKind.PushFeedback => 17,
        MessageKind.Pull => 18,
        MessageKind.Ping or MessageKind.StreamPing =>
            Ping + NameBytes(message.Subject) + IntegerBytes(message.Sequence) + NameBytes(from),
        MessageKind.Ack or MessageKind.StreamAck => Ack + IntegerBytes(message.Sequence),
        MessageKind.PingRequest =>
            PingRequest + NameBytes(message.Subject) + IntegerBytes(message.Sequence) + NameBytes(from),
        MessageKind.Nack => Nack + IntegerBytes(message.Sequence),
        MessageKind.SyncRequest or MessageKind.SyncReply => Sync + IntegerBytes((uint)message.Updates.Count),
        MessageKind.Gossip => 0,
        _ => OfOwn(message),
    };

    private static int OfOwn(in Message message) =>
        (message.Type?.HeaderBytes ?? 0) + IntegerBytes(message.Sequence) + (message.Body?.Bytes ?? 0);

    // The byte for the message type, the header of the map and the names of its fields.
    private static int Map(params ReadOnlySpan<string> fields)
    {
        var bytes = 2;
        foreach (var field in fields)
        {
            bytes += RawBytes(field.Length);
        }

        return bytes;
    }

    /// <summary>Returns the encoded size of a node name such as <c>n7</c>, in bytes.</summary>
    private static int NameBytes(NodeId id) => 2 + DigitsIn(id.Index);

    private static int RawBytes(int length) => length + (length < 32 ? 1 : 3);

    private static int IntegerBytes(uint number) => number switch { < 128 => 1, < 256 => 2, < 65536 => 3, _ => 5 };

    // Called for every update that is sent, so the common cases use comparisons instead of divisions.
    private static int DigitsIn(long number) => number switch
    {
        < 0 => ManyDigitsIn(number),
        < 10 => 1,
        < 100 => 2,
        < 1_000 => 3,
        < 10_000 => 4,
        < 100_000 => 5,
        < 1_000_000 => 6,
        _ => ManyDigitsIn(number),
    };

    private static int ManyDigitsIn(long number)
    {
        var digits = number < 0 ? 2 : 1;
        for (number /= 10; number != 0; number /= 10)
        {
            digits++;
        }

        return digits;
    }
}
