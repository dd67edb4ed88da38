using System.Globalization;
using GossipLab.Web.Expressions;

namespace GossipLab.Web.Lessons;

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
