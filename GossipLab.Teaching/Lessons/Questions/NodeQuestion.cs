using GossipLab.Core.Protocol;
using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons.Questions;

/// <summary>A question for a node, which learners select in a list or on the stage.</summary>
public sealed class NodeQuestion : LessonQuestion
{
    private readonly Expression _answer;

    internal NodeQuestion(LessonReader reader, YamlPart ask)
        : base(reader, ask) =>
        _answer = reader.ReadExpression(ask, "answer", ExpressionType.Node)!; // The reader rejects a file without it.

    /// <inheritdoc/>
    public override string Format(LessonAnswer answer, LessonAttempt attempt)
    {
        ArgumentNullException.ThrowIfNull(answer);
        return new NodeId((int)answer.Value).ToString();
    }

    private protected override LessonAnswer Compute(LessonRun run) => new(run.Answer(_answer).Number);

    private protected override LessonVerdict JudgeDifference(LessonAnswer prediction, LessonAttempt attempt)
    {
        var band = attempt.Band;
        var count = attempt.Band.Answers.Count(other => other == prediction);
        if (!band.IsSignificant)
        {
            return JudgeWithoutBand(attempt);
        }

        return new LessonVerdict(count > 0 ? "close" : "surprised",
            LessonText.OtherNode(LessonText.OtherRuns(count, band.Answers.Count, Format(prediction, attempt))));
    }
}
