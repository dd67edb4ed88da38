using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Links;

namespace GossipLab.Simulation.Protocols.Plumtree;

/// <summary>
/// Describes Plumtree: a flood that prunes itself to a tree, which the other links repair. Leitão, Pereira and
/// Rodrigues, "Epidemic Broadcast Trees" (2007).
/// </summary>
public static class PlumtreeProtocol
{
    private const string Paper = "Leitão et al. 2007, Epidemic Broadcast Trees";
    private const string Section = "plumtree";
    private const int FirstMessage = BroadcastBasics.FirstFreeMessage;
    private const int FirstRule = BroadcastBasics.FirstFreeRule;

    private static readonly string[] MessageLines =
    [
        "on a new message:",
        "  send it to the eager peers",
        "  send its id to the lazy peers",
        "  make the sender's link eager",
        "on a duplicate:",
        "  make that link lazy",
        "  send prune",
        "on prune:",
        "  make that link lazy",
    ];

    private static readonly string[] RepairLines =
    [
        "on id of an unknown message:",
        "  start a timer",
        "on timer, still no message:",
        "  make that link eager",
        "  ask for the message (graft)",
        "on graft:",
        "  make that link eager",
        "  send the message",
    ];

    /// <summary>A link of the tree, which carries whole messages.</summary>
    public static LinkStyle Eager { get; } = new(1, "eager link", "message");

    /// <summary>A spare link, which carries only ids.</summary>
    public static LinkStyle Lazy { get; } = new(2, "lazy link", "id only") { IsFaint = true };

    /// <summary>Tells a lazy peer the id of a new message.</summary>
    public static MessageType Announcement { get; } =
        new(FirstMessage, "id") { IsOrdered = true, Mark = MessageMark.Diamond with { IsHollow = true } };

    /// <summary>Asks for a message, and makes the link eager.</summary>
    public static MessageType Graft { get; } =
        new(FirstMessage + 1, "graft") { IsOrdered = true, Mark = MessageMark.Square with { Letter = "G" } };

    /// <summary>Answers a duplicate, and makes the link lazy.</summary>
    public static MessageType Prune { get; } = new(FirstMessage + 2, "prune")
    {
        IsOrdered = true,
        Mark = MessageMark.Square with { Letter = "P", IsHollow = true },
    };

    /// <summary>Ends the wait for the message whose number is the token.</summary>
    public static TimerType Missing { get; } = new(BroadcastBasics.FirstFreeTimer, "missing message");

    /// <summary>A duplicate has made a link lazy.</summary>
    public static ProtocolRule Prunes { get; } = RuleOf(0, "Prunes", "{node} makes its link to {subject} lazy",
        "{node} made its link to {subject} lazy at {time}, after a duplicate", new(MessageLines, [5, 6]));

    /// <summary>A prune has made a link lazy.</summary>
    public static ProtocolRule Pruned { get; } = RuleOf(1, "Pruned", "{node} now sends only ids to {subject}",
        "{node} got a prune from {subject} at {time}, and sent it only ids from then on", new(MessageLines, [8]));

    /// <summary>A first copy has made a link eager.</summary>
    public static ProtocolRule Follows { get; } = RuleOf(2, "Follows", "{node} makes its link to {subject} eager",
        "{node} made its link to {subject} eager at {time}, after a first copy", new(MessageLines, [3]));

    /// <summary>The node has heard of a message that it lacks.</summary>
    public static ProtocolRule Waits { get; } = RuleOf(3, "Waits", "{node} hears of message {number} from {from}",
        "{node} heard of message {number} from {from} at {time}, and waited for it", new(RepairLines, [1]));

    /// <summary>The message has not come in time.</summary>
    public static ProtocolRule Asks { get; } = RuleOf(4, "Asks", "{node} asks {from} for message {number}",
        "{node} asked {from} for message {number} at {time}", new(RepairLines, [3, 4]));

    /// <summary>The node's own graft has made a link eager.</summary>
    public static ProtocolRule Grafts { get; } = RuleOf(5, "Grafts", "{node} grafts its link to {subject}",
        "{node} grafted its link to {subject} at {time}", new(RepairLines, [3, 4]));

    /// <summary>The graft of a peer has made a link eager.</summary>
    public static ProtocolRule Grafted { get; } = RuleOf(6, "Grafted", "{node} sends whole messages to {subject} again",
        "{node} got a graft from {subject} at {time}, and sent it whole messages again", new(RepairLines, [6, 7]));

    /// <summary>The wait before the first graft; 1 ms to 60 s, default 500 ms. Further ones wait half of it.</summary>
    public static RunSetting<GossipNodeOptions> GraftTimeout { get; } = PayloadSetting.Of(
        "graftTimeoutMs", ProtocolSetting.Time("PlumtreeGraftTimeout", usualMs: 500, minMs: 1, maxMs: 60_000)) with
    {
        Label = "Graft timeout",
        Help = "Time from the first id of an unknown message until the node asks for it; after half of it again, it "
            + "asks the next peer. It must exceed the time that a message needs through the tree.",
        CommonValues = [80, 500],
    };

    /// <summary>Whether each author's messages have a tree of their own; default off.</summary>
    public static RunSetting<GossipNodeOptions> TreePerSender { get; } = PayloadSetting.Of(
        "treePerSender", ProtocolSetting.Switch("PlumtreeTreePerSender", usual: false)) with
    {
        Label = "A tree for each sender",
        Help = "Whether a node keeps eager and lazy links for each author of messages. If off, all share one tree.",
    };

    /// <summary>The rules that all broadcasts report.</summary>
    internal static BroadcastBasics Basics { get; } = new(
        Eager, new(MessageLines, [1, 2]) { Section = Section }, new(MessageLines, [5, 6]) { Section = Section });

    /// <summary>The entry of the catalog.</summary>
    public static PayloadDefinition Definition { get; } =
        new("plumtree", "tree (Plumtree)", context => new PlumtreeNode(context))
        {
            Shape = PayloadShape.Broadcast,
            MaxNodes = 10_000,
            Settings = [BroadcastSettings.MessageBytes, GraftTimeout, TreePerSender],
            Links = [Eager, Lazy],
            Messages = [.. BroadcastBasics.Messages, Announcement, Graft, Prune],
            Timers = [BroadcastBasics.Reconnect, Missing],
            Rules = [.. Basics.Rules, Prunes, Pruned, Follows, Waits, Asks, Grafts, Grafted],
            Remedies = [new(BroadcastProblem.Overlap, TreePerSender, true)],
            Scenarios = PlumtreeScenarios.Create,
        };

    private static ProtocolRule RuleOf(int number, string name, string present, string past, Pseudocode code) =>
        new(FirstRule + number, $"Plumtree.{name}", present)
        {
            PastSentence = past,
            Source = Paper,
            Code = code with { Section = Section },
        };
}
