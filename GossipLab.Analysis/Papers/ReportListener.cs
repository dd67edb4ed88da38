using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>Forwards the events that nodes report and ignores commands.</summary>
/// <param name="heard">Called for every reported event, in order.</param>
internal sealed class ReportListener(Action<TraceStamp, NodeEvent> heard) : IClusterObserver
{
    public void OnReported(in TraceStamp stamp, in NodeEvent what) => heard(stamp, what);

    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }
}
