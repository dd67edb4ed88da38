using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Protocols;
using static GossipLab.Labs.Expressions.FunctionTable;

namespace GossipLab.Labs.Expressions;

/// <summary>The functions that count the uses of protocol rules and return the time of the first use.</summary>
internal static class EventFunctions
{
    // No node reports this number, so the rules of other protocols count as never used.
    private const Rule OfOtherProtocol = (Rule)(ProtocolRule.MaxCount - 1);

    private static readonly Dictionary<string, Rule> Named = Enum.GetValues<Rule>().ToDictionary(RuleNames.Of);

    private static readonly FunctionParameter OneRule = OneOf("rule", Enum.GetValues<Rule>().Select(RuleNames.Of)
        .Union(ProtocolCatalog.Layers.SelectMany(protocol => protocol.Rules, (_, rule) => rule.Name)));

    private static readonly FunctionParameter OneInvariant = OneOf("invariant", CheckedCluster.Names());

    public static IReadOnlyList<ExpressionFunction> All { get; } =
    [
        new("count", [OneRule], ExpressionType.Number, "Number of uses of a rule of docs/reference/PROTOCOL.md.",
            (run, given) => new ExpressionValue(run.Statistics.Of(RuleOf(run, given[0])).Count)),
        new("count_at", [OneRule, OneNode], ExpressionType.Number, "Number of times that a node used a rule.",
            (run, given) =>
                new ExpressionValue(run.Statistics.At(RuleOf(run, given[0]), NodeOf(run, given[1])).Count)),
        new("count_about", [OneRule, OneNode], ExpressionType.Number,
            "Number of uses of a rule with a node as its subject.",
            (run, given) =>
                new ExpressionValue(run.Statistics.About(RuleOf(run, given[0]), NodeOf(run, given[1])).Count)),
        new("first", [OneRule], ExpressionType.Number, "Seconds from the start until a rule was first used.",
            (run, given) => First(run.Statistics.Of(RuleOf(run, given[0])), given[0])),
        new("first_at", [OneRule, OneNode], ExpressionType.Number,
            "Seconds from the start until a node first used a rule.",
            (run, given) => First(run.Statistics.At(RuleOf(run, given[0]), NodeOf(run, given[1])), given[0])),
        new("first_about", [OneRule, OneNode], ExpressionType.Number,
            "Seconds from the start until the first use of a rule with a node as its subject.",
            (run, given) => First(run.Statistics.About(RuleOf(run, given[0]), NodeOf(run, given[1])), given[0])),
        new("holds", [OneInvariant], ExpressionType.Truth, "Whether an invariant has not been violated so far.",
            (run, given) => ExpressionValue.Of(run.ViolatedAt(given[0].Text ?? "") is null)),
        new("broken_at", [OneInvariant], ExpressionType.Number,
            "Seconds from the start until an invariant was violated.",
            (run, given) => run.ViolatedAt(given[0].Text ?? "") is { } at ? new ExpressionValue(at.Seconds)
                : throw new ExpressionException($"{given[0].Text} has not been violated")),
    ];

    private static Rule RuleOf(RunObservations run, ExpressionValue name) =>
        Named.TryGetValue(name.Text ?? "", out var rule) ? rule
            : run.Cluster.Protocols.Rules.FirstOrDefault(own => own.Name == name.Text)?.Id ?? OfOtherProtocol;

    private static NodeId NodeOf(RunObservations run, ExpressionValue node) =>
        run.Cluster.NodeCount <= RunStatistics.MaxNodesWithDetails ? run.Node(node)
            : throw new ExpressionException(
                $"events per node are counted only in clusters of up to {RunStatistics.MaxNodesWithDetails} nodes");

    private static ExpressionValue First(RunStatistics.Tally tally, ExpressionValue rule) =>
        tally.Count > 0 ? new ExpressionValue(tally.First.Seconds)
            : throw new ExpressionException($"{rule.Text} has not been used yet");
}
