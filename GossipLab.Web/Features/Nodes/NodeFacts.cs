using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Causes;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Nodes;

/// <summary>
/// The facts about the selected node: its complete state in a simulation, otherwise what it reported. What it did not
/// report is shown as unknown.
/// </summary>
internal static class NodeFacts
{
    // Of a node with more neighbors, only their number is shown.
    private const int MaxNeighbors = 16;

    /// <summary>Returns names and texts in display order.</summary>
    public static IEnumerable<(string Name, string Text)> Of(ClusterView view) => view switch
    {
        { Selected: null } => [],
        { Membership: Simulation.UserNodes.UserNodeProtocol, SelectedState: { } state } =>
            state.Facts.Select(fact => (fact.Name, fact.Text)),
        { Selected: { } node, SelectedState: { } state } =>
            state.Facts.Select(fact => (fact.Name, fact.Text)).Concat(OfState(node, state, view)),
        { Selected: { } node } => OfReports(node, view),
    };

    /// <summary>Returns what a node has of a broadcast or an aggregate, and the question about it; else null.</summary>
    public static (string Text, CauseQuestion Question)? StateOfPayload(ClusterNode node) => node switch
    {
        { Receipt: { Message: > 0 } receipt } => (BroadcastText.Of(receipt), new CauseQuestion(
            receipt.Receipt is null ? CauseQuestionKind.MissingMessage : CauseQuestionKind.Delivery,
            node.Id, NodeId.None, receipt.Message)),
        { Estimate: { } estimate } => (FigureText.Of(estimate), CauseQuestion.OfEstimate(node.Id)),
        _ => null,
    };

    private static IEnumerable<(string Name, string Text)> OfState(ClusterNode node, NodeView state, ClusterView view)
    {
        var ofPayload = node switch
        {
            { StaleKeys: { } stale } => OfKeys(node, stale),
            { Value: not null } when view is { Broadcast: null, Estimates: null } => OfValue(node, state),
            _ => [],
        };
        foreach (var fact in ofPayload)
        {
            yield return fact;
        }

        if (state.Neighbors is { } neighbors)
        {
            yield return (InspectorText.Neighbors, neighbors.Count <= MaxNeighbors
                ? string.Join(", ", neighbors) : Number(neighbors.Count));
        }

        if (node.Starts > 1)
        {
            yield return (InspectorText.Restarts, Number(node.Starts - 1));
        }

        if (state.Siblings.Count > 1)
        {
            yield return (InspectorText.Siblings, string.Join(", ", state.Siblings.Skip(1)));
        }
    }

    private static IEnumerable<(string Name, string Text)> OfKeys(ClusterNode node, int stale)
    {
        yield return (InspectorText.Keys, KeyText.StaleKeys(stale));
        if (node.ClockOffset != TimeSpan.Zero)
        {
            yield return (InspectorText.Clock, Quantity.Offset(node.ClockOffset));
        }
    }

    private static IEnumerable<(string Name, string Text)> OfValue(ClusterNode node, NodeView state)
    {
        yield return (InspectorText.Writer,
            state.Value.Writer.IsValid ? state.Value.Writer.ToString() : InspectorText.NoWriter);
        yield return (InspectorText.Learned, !state.LearnedFrom.IsValid ? InspectorText.AtStart
            : $"{TimeText.Of(state.LearnedAt)}, {InspectorText.From(SenderOf(node, state.LearnedFrom))}");
        var spreads = state.IsSpreading ? InspectorText.Yes : InspectorText.No;
        yield return (InspectorText.Spreading,
            state.Value.Generation == Generation.Zero ? InspectorText.NoValueSet : spreads);
        yield return (InspectorText.Rounds, Number(state.Rounds));
    }

    private static IEnumerable<(string Name, string Text)> OfReports(ClusterNode node, ClusterView view)
    {
        if (!string.IsNullOrEmpty(node.Problem))
        {
            yield return ("", node.Problem);
        }

        if (node is { IsUp: true, ProcessId: { } process })
        {
            yield return (InspectorText.Process, Number(process));
        }

        if (view.Capabilities.HasValues && node.Value is null)
        {
            yield return (InspectorText.Value, UiText.Belief.Unknown);
        }

        yield return (InspectorText.Address, node.Address ?? UiText.Belief.Unknown);
        yield return (InspectorText.LastReport, LastReportOf(node, view.Now));
        if (view.Capabilities.HasValues)
        {
            yield return (InspectorText.Learned, node.LearnedFrom switch
            {
                null => UiText.Belief.Unknown,
                { IsValid: false } => InspectorText.AtStart,
                { } from => view.Names.In(InspectorText.From(SenderOf(node, from))),
            });
        }

        yield return (InspectorText.OwnIncarnation, Number(node.Incarnation));
        yield return (InspectorText.Health, Number(node.Health));
        if (view.Capabilities.CanControl)
        {
            yield return (InspectorText.Starts, Number(node.Starts));
        }

        if (node.Others is { } others)
        {
            yield return (InspectorText.Others, BeliefText.Of(others));
        }
    }

    private static string LastReportOf(ClusterNode node, Instant now) => node switch
    {
        { IsObserved: true, Process: not ProcessState.Paused } => InspectorText.Live,
        { LastObservedAt: { } last } => InspectorText.LastHeard(TimeText.Ago(last, now)),
        _ => InspectorText.NoReport,
    };

    private static string SenderOf(ClusterNode node, NodeId from) =>
        from == node.Id ? InspectorText.Itself : from.ToString();

    private static string Number(long? number) =>
        number?.ToString(CultureInfo.InvariantCulture) ?? UiText.Belief.Unknown;
}
