using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// The messages that were sent and are neither delivered nor lost. Each belongs to one <see cref="ScheduledEvent"/>.
/// The place freed last is reused first, because it is still in the cache.
/// </summary>
internal sealed class MessageStore
{
    private readonly Stack<int> _free = [];
    private Envelope[] _envelopes = new Envelope[64];
    private int _used;

    /// <summary>All places. Free ones have the flight number 0.</summary>
    public ReadOnlySpan<Envelope> Places => _envelopes.AsSpan(0, _used);

    /// <summary>Returns a message. It stays readable until it is freed, even if the store grows.</summary>
    public ref Envelope this[int place] => ref _envelopes[place];

    /// <summary>Stores a message and returns its place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Add(long flight, Instant sentAt, in Message message)
    {
        var place = _free.TryPop(out var free) ? free : AddPlace();
        ref var envelope = ref _envelopes[place];
        envelope.FlightId = flight;
        envelope.SentAt = sentAt;
        envelope.Message.Assign(message);
        return place;
    }

    /// <summary>Prefetches a message. It ends where the next one begins.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Prefetch(int place)
    {
        CacheLine.FetchElement(_envelopes, place);
        CacheLine.FetchElement(_envelopes, place + 1);
    }

    public void Free(int place)
    {
        _envelopes[place] = default;
        _free.Push(place);
    }

    /// <summary>Frees the places of all messages.</summary>
    public void Clear()
    {
        Array.Clear(_envelopes, 0, _used);
        _free.Clear();
        _used = 0;
    }

    /// <summary>Writes the messages to a serializer, or reads them from one into an empty store.</summary>
    public void SyncState(StateSerializer state)
    {
        var count = state.Sync(_used);
        for (var place = 0; place < count; place++)
        {
            ref var envelope = ref this[state.IsReading ? AddPlace() : place];
            if (state.Sync(envelope.FlightId != 0))
            {
                envelope = state.SyncValue(envelope, static one => one.Copy());
            }
            else if (state.IsReading)
            {
                _free.Push(place);
            }
        }
    }

    private int AddPlace()
    {
        if (_used == _envelopes.Length)
        {
            Array.Resize(ref _envelopes, _used + _used / 2);
        }

        return _used++;
    }

    /// <summary>A message with its number and its state.</summary>
    internal struct Envelope
    {
        public long FlightId;
        public Instant SentAt;
        public Message Message;

        /// <summary>Whether a slow target has already spent its processing time on the message.</summary>
        public bool WasProcessed;

        /// <summary>Whether a command removed the message, so that its event has no effect.</summary>
        public bool IsRemoved;

        /// <summary>Returns a copy whose membership updates are not recycled.</summary>
        public readonly Envelope Copy() => this with { Message = Message.WithUpdates(Message.Updates.Copy()) };
    }
}
