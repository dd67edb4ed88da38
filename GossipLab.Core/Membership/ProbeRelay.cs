using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>A ping that a node, as a helper, sends for another member.</summary>
/// <param name="Sequence">The helper's sequence number of the ping.</param>
/// <param name="Requester">The member that requested the ping.</param>
/// <param name="Request">The requester's sequence number, which the answer repeats.</param>
/// <param name="Subject">The member that is pinged.</param>
/// <param name="WantsNack">Whether the requester still waits for a nack.</param>
internal readonly record struct Relay(uint Sequence, NodeId Requester, uint Request, NodeId Subject, bool WantsNack);

/// <summary>
/// The open pings that a node has sent for other members. There are few of them, so a linear search is used.
/// </summary>
internal struct ProbeRelay
{
    /// <summary>Maximum number of open pings; further requests are refused.</summary>
    public const int MaxOutstanding = 256;

    private Relay[]? _relays;

    public int Count { get; private set; }

    public bool TryAdd(in Relay relay)
    {
        if (Count == MaxOutstanding)
        {
            return false;
        }

        if (_relays is null || Count == _relays.Length)
        {
            Array.Resize(ref _relays, Math.Max(4, 2 * Count));
        }

        _relays[Count++] = relay;
        return true;
    }

    public readonly bool TryFind(uint sequence, out Relay relay)
    {
        var place = PlaceOf(sequence);
        relay = place < 0 ? default : _relays![place];
        return place >= 0;
    }

    /// <summary>Records that the nack was sent to the requester.</summary>
    public readonly void NoteNack(uint sequence)
    {
        var place = PlaceOf(sequence);
        _relays![place] = _relays[place] with { WantsNack = false };
    }

    public void Remove(uint sequence)
    {
        var place = PlaceOf(sequence);
        _relays![place] = _relays[--Count];
    }

    public void Clear() => Count = 0;

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        Count = state.Sync(Count);
        _relays = state.Sync(Count == 0 ? null : _relays, static relays => [.. relays]);
    }

    private readonly int PlaceOf(uint sequence)
    {
        for (var place = 0; place < Count; place++)
        {
            if (_relays![place].Sequence == sequence)
            {
                return place;
            }
        }

        return -1;
    }
}
