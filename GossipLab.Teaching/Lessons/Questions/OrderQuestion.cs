using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>A question with several sentences that learners put in the order in which they become true.</summary>
public sealed class OrderQuestion : LessonQuestion
{
    internal OrderQuestion(LessonReader reader, YamlPart ask)
        : base(reader, ask, reader.ReadOptions(ask, ExpressionType.Number, 2, 6))
    {
    }

    /// <inheritdoc/>
    public override bool HasFixedAnswer => true;

    /// <inheritdoc/>
    public override string Format(LessonAnswer answer, LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(attempt);
        return string.Join(" → ", answer.Values.Select(option => attempt.OptionText((int)option)));
    }

    private protected override LessonAnswer Compute(LessonRun run) => new([.. Options.Index()
        .OrderBy(option => run.Answer(option.Item).Number).Select(option => (double)option.Index)]);

    // Two long lists are hard to compare, so the verdict names the first place at which they differ.
    private protected override LessonVerdict JudgeDifference(LessonAnswer prediction, LessonAttempt attempt)
    {
        foreach (var (right, given) in (attempt.Answer?.Values ?? []).Zip(prediction.Values))
        {
            if (right != given)
            {
                var text = LessonText.WrongOrder(attempt.OptionText((int)right), attempt.OptionText((int)given));
                return new LessonVerdict("surprised", text);
            }
        }

        return base.JudgeDifference(prediction, attempt);
    }
}
