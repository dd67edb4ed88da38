namespace GossipLab.Teaching.Lessons.Stories;

/// <summary>The numbers that a step of a story has measured on several clusters.</summary>
/// <param name="Title">The name of the number, with its unit.</param>
/// <param name="Bars">The numbers with the labels of their clusters.</param>
/// <param name="Conclusion">The result text of the step.</param>
public sealed record StoryChart(string Title, IReadOnlyList<(string Label, double Number)> Bars, string Conclusion)
{
    /// <summary>The numbers and the conclusion as sentences, for places that draw no chart.</summary>
    public string Text => $"{Title}: {string.Join("; ", Bars.Select(TextOf))}. {Conclusion}";

    private static string TextOf((string Label, double Number) bar) => $"{bar.Label} {Phrase.FormatNumber(bar.Number)}";
}
