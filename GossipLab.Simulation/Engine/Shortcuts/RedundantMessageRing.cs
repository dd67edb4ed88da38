using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine.Tables;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// The latest messages that have no effect except on the counters, in the order in which they were sent. A ring buffer:
/// when it is full, a new message takes the place of the oldest one if that has arrived.
/// </summary>
internal sealed class RedundantMessageRing
{
    private Entry[] _ring = new Entry[64];
    private int _first;
    private int _end;

    public bool IsEmpty => _first == _end;

    /// <summary>Adds a message at the end.</summary>
    /// <param name="arrived">All messages that were sent up to this time have arrived.</param>
    /// <param name="recycles">Whether the packet of a message that has arrived is reused.</param>
    /// <returns>The place of the message, to be filled by the caller. It has no packet.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref Entry Add(Instant arrived, bool recycles)
    {
        ref var place = ref _ring[_end & (_ring.Length - 1)];
        if (_end - _first == _ring.Length)
        {
            if (place.SentAt > arrived)
            {
                Grow();
                return ref _ring[_end++];
            }

            _first++;
            if (place.Packet is { } packet)
            {
                place.Packet = null;
                if (recycles)
                {
                    packet.Recycle();
                }
            }
        }

        _end++;
        return ref place;
    }

    /// <summary>Removes the oldest message. The caller takes over its packet.</summary>
    public Entry RemoveFirst()
    {
        ref var place = ref _ring[_first++ & (_ring.Length - 1)];
        var first = place;
        place.Packet = null;
        return first;
    }

    /// <summary>Removes all messages without releasing their packets.</summary>
    public void Clear()
    {
        Array.Clear(_ring);
        _first = 0;
        _end = 0;
    }

    private void Grow()
    {
        var ring = new Entry[2 * _ring.Length];
        var count = 0;
        while (!IsEmpty)
        {
            ring[count++] = RemoveFirst();
        }

        _ring = ring;
        _first = 0;
        _end = count;
    }

    /// <summary>A push or a gossip message. Its time of arrival follows from these fields.</summary>
    internal struct Entry
    {
        /// <summary>The updates of a gossip message; null for a push.</summary>
        public PacketUpdates? Packet;

        public Instant SentAt;
        public long FlightId;
        public int Source;
        public int Target;

        /// <inheritdoc cref="ScheduledEvent.Ordinal"/>
        public uint Ordinal;

        /// <summary>Index of the message among those sent in the same turn.</summary>
        public int PlaceInTurn;
    }
}
