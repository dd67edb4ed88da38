using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>A question with several sentences, of which exactly one is true at the end of the run.</summary>
public sealed class ChoiceQuestion : LessonQuestion
{
    internal ChoiceQuestion(LessonReader reader, YamlPart ask)
        : base(reader, ask, reader.ReadOptions(ask, ExpressionType.Truth, 2, 6))
    {
    }

    /// <inheritdoc/>
    public override bool HasFixedAnswer => true;

    /// <inheritdoc/>
    public override string NoAnswerReason => "exactly one option must be true at the end of the run";

    /// <inheritdoc/>
    public override string Format(LessonAnswer answer, LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(attempt);
        return attempt.OptionText((int)answer.Value);
    }

    private protected override LessonAnswer? Compute(LessonRun run) =>
        Options.Index().Where(option => run.Answer(option.Item).Number != 0).Take(2).ToList() is [var only]
            ? new LessonAnswer(only.Index) : null;
}
