using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Finds the fault that has ended an ordered connection.</summary>
internal static class ClosedConnections
{
    /// <summary>Returns the kill, the partition, the cut or the command for a loss; null if none fits.</summary>
    /// <param name="record">The record of the run.</param>
    /// <param name="machines">The faults of its machines.</param>
    /// <param name="closed">An event that a node reported about the peer when it learned of the end.</param>
    public static TraceEntry? FindCause(RunRecord record, MachineFaultHistory machines, TraceEntry closed)
    {
        var node = closed.Stamp.Node;
        var peer = closed.What.Subject;
        var at = closed.Stamp.At;
        if (record.Connections.FindStall(node, peer, at) is var (stamp, flight))
        {
            return ConnectionLosses.FindCommand(record, flight, stamp.Id);
        }

        var down = machines.Periods
            .LastOrDefault(period => period.Node == peer && period.Kind == MachineFaultKind.Down && period.From <= at);
        var block = record.Commands.LastOrDefault(
            entry => entry.Stamp.At + OrderedConnections.Timeout <= at && Separates(entry.Command, node, peer));
        var blockEnds = block?.Stamp.At + OrderedConnections.Timeout;
        var isBlockLater = down is null || (!down.Covers(at) && blockEnds > down.From);
        return isBlockLater ? block : down?.Command;
    }

    /// <summary>Returns whether a command is a partition or a cut between two nodes.</summary>
    public static bool Separates(ClusterCommand? command, NodeId node, NodeId peer) => command switch
    {
        CreatePartition partition => partition.Side.Contains(node) != partition.Side.Contains(peer),
        CutLink cut => (cut.From == node && cut.To == peer) || (cut.From == peer && cut.To == node),
        _ => false,
    };
}
