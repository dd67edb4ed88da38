using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// What many nodes believe of all members. Immutable: a change creates another baseline that shares all pages but one,
/// so that messages on their way and checkpoints can keep using the old one.
/// </summary>
internal sealed class Baseline
{
    public const int PageBits = 6;
    private const int PageLength = 1 << PageBits;

    public static readonly Baseline Empty = new([], [], 0, 0);

    private static readonly MemberBelief[] BlankPage = new MemberBelief[PageLength];

    private readonly MemberBelief[][] _pages;
    private readonly int[] _gone;

    private Baseline(MemberBelief[][] pages, int[] gone, int odd, int places)
    {
        Places = places;
        _pages = pages;
        _gone = gone;
        CustomDetailsCount = odd;
    }

    /// <summary>The highest member number that can have a belief, plus one.</summary>
    public int Places { get; }

    /// <summary>Number of members whose details are not the default.</summary>
    public int CustomDetailsCount { get; }

    /// <summary>The members that are dead or have left, in ascending order.</summary>
    public ReadOnlySpan<int> Gone => _gone;

    public MemberBelief this[int id]
    {
        get
        {
            var page = id >> PageBits;
            return (uint)page < (uint)_pages.Length ? _pages[page][id & (PageLength - 1)] : default;
        }
    }

    public static Baseline Of(ReadOnlySpan<MemberBelief> beliefs)
    {
        var pages = new MemberBelief[(beliefs.Length + PageLength - 1) >> PageBits][];
        for (var page = 0; page < pages.Length; page++)
        {
            var part = beliefs[(page << PageBits)..Math.Min(beliefs.Length, page + 1 << PageBits)];

            // At the start, all pages are equal. One page for all stays in the cache.
            var isRepeated = page > 0 && MemoryMarshal.AsBytes(part).SequenceEqual(
                MemoryMarshal.AsBytes<MemberBelief>(pages[page - 1]));
            pages[page] = isRepeated ? pages[page - 1] : new MemberBelief[PageLength];
            part.CopyTo(pages[page]);
        }

        var gone = new List<int>();
        var odd = 0;
        for (var id = 0; id < beliefs.Length; id++)
        {
            if (beliefs[id].Details != 0)
            {
                odd++;
            }

            if (beliefs[id].IsGone)
            {
                gone.Add(id);
            }
        }

        return new Baseline(pages, [.. gone], odd, beliefs.Length);
    }

    /// <summary>Adds the numbers of the members about which another baseline has a different belief.</summary>
    public void AddDifferences(Baseline other, Instant settled, List<int> numbers)
    {
        for (var page = 0; page < Math.Max(_pages.Length, other._pages.Length); page++)
        {
            if (SharesPage(other, page))
            {
                continue;
            }

            var end = (page + 1) << PageBits;
            for (var id = page << PageBits; id < end; id++)
            {
                if (!this[id].CanStandFor(other[id], settled))
                {
                    numbers.Add(id);
                }
            }
        }
    }

    /// <summary>Returns a copy with another belief about one member.</summary>
    public Baseline With(int id, in MemberBelief belief)
    {
        var page = id >> PageBits;
        var pages = new MemberBelief[Math.Max(page + 1, _pages.Length)][];
        _pages.CopyTo(pages, 0);
        pages.AsSpan(_pages.Length).Fill(BlankPage);
        pages[page] = (MemberBelief[])pages[page].Clone();
        pages[page][id & (PageLength - 1)] = belief;
        var before = this[id];
        var odd = CustomDetailsCount + (belief.Details == 0 ? 0 : 1) - (before.Details == 0 ? 0 : 1);
        var gone = WithGone(id, belief.IsGone);
        return new Baseline(pages, gone, odd, Math.Max(Places, id + 1));
    }

    // Shared pages are equal; their beliefs need not be compared.
    private bool SharesPage(Baseline other, int page) =>
        page < _pages.Length && page < other._pages.Length && _pages[page] == other._pages[page];

    private int[] WithGone(int id, bool isGone)
    {
        var place = Array.BinarySearch(_gone, id);
        return (place >= 0, isGone) switch
        {
            (true, false) => [.. _gone.AsSpan(0, place), .. _gone.AsSpan(place + 1)],
            (false, true) => [.. _gone.AsSpan(0, ~place), id, .. _gone.AsSpan(~place)],
            _ => _gone,
        };
    }
}
