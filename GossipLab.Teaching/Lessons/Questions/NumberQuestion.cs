using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>
/// A question for a number, such as a count of rounds. An answer that misses this run is judged only by the share of
/// other runs that it meets, so that more support never earns a worse verdict.
/// </summary>
public sealed class NumberQuestion : LessonQuestion
{
    private const int MaxSeconds = 3_600;
    private const double MinRightShare = 1.0 / 3;
    private const double MinCloseShare = 0.05;

    private readonly Expression _answer;

    internal NumberQuestion(LessonReader reader, YamlPart ask)
        : base(reader, ask)
    {
        _answer = reader.ReadExpression(ask, "answer", ExpressionType.Number)!; // The reader rejects a file without it.
        if (ask["timeline"] is { } part && reader.HasOnlyKeys(part, "since", "seconds"))
        {
            Timeline = new(reader.ReadText(part, "since"), (int)reader.ReadInteger(part, "seconds", 1, MaxSeconds));
        }
    }

    /// <summary>The timeline on which the answer can be dragged; null if it is no moment.</summary>
    public AnswerTimeline? Timeline { get; }

    /// <summary>Whether the answer counts nodes of the cluster, and so cannot exceed their number.</summary>
    public bool CountsNodes => Unit is "nodes" or "members";

    /// <inheritdoc/>
    public override bool HasScale => true;

    /// <inheritdoc/>
    public override string MissingAnswerText => LessonText.NumberWanted;

    /// <inheritdoc/>
    public override string Format(LessonAnswer answer, LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(answer);
        return WithUnit(answer.Value);
    }

    /// <inheritdoc/>
    public override string FormatBand(LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(attempt);
        var band = attempt.Band;
        var (low, _, high) = band.Range;
        var from = Phrase.FormatNumber(low);
        var to = Phrase.FormatNumber(high);
        if (!band.Answers.All(answer => answer.Value >= low && answer.Value <= high))
        {
            return LessonText.BandOf(from, to);
        }

        return high - low == 1 && band.Answers.All(answer => double.IsInteger(answer.Value))
            ? LessonText.Either(from, to)
            : LessonText.InAll(from, to);
    }

    private protected override LessonAnswer Compute(LessonRun run) => new(run.Answer(_answer).Number);

    private protected override LessonVerdict JudgeDifference(LessonAnswer prediction, LessonAttempt attempt)
    {
        var given = prediction.Value;
        var tolerance = attempt.Tolerance;
        if (attempt.Answer is { } answer && Math.Abs(given - answer.Value) <= tolerance)
        {
            return new LessonVerdict("right", LessonText.Within(WithUnit(tolerance)));
        }

        if (!attempt.Band.IsSignificant)
        {
            return JudgeWithoutBand(attempt);
        }

        var count = attempt.Band.Answers.Count(other => Math.Abs(other.Value - given) <= tolerance);
        var others = tolerance > 0
            ? LessonText.OtherRunsNear(count, attempt.Band.Answers.Count, WithUnit(tolerance))
            : LessonText.OtherRuns(count, attempt.Band.Answers.Count, WithUnit(given));
        var share = (double)count / attempt.Band.Answers.Count;
        if (share >= MinRightShare)
        {
            return new LessonVerdict("right", LessonText.GoodEstimate(others));
        }

        var isLow = given < (attempt.Answer?.Value ?? attempt.Band.Range.Median);
        return share >= MinCloseShare
            ? new LessonVerdict("close", LessonText.Possible(isLow, others))
            : base.JudgeDifference(prediction, attempt);
    }

    // A symbol has no plural.
    private string WithUnit(double number)
    {
        var unit = number == 1 && Unit != "ms" ? Unit.TrimEnd('s') : Unit;
        return $"{Phrase.FormatNumber(number)} {unit}".TrimEnd();
    }
}

/// <summary>A timeline for an answer in seconds. A later moment can still be typed.</summary>
/// <param name="Since">The event at its start, such as "crash".</param>
/// <param name="Seconds">Its length, 1 to 3,600.</param>
public sealed record AnswerTimeline(string Since, int Seconds)
{
    /// <summary>The distance between two positions in seconds.</summary>
    public double Step => Seconds switch { <= 10 => 0.1, <= 30 => 0.2, <= 50 => 0.5, _ => 1 };
}
