using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Aggregates;

namespace GossipLab.Simulation.Protocols.Averaging;

/// <summary>How two nodes move their estimates toward each other.</summary>
public enum AveragingRule
{
    /// <summary>A node sends half of its sum and its weight (Kempe, Dobra and Gehrke 2003).</summary>
    PushSum,

    /// <summary>The partner takes half of the difference, and returns what it took.</summary>
    PushPull,

    /// <summary>
    /// Both take the mean of the two values (Jelasity, Montresor and Babaoglu 2005). Exchanges that overlap change the
    /// sum, so the nodes agree on a wrong result.
    /// </summary>
    BothTakeMean,
}

/// <summary>Describes averaging and counting by gossip.</summary>
public static class AveragingProtocol
{
    private const string Kempe = "Kempe et al. 2003, Gossip-Based Computation of Aggregate Information";
    private const string Jelasity = "Jelasity et al. 2005, Gossip-Based Aggregation in Large Dynamic Networks";
    private const int FirstMessage = MessageType.FirstOfPayload;

    private static readonly string[] PushSumLines =
    [
        "every round:",
        "  send half of (sum, weight)",
        "    to a random peer",
        "on (s, w):",
        "  sum += s; weight += w",
        "estimate = sum / weight",
    ];

    private static readonly string[] PushPullLines =
    [
        "every round:",
        "  send my value to a random peer",
        "on value a:",
        "  d = (a - mine) / 2",
        "  mine += d; return d",
        "on d:",
        "  mine -= d",
    ];

    private static readonly string[] MeanLines =
    [
        "every round:",
        "  send my value to a random peer",
        "on a value:",
        "  if it is no answer: return mine",
        "  mine = (mine + theirs) / 2",
    ];

    private static readonly string[] EpochLines =
    [
        "after the last round of an epoch,",
        "or on a message of a later one:",
        "  start anew from my own value",
    ];

    /// <summary>Moves half of a node's sum and weight.</summary>
    public static MessageType Half { get; } =
        new(FirstMessage, "sum and weight") { IsPeriodic = true, Mark = MessageMark.Arrow };

    /// <summary>Shows the sender's value, and asks for an answer.</summary>
    public static MessageType Offer { get; } =
        new(FirstMessage + 1, "offer") { IsPeriodic = true, Mark = MessageMark.Diamond };

    /// <summary>Returns the difference, or shows the partner's value.</summary>
    public static MessageType Answer { get; } =
        new(FirstMessage + 2, "answer") { IsPeriodic = true, Mark = MessageMark.Diamond with { IsHollow = true } };

    /// <summary>Starts the next exchange.</summary>
    public static TimerType Round { get; } = new(TimerType.FirstOfPayload, "round");

    /// <summary>The node begins an epoch with its own value.</summary>
    public static ProtocolRule Begins { get; } = RuleOf(
        0, "Begins", "{node} begins epoch {number} with its own value", Jelasity, new(EpochLines, [2]));

    /// <summary>The node has started in a running epoch.</summary>
    public static ProtocolRule Waits { get; } = RuleOf(
        1, "Waits", "{node} is new, and keeps its value for the next epoch", Jelasity, null);

    /// <summary>A client has changed the node's value.</summary>
    public static ProtocolRule Changes { get; } = RuleOf(2, "Changes", "{node} changes its own value", "", null);

    /// <summary>The node sends half of what it holds.</summary>
    public static ProtocolRule Halves { get; } = RuleOf(
        3, "Halves", "{node} sends half of its sum and weight to {subject}", Kempe, new(PushSumLines, [1, 2]));

    /// <summary>The node adds the half of a peer.</summary>
    public static ProtocolRule Adds { get; } =
        RuleOf(4, "Adds", "{node} adds the half that {subject} has sent", Kempe, new(PushSumLines, [4, 5]));

    /// <summary>The node answers an offer.</summary>
    public static ProtocolRule Meets { get; } =
        RuleOf(5, "Meets", "{node} moves halfway to the value of {subject}", Jelasity, new(PushPullLines, [3, 4]));

