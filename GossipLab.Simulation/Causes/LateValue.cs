using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using static GossipLab.Simulation.Causes.CausePhrases;

namespace GossipLab.Simulation.Causes;

/// <summary>Finds the partitions that kept a value from a node for a while. The chain of its causes has none.</summary>
internal static class LateValue
{
    /// <summary>Returns a sentence for the last partition that the value passed only after its end; or none.</summary>
    /// <param name="record">The record of the run.</param>
    /// <param name="machines">The faults of its machines.</param>
    /// <param name="got">The event in which the node took the value.</param>
    public static IReadOnlyList<string> Describe(RunRecord record, MachineFaultHistory machines, TraceEntry got)
    {
        if (record.DroppedCount > 0)
        {
            return [];
        }

        var node = got.Stamp.Node;
        var holders = record.Between(0, got.Stamp.Id).Where(entry => entry.Kind == TraceKind.Reported
            && entry.What.Kind == NodeEventKind.ValueChanged && entry.What.Number == got.What.Number
            && entry.What.Value == got.What.Value).ToList();
        var sentences =
            from partition in Outages.Of(record.Commands, machines)
            where partition.Machine is null && partition.From < partition.Until && partition.Until <= got.Stamp.At
            let earlier = holders.FindAll(holder => holder.Stamp.At < partition.Until)
            where earlier.Count > 0 && earlier.TrueForAll(holder => partition.Separates(holder.Stamp.Node, node))
            select $"the value was set at {Time(earlier[0].Stamp.At)}; until {Time(partition.Until)}, the partition "
                + $"at {Time(partition.From)} separated {node} from all nodes that had it";
        return [.. sentences.TakeLast(1)];
    }
}
