using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// What one simulated node believes: the baseline of its cohort, except for the node's own differences. It gives the
/// same results as a <see cref="DenseTable"/> with one exception: if all nodes have known a member's state for a long
/// time, the time since when it holds is that of the last node that learned it.
/// </summary>
internal sealed partial class SharedTable : MemberTable
{
    /// <summary>Number of cache lines that the object takes.</summary>
    public const int Lines = 2;

    private SharedTables _shared;
    private Cohort _cohort;
    private int _customDetailsCount;
    private int _recordBytes;

    public SharedTable(SharedTables shared, Cohort cohort, int maxMembers, Baseline? frozen = null)
        : base(maxMembers)
    {
        _shared = shared;
        _cohort = cohort;
        _private = frozen is null ? null : new PrivatePart { Frozen = frozen };
        if (frozen is null)
        {
            cohort.Enter(this);
        }
    }

    public int PlaceInCohort { get; set; }

    /// <summary>Number of the node that the table belongs to.</summary>
    public int Node { get; set; }

    public Cohort Cohort => _cohort;

    public Baseline Baseline => _private?.Frozen ?? _cohort.Baseline;

    public bool IsFrozen => _private?.Frozen is not null;

    /// <summary>Whether all members it knows have the default details.</summary>
    public bool IsPlain => _customDetailsCount == 0 && Baseline.CustomDetailsCount == 0;

    /// <summary>Total size of its records in a message, in bytes.</summary>
    public int RecordBytes => _recordBytes;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public MemberBelief BeliefOf(int id)
    {
        ref var difference = ref FindDifference(id);
        return Unsafe.IsNullRef(ref difference) ? Baseline[id] : difference;
    }

    public override bool TryFind(NodeId id, out Member member)
    {
        var belief = id.Index < 0 ? default : BeliefOf(id.Index);
        if (belief.Mark == 0)
        {
            member = default;
            return false;
        }

        member = _shared.Details.Decode(id, belief);
        return true;
    }

    internal override MemberState? StateOf(NodeId id, out Incarnation incarnation)
    {
        var belief = id.Index < 0 ? default : BeliefOf(id.Index);
        incarnation = belief.Incarnation;
        return belief.Mark == 0 ? null : belief.State;
    }

    public override MemberUpdates AllRecords(NodeId from) => new(_shared.Copy(this, from));

    public override void AddFounders(ReadOnlySpan<NodeId> known, Instant now)
    {
        if (Count > 1 || !_shared.TryFindFounders(known, now, out var cohort))
        {
            base.AddFounders(known, now);
            return;
        }

        AddAlive(known.Length - Count, cohort.Baseline.Places);
        _recordBytes = _shared.FounderBytes;
        MoveTo(cohort, changed: []);
    }

    internal override bool TryNextRecord(in MemberUpdates records, ref int cursor, out MemberUpdate record) =>
        records.Records is SharedRecords shared
            ? _shared.TryNextToHear(this, shared, ref cursor, out record)
            : base.TryNextRecord(records, ref cursor, out record);

    internal override bool AreVersionsCompatible(in MemberUpdates records) =>
        (records.Records is SharedRecords { IsPlain: true } && IsPlain) || base.AreVersionsCompatible(records);

    /// <summary>Turns a table of a finished run into an empty one.</summary>
    public void Reset(SharedTables shared, Cohort cohort, int maxMembers)
    {
        ResetCounts(maxMembers);
        _shared = shared;
        _cohort = cohort;
        _private = null;
        _usesColumns = false;
        _customDetailsCount = 0;
        _recordBytes = 0;
        DifferenceCount = 0;
        cohort.Enter(this);
    }

    /// <summary>
    /// Freezes the table when the node's process ends. Its last beliefs stay readable but no longer count in the
    /// cohort.
    /// </summary>
    public void Freeze()
    {
        if (!IsFrozen)
        {
            Private.Frozen = _cohort.Baseline;
            LeaveCohort();
            FreezeSuspicions();
        }
    }

