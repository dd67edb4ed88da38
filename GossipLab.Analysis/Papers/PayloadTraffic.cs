using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>Records the messages of a payload.</summary>
internal sealed class PayloadTraffic : IMessageObserver
{
    /// <summary>The messages that were sent, in order, with their sizes in bytes.</summary>
    public List<(ItemMessage Body, int Bytes)> Sent { get; } = [];

    /// <summary>The number of versions in the messages that have arrived.</summary>
    public long VersionsReceived { get; private set; }

    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        if (message.Body is ItemMessage body)
        {
            Sent.Add((body, MessageSize.Of(message, flight.From)));
        }
    }

    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
        VersionsReceived += (message.Body as ItemMessage)?.Versions.Count ?? 0;

    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        // A lost message stays among those that were sent.
    }

    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        // Only messages are recorded.
    }

    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        // Only messages are recorded.
    }
}
