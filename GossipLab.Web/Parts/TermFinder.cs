using System.Text.RegularExpressions;

namespace GossipLab.Web.Parts;

/// <summary>Finds glossary terms in a text.</summary>
internal static class TermFinder
{
    // Longer forms come first, so that "push-pull" does not match "push". A name with a dot is the name of a rule.
    private static readonly Regex Words = new(
        @"(?<![\w.-])(?:" + string.Join('|', Glossary.All.SelectMany(term => term.Forms.Append(term.Word))
            .OrderByDescending(word => word.Length).Select(Regex.Escape)) + @")(?![\w-]|\.\w)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    /// <summary>
    /// Splits a text into pieces. A piece that is a glossary term carries the term; each term is marked once.
    /// </summary>
    public static IEnumerable<(string Text, GlossaryTerm? Term)> Split(string text)
    {
        var seen = new HashSet<GlossaryTerm>();
        var at = 0;
        foreach (Match match in Words.Matches(text))
        {
            if (Glossary.Find(match.Value) is not { } term || !seen.Add(term))
            {
                continue;
            }

            yield return (text[at..match.Index], null);
            yield return (match.Value, term);
            at = match.Index + match.Length;
        }

        yield return (text[at..], null);
    }
}
