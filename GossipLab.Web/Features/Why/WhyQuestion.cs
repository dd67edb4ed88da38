using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Causes;

namespace GossipLab.Web.Features.Why;

/// <summary>Chooses the question when a visitor asks "Why?" with the keyboard, without naming an event.</summary>
internal static class WhyQuestion
{
    /// <summary>Returns the question for the selected or focused element; null if there is none.</summary>
    /// <param name="view">The view of the lab.</param>
    /// <param name="focused">The node that has the focus, or null.</param>
    public static CauseQuestion? Of(LabView view, NodeId? focused)
    {
        if (view.SelectedFlight is { } flight)
        {
            return CauseQuestion.OfMessage(flight.Flight, flight.Message);
        }

        if ((focused ?? view.Selected?.Id) is not { } node)
        {
            return null;
        }

        if (view.Lens is { } lens && lens != node)
        {
            return CauseQuestion.OfBelief(lens, node);
        }

        var isBehind = view.IsWritten && !IsInformed(view, node);
        return ProblemOf(view, node) ?? (isBehind ? CauseQuestion.OfNotInformed(node) : CauseQuestion.OfValue(node));
    }

    // The most useful question about a node is why it does not believe another node alive.
    private static CauseQuestion? ProblemOf(LabView view, NodeId node)
    {
        var troubled = view.SelectedBeliefs.Where(row => row.Belief != ObservedBelief.Alive).ToList();
        return view.Selected?.Id == node && troubled is [var first, ..]
            ? CauseQuestion.OfBelief(node, first.Subject) : null;
    }

    private static bool IsInformed(LabView view, NodeId node) => view.Selected is { } chosen && chosen.Id == node
        ? chosen.Value?.Generation >= view.Newest
        : node.Index >= view.NodeRows.Count || view.NodeRows[node.Index].IsInformed;
}