    /// <summary>
    /// Called when the baseline changes for one member. Adjusts the node's differences so that its belief stays the
    /// same.
    /// </summary>
    public void OnBaselineChanged(int id, in MemberBelief before, in MemberBelief after)
    {
        ref var belief = ref FindDifference(id);
        if (Unsafe.IsNullRef(ref belief))
        {
            if (!before.CanStandFor(after, _shared.Settled))
            {
                Put(id, before);
            }
        }
        else if (belief.CanStandFor(after, _shared.Settled))
        {
            Drop(id);
        }
    }

    /// <summary>Reads or writes the beliefs with a serializer, except for the baseline and the columns.</summary>
    public void SyncState(StateSerializer state)
    {
        SyncCounts(state);
        _customDetailsCount = state.Sync(_customDetailsCount);
        _recordBytes = state.Sync(_recordBytes);
        DifferenceCount = state.Sync(DifferenceCount);
        _usesColumns = state.Sync(_usesColumns);
        if (state.Sync(_private is not null))
        {
            Private.Suspicions.SyncState(state, static (state, suspicion) => suspicion.SyncState(state));
            Private.Beliefs.SyncState(state, static (state, belief) => belief.SyncState(state));
        }
    }

    /// <summary>Moves the table to another cohort. The node's beliefs stay the same.</summary>
    public void MoveTo(Cohort cohort) =>
        MoveTo(cohort, CollectionsMarshal.AsSpan(
        _shared.DifferencesOf(_cohort.Baseline, cohort.Baseline)));

    private void MoveTo(Cohort cohort, ReadOnlySpan<int> changed)
    {
        var from = _cohort.Baseline;
        LeaveCohort();
        var own = _private?.Beliefs ?? default;
        _private = null;
        _usesColumns = true;
        DifferenceCount = 0;
        _customDetailsCount = 0;
        _cohort = cohort;
        cohort.Enter(this);
        foreach (var id in changed)
        {
            if (!own.TryFind(id, out _))
            {
                PutIfDifferent(id, from[id]);
            }
        }

        for (var place = 0; place < own.Length; place++)
        {
            if (own.TryRead(place, out var number))
            {
                PutIfDifferent(number, own.At(place));
            }
        }
    }

    private protected override byte MarkOf(NodeId id)
    {
        if (id.Index < 0)
        {
            return 0;
        }

        return _usesColumns && _cohort.IsAliveToAll(id.Index) ? MemberBelief.AliveMark : BeliefOf(id.Index).Mark;
    }

    private protected override void Write(in Member member)
    {
        var belief = _shared.Details.Encode(member);
        var before = BeliefOf(member.Id.Index);
        if (before.Details != belief.Details || belief.Incarnation < before.Incarnation)
        {
            _shared.UpdateNumbers.Forget(Node, member.Id.Index);
        }

        // The state of a member always takes the same number of bytes.
        if (before.Mark == 0 || before.Details != belief.Details || before.Incarnation != belief.Incarnation)
        {
            CountBytes(member.Id, before, -1);
            CountBytes(member.Id, belief, +1);
        }

        PutIfDifferent(member.Id.Index, belief);
    }

    private protected override void Erase(NodeId id)
    {
        _shared.UpdateNumbers.Forget(Node, id.Index);
        CountBytes(id, BeliefOf(id.Index), -1);
        PutIfDifferent(id.Index, default);
    }

    private protected override IEnumerable<int> MayBeGone()
    {
        List<int> members = [.. Baseline.Gone];
        AddDifferences(members);
        members.Sort();
        return members;
    }

    private void CountBytes(NodeId id, in MemberBelief belief, int sign)
    {
        if (belief.Mark != 0)
        {
            _recordBytes += sign * MessageSize.OfRecord(id, belief.Incarnation, _shared.Details.MetaOf(belief));
        }
    }
}
