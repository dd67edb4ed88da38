using GossipLab.Core.Protocol;
using GossipLab.Simulation.Links;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Simulation.Broadcasts;

/// <summary>The messages, timers and rules of <see cref="BroadcastNode"/>, which each broadcast lists.</summary>
/// <param name="newLink">The style of the link to a new peer.</param>
/// <param name="onNew">The pseudocode for a new message.</param>
/// <param name="onDuplicate">The pseudocode for a message that the node has already.</param>
public sealed class BroadcastBasics(LinkStyle newLink, Pseudocode onNew, Pseudocode onDuplicate)
{
    /// <summary>The lowest number of a broadcast's own messages.</summary>
    public const int FirstFreeMessage = MessageType.FirstOfPayload + 3;

    /// <summary>The lowest number of a broadcast's own timers.</summary>
    public const int FirstFreeTimer = TimerType.FirstOfPayload + 1;

    /// <summary>The lowest number of a broadcast's own rules.</summary>
    public const int FirstFreeRule = FirstRule + 5;

    private const int FirstRule = ProtocolRule.FirstOfPayload;

    /// <summary>Carries a message with its content, as a <see cref="BroadcastCopy"/>.</summary>
    public static MessageType Copy { get; } =
        new(MessageType.FirstOfPayload, "message") { IsOrdered = true, Mark = MessageMark.Arrow };

    /// <summary>Asks a peer to renew the link, after a start or a closed connection.</summary>
    public static MessageType Connect { get; } = new(MessageType.FirstOfPayload + 1, "connect")
    {
        IsOrdered = true,
        Mark = MessageMark.Triangle,
    };

    /// <summary>The answer to <see cref="Connect"/>.</summary>
    public static MessageType Connected { get; } = new(MessageType.FirstOfPayload + 2, "connect reply")
    {
        IsOrdered = true,
        Mark = MessageMark.Triangle with { IsHollow = true },
    };

    /// <summary>Tries a peer again whose connection has closed, and that the membership still lists.</summary>
    public static TimerType Reconnect { get; } = new(TimerType.FirstOfPayload, "reconnect");

    /// <summary>The messages of every broadcast.</summary>
    public static IReadOnlyList<MessageType> Messages { get; } = [Copy, Connect, Connected];

    /// <summary>The node has a new peer.</summary>
    public static ProtocolRule Linked { get; } =
        new(FirstRule + 3, "Broadcast.Linked", "{node} takes {subject} as a peer")
        {
            PastSentence = "{node} took {subject} as a peer at {time}",
        };

    /// <summary>The node has lost a peer.</summary>
    public static ProtocolRule Unlinked { get; } =
        new(FirstRule + 4, "Broadcast.Unlinked", "{node} loses its link to {subject}")
        {
            PastSentence = "{node} lost its link to {subject} at {time}",
        };

    /// <summary>The style of the link to a new peer.</summary>
    public LinkStyle NewLink => newLink;

    /// <summary>The node takes a message from a client.</summary>
    public ProtocolRule Published { get; } = new(FirstRule, "Broadcast.Published", "{node} publishes message {number}")
    {
        PastSentence = "{node} published message {number} at {time}",
        Code = onNew,
    };

    /// <summary>The node gets a new message.</summary>
    public ProtocolRule Delivered { get; } =
        new(FirstRule + 1, "Broadcast.Delivered", "{node} gets message {number} from {from}")
        {
            PastSentence = "{node} got message {number} from {from} at {time}",
            Code = onNew,
        };

    /// <summary>The node gets a message again.</summary>
    public ProtocolRule Duplicate { get; } =
        new(FirstRule + 2, "Broadcast.Duplicate", "{node} gets message {number} again, from {from}")
        {
            PastSentence = "{node} got message {number} again at {time}, from {from}",
            Code = onDuplicate,
        };

    /// <summary>The rules of every broadcast.</summary>
    public IReadOnlyList<ProtocolRule> Rules => [Published, Delivered, Duplicate, Linked, Unlinked];
}
