using GossipLab.Core.Protocol;

namespace GossipLab.Core.Dissemination;

/// <summary>
/// Stores membership updates under numbers, so that rumor queues hold only the numbers. A node in its own process has a
/// store of its own (<see cref="PrivateUpdateStore"/>). The nodes of a simulation share one store, because they send
/// the same updates.
/// </summary>
internal abstract class UpdateStore
{
    /// <summary>Returns the update with a number. Valid as long as a queue uses the number.</summary>
    public abstract ref readonly MemberUpdate this[int number] { get; }

    /// <summary>Adds an update to the store.</summary>
    /// <returns>The number of the update.</returns>
    public abstract int Add(in MemberUpdate update);

    /// <summary>Releases the reference of one queue to an update.</summary>
    public abstract void Release(int number);

    /// <summary>Returns whether several packets can have the same list of updates.</summary>
    /// <param name="count">The number of updates.</param>
    public virtual bool CanShare(int count) => false;

    /// <summary>Creates the list of updates for a packet.</summary>
    /// <param name="told">The entries of the updates in send order; at least one.</param>
    /// <param name="packets">The number of packets that have this list; 1 unless it can be shared.</param>
    public virtual MemberUpdates Pack(ReadOnlySpan<RumorOrder.Entry> told, int packets) =>
        Write(told, MemberUpdates.Rent(told.Length));

    /// <summary>Returns the store for a copy of the queue. The same numbers refer to the same updates.</summary>
    public abstract UpdateStore ForCopy();

    /// <summary>Copies updates to the start of an array.</summary>
    protected MemberUpdates Write(ReadOnlySpan<RumorOrder.Entry> told, MemberUpdate[] packet)
    {
        for (var place = 0; place < told.Length; place++)
        {
            packet[place] = this[told[place].Updates];
        }

        return new MemberUpdates(packet, told.Length);
    }
}
