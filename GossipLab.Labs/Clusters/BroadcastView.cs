using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Clusters;

/// <summary>The message of a broadcast that the stage shows.</summary>
/// <param name="Payload">The protocol that spreads it.</param>
/// <param name="Message">Its number; 0 before the first message.</param>
public sealed record BroadcastView(PayloadDefinition Payload, int Message)
{
    /// <summary>Copies that have arrived for each node that got the message; null before the first one.</summary>
    public double? CopiesEach { get; init; }

    /// <summary>The highest hop of a first copy; 0 before the first one.</summary>
    public int LastHop { get; init; }

    /// <summary>The time until the last first copy, if all running nodes have the message; otherwise null.</summary>
    public TimeSpan? TimeUntilAll { get; init; }

    /// <summary>The running node of hop 1 that has the most nodes below it; null if there is none.</summary>
    public NodeId? LargestBranch { get; init; }
}

/// <summary>What a node has of the shown message of a broadcast.</summary>
/// <param name="Message">The number of the message.</param>
/// <param name="Receipt">How the message has reached the node; null if it has not.</param>
/// <param name="Wait">How the node waits or asks for the message now; null if it does neither.</param>
public sealed record NodeReceipt(int Message, Receipt? Receipt, MessageWait? Wait);
