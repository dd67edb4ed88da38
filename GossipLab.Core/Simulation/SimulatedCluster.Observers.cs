using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// Calls to the observers. They are separate from the hot path, so that a cluster without observers does not pay for
/// them.
/// </content>
public sealed partial class SimulatedCluster
{
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ShowSent(in Flight way, in Message message)
    {
        var stamp = StampOfLatest(way.From);
        foreach (var observer in _messageObservers)
        {
            observer.OnSent(stamp, way, message);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ShowArrived(in ScheduledEvent due)
    {
        var stamp = StampOfLatest(new NodeId(due.Target));
        var way = FlightOf(due);
        foreach (var observer in _messageObservers)
        {
            observer.OnArrived(stamp, way, _messages[due.Place].Message);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ShowReported(int node, in NodeEvent what)
    {
        var stamp = StampOfLatest(new NodeId(node));
        foreach (var observer in _observers)
        {
            observer.OnReported(stamp, what);
        }
    }

    private TraceStamp Stamp(NodeId node)
    {
        _latest = ++_lastEvent;
        return StampOfLatest(node);
    }

    private TraceStamp StampOfLatest(NodeId node) => new(_latest, Now, node, _causeKind, _cause, _timer);
}
