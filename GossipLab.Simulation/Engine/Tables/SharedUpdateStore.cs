using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// Stores the updates that the nodes of a simulation send each other, each one once: thousands of queues and packets
/// refer to an update by a four-byte number. Stored updates never change, so copies of a cluster share them. Pages
/// without updates in use are dropped.
/// </summary>
internal sealed class SharedUpdateStore : UpdateStore
{
    private const int PageBits = 8;
    private const int PageSize = 1 << PageBits;
    private const int MinNumberBits = 13;
    private const int MaxNumberBits = 18;
    private const int Unknown = int.MinValue;
    private const ulong Spread = 0x9E3779B97F4A7C15;

    private readonly Stack<PacketUpdates> _spare = [];
    private PacketUpdates? _latestPacket;
    private MemberUpdate[]?[] _pages = [];
    private int _count;
    private int _keptBefore;

    // The first array is a hash table from the content of an update to its latest number plus one. The second has the
    // facts that the latest updates state, by number. Both are allocated when needed, because a cluster without changes
    // sends no updates.
    private int[] _numbers = [];
    private int _numberBits = MinNumberBits;
    private int[] _facts = [];

    /// <summary>Numbers of the facts that the updates state.</summary>
    public UpdateNumbers UpdateNumbers { get; } = new();

    /// <summary>
    /// Whether packets carry numbers. If an observer may keep a packet after it arrived, packets must carry the updates
    /// themselves, and are never recycled.
    /// </summary>
    public bool PacksNumbers { get; set; }

    /// <summary>Number of the update that a node read last, which it is likely to forward; -1 if none.</summary>
    public int Current { get; set; } = -1;

    /// <summary>Number of updates written since the last <see cref="DropUnused"/>.</summary>
    public int WrittenSinceCleanup => _count - _keptBefore;

    /// <summary>Number of updates for which memory is allocated.</summary>
    public int AllocatedCount => PageSize * _pages.Count(page => page is not null);

    public override ref readonly MemberUpdate this[int number] =>
        ref _pages[number >> PageBits]![number & (PageSize - 1)]; // A page stays while one of its numbers is in use.

    public override int Add(in MemberUpdate update)
    {
        if (IsCurrent(update))
        {
            return Current;
        }

        MakeRoomFor(update.Subject.Index);
        ref var latest = ref _numbers[PlaceOf(update)];
        if (latest == 0 || _pages[latest - 1 >> PageBits] is not { } page
            || page[latest - 1 & (PageSize - 1)] != update)
        {
            latest = Append(update) + 1;
        }

        return latest - 1;
    }

    public override void Release(int number)
    {
        // Other nodes may still use the update.
    }

    public override bool CanShare(int count) => count <= PacketUpdates.Max;

    public override MemberUpdates Pack(ReadOnlySpan<RumorOrder.Entry> told, int packets)
    {
        if (!CanShare(told.Length))
        {
            return base.Pack(told, packets);
        }

        if (!PacksNumbers)
        {
            return Write(told, new MemberUpdate[told.Length]);
        }

        // A node usually sends the same updates to several members, one after the other.
        if (_latestPacket is not { } packet || !packet.TryShare(told, packets))
        {
            packet = _spare.TryPop(out var spare) ? spare : new PacketUpdates(this);
            if (_spare.TryPeek(out var next))
            {
                CacheLine.FetchObject(next, PacketUpdates.Lines);
            }

            packet.Take(told, packets);
            _latestPacket = packet;
        }

        return new MemberUpdates(packet);
    }

    /// <summary>Takes back a packet that is no longer read, to reuse its memory.</summary>
    public void Return(PacketUpdates packet)
    {
        if (packet == _latestPacket)
        {
            _latestPacket = null;
        }

        _spare.Push(packet);
    }

    /// <summary>
    /// Returns the number of the fact that an update states; see <see cref="UpdateNumbers.NumberOf"/>.
    /// </summary>
    public int FactOf(in MemberUpdate update) => IsCurrent(update) ? FactOf(Current) : UpdateNumbers.NumberOf(update);

    /// <inheritdoc cref="FactOf(in MemberUpdate)"/>
    public int FactOf(int number)
    {
        if (_count - number > _numbers.Length)
        {
            return UpdateNumbers.NumberOf(this[number]);
        }

        if (_facts.Length != _numbers.Length)
        {
            _facts = new int[_numbers.Length];
            Array.Fill(_facts, Unknown);
        }

        ref var fact = ref _facts[number & (_facts.Length - 1)];
        if (!UpdateNumbers.IsRecent(fact) && fact is not (UpdateNumbers.None or UpdateNumbers.Alive))
        {
            fact = UpdateNumbers.NumberOf(this[number]);
        }

        return fact;
    }

    /// <summary>Removes all updates, for another run.</summary>
    public void Reset()
    {
        _pages = [];
        _count = 0;
        _keptBefore = 0;
        Current = -1;
        _latestPacket = null;
        Array.Clear(_numbers);
        UpdateNumbers.Reset();
    }

    /// <summary>
    /// Returns a store with the same updates for a copy of the cluster. Updates written later are only in one of them.
    /// </summary>
    public override SharedUpdateStore ForCopy()
    {
        var copy = new SharedUpdateStore
        {
            PacksNumbers = PacksNumbers,
            _pages = [.. _pages],
            _count = _count,
            _keptBefore = _keptBefore,
        };
        if (_count < _pages.Length * PageSize)
        {
            copy._pages[^1] = (MemberUpdate[]?)_pages[^1]?.Clone();
        }

        return copy;
    }

    /// <summary>Drops the pages that contain no update in use.</summary>
    /// <param name="held">The numbers of the updates in use.</param>
    public void DropUnused(IEnumerable<int> held)
    {
        var isHeld = new bool[_pages.Length];
        foreach (var number in held)
        {
            isHeld[number >> PageBits] = true;
        }

        for (var page = 0; page < _pages.Length - 1; page++)
        {
            if (!isHeld[page])
            {
                _pages[page] = null;
            }
        }

        _keptBefore = _count;
        Current = -1;
    }

    private bool IsCurrent(in MemberUpdate update) =>
        Current >= 0 && _count - Current <= _numbers.Length && this[Current] == update;

    private int Append(in MemberUpdate update)
    {
        var page = _count >> PageBits;
        var place = _count & (PageSize - 1);
        if (place == 0)
        {
            Array.Resize(ref _pages, page + 1);
            _pages[page] = new MemberUpdate[PageSize];
        }

        _pages[page]![place] = update; // The last page is never dropped.
        if (_facts.Length > 0)
        {
            _facts[_count & (_facts.Length - 1)] = Unknown;
        }

        return _count++;
    }

    // A node that joins sends updates about all members, and these are the same for every such node, so the table must
    // have room for all members. In a partition, there are many updates about each member. A larger table starts empty:
    // repeated updates are stored again.
    private void MakeRoomFor(int subject)
    {
        while (subject >> _numberBits - 2 > 0
            || (WrittenSinceCleanup >> _numberBits - 1 > 0 && _numberBits < MaxNumberBits))
        {
            _numberBits++;
        }

        if (_numbers.Length != 1 << _numberBits)
        {
            _numbers = new int[1 << _numberBits];
        }
    }

    private int PlaceOf(in MemberUpdate update)
    {
        var about = (ulong)(uint)update.Subject.Index << 32 | update.Incarnation.Number;
        var claim = (ulong)(uint)update.From.Index << 8 | (byte)update.State;
        return (int)((about ^ claim * Spread) * Spread >> (64 - _numberBits));
    }
}
