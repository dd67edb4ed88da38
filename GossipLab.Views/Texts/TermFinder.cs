namespace GossipLab.Views.Texts;

/// <summary>Finds glossary terms in a text.</summary>
internal static class TermFinder
{
    // Longer forms come first, so that "push-pull" does not match "push".
    private static readonly string[] Words =
        [.. Glossary.All.SelectMany(term => term.Forms.Append(term.Word)).OrderByDescending(word => word.Length)];

    // "Run" is a term only as a noun, which follows one of these words. In "all nodes run" it is a verb.
    private static readonly string[] Determiners =
        ["a", "another", "each", "every", "many", "most", "of", "other", "same", "the", "these", "this"];

    /// <summary>
    /// Splits a text into pieces. A piece that is a glossary term carries the term; each term is marked once.
    /// </summary>
    public static IEnumerable<(string Text, GlossaryTerm? Term)> Split(string text)
    {
        var seen = new HashSet<GlossaryTerm>();
        var start = 0;
        for (var at = 0; at < text.Length; at++)
        {
            if (FindWord(text, at) is not { } word)
            {
                continue;
            }

            if (Glossary.Find(word) is { } term && !IsVerb(term, text[..at]) && seen.Add(term))
            {
                yield return (text[start..at], null);
                yield return (word, term);
                start = at + word.Length;
            }

            at += word.Length - 1;
        }

        yield return (text[start..], null);
    }

    private static bool IsVerb(GlossaryTerm term, string before) => term.Word == "run"
        && !Determiners.Contains(before.TrimEnd().Split(' ')[^1], StringComparer.OrdinalIgnoreCase);

    // A name with a dot is the name of a rule.
    private static string? FindWord(string text, int at) =>
        (at == 0 || !(IsOfWord(text[at - 1]) || text[at - 1] is '.' or '-'))
        && Array.Find(Words, word => text.AsSpan(at).StartsWith(word, StringComparison.OrdinalIgnoreCase)
            && IsEnd(text.AsSpan(at + word.Length))) is { } found ? text.Substring(at, found.Length) : null;

    private static bool IsEnd(ReadOnlySpan<char> rest) => rest switch
    {
        ['.', var next, ..] => !IsOfWord(next),
        [var next, ..] => !IsOfWord(next) && next != '-',
        _ => true,
    };

    private static bool IsOfWord(char letter) => char.IsLetterOrDigit(letter) || letter == '_';
}
