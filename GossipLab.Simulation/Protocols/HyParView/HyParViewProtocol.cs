using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Links;

namespace GossipLab.Simulation.Protocols.HyParView;

/// <summary>
/// Describes HyParView: a few connections that both ends keep, and a larger list of spare nodes. Leitão, Pereira and
/// Rodrigues, "HyParView: a membership protocol for reliable gossip-based broadcast" (2007).
/// </summary>
public static class HyParViewProtocol
{
    private const string Paper = "Leitão et al. 2007, HyParView";

    private static readonly string[] JoinLines =
    [
        "on join:",
        "  add the newcomer",
        "  start a walk at each other peer",
        "at the end of a walk:",
        "  add the newcomer",
        "on accept:",
        "  add the sender",
        "to add one when the view is full:",
        "  disconnect a random peer",
    ];

    private static readonly string[] RepairLines =
    [
        "when a connection closes:",
        "  drop that peer",
        "on disconnect:",
        "  keep that peer as a spare",
        "then, while there is room:",
        "  ask the next spare node",
        "when asked, with room or urgently:",
        "  add the asker",
    ];

    /// <summary>A link of the active view.</summary>
    public static LinkStyle Active { get; } = new(1, "active link", "open connection");

    /// <summary>Asks a contact to add the sender.</summary>
    public static MessageType Join { get; } = MessageOf(0, "join", MessageMark.Triangle);

    /// <summary>Takes a newcomer on a random walk.</summary>
    public static MessageType ForwardJoin { get; } =
        MessageOf(1, "forward join", MessageMark.Triangle, isHollow: true);

    /// <summary>Asks a spare node for a link. The sequence number is 1 if the sender has none.</summary>
    public static MessageType Neighbor { get; } = MessageOf(2, "neighbor request", MessageMark.Plus);

    /// <summary>Says that the sender has added the receiver.</summary>
    public static MessageType Accept { get; } = MessageOf(3, "accept", MessageMark.Plus, isHollow: true);

    /// <summary>Says that the sender has no room.</summary>
    public static MessageType Refusal { get; } = MessageOf(4, "refusal", MessageMark.Minus, isHollow: true);

    /// <summary>Says that the sender has removed the receiver.</summary>
    public static MessageType Disconnect { get; } = MessageOf(5, "disconnect", MessageMark.Minus);

    /// <summary>Takes some nodes on a random walk.</summary>
    public static MessageType Shuffle { get; } =
        new(6, "shuffle") { IsOrdered = true, IsPeriodic = true, Mark = MessageMark.Bowtie };

    /// <summary>Returns as many spare nodes from the end of the walk.</summary>
    public static MessageType ShuffleReply { get; } = new(7, "shuffle reply")
    {
        IsOrdered = true,
        IsPeriodic = true,
        Mark = MessageMark.Bowtie with { IsHollow = true },
    };

    /// <summary>Starts a shuffle, and fills free places.</summary>
    public static TimerType ShuffleTick { get; } = new(0, "shuffle interval");

    /// <summary>Joins for the first time, or tries again to get a first link.</summary>
    public static TimerType JoinTick { get; } = new(1, "join");

    /// <summary>A contact adds a newcomer.</summary>
    public static ProtocolRule Welcomes { get; } = RuleOf(0, "Welcomes", "{node} links to the newcomer {subject}",
        "{node} linked to the newcomer {subject} at {time}", new(JoinLines, [1, 2]));

    /// <summary>The end of a walk adds a newcomer.</summary>
    public static ProtocolRule WalkEnds { get; } = RuleOf(1, "WalkEnds", "{node} ends a walk and links to {subject}",
        "{node} linked to the newcomer {subject} at {time}, at the end of a walk", new(JoinLines, [4]));

    /// <summary>A node adds one that has added it.</summary>
    public static ProtocolRule Accepted { get; } = RuleOf(2, "Accepted", "{node} links to {subject}, which accepts it",
        "{node} linked to {subject} at {time}, which had accepted it", new(JoinLines, [6]));

    /// <summary>A full node makes room.</summary>
    public static ProtocolRule Evicts { get; } = RuleOf(3, "Evicts", "{node} drops {subject} to make room for {from}",
        "{node} dropped {subject} at {time} to make room for {from}", new(JoinLines, [8]));

