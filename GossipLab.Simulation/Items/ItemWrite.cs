using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Items;

/// <summary>What a client does to an item.</summary>
public enum ItemOperation
{
    /// <summary>Gives it a value.</summary>
    Put,

    /// <summary>Deletes it, which leaves a tombstone.</summary>
    Delete,

    /// <summary>Adds an amount to its value.</summary>
    Add,
}

/// <summary>A write that a client gave to a node. It says what really happened, which no node can know.</summary>
/// <param name="Number">Counts the writes of a run from 1; 0 for the initial content.</param>
/// <param name="Item">The number of the item, from 0.</param>
/// <param name="Node">The node that took the write.</param>
/// <param name="At">The time of the write, whatever the node's clock showed.</param>
/// <param name="Operation">What the client did.</param>
/// <param name="Argument">The value that was put, or the amount that was added; 0 for a deletion.</param>
public sealed record ItemWrite(long Number, int Item, NodeId Node, Instant At, ItemOperation Operation, long Argument);
