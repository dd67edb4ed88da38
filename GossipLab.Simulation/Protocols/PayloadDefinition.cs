using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Links;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Protocols;

/// <summary>What a payload does for its clients. It decides which census counts and which picture is drawn.</summary>
public enum PayloadShape
{
    /// <summary>It keeps many keys equal. Its nodes are <see cref="IPayloadNode"/>s.</summary>
    Keys,

    /// <summary>It brings each message to all nodes. Its nodes are <see cref="Broadcasts.BroadcastNode"/>s.</summary>
    Broadcast,

    /// <summary>It computes one number from all nodes. Its nodes are <see cref="IAggregateNode"/>s.</summary>
    Aggregate,
}

/// <summary>
/// All that the simulator and the screens know about a payload: a protocol that spreads items over any membership.
/// Inputs reach it by their numbers, which begin at <see cref="MessageType.FirstOfPayload"/>,
/// <see cref="TimerType.FirstOfPayload"/> and <see cref="ProtocolRule.FirstOfPayload"/>.
/// </summary>
/// <param name="name">The name in files and links: lowercase words with dashes.</param>
/// <param name="label">The name in forms.</param>
/// <param name="create">Creates a node that has not started.</param>
public sealed class PayloadDefinition(string name, string label, Func<PayloadContext, INode> create)
    : PayloadKind(name, label)
{
    /// <summary>Maximum of the number of nodes times the number of items.</summary>
    public const int MaxCopies = 1_000_000;

    /// <summary>What the payload does for its clients. Default: it keeps keys.</summary>
    public PayloadShape Shape { get; init; }

    /// <summary>Returns the number of keys that can be written; 1 (default) to 65,536.</summary>
    public Func<GossipNodeOptions, int> ItemCount { get; init; } = _ => 1;

    /// <summary>Returns what an aggregate computes. Default the average.</summary>
    public Func<GossipNodeOptions, AggregateFunction> Function { get; init; } = _ => AggregateFunction.Average;

    /// <summary>The styles of the links that its nodes report, the strongest first. Default none.</summary>
    public IReadOnlyList<LinkStyle> Links { get; init; } = [];

    /// <summary>Returns the time between two rounds of a node, in which metrics count. Default 1 s.</summary>
    public Func<GossipNodeOptions, TimeSpan> Interval { get; init; } = _ => TimeSpan.FromSeconds(1);

    /// <summary>Creates what the first nodes hold at time zero. Default: nothing.</summary>
    public Func<Scenario, IInitialItems?> Initial { get; init; } = _ => null;

    /// <summary>Maximum number of nodes of a run. Default 1,000.</summary>
    public int MaxNodes { get; init; } = 1_000;

    /// <summary>The payload's own settings; see <see cref="PayloadSetting"/>. Default none.</summary>
    public IReadOnlyList<RunSetting<GossipNodeOptions>> Settings { get; init; } = [];

    /// <summary>The payload's messages. With keys, their bodies are <see cref="ItemMessage"/>s. Default none.</summary>
    public IReadOnlyList<MessageType> Messages { get; init; } = [];

    /// <summary>The payload's timers. Default none.</summary>
    public IReadOnlyList<TimerType> Timers { get; init; } = [];

    /// <summary>The payload's rules. Default none.</summary>
    public IReadOnlyList<ProtocolRule> Rules { get; init; } = [];

    /// <summary>Returns what "Why?" says about a problem, and the settings that it tries. Default nothing.</summary>
    public Func<ItemProblem, GossipNodeOptions, ProblemNote> Note { get; init; } = (_, _) => new("");

    /// <summary>The settings that "Why?" tries for a late message of a broadcast. Default none.</summary>
    public IReadOnlyList<BroadcastRemedy> Remedies { get; init; } = [];

    /// <summary>What must hold in every run, whatever its faults. Each run checks copies. Default none.</summary>
    public IReadOnlyList<ICheck> Invariants { get; init; } = [];

    /// <summary>
    /// Describes an exchange for the stage, also one without messages. Default null: no exchange is shown large.
    /// </summary>
    public Func<GossipNodeOptions, ExchangeCourse, ExchangeSketch>? Sketch { get; init; }

    /// <summary>Creates the built-in scenarios that show the payload. Default none.</summary>
    public Func<IReadOnlyList<LibraryScenario>> Scenarios { get; init; } = () => [];

    /// <summary>Creates the payload's part of a node.</summary>
    /// <param name="context">What the node is given.</param>
    public INode CreateNode(PayloadContext context) => create(context);

    /// <summary>Returns the maximum number of nodes, which falls with the number of items.</summary>
    /// <param name="options">The settings of the run.</param>
    public int MaxNodesWith(GossipNodeOptions options) =>
        Math.Min(MaxNodes, MaxCopies / Math.Clamp(ItemCount(options), 1, ItemNames.MaxCount));
}
