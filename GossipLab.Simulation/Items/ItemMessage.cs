using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Items;

/// <summary>Identifies the messages that two nodes send each other in one round.</summary>
/// <param name="Initiator">The node that sent the first message.</param>
/// <param name="Partner">The node that it chose.</param>
/// <param name="StartedAt">The time of the first message.</param>
public readonly record struct ExchangeId(NodeId Initiator, NodeId Partner, Instant StartedAt);

/// <summary>The content of a payload's message.</summary>
/// <param name="Exchange">The exchange that it is part of. For observers; it has no size.</param>
public abstract record ItemMessage(ExchangeId Exchange) : MessageBody
{
    /// <summary>The versions that the message carries. Default none.</summary>
    public virtual IReadOnlyCollection<ItemVersion> Versions => [];

    /// <summary>
    /// Names the content on the stage, where the size follows it. Default null: the stage lists the items.
    /// </summary>
    public virtual string? Label => null;

    /// <summary>Returns whether the message carries a version of an item.</summary>
    /// <param name="item">The number of the item.</param>
    public virtual bool Carries(int item) => Versions.Any(version => version.Item == item);

    /// <summary>Returns whether the receiver lacks a version for which the message had no room. Default no.</summary>
    /// <param name="version">A version of the run.</param>
    public virtual bool LeavesOut(ItemVersion version) => false;
}
