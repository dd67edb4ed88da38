using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the messages of all programs in a line.</summary>
internal static class KnownPhrases
{
    /// <summary>The known phrases of all programs and versions.</summary>
    public static IReadOnlyList<LogPhrase> All { get; } = [.. ProgramCatalog.Logs.SelectMany(log => log.Phrases)];

    private static readonly PhraseSearch Search = new(All.Select(phrase => phrase.Text));

    /// <summary>Finds the first known message of a line.</summary>
    /// <param name="line">The line of the log.</param>
    /// <param name="message">The message.</param>
    /// <returns>Whether the line contains a known message.</returns>
    public static bool TryFind(ReadOnlySpan<char> line, out LogMessage message)
    {
        message = default;
        var first = (Start: int.MaxValue, Phrase: 0);
        foreach (var (phrase, start) in Search.In(line))
        {
            if ((start < first.Start || (start == first.Start && phrase < first.Phrase))
                && All[phrase].TryRead(line, start, out var read))
            {
                message = read;
                first = (start, phrase);
            }
        }

        return first.Start != int.MaxValue;
    }
}
