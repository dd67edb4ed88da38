using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>
/// A question whose answer is computed from the finished run. Each kind of question reads itself from the lesson file,
/// names the component in which learners answer it, and assesses and formats answers.
/// </summary>
public abstract class LessonQuestion
{
    // In the order in which an error message lists them.
    private static readonly Dictionary<string, Func<LessonReader, YamlPart, LessonQuestion>> Kinds =
        new(StringComparer.OrdinalIgnoreCase)
        {
            ["number"] = (reader, ask) => new NumberQuestion(reader, ask),
            ["choice"] = (reader, ask) => new ChoiceQuestion(reader, ask),
            ["node"] = (reader, ask) => new NodeQuestion(reader, ask),
            ["order"] = (reader, ask) => new OrderQuestion(reader, ask),
            ["curve"] = (reader, ask) => new CurveQuestion(reader, ask),
        };

    private protected LessonQuestion(LessonReader reader, YamlPart ask, IReadOnlyList<LessonOption>? options = null)
    {
        Options = options ?? [];
        Text = reader.ReadPhrase(ask, "text");
        Tolerance = ask["tolerance"] is null ? null : reader.ReadExpression(ask, "tolerance", ExpressionType.Number);
        Unit = ask["unit"] is null ? "" : reader.ReadText(ask, "unit");
        Misconceptions = reader.ReadOptions(ask, "models", ExpressionType.Number);
    }

    /// <summary>The text of the question.</summary>
    public Phrase Text { get; }

    /// <summary>The sentences to select from or to put in order, or the points of a curve; otherwise empty.</summary>
    public IReadOnlyList<LessonOption> Options { get; }

    /// <summary>Maximum difference from the correct number that still counts as right; null for 0.</summary>
    public Expression? Tolerance { get; }

    /// <summary>The unit of the answer, in the plural; empty if there is none.</summary>
    public string Unit { get; }

    /// <summary>Numbers that result from typical misconceptions, with their explanations.</summary>
    public IReadOnlyList<LessonOption> Misconceptions { get; }

    /// <summary>Whether every seed must lead to the same answer.</summary>
    public virtual bool HasFixedAnswer => false;

    /// <summary>Whether answers are compared on a number line.</summary>
    public virtual bool HasScale => false;

    /// <summary>The message for a learner who has not answered the question.</summary>
    public virtual string MissingAnswerText => LessonText.AnswerWanted;

    /// <summary>The reason why a run has no answer, for the author of the lesson.</summary>
    public virtual string NoAnswerReason => "the run does not answer the question";

    /// <summary>Reads a question of any kind from a lesson file.</summary>
    /// <returns>The question; null if its kind is unknown. All errors are added to the reader.</returns>
    internal static LessonQuestion? Read(LessonReader reader, YamlPart ask)
    {
        if (!reader.HasOnlyKeys(
            ask, "kind", "text", "answer", "tolerance", "unit", "models", "options", "most", "along", "timeline"))
        {
            return null;
        }

        if (Kinds.TryGetValue(reader.ReadText(ask, "kind"), out var create))
        {
            return create(reader, ask);
        }

        reader.AddError(ask["kind"] ?? ask, $"kind must be one of {string.Join(", ", Kinds.Keys)}");
        return null;
    }

    /// <summary>Returns the answer of a finished run; null if the run has none.</summary>
    public LessonAnswer? FindAnswer(LessonRun run)
    {
        ArgumentNullException.ThrowIfNull(run);
        try
        {
            return Compute(run);
        }
        catch (ExpressionException)
        {
            return null;
        }
    }

    /// <summary>Assesses the prediction of a learner after the run.</summary>
    public LessonVerdict Judge(LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(attempt);
        if (attempt.Prediction is not { } prediction)
        {
            return new LessonVerdict("open", LessonText.NoIdeaVerdict);
        }

        return prediction == attempt.Answer
            ? new LessonVerdict("right", LessonText.Exact)
            : JudgeDifference(prediction, attempt);
    }

    /// <summary>Returns an answer in words.</summary>
    /// <param name="answer">The answer of a learner or of a run.</param>
    /// <param name="attempt">The attempt, which knows the texts of the options.</param>
    public abstract string Format(LessonAnswer answer, LessonAttempt attempt);

    /// <summary>Describes the answers of runs with other seeds, once there are enough of them.</summary>
    public virtual string FormatBand(LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(attempt);
        var share = attempt.Answer is { } answer ? attempt.Band.ShareOf(answer) : 0;
        return LessonText.Agreeing(share, attempt.SceneNames.Count > 1);
    }

    /// <summary>Returns the curves of an attempt; null for a question that is not about a curve.</summary>
    public virtual LessonCurvePlot? PlotOf(LessonAttempt attempt) => null;

    /// <summary>Checks values that are known where the step begins.</summary>
    /// <returns>The error; null if there is none.</returns>
    /// <exception cref="ExpressionException">An expression cannot be evaluated.</exception>
    public virtual string? FindError(LessonRun start) => null;

    /// <summary>Assesses a prediction that differs from the answer of the run, without runs of other seeds.</summary>
    private protected static LessonVerdict JudgeWithoutBand(LessonAttempt attempt) =>
        attempt.Step.HasOtherRuns ? new("open", LessonText.Waiting) : new("surprised", LessonText.Surprised);

    /// <summary>Computes the answer of a finished run; null if there is no unique answer.</summary>
    /// <exception cref="ExpressionException">The run has no answer.</exception>
    private protected abstract LessonAnswer? Compute(LessonRun run);

    /// <summary>Assesses a prediction that differs from the answer of the run.</summary>
    private protected virtual LessonVerdict JudgeDifference(LessonAnswer prediction, LessonAttempt attempt) =>
        new("surprised", LessonText.Surprised);
}

/// <summary>
/// An answer of a learner or of a run: one number, the index of a node or of an option, the indexes of all options in
/// order, or the heights of a curve.
/// </summary>
/// <param name="Values">The numbers; at least one.</param>
public sealed record LessonAnswer(params IReadOnlyList<double> Values)
{
    /// <summary>The number of an answer that consists of one number.</summary>
    public double Value => Values[0];

    /// <inheritdoc/>
    public bool Equals(LessonAnswer? other) => other is not null && Values.SequenceEqual(other.Values);

    /// <inheritdoc/>
    public override int GetHashCode() => Values.Aggregate(0, HashCode.Combine);
}

/// <summary>
/// The assessment of a prediction. A number that differs from this run but meets a third of the other runs counts as
/// right.
/// </summary>
/// <param name="Mark">The style of the assessment: right, close, surprised or open.</param>
/// <param name="Text">The assessment as a sentence.</param>
public sealed record LessonVerdict(string Mark, string Text);

/// <summary>
/// A sentence and an expression for it: whether the sentence is true, when it became true, or a number.
/// </summary>
public sealed record LessonOption(Phrase Text, Expression Expression)
{
    /// <summary>
    /// The scenario change for the run in which the expression is evaluated; null for the step's own run.
    /// </summary>
    public ScenarioChange? Change { get; init; }

    /// <summary>A short name for the run of the option; null to use its text.</summary>
    public string? Label { get; init; }
}
