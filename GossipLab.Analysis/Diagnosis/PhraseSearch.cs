using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds hundreds of phrases in a line at once, in upper or lower case. It looks up only every third group of four
/// letters in a table, which has three successive groups of each phrase (q-gram filtering with sampling).
/// <c>SearchValues</c> needs several times as long for so many phrases, and does not tell which one it has found.
/// </summary>
internal sealed class PhraseSearch
{
    private const int GroupLength = sizeof(ulong) / sizeof(char);
    private const int Stride = 3;
    private const int TableBits = 14;
    private const int MinLength = GroupLength + Stride - 1;

    private readonly string[] _phrases;
    private readonly ushort[] _firstEntries = new ushort[1 << TableBits]; // By hash of a group; 0 if there is none.
    private readonly Entry[] _entries;

    /// <summary>Creates the search for some phrases.</summary>
    /// <param name="phrases">The phrases, each of at least 6 ASCII characters.</param>
    /// <exception cref="ArgumentOutOfRangeException">A phrase is shorter.</exception>
    public PhraseSearch(IEnumerable<string> phrases)
    {
        _phrases = [.. phrases];
        _entries = new Entry[1 + Stride * _phrases.Length];
        var counts = new int[_firstEntries.Length];
        foreach (var phrase in _phrases)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(phrase.Length, MinLength, phrase);
            for (var offset = 0; offset + GroupLength <= phrase.Length; offset++)
            {
                counts[HashAt(phrase, offset)]++;
            }
        }

        for (var entry = 1; entry < _entries.Length; entry++)
        {
            var (phrase, shift) = Math.DivRem(entry - 1, Stride);
            var offset = RarestPart(_phrases[phrase], counts) + shift;
            ref var first = ref _firstEntries[HashAt(_phrases[phrase], offset)];
            _entries[entry] = new Entry(phrase, offset, first);
            first = (ushort)entry;
        }
    }

    /// <summary>Returns the places of all phrases in a line, in no particular order.</summary>
    public Matches In(ReadOnlySpan<char> line) => new(this, line);

    /// <summary>Returns whether a line has one of the phrases.</summary>
    public bool IsIn(ReadOnlySpan<char> line) => In(line).MoveNext();

    // The bit that is set makes a letter small. The factor is that of Fibonacci hashing.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int HashAt(ReadOnlySpan<char> text, int offset) => (int)(
        (MemoryMarshal.Read<ulong>(MemoryMarshal.AsBytes(text.Slice(offset, GroupLength))) | 0x0020_0020_0020_0020)
        * 0x9E37_79B9_7F4A_7C15 >> (64 - TableBits));

    // Letters that few phrases have are also rare in logs.
    private static int RarestPart(string phrase, int[] counts)
    {
        var best = 0;
        var lowest = int.MaxValue;
        for (var offset = 0; offset + MinLength <= phrase.Length; offset++)
        {
            var count = counts[HashAt(phrase, offset)] + counts[HashAt(phrase, offset + 1)]
                + counts[HashAt(phrase, offset + 2)];
            if (count < lowest)
            {
                best = offset;
                lowest = count;
            }
        }

        return best;
    }

    /// <summary>The places of the phrases in one line.</summary>
    internal ref struct Matches(PhraseSearch search, ReadOnlySpan<char> line)
    {
        private readonly ReadOnlySpan<char> _line = line;
        private int _position = -Stride;
        private int _entry;

        /// <summary>The index of a phrase, and where it begins.</summary>
        public (int Phrase, int Start) Current { get; private set; }

        public readonly Matches GetEnumerator() => this;

        [MethodImpl(MethodImplOptions.AggressiveOptimization)] // A large log spends most of its time here.
        public bool MoveNext()
        {
            var position = _position;
            var entry = _entry;
            var firstEntries = search._firstEntries;
            var text = _line;
            while (true)
            {
                while (entry == 0)
                {
                    position += Stride;
                    if (position + GroupLength > text.Length)
                    {
                        return false;
                    }

                    entry = firstEntries[HashAt(text, position)];
                }

                (var index, var offset, entry) = search._entries[entry];
                var phrase = search._phrases[index];
                var start = position - offset;
                if (start >= 0 && start + phrase.Length <= text.Length && (text[start] | 0x20) == (phrase[0] | 0x20)
                    && Ascii.EqualsIgnoreCase(text.Slice(start, phrase.Length), phrase))
                {
                    _position = position;
                    _entry = entry;
                    Current = (index, start);
                    return true;
                }
            }
        }
    }

    // A group of a phrase, and the next entry with the same hash.
    private readonly record struct Entry(int Phrase, int Offset, int Next);
}
