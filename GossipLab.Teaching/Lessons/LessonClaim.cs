using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons;

/// <summary>A condition that must hold in the runs of a step for some of its sentences to be true.</summary>
/// <param name="Sentences">The whole sentences that the claim covers, as written.</param>
/// <param name="When">
/// The condition. Expressions in braces are evaluated in the step's own run, all others in the run with the change.
/// </param>
public sealed record LessonClaim(Phrase Sentences, Phrase When)
{
    /// <summary>The line in the file where the claim starts.</summary>
    public required int Line { get; init; }

    /// <summary>
    /// The scenario change for the run in which the condition is evaluated; null for the step's own run.
    /// </summary>
    public ScenarioChange? Change { get; init; }

    /// <summary>The end of the run in which the condition is evaluated; null for the end of the step.</summary>
    public Expression? Until { get; init; }

    /// <summary>Whether the condition is evaluated at the start of the step instead of at the end of the run.</summary>
    public bool IsAboutStart { get; init; }

    /// <summary>
    /// Minimum share of seeds for which the condition must hold; greater than 0, at most 1. From 0.5 on, it must also
    /// hold for the lesson's own seed, because learners see that run.
    /// </summary>
    public double Share { get; init; } = 1;

    /// <summary>Returns whether the condition holds.</summary>
    /// <param name="own">The step's own run.</param>
    /// <param name="asked">The run with the change; the step's own run if there is no change.</param>
    /// <exception cref="ExpressionException">The condition cannot be evaluated.</exception>
    internal bool IsTrue(LessonRun own, LessonRun asked)
    {
        var condition = When.Fill(asks => Literal(asks.Type, own.Answer(asks).Number));
        return Expression.Parse(condition, ExpressionType.Truth, out var expression) is { } error
            ? throw new ExpressionException(error.ToString()) : asked.Answer(expression!).Number != 0;
    }

    /// <summary>Formats an answer as a literal for a condition.</summary>
    internal static string Literal(ExpressionType type, double answer) => type switch
    {
        ExpressionType.Node => $"n{answer.ToString(CultureInfo.InvariantCulture)}",
        ExpressionType.Truth => answer != 0 ? "true" : "false",
        _ => answer.ToString("(0.###############)", CultureInfo.InvariantCulture),
    };
}

/// <summary>Finds the sentences that a claim covers, and those that no claim covers.</summary>
internal static partial class ClaimedText
{
    private const string Gap = " ... ";

    /// <summary>Returns the whole sentences that contain a quotation.</summary>
    /// <param name="text">The text as written in the file, with expressions in braces.</param>
    /// <param name="quotation">
    /// Some words of the text; "first words ... last words" covers all words between them.
    /// </param>
    /// <returns>The sentences; null if the text does not contain the quotation.</returns>
    public static string? Find(string text, string quotation)
    {
        var (start, end) = PlaceOf(text, quotation);
        var quoted = Sentences(text).Where(sentence => sentence.Start < end && sentence.End > start).ToList();
        return quoted.Count == 0 ? null : text[quoted[0].Start..quoted[^1].End];
    }

    /// <summary>Returns the sentences of a text that are not part of any quoted sentence.</summary>
    public static IEnumerable<string> FindUnclaimed(string text, IReadOnlyCollection<string> quoted) =>
        Sentences(text).Select(sentence => text[sentence.Start..sentence.End])
            .Where(sentence => !quoted.Any(claimed => claimed.Contains(sentence, StringComparison.Ordinal)));

    /// <summary>Returns the numbers after words such as "about", without separators of thousands.</summary>
    public static IEnumerable<(string Sentence, string Number)> FindEstimates(string text) =>
        from place in Sentences(text)
        let sentence = text[place.Start..place.End]
        from found in Estimate().Matches(sentence)
        select (sentence, found.Groups["number"].Value.Replace(",", "", StringComparison.Ordinal));

    /// <summary>Returns whether a condition contains a number, and not only as a part of another one.</summary>
    public static bool HasNumber(string condition, string number) =>
        Word().Matches(condition).Any(word => word.Value == number);

    [GeneratedRegex(@"\b(?:[Aa]bout|[Nn]early|[Rr]oughly|(?:more|less|fewer) than) (?<number>[0-9]+(?:[,.][0-9]+)*)",
        RegexOptions.NonBacktracking)]
    private static partial Regex Estimate();

    [GeneratedRegex("[A-Za-z0-9_.]+", RegexOptions.NonBacktracking)]
    private static partial Regex Word();

    private static (int Start, int End) PlaceOf(string text, string quotation)
    {
        var from = 0;
        var to = 0;
        foreach (var (index, words) in quotation.Split(Gap).Index())
        {
            var place = text.IndexOf(words, to, StringComparison.Ordinal);
            if (place < 0 || words.Length == 0)
            {
                return (0, 0);
            }

            if (index == 0)
            {
                from = place;
            }

            to = place + words.Length;
        }

        return (from, to);
    }

    // A sentence ends at a period, a question mark or an exclamation mark before a space, but not inside braces.
    private static IEnumerable<(int Start, int End)> Sentences(string text)
    {
        var start = 0;
        var isAsking = false;
        for (var at = 0; at < text.Length; at++)
        {
            isAsking = text[at] == '{' || (isAsking && text[at] != '}');
            var isLast = at + 1 == text.Length;
            if (isLast || (!isAsking && text[at] is '.' or '!' or '?' && text[at + 1] == ' '))
            {
                yield return (start, at + 1);
                start = at + 2;
            }
        }
    }
}
