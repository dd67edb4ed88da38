using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// The order in which a node probes members: all members once in a random order, then a new order (SWIM section 4.3).
/// Two probes of the same member by the same node are at most 2n-1 periods apart. The order is a permutation of all
/// numbers below a power of two; numbers without a member are skipped. It therefore needs no list, and a new member
/// already has a random position in it (memberlist inserts a new member at a random position of its list).
/// </summary>
internal struct ProbeOrder
{
    private const int Group = 8;

    private ulong _key;
    private int _next;

    // The numbers of the group of places that the next one belongs to, if they were computed.
    private Numbers _numbers;
    private bool _hasNumbers;

    // The logarithm of the length plus one; 0 before the first order.
    private byte _lengthBits;

    /// <summary>
    /// Whether a probe tick is pending because it came while a probe was running. One tick is kept and further ones are
    /// dropped, as in Go's ticker.
    /// </summary>
    public bool HasPendingTick { get; set; }

    private readonly int Length => 1 << _lengthBits >> 1;

    /// <summary>
    /// Returns whether the order covers all numbers below a bound. If not, a new order must be started.
    /// </summary>
    public readonly bool HasRoomFor(int places) => places <= Length;

    /// <summary>Starts a new order.</summary>
    /// <param name="key">The random key of the permutation.</param>
    /// <param name="places">The order covers at least the numbers below this, with room for some more.</param>
    public void Begin(ulong key, int places)
    {
        var length = BitOperations.RoundUpToPowerOf2((uint)(places + places / 4));
        _key = key;
        _lengthBits = (byte)(BitOperations.Log2(length) + 1);
        _next = 0;
    }

    /// <summary>
    /// Shuffles the order and keeps the position in it. The next member is then random, and the order ends after the
    /// same number of steps.
    /// </summary>
    /// <param name="key">The random key of the permutation.</param>
    public void Shuffle(ulong key)
    {
        _key = key;
        _hasNumbers = false;
    }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        _key = (ulong)state.Sync((long)_key);
        _lengthBits = (byte)state.Sync(_lengthBits);
        _hasNumbers = false;
        _next = state.Sync(_next);
        HasPendingTick = state.Sync(HasPendingTick);
    }

    /// <summary>Takes the next known member from the order.</summary>
    /// <param name="table">The member table of the node.</param>
    /// <param name="neighbors">The members that the node probes; empty for all members.</param>
    /// <param name="id">The next known member.</param>
    /// <returns>Whether there was another member; false at the end of the order.</returns>
    public bool TryTake(MemberTable table, ReadOnlySpan<int> neighbors, out NodeId id)
    {
        while (_next < Length)
        {
            var place = TakeNumber();
            if (neighbors.IsEmpty)
            {
                id = new NodeId(place);
            }
            else if (place < neighbors.Length)
            {
                id = new NodeId(neighbors[place]);
            }
            else
            {
                id = NodeId.None;
            }

            if (id.Index < table.PlaceCount && table.Contains(id))
            {
                return true;
            }
        }

        id = NodeId.None;
        return false;
    }

    private int TakeNumber()
    {
        if (Length < Group)
        {
            return new Permutation(_key, Length)[_next++];
        }

        if (_next % Group == 0 || !_hasNumbers)
        {
            new Permutation(_key, Length).Eight(_next - _next % Group).CopyTo(_numbers);
            _hasNumbers = true;
        }

        return (int)_numbers[_next++ % Group];
    }

    [InlineArray(Group)]
    private struct Numbers
    {
        private uint _number;
    }
}
