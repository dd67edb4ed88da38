using System.Diagnostics;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Classes;

/// <summary>The ways to answer a question.</summary>
public enum AnswerKind
{
    /// <summary>One number.</summary>
    Number,

    /// <summary>The index of an option.</summary>
    Choice,

    /// <summary>The index of a node.</summary>
    Node,

    /// <summary>The indexes of all options, in order.</summary>
    Order,

    /// <summary>A height for each option.</summary>
    Curve,
}

/// <summary>A question as a phone asks it. It has no run, and nothing from which the answer follows.</summary>
/// <param name="Key">Names the lesson, step and round, so that a late answer cannot go to another question.</param>
/// <param name="Kind">The way to answer.</param>
/// <param name="Text">The question.</param>
/// <param name="Unit">The unit of numbers, in the plural; may be empty.</param>
/// <param name="Options">The sentences to select or order, or the points of a curve.</param>
/// <param name="Max">The greatest number, the number of nodes, or the greatest height of a curve.</param>
/// <param name="Axis">The title of the horizontal axis of a curve.</param>
public sealed record ClassQuestion(
    string Key, AnswerKind Kind, string Text, string Unit, IReadOnlyList<string> Options, double Max, string Axis)
{
    private const double MaxNumber = 1e12;

    /// <summary>The number of the vote on this question, from 1.</summary>
    public int Round { get; init; } = 1;

    /// <summary>Whether the first answer is graded and cannot be changed, so that a phone asks to confirm it.</summary>
    public bool IsFinal { get; init; }

    /// <summary>The least number that is an answer. A number with a unit is a count or a duration.</summary>
    public double Min => Unit.Length == 0 ? -MaxNumber : 0;

    /// <summary>Returns the question of an attempt that has not been played.</summary>
    public static ClassQuestion Of(string key, LessonAttempt attempt)
    {
        var kind = attempt.Question switch
        {
            NumberQuestion => AnswerKind.Number,
            ChoiceQuestion => AnswerKind.Choice,
            NodeQuestion => AnswerKind.Node,
            OrderQuestion => AnswerKind.Order,
            CurveQuestion => AnswerKind.Curve,
            var other => throw new UnreachableException($"{other.GetType().Name} has no kind"),
        };
        var plot = attempt.Plot;
        var max = kind == AnswerKind.Number ? MaxNumberOf(attempt) : plot?.Max ?? attempt.Scenario.Nodes;
        return new(key, kind, attempt.QuestionText, attempt.Question.Unit,
            [.. attempt.Question.Options.Select((_, index) => attempt.OptionText(index))],
            max, plot?.AxisTitle ?? "");
    }

    /// <summary>Returns why numbers are no answer to this question; null if they are one, or are empty.</summary>
    public Refusal? FindRefusal(IReadOnlyList<double> values) =>
        values.Count > 0 && FindError(values) is { } error ? new Refusal(RefusalKind.Invalid, error) : null;

    /// <summary>Returns a valid answer in words.</summary>
    public string Format(IReadOnlyList<double> values)
    {
        if (values.Count == 0)
        {
            return LessonText.NoIdea;
        }

        return Kind switch
        {
            AnswerKind.Number =>
                $"{Phrase.FormatNumber(values[0])} {(values[0] == 1 ? Unit.TrimEnd('s') : Unit)}".Trim(),
            AnswerKind.Node => new NodeId((int)values[0]).ToString(),
            AnswerKind.Curve => string.Join(" · ", values.Select(Phrase.FormatNumber)),
            _ => string.Join(" → ", values.Select(option => Options[(int)option])),
        };
    }

    private static double MaxNumberOf(LessonAttempt attempt)
    {
        if (attempt.Question is not NumberQuestion { CountsNodes: true })
        {
            return MaxNumber;
        }

        return attempt.Scenario.Nodes + attempt.Scenario.Commands.Count(timed => timed.Command is AddNode);
    }

    private string? FindError(IReadOnlyList<double> values) => Kind switch
    {
        AnswerKind.Number => values is [var number] && number >= Min && number <= Max
            ? null : ClassText.NumberRange(Min, Max),
        AnswerKind.Choice => values is [var option] && IsIndex(option, Options.Count) ? null : LessonText.AnswerWanted,
        AnswerKind.Node => values is [var node] && IsIndex(node, Max) ? null : ClassText.NodeRange((int)Max),
        AnswerKind.Order => values.Order().SequenceEqual(Options.Select((_, index) => (double)index))
            ? null : LessonText.AnswerWanted,
        _ => values.Count == Options.Count && values.All(height => height >= 0 && height <= Max)
            ? null : LessonText.CurveWanted,
    };

    private static bool IsIndex(double number, double count) =>
        double.IsInteger(number) && number >= 0 && number < count;
}
