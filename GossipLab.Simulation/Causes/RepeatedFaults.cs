using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Joins the commands that set one loss, delay or limit again and again, as the steps of a slider do. Without just one
/// of them the fault would remain, and so seem to have no effect.
/// </summary>
internal static class RepeatedFaults
{
    /// <summary>Returns a change that also removes the other commands of the same fault; else the same one.</summary>
    /// <param name="change">A change of the run.</param>
    /// <param name="commands">The commands of the run so far, in order.</param>
    public static RunChange Widen(RunChange change, IReadOnlyList<TraceEntry> commands)
    {
        if (change is not { Removed: [var removed], Added: [] } || LevelOf(removed.Command) is not { IsOn: true } level)
        {
            return change;
        }

        List<TraceEntry> series = [];
        bool HasRemoved() => series.Exists(entry => entry.Stamp.At == removed.At && entry.Command == removed.Command);
        foreach (var entry in commands)
        {
            var other = LevelOf(entry.Command);
            var isHealed = entry.Command is HealNetwork && level.IsEndedByHeal;
            if (other == level)
            {
                series.Add(entry);
            }
            else if (isHealed || other == level with { IsOn = false })
            {
                if (HasRemoved())
                {
                    break;
                }

                series.Clear();
            }
        }

        return series.Count > 1 && HasRemoved() ? Join(series.ConvertAll(RunChange.Without)) : change;
    }

    private static RunChange Join(List<RunChange> parts) =>
        new($"{parts[^1].Text} and {ItemPhrases.Count(parts.Count - 1, "earlier change")} of the same setting")
        {
            Removed = [.. parts.SelectMany(part => part.Removed)],
            Parts = parts.ConvertAll(part => part.Text),
        };

    private static FaultLevel? LevelOf(ClusterCommand? command) => command switch
    {
        SetNetwork { Loss: { } loss, Latency: null } => new(typeof(SetNetwork), NodeId.None, !loss.IsZero),
        SetNodeLoss one => new(typeof(SetNodeLoss), one.Node, !one.Loss.IsZero),
        SetUplink uplink => new(typeof(SetUplink), uplink.Node, uplink.Kbit > 0),
        SlowNode slow => new(typeof(SlowNode), slow.Node, slow.Delay > TimeSpan.Zero),
        _ => null,
    };

    private sealed record FaultLevel(Type Command, NodeId Node, bool IsOn)
    {
        public bool IsEndedByHeal => Command == typeof(SetNodeLoss) || Command == typeof(SetUplink);
    }
}
