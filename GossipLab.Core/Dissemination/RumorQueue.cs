using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Dissemination;

/// <summary>
/// Queue of membership updates that are piggybacked on packets. Each update is sent a limited number of times. Updates
/// with the fewest transmissions are sent first, among those the longest, among those the newest (memberlist's
/// TransmitLimitedQueue; SWIM section 4.1 limits the number of transmissions to a multiple of log n). A new update
/// about a member replaces the queued update about the same member, whatever its content.
/// </summary>
[SkipLocalsInit] // Entries on the stack are written before they are read.
public sealed class RumorQueue
{
    // No packet of the maximum size holds more updates. For larger requests, an array is allocated.
    private const int MaxOnStack = 48;

    // Up to about this length, a scan of the queue is faster than an index.
    private const int MaxUnindexed = 64;

    private UpdateStore _updates;
    private RumorOrder _order;
    private long _lastOrder;

    // Subjects of the updates; only maintained for a long queue. A queue gets long when the node joins, because it then
    // holds an update about every member.
    private NumberSet _subjects;

    /// <summary>
    /// Maximum number of transmissions that a key can count. The limits that the options allow are far lower.
    /// </summary>
    public const int MaxTransmits = 254;

    /// <summary>Creates an empty queue with an update store of its own.</summary>
    public RumorQueue()
        : this(new PrivateUpdateStore())
    {
    }

    /// <summary>Creates an empty queue that keeps its updates in a given store, which other queues may share.</summary>
    /// <param name="updates">The store.</param>
    internal RumorQueue(UpdateStore updates) => _updates = updates;

    /// <summary>Number of updates in the queue.</summary>
    public int Count => _order.Count;

    /// <summary>Number of updates that left the queue: sent often enough, replaced or pruned.</summary>
    public long FinishedCount { get; private set; }

    /// <summary>Returns the rumor at a position of the send order, for views. Position 0 is sent first.</summary>
    /// <param name="place">0 to <see cref="Count"/>-1.</param>
    public Rumor this[int place] =>
        (uint)place < (uint)Count ? ToArray()[place] : throw new ArgumentOutOfRangeException(nameof(place));

    /// <summary>
    /// Returns how often each node sends an update: the multiplier times log10(n+1) rounded up, which is the number of
    /// digits of n.
    /// </summary>
    /// <param name="multiplier">The multiplier.</param>
    /// <param name="members">The number of members that the node knows.</param>
    public static int LimitFor(int multiplier, int members)
    {
        var digits = 0;
        for (; members > 0; members /= 10)
        {
            digits++;
        }

        return multiplier * digits;
    }

    /// <summary>Returns all rumors in send order, for views.</summary>
    public Rumor[] ToArray()
    {
        var rumors = new Rumor[Count];
        var place = Count;
        foreach (ref readonly var entry in _order.Entries)
        {
            rumors[--place] = new Rumor(_updates[entry.Updates], entry.Transmits, entry.Bytes, entry.Order);
        }

        return rumors;
    }

    /// <summary>Returns whether the queue holds an update about a member.</summary>
    /// <param name="subject">The member.</param>
    public bool Holds(NodeId subject) => PlaceOf(subject) >= 0;

    /// <summary>The entries that are sent next, about one packet.</summary>
    internal (RumorOrder.Entry[]? Array, int First, int End) NextEntries => _order.Next(most: 32);

    /// <summary>Calls a function for each queued update.</summary>
    /// <param name="see">Receives the number of the update in the update store.</param>
    internal void ForEachUpdateNumber(Action<int> see)
    {
        foreach (ref readonly var entry in _order.Entries)
        {
            see(entry.Updates);
        }
    }

    /// <summary>Queues an update and replaces the queued update about the same member.</summary>
    /// <param name="update">The update.</param>
    public void Add(in MemberUpdate update) => Add(update, 0);

    /// <summary>Queues an update with a given number of earlier transmissions.</summary>
    internal void Add(in MemberUpdate update, int transmits)
    {
        if (PlaceOf(update.Subject) is >= 0 and var place)
        {
            Finish(_order.Entries[place]);
            _order.RemoveAt(place);
        }

        _lastOrder = Count == 0 ? 1 : _lastOrder + 1;
        var key = RumorOrder.Entry.KeyOf(transmits, MessageSize.Of(update), _lastOrder);
        _order.Add(new RumorOrder.Entry(key, _updates.Add(update), update.Subject.Index));
        NoteSubject(update.Subject.Index);
    }

    /// <summary>
    /// Returns the updates that fit into a packet, in send order, and counts one transmission for each.
    /// </summary>
    /// <param name="overhead">Additional size of each update in the packet, in bytes.</param>
    /// <param name="budget">Available space in the packet, in bytes.</param>
    /// <param name="limit">Maximum number of transmissions per update; see <see cref="LimitFor"/>.</param>
    /// <returns>The updates, in memory that belongs to the packet.</returns>
    public MemberUpdates Take(int overhead, int budget, int limit)
    {
        var packets = 1;
        return Take(overhead, budget, limit, ref packets);
    }

