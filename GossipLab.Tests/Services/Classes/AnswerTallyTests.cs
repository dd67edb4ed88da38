using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Tests.Services.Classes;

/// <summary>Answers are checked and grouped.</summary>
public sealed class AnswerTallyTests
{
    [Fact]
    public void One_absurd_number_does_not_squeeze_the_others_into_one_bar()
    {
        var chart = Tally(AnswerKind.Number, [.. Enumerable.Range(1, 20).Select(n => new double[] { n }), [1e9]]);

        Assert.Equal(
            ["0 to under 5 4", "5 to under 10 5", "10 to under 15 5", "15 to under 20 5", "20 or more 2"],
            chart.Bars.Select(bar => $"{bar.Label} {bar.Counts[0]}"));
    }

    [Theory]
    [InlineData(AnswerKind.Number, 1e-3)]
    [InlineData(AnswerKind.Number, 0.37)]
    [InlineData(AnswerKind.Number, -1e9)]
    [InlineData(AnswerKind.Node, 1)]
    public void Every_answer_is_in_exactly_one_of_a_few_bars(AnswerKind kind, double factor)
    {
        for (var count = 1; count < 60; count++)
        {
            var chart = Tally(kind, [.. Enumerable.Range(0, count).Select(n => new[] { n * n % 47 * factor })]);

            Assert.Equal(count, chart.Bars.Sum(bar => bar.Counts[0]));
            Assert.InRange(chart.Bars.Count, 1, AnswerTally.MaxBars + 2);
        }
    }

    [Fact]
    public void An_estimate_that_counts_as_correct_is_marked_but_only_after_the_run()
    {
        var tally = new AnswerTally(Question(AnswerKind.Number), [[[4], [4.8], [4.8], []]]);

        var before = tally.ToChart(right: null, values => values is [4.8]);
        var after = tally.ToChart([4.82], values => values is [4.8]);

        Assert.DoesNotContain(before.Bars, bar => bar.IsAccepted);
        Assert.Empty(before.Correct);
        Assert.Equal("4.8", Assert.Single(after.Bars, bar => bar.IsAccepted).Label);
        Assert.Equal([2], after.Correct);
    }

    [Fact]
    public void Phones_get_the_middle_half_of_the_curves()
    {
        var chart = Tally(AnswerKind.Curve, [[0, 0, 9], [1, 2, 9], [2, 4, 9], [3, 6, 9], [9, 9, 9], []]);

        Assert.Equal([[1, 3], [2, 6], [9, 9]], chart.Middle);
        Assert.Equal("I don't know", Assert.Single(chart.Bars).Label);
    }

    [Theory]
    [InlineData(AnswerKind.Number, 1.0, 2.0)]
    [InlineData(AnswerKind.Number, 1e13)]
    [InlineData(AnswerKind.Number, double.NaN)]
    [InlineData(AnswerKind.Choice, 3.0)]
    [InlineData(AnswerKind.Choice, 0.5)]
    [InlineData(AnswerKind.Node, -1.0)]
    [InlineData(AnswerKind.Order, 0.0, 1.0, 1.0)]
    [InlineData(AnswerKind.Curve, 1.0, 2.0)]
    [InlineData(AnswerKind.Curve, 1.0, 2.0, 51.0)]
    public void Numbers_that_do_not_fit_the_question_are_refused(AnswerKind kind, params double[] values) =>
        Assert.NotNull(Question(kind).FindRefusal(values));

    [Fact]
    public void Every_question_of_the_built_in_lessons_can_be_asked_on_a_phone() => Assert.Equal(
        Enum.GetValues<AnswerKind>(),
        ClassRig.Lessons.All.SelectMany(lesson => lesson.Steps).DistinctBy(step => step.Question.GetType())
            .Select(step => ClassQuestion.Of("", new LessonAttempt(step, step.Scenario)).Kind).Order());

    private static ClassQuestion Question(AnswerKind kind) => new("", kind, "", "", ["a", "b", "c"], 50, "");

    private static AnswerChart Tally(AnswerKind kind, double[][] answers) =>
        new AnswerTally(Question(kind), [answers]).ToChart(right: null, isCorrect: _ => true);
}
