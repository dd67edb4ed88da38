using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Links;

namespace GossipLab.Simulation.Protocols.Cyclon;

/// <summary>
/// Describes Cyclon: nodes swap entries of their views, which so stay random samples. Voulgaris, Gavidia and van
/// Steen, "CYCLON: Inexpensive Membership Management for Unstructured P2P Overlays" (2005).
/// </summary>
public static class CyclonProtocol
{
    private const string Paper = "Voulgaris et al. 2005, CYCLON";

    private static readonly string[] Lines =
    [
        "at the start: list the given nodes",
        "every round:",
        "  remove the oldest entry",
        "  send it some entries and my own",
        "on entries:",
        "  answer with some of mine",
        "  put theirs into empty places,",
        "    then in place of those I sent",
    ];

    /// <summary>An entry of a view.</summary>
    public static LinkStyle Entry { get; } = new(1, "entry", "a node lists another") { IsDirected = true };

    /// <summary>Offers entries, the sender's own among them.</summary>
    public static MessageType Shuffle { get; } =
        new(0, "shuffle") { IsPeriodic = true, Mark = MessageMark.Bowtie };

    /// <summary>Returns entries for those of a shuffle.</summary>
    public static MessageType ShuffleReply { get; } =
        new(1, "shuffle reply") { IsPeriodic = true, Mark = MessageMark.Bowtie with { IsHollow = true } };

    /// <summary>Starts the next shuffle.</summary>
    public static TimerType Round { get; } = new(0, "round");

    /// <summary>The node lists a node that it was given at its start.</summary>
    public static ProtocolRule Begins { get; } = RuleOf(0, "Begins", "{node} begins with {subject} in its view",
        "{node} began with {subject} in its view at {time}", new(Lines, [0]));

    /// <summary>The node removes its oldest entry.</summary>
    public static ProtocolRule Picks { get; } = RuleOf(1, "Picks", "{node} removes its oldest entry, {subject}",
        "{node} removed its oldest entry, {subject}, at {time} and sent it a shuffle", new(Lines, [2, 3]));

    /// <summary>The node takes an entry from a peer.</summary>
    public static ProtocolRule Takes { get; } = RuleOf(2, "Takes", "{node} takes {subject} into its view from {from}",
        "{node} took {subject} into its view from {from} at {time}", new(Lines, [6]));

    /// <summary>The node removes an entry that it has sent.</summary>
    public static ProtocolRule Gives { get; } = RuleOf(3, "Gives", "{node} gives its entry {subject} to {from}",
        "{node} gave its entry {subject} to {from} at {time}", new(Lines, [7]));

    /// <summary>The size of a view; 1 to 100, default 20.</summary>
    public static RunSetting<GossipNodeOptions> ViewSize { get; } =
        ProtocolSetting.Count("CyclonView", usual: 20, min: 1, max: 100) with
        {
            Label = "View size",
            Group = SettingGroup.Protocol,
            Help = "Maximum number of nodes that a node lists.",
        };

    /// <summary>The number of entries in a message; 1 to 100, default 8.</summary>
    public static RunSetting<GossipNodeOptions> ShuffleSize { get; } =
        ProtocolSetting.Count("CyclonShuffle", usual: 8, min: 1, max: 100) with
        {
            Label = "Shuffle size",
            Group = SettingGroup.Protocol,
            Help = "Maximum number of entries that a node sends in a shuffle or its answer.",
        };

    /// <summary>The time between two shuffles of a node; 10 ms to 1 h, default 1 s.</summary>
    public static RunSetting<GossipNodeOptions> Interval { get; } =
        ProtocolSetting.Time("CyclonInterval", usualMs: 1_000, minMs: 10, maxMs: 3_600_000) with
        {
            Label = "Shuffle interval",
            Group = SettingGroup.Protocol,
            Help = "Time between two shuffles that a node starts.",
        };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } = new("cyclon", "Cyclon", context => new CyclonNode(context))
    {
        DetectsFailures = false,
        MaxNodes = 10_000,
        Settings = [ViewSize, ShuffleSize, Interval],
        Links = [Entry],
        Messages = [Shuffle, ShuffleReply],
        Timers = [Round],
        Rules = [Begins, Picks, Takes, Gives],
        Scenarios = CyclonScenarios.Create,
    };

    private static ProtocolRule RuleOf(int number, string name, string present, string past, Pseudocode code) =>
        new(number, $"Cyclon.{name}", present)
        {
            PastSentence = past,
            Source = Paper,
            Code = code with { Section = "cyclon" },
        };
}

/// <summary>Entries of a view, with their ages.</summary>
/// <param name="Nodes">The nodes.</param>
/// <param name="Ages">For each node, the number of rounds since it created the entry.</param>
internal sealed record AgedEntries(IReadOnlyList<NodeId> Nodes, IReadOnlyList<int> Ages) : ViewEntries(Nodes)
{
    public override int Bytes => base.Bytes + 2 * Ages.Count;
}
