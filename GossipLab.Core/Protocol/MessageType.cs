namespace GossipLab.Core.Protocol;

/// <summary>A kind of message that a protocol defines for itself. Only simulated nodes send such messages.</summary>
public sealed class MessageType
{
    /// <summary>Maximum number of message types of one protocol.</summary>
    public const int MaxCount = 32;

    /// <summary>The lowest number of a payload's types. Those of a membership stay below it.</summary>
    public const int FirstOfPayload = 16;

    private readonly MessageContent _empty;

    /// <summary>Creates a message type.</summary>
    /// <param name="number">Distinguishes the types of one protocol; 0 to 31. It is part of trace hashes.</param>
    /// <param name="name">The name in lowercase words, for example <c>vote request</c>.</param>
    /// <exception cref="ArgumentException">The number is out of range, or the name is empty.</exception>
    public MessageType(int number, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(number, MaxCount);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        Number = number;
        Name = name;
        _empty = new MessageContent(this, null);
    }

    /// <summary>The number among the types of the protocol.</summary>
    public int Number { get; }

    /// <summary>Whether the message goes to the payload; otherwise it goes to the membership.</summary>
    public bool IsOfPayload => Number >= FirstOfPayload;

    /// <summary>The name in the log, the legend and tables.</summary>
    public string Name { get; }

    /// <summary>The symbol on the stage and in the legend. Default a filled square.</summary>
    public MessageMark Mark { get; init; } = MessageMark.Square;

    /// <summary>
    /// Whether the message uses an open connection (TCP): it is never lost at random, duplicated or held back, but
    /// partitions stop it. Each message has its own latency. Default false: a datagram.
    /// </summary>
    public bool IsStream { get => field || IsOrdered; init; }

    /// <summary>
    /// Whether the message uses the one lasting connection between two nodes, which the first such message opens. It
    /// is a stream whose messages arrive in order, and are delayed by loss. What a partition stops is sent again when
    /// that ends, unless the connection has closed; see <see cref="Nodes.INode.Closed"/>. Default false.
    /// </summary>
    public bool IsOrdered { get; init; }

    /// <summary>Size without the sequence number and the body, in bytes. Default 17.</summary>
    public int HeaderBytes { get; init; } = 17;

    /// <summary>Whether the message is sent all the time, so that the log lists only losses. Default false.</summary>
    public bool IsPeriodic { get; init; }

    /// <summary>The number of the type in messages, counters and frames.</summary>
    public MessageKind Kind => (MessageKind)((IsStream ? MessageKinds.FirstOwnStream : MessageKinds.Count) + Number);

    /// <summary>The name with its article, for example <c>an answer</c>.</summary>
    public string NameWithArticle =>
        $"{(char.ToLowerInvariant(Name[0]) is 'a' or 'e' or 'i' or 'o' or 'u' ? "an" : "a")} {Name}";

    /// <summary>The name in traces, for example <c>VoteRequest</c>.</summary>
    public string TraceName => string.Concat(Name.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(word => char.ToUpperInvariant(word[0]) + word[1..]));

    /// <summary>Creates a message of this type.</summary>
    /// <param name="body">The content; null for none.</param>
    /// <param name="sequence">A number for the receiver; 0 for none.</param>
    public Message Create(MessageBody? body = null, uint sequence = 0) =>
        Message.Of(body is null ? _empty : new MessageContent(this, body), sequence);
}

/// <summary>The content of a protocol's own message. It must be immutable: checkpoints and logs share it.</summary>
public abstract record MessageBody
{
    /// <summary>Size of the content, in bytes.</summary>
    public abstract int Bytes { get; }

    /// <summary>
    /// The content in one line, in the invariant culture. Trace hashes include it. It may be a summary if there is a
    /// <see cref="Hash"/>.
    /// </summary>
    public abstract string Text { get; }

    /// <summary>A hash of the whole content, which trace hashes take in place of the text. Default null.</summary>
    public virtual ulong? Hash => null;

    /// <summary>The member that the content is about, so that "Why?" finds the message. Default none.</summary>
    public virtual NodeId Subject => NodeId.None;
}

/// <summary>What a protocol's own message holds in place of membership updates.</summary>
internal sealed record MessageContent(MessageType Type, MessageBody? Body);
