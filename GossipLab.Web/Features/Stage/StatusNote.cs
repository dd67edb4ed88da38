using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Stage;

/// <summary>Explains why a run does not progress, if the measurements show a reason.</summary>
internal static class StatusNote
{
    /// <summary>Returns the reason as a sentence, or null if there is none.</summary>
    public static string? Of(LabView view)
    {
        return view switch
        {
            { Problem: { } problem } => problem,
            { IsWritten: false } => OfUnset(view),
            { Values.Count: 1, Subject.Member: null } when view.Informed < view.Running => OfHidden(view),
            _ => null,
        };
    }

    private static string? OfUnset(LabView view)
    {
        SetValue? lastSet = null;
        foreach (var timed in view.Scenario.Commands)
        {
            lastSet = timed.Command as SetValue ?? lastSet;
            if (timed.Command is SetValue && timed.At > view.Now)
            {
                return null;
            }
        }

        var origin = view.NodeRows.FirstOrDefault(row => row.Id == lastSet?.Node);
        return origin is { IsUp: false } ? CaptionText.ValueLost(view.Names.Of(origin.Id)) : null;
    }

    private static string? OfHidden(LabView view)
    {
        foreach (var partition in view.Partitions)
        {
            var missing = MissingBehind(partition, view);
            if (missing > 0)
            {
                return CaptionText.Partitioned(missing);
            }
        }

        return view.HasSpreadEnded ? CaptionText.Stopped(view.Running - view.Informed) : null;
    }

    // Returns the number of uninformed nodes on one side if all nodes on the other side are informed; otherwise 0.
    private static int MissingBehind(PartitionView partition, LabView view)
    {
        var inside = view.NodeRows.Where(row => row.IsUp && partition.Side.Contains(row.Id)).ToList();
        var outside = view.NodeRows.Where(row => row.IsUp && !partition.Side.Contains(row.Id)).ToList();
        var informedInside = inside.Count(row => row.IsInformed);
        var informedOutside = outside.Count(row => row.IsInformed);
        if (informedInside == inside.Count && informedOutside == 0)
        {
            return outside.Count;
        }

        return informedOutside == outside.Count && informedInside == 0 ? inside.Count : 0;
    }
}
