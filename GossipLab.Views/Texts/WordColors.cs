using System.Text.RegularExpressions;

namespace GossipLab.Views.Texts;

/// <summary>Finds the words of a text that name a mark on the stage.</summary>
internal static partial class WordColors
{
    /// <summary>Splits a text into pieces, each with the CSS class of its color, or null.</summary>
    public static IEnumerable<(string Text, string? Class)> Split(string text)
    {
        var start = 0;
        foreach (Match word in Word().Matches(text))
        {
            yield return (text[start..word.Index], null);
            yield return (word.Value, word.Value switch
            {
                "new value" => "word-value",
                "alive" => "word-alive",
                "dead" => "word-dead",
                _ => "word-suspect",
            });
            start = word.Index + word.Length;
        }

        yield return (text[start..], null);
    }

    [GeneratedRegex(@"\b(?:new value|alive|dead|suspect(?:s|ed)?)\b", RegexOptions.NonBacktracking)]
    private static partial Regex Word();
}
