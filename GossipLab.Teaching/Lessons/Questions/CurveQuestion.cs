using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>A question for a curve, which learners draw through several points.</summary>
public sealed class CurveQuestion : LessonQuestion
{
    private const double HighestMax = 1_000_000;

    private readonly Expression _max;
    private readonly string _axisTitle;

    internal CurveQuestion(LessonReader reader, YamlPart ask)
        : base(reader, ask, reader.ReadOptions(ask, ExpressionType.Number, 3, 12))
    {
        _max = reader.ReadExpression(ask, "most", ExpressionType.Number)!; // The reader rejects a file without it.
        _axisTitle = reader.ReadText(ask, "along");
    }

    /// <inheritdoc/>
    public override string MissingAnswerText => LessonText.CurveWanted;

    /// <inheritdoc/>
    public override string Format(LessonAnswer answer, LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(answer);
        return string.Join(" · ", answer.Values.Select(Phrase.FormatNumber));
    }

    /// <inheritdoc/>
    public override string FormatBand(LessonAttempt attempt) => LessonText.Shaded;

    /// <inheritdoc/>
    public override LessonCurvePlot PlotOf(LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(attempt);
        return new LessonCurvePlot(
            [.. Options.Select((_, point) => attempt.OptionText(point))], attempt.Start.Find(_max) ?? 1, _axisTitle)
        {
            Unit = Unit,
            Drawn = attempt.Prediction?.Values ?? [],
            Run = attempt.Answer?.Values ?? [],
            Band = attempt.Run is not null && attempt.Band.IsSignificant ? attempt.Band.Points : [],
        };
    }

    /// <inheritdoc/>
    public override string? FindError(LessonRun start)
    {
        ArgumentNullException.ThrowIfNull(start);
        return start.Answer(_max).Number is > 0 and <= HighestMax ? null
            : $"most, the upper limit of the curve, must be above 0 and at most {HighestMax:N0}";
    }

    private protected override LessonAnswer Compute(LessonRun run) =>
        new([.. Options.Select(point => run.Answer(point).Number)]);

    private protected override LessonVerdict JudgeDifference(LessonAnswer prediction, LessonAttempt attempt)
    {
        var plot = PlotOf(attempt);
        var inside = plot.Inside(attempt.Tolerance);
        var all = plot.Drawn.Count;
        if (inside == all)
        {
            return new LessonVerdict("right", LessonText.CurveRight);
        }

        if (plot.Band.Count == 0)
        {
            return JudgeWithoutBand(attempt);
        }

        return new LessonVerdict(2 * inside >= all ? "close" : "surprised", LessonText.CurveInside(inside, all));
    }
}
