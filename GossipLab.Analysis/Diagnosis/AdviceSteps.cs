namespace GossipLab.Analysis.Diagnosis;

/// <summary>Puts an advice together. It has one step on each line, in the order in which to take them.</summary>
internal static class AdviceSteps
{
    /// <summary>Returns the steps of an advice.</summary>
    public static string[] Split(string advice) => advice.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns an advice with the steps of several, in their order.</summary>
    public static string Join(params IEnumerable<string> parts) => string.Join('\n', parts.SelectMany(Split));

    /// <summary>Returns an advice as one step after its condition. Further steps would seem to lack it.</summary>
    /// <param name="condition">Words such as "If it recurs:".</param>
    /// <param name="advice">What to do then.</param>
    public static string Under(string condition, string advice) => $"{condition} {AsSentences(advice)}";

    /// <summary>Returns an advice as running text, as for a note.</summary>
    public static string AsSentences(string advice) => advice.Replace('\n', ' ');
}
