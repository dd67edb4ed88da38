namespace GossipLab.Views.Texts;

/// <summary>Converts lowercase messages of the core to sentences.</summary>
internal static class UiSentence
{
    /// <summary>
    /// Returns the phrase with a capital first letter and a period. A node or host name at the start keeps its case.
    /// </summary>
    public static string Of(string phrase)
    {
        ArgumentException.ThrowIfNullOrEmpty(phrase);
        var word = phrase.Split(' ', 2)[0].TrimEnd('.', ',', ':', ';');
        var isName = word.Any(letter => char.IsAsciiDigit(letter) || letter is '.' or ':');
        var first = isName ? phrase[0] : char.ToUpperInvariant(phrase[0]);
        var end = phrase[^1] is '.' or '!' or '?' ? "" : ".";
        return $"{first}{phrase[1..]}{end}";
    }
}