    /// <summary>The node takes the answer to its offer.</summary>
    public static ProtocolRule Settles { get; } =
        RuleOf(6, "Settles", "{node} subtracts what {subject} has added", Jelasity, new(PushPullLines, [6]));

    /// <summary>The node takes the mean of two values.</summary>
    public static ProtocolRule TakesMean { get; } = RuleOf(
        7, "TakesMean", "{node} takes the mean of its value and that of {subject}", Jelasity, new(MeanLines, [4]));

    /// <summary>The rule of an exchange; default push-sum.</summary>
    public static RunSetting<GossipNodeOptions> Exchange { get; } = PayloadSetting.Of("averaging",
        ProtocolSetting.Choice("AveragingRule", (AveragingRule.PushSum, "push-sum"),
            (AveragingRule.PushPull, "push-pull"), (AveragingRule.BothTakeMean, "push-pull, both take the mean"))) with
    {
        Label = "Exchange",
        Help = "How two nodes move their estimates toward each other. If both take the mean, as in the textbook, "
            + "exchanges that overlap change the result.",
        Group = SettingGroup.Protocol,
    };

    /// <summary>What the nodes compute; default the average.</summary>
    public static RunSetting<GossipNodeOptions> Function { get; } = PayloadSetting.Of("aggregate",
        ProtocolSetting.Choice("Aggregate",
            (AggregateFunction.Average, "average"), (AggregateFunction.Count, "number of nodes"))) with
    {
        Label = "Result",
        Help = "The average of random values from 0 to 100, or the number of nodes: n0 starts with 1, all others "
            + "with 0, and the number is 1 / average.",
        Group = SettingGroup.Protocol,
    };

    /// <summary>The time between two exchanges of a node; 10 ms to 1 h, default 1 s.</summary>
    public static RunSetting<GossipNodeOptions> Interval { get; } = PayloadSetting.Of(
        "roundMs", ProtocolSetting.Time("AveragingInterval", usualMs: 1_000, minMs: 10, maxMs: 3_600_000)) with
    {
        Label = "Round",
        Help = "Time between two exchanges that a node starts, each with one random peer.",
    };

    /// <summary>The length of an epoch; 0 for one without end, at most 10,000; default 30.</summary>
    public static RunSetting<GossipNodeOptions> EpochRounds { get; } = PayloadSetting.Of(
        "epochRounds", ProtocolSetting.Count("AveragingEpochRounds", usual: 30, min: 0, max: 10_000)) with
    {
        Label = "Rounds of an epoch",
        Help = "Rounds after which the nodes start anew from their values; 0 for never. Only a new epoch forgets "
            + "killed nodes and counts new ones.",
    };

    /// <summary>Whether all nodes start their exchanges in the same instant; default off.</summary>
    public static RunSetting<GossipNodeOptions> LockStep { get; } =
        PayloadSetting.Of("lockStep", ProtocolSetting.Switch("AveragingLockStep", usual: false)) with
        {
            Label = "Rounds in lock step",
            Help = "Whether all nodes start their exchanges in the same instant, so that all of them overlap.",
            Group = SettingGroup.Advanced,
        };

    /// <summary>The entry of the catalog.</summary>
    public static PayloadDefinition Definition { get; } =
        new("average", "average or count", context => new AveragingNode(context))
        {
            Shape = PayloadShape.Aggregate,
            Function = options => (AggregateFunction)Function.Get(options),
            Interval = options => (TimeSpan)Interval.Get(options),
            MaxNodes = 10_000,
            Settings = [Exchange, Function, Interval, EpochRounds, LockStep],
            Messages = [Half, Offer, Answer],
            Timers = [Round],
            Rules = [Begins, Waits, Changes, Halves, Adds, Meets, Settles, TakesMean],
            Invariants = [new MassIsConserved()],
            Scenarios = AveragingScenarios.Create,
        };

    private static ProtocolRule RuleOf(int number, string name, string sentence, string source, Pseudocode? code) =>
        new(ProtocolRule.FirstOfPayload + number, $"Average.{name}", sentence)
        {
            Source = source,
            Code = code is null ? null : code with { Section = "averaging" },
        };
}
