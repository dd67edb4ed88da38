using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>A line across the drawing that separates the nodes on its two sides.</summary>
/// <param name="From">One point of the line.</param>
/// <param name="To">Another point of the line.</param>
internal readonly record struct PartitionLine(DrawnNode From, DrawnNode To)
{
    private static readonly Instant Start = Instant.FromMilliseconds(5_000);
    private static readonly Instant End = Instant.FromMilliseconds(30_000);

    /// <summary>Returns the nodes on the side with fewer nodes; none if all are on one side.</summary>
    public IReadOnlyList<NodeId> FindSide(Scenario scenario)
    {
        var draft = new TopologyDraft(scenario);
        var left = new List<NodeId>();
        var right = new List<NodeId>();
        var number = 0;
        foreach (var zone in draft.Zones)
        {
            var center = TopologyShapes.PointOf(zone.Area);
            foreach (var node in zone.Nodes)
            {
                var point = draft.IsDrawn ? node.Point : center;
                var side = IsLeft(point) ? left : right;
                side.Add(new NodeId(number++));
            }
        }

        if (left.Count < right.Count)
        {
            return left;
        }

        return right.Count < scenario.Nodes ? right : [];
    }

    /// <summary>Returns the scenario with a partition along the line from 5 s to 30 s.</summary>
    public Scenario AddTo(Scenario scenario) => FindSide(scenario) is { Count: > 0 } side
        ? new FaultPlan(PlannedFault.CutOff, side, Start) { Until = End }.AddTo(scenario) : scenario;

    private bool IsLeft(DrawnNode point) =>
        (long)(To.X - From.X) * (point.Y - From.Y) > (long)(To.Y - From.Y) * (point.X - From.X);
}
