using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Links;

namespace GossipLab.Simulation.Protocols.Gossipsub;

/// <summary>
/// Describes the mesh of gossipsub 1.0 for one topic, with the backoff of 1.1 and IDONTWANT of 1.2. It has no scores.
/// </summary>
public static class MeshProtocol
{
    private const string Specification = "libp2p, gossipsub specification 1.0 to 1.2";
    private const string Section = "mesh";
    private const int FirstMessage = BroadcastBasics.FirstFreeMessage;
    private const int FirstRule = BroadcastBasics.FirstFreeRule;

    private static readonly string[] MessageLines =
    [
        "on a message:",
        "  if its id is new:",
        "    send it to the rest of the mesh",
        "  else:",
        "    drop it",
        "on IHAVE with unknown ids:",
        "  ask for them (IWANT)",
    ];

    private static readonly string[] MeshLines =
    [
        "at the start and each heartbeat:",
        "  mesh too small: graft peers",
        "  mesh too large: prune peers",
        "  send recent ids to some others",
        "on graft:",
        "  add the sender to the mesh",
        "on prune:",
        "  remove the sender from the mesh",
    ];

    /// <summary>A link that carries whole messages.</summary>
    public static LinkStyle MeshLink { get; } = new(1, "mesh link", "message");

    /// <summary>A link outside the mesh, which carries ids now and then.</summary>
    public static LinkStyle GossipLink { get; } = new(2, "other link", "ids only") { IsFaint = true };

    /// <summary>Tells a peer that it is in the sender's mesh.</summary>
    public static MessageType Graft { get; } = MessageOf(0, "graft", MessageMark.Square with { Letter = "G" });

    /// <summary>Tells a peer that it is not in the sender's mesh.</summary>
    public static MessageType Prune { get; } =
        MessageOf(1, "prune", MessageMark.Square with { Letter = "P", IsHollow = true });

    /// <summary>Names recent messages to a peer outside the mesh.</summary>
    public static MessageType IHave { get; } = MessageOf(2, "IHAVE", MessageMark.Diamond with { IsHollow = true });

    /// <summary>Asks for messages that a peer has named.</summary>
    public static MessageType IWant { get; } = MessageOf(3, "IWANT", MessageMark.Diamond);

    /// <summary>Tells the mesh that the sender needs no copy of a message.</summary>
    public static MessageType IDontWant { get; } =
        MessageOf(4, "IDONTWANT", MessageMark.Minus with { IsHollow = true });

    /// <summary>Tells the peers that a first node has subscribed, so that they may graft it.</summary>
    public static MessageType Subscribe { get; } = MessageOf(5, "subscribe", MessageMark.Plus);

    /// <summary>Makes a first node subscribe, at a random time of the first heartbeat interval.</summary>
    public static TimerType Subscription { get; } = new(BroadcastBasics.FirstFreeTimer + 1, "subscription");

    /// <summary>Maintains the mesh, and sends ids.</summary>
    public static TimerType Heartbeat { get; } = new(BroadcastBasics.FirstFreeTimer, "heartbeat");

    /// <summary>The mesh was too small.</summary>
    public static ProtocolRule Grafts { get; } = RuleOf(0, "Grafts", "{node} adds {subject} to its mesh",
        "{node} added {subject} to its mesh at {time}, which was too small", new(MeshLines, [1]));

    /// <summary>A peer has sent a graft.</summary>
    public static ProtocolRule Grafted { get; } = RuleOf(1, "Grafted", "{node} accepts {subject} into its mesh",
        "{node} accepted {subject} into its mesh at {time}", new(MeshLines, [5]));

    /// <summary>The mesh was too large.</summary>
    public static ProtocolRule Prunes { get; } = RuleOf(2, "Prunes", "{node} removes {subject} from its mesh",
        "{node} removed {subject} from its mesh at {time}, which was too large", new(MeshLines, [2]));

    /// <summary>A peer has sent a prune.</summary>
    public static ProtocolRule Pruned { get; } = RuleOf(3, "Pruned", "{node} leaves the mesh of {subject}",
        "{node} got a prune from {subject} at {time}, and removed it from its mesh", new(MeshLines, [7]));

