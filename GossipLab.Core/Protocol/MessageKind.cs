namespace GossipLab.Core.Protocol;

/// <summary>
/// Kind of a message. The numbers are part of the frame format and never change. Higher numbers belong to the protocol
/// of the run; see <see cref="MessageType"/>.
/// </summary>
public enum MessageKind : byte
{
    /// <summary>Sends the sender's value (the article's notify). Needs no answer.</summary>
    Push = 0,

    /// <summary>
    /// Answer to a push: whether the receiver already knew the value. Sent only if the stop rule needs it (Demers'
    /// feedback).
    /// </summary>
    PushFeedback = 1,

    /// <summary>Requests the receiver's value.</summary>
    Pull = 2,

    /// <summary>The answer to a pull.</summary>
    PullReply = 3,

    /// <summary>Sends the sender's value and requests the receiver's value (push-pull).</summary>
    Exchange = 4,

    /// <summary>The answer to an exchange.</summary>
    ExchangeReply = 5,

    /// <summary>Asks the receiver to confirm that it is alive.</summary>
    Ping = 6,

    /// <summary>Answer to a ping, sent by the pinged node or forwarded by a helper.</summary>
    Ack = 7,

    /// <summary>Asks a helper to ping another member (SWIM's ping-req, memberlist's indirect ping).</summary>
    PingRequest = 8,

    /// <summary>Tells the requester that the subject did not answer the helper either (Lifeguard).</summary>
    Nack = 9,

    /// <summary>Carries membership updates and nothing else.</summary>
    Gossip = 10,

    /// <summary>
    /// Sends all records of the sender and requests those of the receiver (memberlist's push/pull), over a stream.
    /// </summary>
    SyncRequest = 11,

    /// <summary>Answer to a sync request, over the same stream.</summary>
    SyncReply = 12,

    /// <summary>A ping over a stream; tried when datagrams fail.</summary>
    StreamPing = 13,

    /// <summary>Answer to a stream ping, over the same stream.</summary>
    StreamAck = 14,
}

/// <summary>Transport properties of message kinds.</summary>
internal static class MessageKinds
{
    /// <summary>Number of the named kinds; also the first number of a protocol's own datagrams.</summary>
    public const int Count = (int)MessageKind.StreamAck + 1;

    /// <summary>First number of a protocol's own messages over a stream.</summary>
    public const int FirstOwnStream = Count + MessageType.MaxCount;

    /// <summary>Returns whether the kind uses a stream (TCP): never lost at random, but slower.</summary>
    public static bool IsStream(this MessageKind kind) =>
        kind is (>= MessageKind.SyncRequest and <= MessageKind.StreamAck) or >= (MessageKind)FirstOwnStream;

    /// <summary>
    /// Returns whether the sender opens a connection for this kind. Answers use the connection of the request.
    /// </summary>
    public static bool OpensStream(this MessageKind kind) => kind is MessageKind.SyncRequest or MessageKind.StreamPing;

    /// <summary>
    /// Returns whether the kind answers a request. Answers go to the address that the request came from, all other
    /// messages to the address in the member table.
    /// </summary>
    public static bool IsAnswer(this MessageKind kind) => kind is MessageKind.PushFeedback or MessageKind.PullReply
        or MessageKind.ExchangeReply or MessageKind.Ack or MessageKind.Nack or MessageKind.SyncReply
        or MessageKind.StreamAck;
}
