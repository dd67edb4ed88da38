using System.Buffers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the lines that can be about the cluster. Most lines of a real log are about something else, and a search for
/// a few short words over many lines is much faster than the search for all phrases in each.
/// </summary>
internal static class ClusterLineFilter
{
    // A search compares the first three letters of up to eight words at once; more words share their places and stop
    // it often. Words that begin like common ones lack their first letters: "serf" would stop at each "server".
    private const int WordsPerSearch = 8;

    private static readonly string[] Words =
    [
        "ping", "member", "erf:", "erf.", "erf ", "suspect", "was able", "futing", "join", "cluster", "gossip",
        "nflicting", "/pull", "crypt", "label", "ueue", "ial conf", "yncer", "g alertm", "g tempo", "utdown", "solve ",
        "nnect r", "nnect to", "de name", "ndto", "c byte", ": eof", "writeto", "tify", "msgtype", "ge type", "ofile: ",
        "workdb", "de leave", "ul agent run", "unroutable", "bulk sync", "hscore", "efailed",
    ];

    private static readonly SearchValues<string>[] Searches =
        [.. Words.Chunk(WordsPerSearch).Select(some => SearchValues.Create(some, StringComparison.OrdinalIgnoreCase))];

    /// <summary>Returns whether a single line has one of the words.</summary>
    public static bool Passes(ReadOnlySpan<char> line) => Passes(line, line.Length, Start());

    /// <summary>Returns the state for the search in a new text.</summary>
    public static int[] Start() => [.. Searches.Select(_ => -1)];

    /// <summary>Returns whether the first line of a text has one of the words.</summary>
    /// <param name="text">The rest of a text.</param>
    /// <param name="end">Length of its first line.</param>
    /// <param name="distances">Distance to the next word of each search. It is moved on to the next line.</param>
    public static bool Passes(ReadOnlySpan<char> text, int end, Span<int> distances)
    {
        var hasWord = false;
        for (var search = 0; search < distances.Length; search++)
        {
            if (distances[search] < 0)
            {
                distances[search] = text.IndexOfAny(Searches[search]) is >= 0 and var next ? next : text.Length;
            }

            hasWord |= distances[search] < end;
            distances[search] -= end + 1;
        }

        return hasWord;
    }
}
