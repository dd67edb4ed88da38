using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// The whole state of a node as a message carries it: the baseline and the node's differences at that time. The records
/// are created only if they are read one by one; a receiver in the same cohort only compares differences.
/// </summary>
/// <param name="details">The details that the beliefs refer to.</param>
/// <param name="spare">Receives the records when they are no longer read.</param>
internal sealed class SharedRecords(MemberDetails details, Stack<SharedRecords> spare) : MemberRecords
{
    private Stack<SharedRecords>? _spare = spare;
    private MemberUpdate[]? _written;
    private NumberMap<MemberBelief> _own;
    private NodeId _from;
    private int _places;
    private int _count;
    private int _bytes;

    public Baseline Baseline { get; private set; } = Baseline.Empty;

    public ref readonly NumberMap<MemberBelief> Own => ref _own;

    public override bool IsFullState => true;

    public override int Count => _count;

    public override int Bytes => _bytes;

    /// <summary>Whether all its members have the default details.</summary>
    public bool IsPlain { get; private set; }

    public override ReadOnlySpan<MemberUpdate> Items => _written ??= Write();

    /// <summary>Returns the size of a record in a message, in bytes.</summary>
    public static int BytesOf(in Member member) =>
        MessageSize.OfRecord(member.Id, member.Incarnation, member.Meta);

    public void Take(SharedTable table, NodeId from)
    {
        Baseline = table.Baseline;
        table.CopyDifferences(ref _own);
        _from = from;
        _places = table.PlaceCount;
        _count = table.Count;
        IsPlain = table.IsPlain;
        _bytes = table.RecordBytes;
    }

    public bool TryRead(int id, out MemberUpdate record)
    {
        var belief = _own.TryFind(id, out var own) ? own : Baseline[id];
        record = belief.Mark == 0 ? default : details.Decode(new NodeId(id), belief).ToUpdate(_from);
        return belief.Mark != 0;
    }

    // The copy refers to nothing that the cluster reuses.
    internal override MemberUpdates Copy()
    {
        var copy = (SharedRecords)MemberwiseClone();
        copy._own = _own.Copy();
        copy._spare = null;
        return new MemberUpdates(copy);
    }

    internal override void Recycle()
    {
        _written = null;
        Baseline = Baseline.Empty;
        _spare?.Push(this);
    }

    private MemberUpdate[] Write()
    {
        var records = new MemberUpdate[_count];
        var count = 0;
        for (var id = 0; id < _places; id++)
        {
            if (TryRead(id, out var record))
            {
                records[count++] = record;
            }
        }

        return records;
    }
}
