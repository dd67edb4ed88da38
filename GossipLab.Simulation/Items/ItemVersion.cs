using GossipLab.Core.Nodes;

namespace GossipLab.Simulation.Items;

/// <summary>
/// The result of one write, as nodes hold and send it. It must be immutable: nodes, messages and checkpoints share it.
/// </summary>
/// <param name="write">The write that created it.</param>
public abstract class ItemVersion(ItemWrite write)
{
    /// <summary>The write that created it. For observers; a protocol must not decide by its number or time.</summary>
    public ItemWrite Write => write;

    /// <summary>The number of the item.</summary>
    public int Item => write.Item;

    /// <summary>Whether it marks a deletion.</summary>
    public bool IsTombstone => write.Operation == ItemOperation.Delete;

    /// <summary>The value that a client reads. Default: the argument of the write.</summary>
    public virtual long Value => write.Argument;

    /// <summary>Whether a read adds the values of concurrent versions, as a counter does. Default false.</summary>
    public virtual bool IsPartOfSum => false;

    /// <summary>
    /// Returns whether a node that has both versions keeps only this one. The relation must be a strict partial order;
    /// versions of which neither supersedes the other are siblings.
    /// </summary>
    /// <param name="other">A version of the same item.</param>
    public abstract bool Supersedes(ItemVersion other);

    /// <summary>
    /// Returns why this version loses, for "Why?": for example <c>its timestamp 4.2 s is earlier than 6.0 s</c>.
    /// Default empty.
    /// </summary>
    /// <param name="winner">A version that supersedes this one.</param>
    public virtual string DescribeDefeat(ItemVersion winner) => "";
}

/// <summary>Asks a payload to keep and spread a version that it has just created.</summary>
/// <param name="Version">The result of <see cref="Protocols.IPayloadNode.CreateVersion"/>.</param>
public sealed record WriteRequest(ItemVersion Version) : ClientRequest;
