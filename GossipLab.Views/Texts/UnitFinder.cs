using System.Text.RegularExpressions;

namespace GossipLab.Views.Texts;

/// <summary>Finds the numbers with a unit, within which a line must not break. See also dom.mjs.</summary>
internal static partial class UnitFinder
{
    /// <summary>Splits a text into pieces, and tells for each whether it is a number with its unit.</summary>
    public static IEnumerable<(string Text, bool IsMeasure)> Split(string text)
    {
        var start = 0;
        foreach (Match measure in Measure().Matches(text))
        {
            yield return (text[start..measure.Index], false);
            yield return (measure.Value, true);
            start = measure.Index + measure.Length;
        }

        yield return (text[start..], false);
    }

    [GeneratedRegex(@"\b\d[\d.,]* (?:%|(?:[kM]bit/s|[µm]?s|min|h|(?:[kKMG]i?)?B(?:/s)?)\b)",
        RegexOptions.NonBacktracking)]
    private static partial Regex Measure();
}