    /// <summary>A peer has named a message that the node lacks.</summary>
    public static ProtocolRule Asks { get; } = RuleOf(4, "Asks", "{node} asks {from} for message {number}",
        "{node} heard of message {number} from {from} at {time}, and asked for it", new(MessageLines, [6]));

    /// <summary>The size that a node gives its mesh when it grafts or prunes; 1 to 32, default 6 (D).</summary>
    public static RunSetting<GossipNodeOptions> Degree { get; } =
        PayloadSetting.Of("meshDegree", ProtocolSetting.Count("MeshDegree", usual: 6, min: 1, max: 32)) with
        {
            Label = "Mesh degree",
            Help = "Size that a node gives its mesh when that has less than two thirds of it, or more than twice it. "
                + "Meshes are larger on average, because nodes also accept the grafts of others.",
        };

    /// <summary>The time between two heartbeats; 10 ms to 20 s, default 1 s.</summary>
    public static RunSetting<GossipNodeOptions> HeartbeatInterval { get; } = PayloadSetting.Of(
        "heartbeatMs", ProtocolSetting.Time("MeshHeartbeat", usualMs: 1_000, minMs: 10, maxMs: 20_000)) with
    {
        Label = "Heartbeat interval",
        Help = "Time between two checks of the mesh. Each also sends recent ids to peers outside the mesh.",
    };

    /// <summary>Whether an author sends to all its peers; default off, but on in libp2p's libraries.</summary>
    public static RunSetting<GossipNodeOptions> FloodPublish { get; } =
        PayloadSetting.Of("floodPublish", ProtocolSetting.Switch("MeshFloodPublish", usual: false)) with
        {
            Label = "Flood publishing",
            Help = "Whether the author of a message sends it to all its peers, and not only to its mesh.",
        };

    /// <summary>Whether nodes send <see cref="IDontWant"/> for messages of 512 B or more; default off.</summary>
    public static RunSetting<GossipNodeOptions> SendsDontWant { get; } =
        PayloadSetting.Of("idontwant", ProtocolSetting.Switch("MeshDontWant", usual: false)) with
        {
            Label = "IDONTWANT",
            Help = "Whether a node that gets a message of 512 B or more tells its mesh at once not to send it.",
        };

    /// <summary>The rules that all broadcasts report.</summary>
    internal static BroadcastBasics Basics { get; } = new(
        GossipLink, new(MessageLines, [1, 2]) { Section = Section }, new(MessageLines, [3, 4]) { Section = Section });

    /// <summary>The entry of the catalog.</summary>
    public static PayloadDefinition Definition { get; } =
        new("mesh", "mesh (gossipsub)", context => new MeshNode(context))
        {
            Shape = PayloadShape.Broadcast,
            MaxNodes = 10_000,
            Settings = [BroadcastSettings.MessageBytes, Degree, HeartbeatInterval, FloodPublish, SendsDontWant],
            Links = [MeshLink, GossipLink],
            Messages = [.. BroadcastBasics.Messages, Graft, Prune, IHave, IWant, IDontWant, Subscribe],
            Timers = [BroadcastBasics.Reconnect, Heartbeat, Subscription],
            Rules = [.. Basics.Rules, Grafts, Grafted, Prunes, Pruned, Asks],
            Remedies =
            [
                new(BroadcastProblem.UplinkQueue, FloodPublish, false),
                new(BroadcastProblem.UplinkQueue, SendsDontWant, true),
            ],
            Scenarios = MeshScenarios.Create,
        };

    private static MessageType MessageOf(int number, string name, MessageMark mark) =>
        new(FirstMessage + number, name) { IsOrdered = true, Mark = mark };

    private static ProtocolRule RuleOf(int number, string name, string present, string past, Pseudocode code) =>
        new(FirstRule + number, $"Mesh.{name}", present)
        {
            PastSentence = past,
            Source = Specification,
            Code = code with { Section = Section },
        };
}
