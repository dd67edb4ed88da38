using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// Member table that stores its own records in an array, indexed by member number. For a node in its own process.
/// </summary>
public sealed class DenseTable : MemberTable
{
    private struct Record
    {
        public Instant Since;
        public NodeAddress Address;
        public Incarnation Incarnation;
        public ProtocolVersions Versions;

        // The state plus one; 0 if the member is unknown.
        public byte Mark;
    }

    private readonly int _maxMembers;
    private Record[] _records = [];
    private MemberMeta[] _metas = [];
    private NumberMap<Suspicion> _suspicions;

    /// <summary>Creates an empty table.</summary>
    /// <param name="maxMembers">Member numbers must be lower than this.</param>
    public DenseTable(int maxMembers)
        : base(maxMembers) => _maxMembers = maxMembers;

    /// <inheritdoc/>
    public override bool TryFind(NodeId id, out Member member)
    {
        if (MarkOf(id) == 0)
        {
            member = default;
            return false;
        }

        ref readonly var record = ref _records[id.Index];
        member = new Member(id, (MemberState)(record.Mark - 1), record.Incarnation, record.Since)
        {
            Address = record.Address,
            Meta = id.Index < _metas.Length ? _metas[id.Index] : default,
            Versions = record.Versions,
        };
        return true;
    }

    internal override ref Suspicion FindSuspicion(NodeId id) => ref _suspicions.Find(id.Index);

    internal override void AddSuspicion(NodeId id, in Suspicion suspicion) => _suspicions.Put(id.Index, suspicion);

    internal override void RemoveSuspicion(NodeId id) => _suspicions.Remove(id.Index);

    /// <summary>Returns an independent copy of the table.</summary>
    internal DenseTable Copy()
    {
        var copy = (DenseTable)MemberwiseClone();
        copy._records = [.. _records];
        copy._metas = [.. _metas];
        copy._suspicions = _suspicions.Copy();
        return copy;
    }

    internal override MemberState? StateOf(NodeId id, out Incarnation incarnation)
    {
        var mark = MarkOf(id);
        incarnation = mark == 0 ? default : _records[id.Index].Incarnation;
        return mark == 0 ? null : (MemberState)(mark - 1);
    }

    private protected override byte MarkOf(NodeId id) =>
        (uint)id.Index < (uint)_records.Length ? _records[id.Index].Mark : (byte)0;

    private protected override void Write(in Member member)
    {
        if (member.Id.Index >= _records.Length)
        {
            Array.Resize(ref _records, Math.Min(_maxMembers, Math.Max(member.Id.Index + 1, 2 * _records.Length)));
        }

        ref var record = ref _records[member.Id.Index];
        record.Since = member.Since;
        record.Address = member.Address;
        record.Incarnation = member.Incarnation;
        record.Versions = member.Versions;
        record.Mark = (byte)(member.State + 1);
        WriteMeta(member.Id, member.Meta);
    }

    private protected override void Erase(NodeId id)
    {
        _records[id.Index] = default;
        WriteMeta(id, default);
    }

    // Most clusters have no metadata. The array is allocated with the first metadata.
    private void WriteMeta(NodeId id, MemberMeta meta)
    {
        if (id.Index < _metas.Length)
        {
            _metas[id.Index] = meta;
        }
        else if (meta.Bytes > 0)
        {
            Array.Resize(ref _metas, _records.Length);
            _metas[id.Index] = meta;
        }
    }
}
