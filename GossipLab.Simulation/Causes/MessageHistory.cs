using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <summary>History of one message: when it was sent, and whether it arrived or was lost.</summary>
internal sealed class MessageHistory(TraceEntry sent)
{
    /// <summary>The event in which the message was sent.</summary>
    public TraceEntry Sent { get; } = sent;

    /// <summary>The event in which the message arrived; null if it has not arrived.</summary>
    public TraceEntry? Arrived { get; set; }

    /// <summary>The event in which the message was lost; null if it has not been lost.</summary>
    public TraceEntry? Lost { get; set; }

    /// <summary>The random draw that caused the loss; null if none did.</summary>
    public SimulatedNetwork.LossDraw? Draw { get; set; }

    /// <summary>Whether an ordered message has to wait for repeated packets, its own or those before it.</summary>
    public bool IsDelayedByLoss { get; init; }

    /// <summary>Returns the update about a member that the message carries, or null.</summary>
    public MemberUpdate? FindUpdate(NodeId subject)
    {
        foreach (ref readonly var update in Sent.Message.Updates.Items)
        {
            if (update.Subject == subject)
            {
                return update;
            }
        }

        return null;
    }
}
