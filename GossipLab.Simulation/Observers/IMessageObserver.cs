using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Observers;

/// <summary>Observes the messages of a cluster too. Most events are messages.</summary>
public interface IMessageObserver : IClusterObserver
{
    /// <summary>Whether the observer wants to be called for messages. Read once, when the cluster is created.</summary>
    bool WatchesMessages => true;

    /// <summary>Called when a message is sent.</summary>
    void OnSent(in TraceStamp stamp, in Flight flight, in Message message);

    /// <summary>Called when a message arrives, before the receiver handles it.</summary>
    void OnArrived(in TraceStamp stamp, in Flight flight, in Message message);

    /// <summary>
    /// Called when it is known that a message will not arrive. For random losses, that is when it is sent.
    /// </summary>
    /// <param name="stamp">The event of the loss.</param>
    /// <param name="flight">Sender, receiver and times of the message.</param>
    /// <param name="message">The message that is lost.</param>
    /// <param name="reason">Why the message is lost.</param>
    /// <param name="lostAt">Time at which the message is lost on its way, for drawing.</param>
    void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt);
}

/// <summary>A message on its way from one node to another.</summary>
/// <param name="Id">Number of the message, counted over the whole run.</param>
/// <param name="From">The node that sent the message.</param>
/// <param name="To">The node that receives the message.</param>
/// <param name="SentAt">Time at which the message was sent.</param>
/// <param name="DueAt">Time at which the message arrives, or would have arrived if it is lost.</param>
public readonly record struct Flight(long Id, NodeId From, NodeId To, Instant SentAt, Instant DueAt);
