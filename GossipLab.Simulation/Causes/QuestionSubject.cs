using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;

namespace GossipLab.Simulation.Causes;

/// <summary>Describes the state that a question is about.</summary>
internal static class QuestionSubject
{
    /// <summary>
    /// Returns the state at the current time of the cluster as text. Equal states give equal texts, so two runs can be
    /// compared.
    /// </summary>
    public static string Of(CauseQuestion question, SimulatedCluster cluster)
    {
        if (!question.Node.IsValid)
        {
            return ""; // Events and messages have no state at the time of the question.
        }

        if (question.Node.Index >= cluster.NodeCount)
        {
            return $"{question.Node} does not exist";
        }

        if (question.Item is { } item)
        {
            return cluster.Items is { } census && item >= 0 && item < census.Count
                ? ItemQuestions.DescribeState(question, census, item) : "";
        }

        if (question.IsAboutBroadcast)
        {
            return cluster.Broadcasts is { } messages ? BroadcastExplainer.DescribeState(question, messages) : "";
        }

        if (question.Kind == CauseQuestionKind.Estimate)
        {
            return cluster.Aggregate is { } aggregate ? EstimateExplainer.DescribeState(question.Node, aggregate) : "";
        }

        return question.Kind is CauseQuestionKind.Value or CauseQuestionKind.NotInformed
            ? OfValue(question.Node, cluster) : OfBelief(question, cluster);
    }

    /// <summary>Returns whether no value has reached a node of a protocol that has no initial value.</summary>
    internal static bool HoldsNothing(NodeId node, SimulatedCluster cluster) =>
        cluster.Scenario.Protocol is not null && !cluster.Node(node).Store.IsWritten;

    private static string OfBelief(CauseQuestion question, SimulatedCluster cluster)
    {
        var node = cluster.Node(question.Node);
        if (!cluster.Condition(question.Node).IsUp)
        {
            return $"{question.Node} is not running";
        }

        return node.Detector?.StateOf(question.Subject) is { } state
            ? $"{question.Node} lists {question.Subject} as {CausePhrases.State(state)}"
            : $"{question.Node} does not know {question.Subject}";
    }

    private static string OfValue(NodeId node, SimulatedCluster cluster)
    {
        return cluster.Node(node).Store.Current switch
        {
            _ when !cluster.Condition(node).IsUp => $"{node} is not running",
            _ when HoldsNothing(node, cluster) => $"{node} holds no value",
            var value => FormattableString.Invariant($"{node} holds {value.Value}, generation {value.Generation}"),
        };
    }
}
