using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>Members that a node knows only from others and that have not answered a ping yet.</summary>
internal struct UnverifiedMembers
{
    /// <summary>Maximum number of new members that are pinged at the same time.</summary>
    public const int MaxPinged = 64;

    private List<UnverifiedMember>? _all;
    private int _pinged;

    /// <summary>Whether no member waits for verification.</summary>
    public readonly bool IsEmpty => _all is not { Count: > 0 };

    /// <summary>Stores an update about an unverified member.</summary>
    /// <param name="alive">The update.</param>
    /// <param name="limit">Maximum number of unverified members; updates about further members are dropped.</param>
    public void Add(in MemberUpdate alive, int limit)
    {
        _all ??= [];
        var place = PlaceOf(alive.Subject);
        if (place < 0 && _all.Count < limit)
        {
            _all.Add(new UnverifiedMember(alive, 0));
        }
        else if (place >= 0 && alive.Incarnation > _all[place].Alive.Incarnation)
        {
            _all[place] = _all[place] with { Alive = alive };
        }
    }

    /// <summary>Finds the next unverified member to ping, the latest one first.</summary>
    /// <param name="sequence">The sequence number of the ping.</param>
    /// <param name="id">The member.</param>
    /// <returns>Whether there is a member to ping and the limit of simultaneous pings is not reached.</returns>
    public bool TryPing(uint sequence, out NodeId id)
    {
        var place = _pinged == MaxPinged ? -1 : PlaceOf(0);
        id = place < 0 ? NodeId.None : _all![place].Alive.Subject;
        if (place >= 0)
        {
            _all![place] = _all[place] with { Sequence = sequence };
            _pinged++;
        }

        return place >= 0;
    }

    /// <summary>Removes the member whose ping was answered or timed out.</summary>
    /// <param name="sequence">The sequence number of the ping.</param>
    /// <param name="alive">The stored update about the member.</param>
    /// <returns>Whether a ping with this sequence number was open.</returns>
    public bool TryTake(uint sequence, out MemberUpdate alive)
    {
        var place = sequence == 0 ? -1 : PlaceOf(sequence);
        alive = place < 0 ? default : _all![place].Alive;
        if (place >= 0)
        {
            _all!.RemoveAt(place);
            _pinged--;
        }

        return place >= 0;
    }

    /// <summary>Looks up the stored update about an unverified member.</summary>
    /// <param name="id">Any member.</param>
    /// <param name="alive">The update.</param>
    /// <returns>Whether there is a stored update.</returns>
    public readonly bool TryFind(NodeId id, out MemberUpdate alive)
    {
        var place = PlaceOf(id);
        alive = place < 0 ? default : _all![place].Alive;
        return place >= 0;
    }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        _pinged = state.Sync(_pinged);
        _all = state.Sync(_all is { Count: > 0 } ? _all : null, static all => [.. all]);
    }

    // Loops instead of LINQ, because even an idle node calls these methods often and must not allocate. A member that
    // has not been pinged yet has the sequence number 0.
    private readonly int PlaceOf(uint sequence)
    {
        var place = (_all?.Count ?? 0) - 1;
        while (place >= 0 && _all![place].Sequence != sequence)
        {
            place--;
        }

        return place;
    }

    private readonly int PlaceOf(NodeId id)
    {
        var place = (_all?.Count ?? 0) - 1;
        while (place >= 0 && _all![place].Alive.Subject != id)
        {
            place--;
        }

        return place;
    }

    private readonly record struct UnverifiedMember(MemberUpdate Alive, uint Sequence);
}
