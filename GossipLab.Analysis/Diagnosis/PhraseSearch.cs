using System.Buffers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the places of a line at which one of many phrases begins, in upper or lower case.</summary>
/// <param name="phrases">The phrases. They have only ASCII characters.</param>
internal sealed class PhraseSearch(string[] phrases)
{
    private readonly SearchValues<string> _all = SearchValues.Create(phrases, StringComparison.OrdinalIgnoreCase);

    private readonly int[][] _byFirstLetter =
    [
        .. Enumerable.Range(0, 128).Select(letter => Enumerable.Range(0, phrases.Length)
            .Where(index => char.ToUpperInvariant(phrases[index][0]) == char.ToUpperInvariant((char)letter)).ToArray()),
    ];

    /// <summary>Returns the first place from a position on at which a phrase begins; -1 if there is none.</summary>
    public int Next(ReadOnlySpan<char> line, int from) =>
        line[from..].IndexOfAny(_all) is >= 0 and var start ? from + start : -1;

    /// <summary>Returns the indexes of the phrases that begin with a letter, in their order.</summary>
    public ReadOnlySpan<int> Candidates(char letter) => letter < _byFirstLetter.Length ? _byFirstLetter[letter] : [];
}
