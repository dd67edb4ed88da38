using GossipLab.Core.Protocol;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Simulation.Causes;

/// <summary>Explains an estimate by the balance of the sum, because every message of the epoch is a cause.</summary>
internal static class EstimateExplainer
{
    private const int MaxKills = 8;

    /// <summary>Returns the state that a question is about; see <see cref="QuestionSubject.Of"/>.</summary>
    public static string DescribeState(NodeId node, AggregateCensus census) => census.IsClose(census.StateOf(node))
        ? $"the estimate of {node} is within 1 % of the truth" : $"{node} has no estimate within 1 % of the truth";

    /// <summary>Returns why a node has its estimate.</summary>
    public static CauseGraph Explain(Inquiry inquiry, CauseGraphBuilder graph, AggregateCensus census)
    {
        var node = inquiry.Question.Node;
        var root = graph.Add(null, new CauseNode
        {
            Form = CauseForm.Effect, Key = "estimate", Text = TextOf(node, census), At = inquiry.At, Node = node,
        }, null);
        var summary = DescribeBalance(census, inquiry.Cluster.Balance().GetValueOrDefault()).ToList();
        graph.AddLeaf(root, CauseForm.Start,
            Invariant($"epoch {census.Epoch} began at {CausePhrases.Time(census.EpochBeganAt)}"));
        var kills = graph.MachineFaultHistory.Periods
            .Where(period => period.Kind == MachineFaultKind.Down && period.Until > census.EpochBeganAt).ToList();
        foreach (var kill in kills.Take(MaxKills))
        {
            graph.AddCommand(root, kill.Command);
        }

        if (kills.Exists(kill => kill.From < census.EpochBeganAt))
        {
            summary.Add("what is sent to a node that is down is lost");
        }

        if (kills.Exists(kill => kill.From >= census.EpochBeganAt))
        {
            summary.Add("a killed node takes along what it holds, and what it has passed on stays in the result");
        }

        var partitions = FindStandingPartitions(inquiry);
        foreach (var partition in partitions)
        {
            graph.AddCommand(root, partition);
        }

        if (partitions.Count > 0)
        {
            summary.Insert(0, "a partition separates the nodes, and what is sent across it is lost");
        }

        if (census.StateOf(node)?.Epoch < census.Epoch)
        {
            summary.Insert(0, Invariant($"{node} has not yet entered epoch {census.Epoch}, which the figures are of"));
        }

        var faults = kills.Take(MaxKills).Select(kill => kill.Command).Concat(partitions);
        return graph.Graph() with
        {
            Summary = summary,
            Trials = [.. faults.Select(RunChange.Without)],
            Related = [],
        };
    }

    private static List<TraceEntry> FindStandingPartitions(Inquiry inquiry) =>
    [
        .. inquiry.Cluster.Network.Partitions
            .Select(standing => inquiry.Record.Commands.LastOrDefault(
                entry => entry.Command is CreatePartition made && made.Name == standing.Name))
            .OfType<TraceEntry>(),
    ];

    private static string TextOf(NodeId node, AggregateCensus census) => census.EstimateOf(node) switch
    {
        _ when census.StateOf(node) is null => $"{node} is not running",
        { } estimate => Invariant($"{node} estimates {estimate:0.##}, and the truth is {census.Truth:0.##}"),
        _ => $"{node} has no estimate: no share of the sum has reached it in its epoch",
    };

    private static IEnumerable<string> DescribeBalance(AggregateCensus census, MassBalance balance)
    {
        yield return Invariant($"the nodes have put a sum of {balance.Start.SumValue:G4} into this epoch");
        yield return Invariant($"they hold {balance.Held.SumValue:G4}, {balance.InFlight.SumValue:G3} is in flight, ")
            + Invariant($"and {balance.Lost.SumValue:G3} is lost");
        if (balance.Duplicated != default)
        {
            yield return Invariant($"duplicated messages have added {balance.Duplicated.SumValue:G3}");
        }

        if (balance.Unexplained.SumValue is var rest and not 0)
        {
            yield return Invariant($"the rule of the exchange has {(rest < 0 ? "destroyed" : "created")} ")
                + Invariant($"{Math.Abs(rest):G3}: it does not keep the sum if exchanges overlap or break off");
        }

        if (census.Accuracy is { Spread: > AggregateCensus.Tolerance })
        {
            yield return Invariant($"the nodes do not agree: their estimates are {census.Estimates.Min():0.##} ")
                + Invariant($"to {census.Estimates.Max():0.##}");
        }
    }
}