    /// <summary>
    /// Returns the updates for several equal packets, and counts one transmission for each. The last argument is the
    /// number of packets that are needed; it returns how many of them have these updates, at least 1.
    /// </summary>
    internal MemberUpdates Take(int overhead, int budget, int limit, ref int packets)
    {
        var most = Math.Max(0, Math.Min(Count, budget / (MessageSize.MinUpdateBytes + overhead)));
        Span<RumorOrder.Entry> told = most <= MaxOnStack
            ? stackalloc RumorOrder.Entry[MaxOnStack] : new RumorOrder.Entry[most];
        return most == 0
            ? default : Take(overhead, budget, Math.Min(limit, MaxTransmits), told[..most], ref packets);
    }

    private MemberUpdates Take(
        int overhead, int budget, int limit, Span<RumorOrder.Entry> told, ref int packets)
    {
        packets = told.Length == Count && _updates.CanShare(told.Length)
            ? Math.Clamp(limit - _order.Entries[0].Transmits, 1, packets) : 1;
        if (told.Length == Count && _order.TrySendAll(overhead, budget, told, packets))
        {
            var all = _updates.Pack(told, packets);
            RemoveFinished(limit);
            return all;
        }

        packets = 1;
        var count = _order.Take(overhead, budget, told);
        if (count == 0)
        {
            return default;
        }

        var packet = _updates.Pack(told[..count], packets);
        var again = 0;
        foreach (ref readonly var entry in told[..count])
        {
            if (entry.Transmits + 1 >= limit)
            {
                Finish(entry);
            }
            else
            {
                told[again++] = entry.WithTransmissions(1);
            }
        }

        _order.Reinsert(told[..again]);
        ReleaseIfEmpty();
        return packet;
    }

    // The updates with the most transmissions come first in the array.
    private void RemoveFinished(int limit)
    {
        var finished = 0;
        foreach (ref readonly var entry in _order.Entries)
        {
            if (entry.Transmits < limit)
            {
                break;
            }

            Finish(entry);
            finished++;
        }

        if (finished > 0)
        {
            _order.Truncate(Count - finished);
            ReleaseIfEmpty();
        }
    }

    /// <summary>
    /// Removes the last updates in send order: those with the most transmissions, among those the shortest, among those
    /// the oldest.
    /// </summary>
    /// <param name="most">Maximum number of updates that stay in the queue.</param>
    public void Prune(int most)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(most);
        if (Count <= most)
        {
            return;
        }

        foreach (ref readonly var entry in _order.Entries[..(Count - most)])
        {
            Finish(entry);
        }

        _order.Truncate(most);
        ReleaseIfEmpty();
    }

    /// <summary>Removes the update about a member, if there is one.</summary>
    internal void Remove(NodeId subject)
    {
        if (PlaceOf(subject) is >= 0 and var place)
        {
            Finish(_order.Entries[place]);
            _order.RemoveAt(place);
            ReleaseIfEmpty();
        }
    }

    /// <summary>Returns to the state of a new queue with the given store, or with its own.</summary>
    internal void Reset(UpdateStore? updates)
    {
        _order.Truncate(0);
        _updates = updates ?? new PrivateUpdateStore();
        _subjects = default;
        FinishedCount = 0;
    }

    /// <summary>Writes a queue, or null, to a serializer, or reads it from one.</summary>
    /// <param name="state">The serializer.</param>
    /// <param name="queue">The queue.</param>
    /// <param name="updates">
    /// The store that holds the updates, unless the queue has its own. The same numbers must refer to the same updates.
    /// </param>
    internal static RumorQueue? SyncState(StateSerializer state, RumorQueue? queue, UpdateStore? updates)
    {
        if (!state.Sync(queue is not null))
        {
            return null;
        }

        // Only an own store is part of the state. A shared one would keep the memory of the whole cluster alive.
        updates ??= state.Sync(queue?._updates, static own => own.ForCopy())!; // A queue has a store.
        queue ??= new RumorQueue(updates);
        queue.FinishedCount = state.Sync(queue.FinishedCount);
        queue._lastOrder = state.Sync(queue._lastOrder);
        queue._order.SyncState(state);
        queue.IndexSubjects();
        return queue;
    }

    private int PlaceOf(NodeId subject) =>
        Count > MaxUnindexed && !_subjects.Contains(subject.Index) ? -1 : _order.PlaceOf(subject);

    private void NoteSubject(int subject)
    {
        if (Count > MaxUnindexed + 1)
        {
            _subjects.Add(subject);
        }
        else if (Count > MaxUnindexed)
        {
            IndexSubjects();
        }
    }

    private void IndexSubjects()
    {
        _subjects.Clear();
        foreach (ref readonly var entry in Count > MaxUnindexed ? _order.Entries : [])
        {
            _subjects.Add(entry.Subject);
        }
    }

    private void ReleaseIfEmpty()
    {
        if (Count == 0)
        {
            _order.Release();
            _subjects = default;
        }
    }

    private void Finish(in RumorOrder.Entry entry)
    {
        _updates.Release(entry.Updates);
        _subjects.Remove(entry.Subject);
        FinishedCount++;
    }
}