    /// <summary>A node removes one that has removed it.</summary>
    public static ProtocolRule Disconnected { get; } = RuleOf(4, "Disconnected", "{node} is dropped by {subject}",
        "{node} learned at {time} that {subject} had dropped it", new(RepairLines, [3, 5]));

    /// <summary>The connection to a peer has closed.</summary>
    public static ProtocolRule Lost { get; } = RuleOf(5, "Lost", "{node} drops {subject}: the connection has closed",
        "{node} dropped {subject} at {time}: the connection had closed", new(RepairLines, [1, 5]));

    /// <summary>A node adds one that has asked for a link.</summary>
    public static ProtocolRule Grants { get; } = RuleOf(6, "Grants", "{node} gives {subject} the link that it asks for",
        "{node} gave {subject} the link that it asked for at {time}", new(RepairLines, [7]));

    /// <summary>The size of the active view; 2 to 32, default 5.</summary>
    public static RunSetting<GossipNodeOptions> ActiveSize { get; } =
        ProtocolSetting.Count("ActiveView", usual: 5, min: 2, max: 32) with
        {
            Label = "Active view",
            Group = SettingGroup.Protocol,
            Help = "Maximum number of peers to which a node keeps a connection.",
        };

    /// <summary>The size of the passive view; 1 to 200, default 30.</summary>
    public static RunSetting<GossipNodeOptions> PassiveSize { get; } =
        ProtocolSetting.Count("PassiveView", usual: 30, min: 1, max: 200) with
        {
            Label = "Passive view",
            Group = SettingGroup.Protocol,
            Help = "Maximum number of spare nodes that a node knows, from which it replaces a lost peer.",
        };

    /// <summary>The time between two shuffles; 100 ms to 1 h, default 10 s.</summary>
    public static RunSetting<GossipNodeOptions> ShuffleInterval { get; } =
        ProtocolSetting.Time("ShuffleInterval", usualMs: 10_000, minMs: 100, maxMs: 3_600_000) with
        {
            Label = "Shuffle interval",
            Group = SettingGroup.Protocol,
            Help = "Time between two exchanges of spare nodes that a node starts. iroh-gossip: 60 s.",
        };

    /// <summary>The time in which the first nodes join; 0 to 1 h, default 1 s.</summary>
    public static RunSetting<GossipNodeOptions> JoinPeriod { get; } =
        ProtocolSetting.Time("JoinPeriod", usualMs: 1_000, minMs: 0, maxMs: 3_600_000) with
        {
            Label = "Join period",
            Group = SettingGroup.Advanced,
            Help = "Time in which the first nodes join, one after the other, each through a random earlier one. "
                + "No effect if the scenario has contacts or an overlay.",
        };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } =
        new("hyparview", "HyParView", context => new HyParViewNode(context))
        {
            DetectsFailures = false,
            MaxNodes = 10_000,
            Settings = [ActiveSize, PassiveSize, ShuffleInterval, JoinPeriod],
            Links = [Active],
            Messages = [Join, ForwardJoin, Neighbor, Accept, Refusal, Disconnect, Shuffle, ShuffleReply],
            Timers = [ShuffleTick, JoinTick],
            Rules = [Welcomes, WalkEnds, Accepted, Evicts, Disconnected, Lost, Grants],
            Scenarios = HyParViewScenarios.Create,
        };

    private static MessageType MessageOf(int number, string name, MessageMark mark, bool isHollow = false) =>
        new(number, name) { IsOrdered = true, Mark = mark with { IsHollow = isHollow } };

    private static ProtocolRule RuleOf(int number, string name, string present, string past, Pseudocode code) =>
        new(number, $"HyParView.{name}", present)
        {
            PastSentence = past,
            Source = Paper,
            Code = code with { Section = "hyparview" },
        };
}

/// <summary>Nodes on a random walk over the active views.</summary>
/// <param name="Nodes">The newcomer; or the node that shuffles, and then those that it offers.</param>
/// <param name="StepsLeft">The number of further links that the walk may pass.</param>
internal sealed record WalkingEntries(IReadOnlyList<NodeId> Nodes, int StepsLeft) : ViewEntries(Nodes)
{
    public NodeId Origin => Nodes[0];

    public override int Bytes => base.Bytes + 1;

    public override string Text => FormattableString.Invariant($"{base.Text}, {StepsLeft} steps left");
}
