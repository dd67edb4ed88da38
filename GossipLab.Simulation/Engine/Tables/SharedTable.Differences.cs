using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <content>
/// The storage of the node's suspicions and of its differences from the baseline: rows of
/// <see cref="MemberColumns{T}"/>. A node that joins or is down does not learn together with the others, and has its
/// differences in a hash table.
/// </content>
internal sealed partial class SharedTable
{
    private PrivatePart? _private;
    private bool _usesColumns;

    /// <summary>Number of members about which the node believes something else than the baseline.</summary>
    public int DifferenceCount { get; private set; }

    private PrivatePart Private => _private ??= new PrivatePart();

    /// <summary>Adds the members about which the node differs from the baseline to a list, in any order.</summary>
    public void AddDifferences(List<int> members)
    {
        var member = -1;
        for (var left = _usesColumns ? DifferenceCount : 0; left > 0; left--)
        {
            member = _shared.Beliefs.NextMember(Node, member);
            members.Add(member);
        }

        _private?.Beliefs.AddNumbers(members);
    }

    /// <summary>Replaces the content of a hash table by the node's differences.</summary>
    public void CopyDifferences(ref NumberMap<MemberBelief> copy)
    {
        if (!_usesColumns)
        {
            copy.CopyFrom(Private.Beliefs);
            return;
        }

        copy.Reset(DifferenceCount);
        for (var member = -1; copy.Count < DifferenceCount;)
        {
            member = _shared.Beliefs.NextMember(Node, member);
            copy.Put(member, FindDifference(member));
        }
    }

    internal override ref Suspicion FindSuspicion(NodeId id) =>
        ref IsFrozen ? ref Private.Suspicions.Find(id.Index) : ref _shared.Suspicions.Find(Node, id.Index);

    internal override void AddSuspicion(NodeId id, in Suspicion suspicion) =>
        _shared.Suspicions.Add(Node, id.Index, suspicion);

    internal override void RemoveSuspicion(NodeId id) => _shared.Suspicions.Remove(Node, id.Index);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref MemberBelief FindDifference(int id) =>
        ref _usesColumns ? ref _shared.Beliefs.Find(Node, id) : ref Private.Beliefs.Find(id);

    private void PutIfDifferent(int id, in MemberBelief belief)
    {
        if (belief.CanStandFor(Baseline[id], _shared.Settled))
        {
            Drop(id);
        }
        else
        {
            Put(id, belief);
        }
    }

    private void Put(int id, in MemberBelief belief)
    {
        if (belief.Details != 0)
        {
            _customDetailsCount++;
        }

        ref var difference = ref FindDifference(id);
        if (!Unsafe.IsNullRef(ref difference))
        {
            if (difference.Details != 0)
            {
                _customDetailsCount--;
            }

            difference = belief;
            return;
        }

        DifferenceCount++;
        if (_usesColumns)
        {
            _shared.Beliefs.Add(Node, id, belief);
            _cohort.CountDifference(id, +1);
        }
        else
        {
            Private.Beliefs.Put(id, belief);
        }
    }

    private void Drop(int id)
    {
        ref var difference = ref FindDifference(id);
        if (Unsafe.IsNullRef(ref difference))
        {
            return;
        }

        if (difference.Details != 0)
        {
            _customDetailsCount--;
        }

        DifferenceCount--;
        if (_usesColumns)
        {
            _shared.Beliefs.Remove(Node, id);
            _cohort.CountDifference(id, -1);
        }
        else
        {
            Private.Beliefs.Remove(id);
        }
    }

    // They never end, and would keep whole columns in memory.
    private void FreezeSuspicions()
    {
        var suspicions = _shared.Suspicions;
        for (var member = suspicions.NextMember(Node, -1); member >= 0; member = suspicions.NextMember(Node, member))
        {
            Private.Suspicions.Put(member, suspicions.Find(Node, member));
            suspicions.Remove(Node, member);
        }
    }

    // Afterwards the differences are in the hash table.
    private void LeaveCohort()
    {
        _cohort.Leave(this);
        if (!_usesColumns)
        {
            return;
        }

        CopyDifferences(ref Private.Beliefs);
        _usesColumns = false;
        for (var place = 0; place < Private.Beliefs.Length; place++)
        {
            if (Private.Beliefs.TryRead(place, out var id))
            {
                _shared.Beliefs.Remove(Node, id);
                _cohort.CountDifference(id, -1);
            }
        }
    }

    // Only for nodes that join or are down.
    private sealed class PrivatePart
    {
        public NumberMap<MemberBelief> Beliefs;
        public NumberMap<Suspicion> Suspicions;
        public Baseline? Frozen;
    }
}
