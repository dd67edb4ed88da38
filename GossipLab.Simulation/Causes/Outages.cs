using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>A period in which a node was stopped or paused, or in which the network had a partition.</summary>
/// <param name="Command">The command that began it.</param>
/// <param name="From">Its beginning.</param>
/// <param name="Until">Its end; <see cref="Instant.Max"/> if none is known.</param>
internal sealed record Outage(TraceEntry Command, Instant From, Instant Until)
{
    /// <summary>The fault of the machine; null for a partition.</summary>
    public MachineFaultPeriod? Machine { get; init; }

    public bool Covers(Instant at) => From <= at && at < Until;

    /// <summary>Returns whether the two nodes can exchange no messages.</summary>
    public bool Separates(NodeId one, NodeId other) => Command.Command is CreatePartition partition
        ? partition.Side.Contains(one) != partition.Side.Contains(other)
        : Machine?.Node == one || Machine?.Node == other;
}

/// <summary>Derives the outages of a run from its commands.</summary>
internal static class Outages
{
    /// <summary>Returns the outages in the order of their commands.</summary>
    public static List<Outage> Of(IReadOnlyList<TraceEntry> commands, MachineFaultHistory machines)
    {
        var stops = from period in machines.Periods
                    where period.Kind is MachineFaultKind.Down or MachineFaultKind.Paused
                    select new Outage(period.Command, period.From, period.Until) { Machine = period };
        return [.. stops.Concat(PartitionsOf(commands)).OrderBy(outage => outage.Command.Stamp.Id)];
    }

    private static List<Outage> PartitionsOf(IReadOnlyList<TraceEntry> commands)
    {
        var outages = new List<Outage>();
        var open = new List<TraceEntry>();
        foreach (var entry in commands)
        {
            foreach (var began in open.FindAll(began => Ends(entry.Command, began.Command)))
            {
                outages.Add(new Outage(began, began.Stamp.At, entry.Stamp.At));
                open.Remove(began);
            }

            if (entry.Command is CreatePartition && open.Count < CommandValidator.MaxPartitions)
            {
                open.Add(entry);
            }
        }

        return [.. outages, .. open.Select(began => new Outage(began, began.Stamp.At, Instant.Max))];
    }

    private static bool Ends(ClusterCommand? command, ClusterCommand? began) => (command, began) switch
    {
        (HealNetwork, _) => true,
        (RemovePartition removal, CreatePartition partition) => removal.Name == partition.Name,
        (CreatePartition other, CreatePartition partition) => other.Name == partition.Name,
        _ => false,
    };
}
