using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>Every kind of question assesses predictions and shows answers in words.</summary>
public sealed class LessonQuestionTests
{
    private static readonly LessonCatalog Catalog = new();

    [Theory]
    [InlineData(56, "right")]
    [InlineData(45, "right")]
    [InlineData(90, "close")]
    [InlineData(35, "close")]
    [InlineData(30, "surprised")]
    [InlineData(8, "surprised")]
    [InlineData(100, "surprised")]
    [InlineData(200, "surprised")]
    public void A_number_is_compared_with_the_run_and_with_other_seeds(double prediction, string mark)
    {
        var attempt = Answered("rumour", 4, new LessonAnswer(prediction));
        attempt.Band = new LessonBand([.. Enumerable.Range(42, 40).Select(other => new LessonAnswer(other))], 40);

        Assert.Equal(mark, attempt.Verdict.Mark);
        Assert.Equal("56 of 100", attempt.AnswerText);
        Assert.Equal("43 to 79 in at least 90 % of runs", attempt.BandText);
    }

    [Theory]
    [InlineData("rumour", 3, new[] { 4.0 }, "open", "n4")]
    [InlineData("two-crowns", 1, new[] { 0.0 }, "right", "the one at n2")]
    [InlineData("two-crowns", 1, new[] { 2.0 }, "surprised", "both")]
    [InlineData("rumour", 5, new[] { 3.0, 9, 25, 58, 98, 121, 128, 128 }, "right",
        "3 · 9 · 25 · 58 · 98 · 121 · 128 · 128")]
    public void Nodes_choices_and_curves_are_assessed_and_shown(
        string slug, int step, double[] prediction, string mark, string text)
    {
        var attempt = Answered(slug, step, new LessonAnswer(prediction));

        Assert.Equal((mark, text), (attempt.Verdict.Mark, attempt.PredictionText));
    }

    [Theory]
    [InlineData(1, 5, "right",
        "Good estimate: this run differed, but 35 of 40 other runs matched your answer within 1 node.")]
    [InlineData(1, 9, "close", "Too high for this run; 5 of 40 other runs matched your answer within 1 node.")]
    [InlineData(1, 10, "close", "Too high for this run; 5 of 40 other runs matched your answer within 1 node.")]
    [InlineData(1, 11, "surprised", "Not this time. Look at what happened.")]
    [InlineData(1, 4, "surprised", "Not this time. Look at what happened.")]
    [InlineData(3, 9, "close", "It was another node in this run; 5 of 40 other runs gave n9.")]
    [InlineData(3, 0, "surprised", "It was another node in this run; 0 of 40 other runs gave n0.")]
    public void A_verdict_counts_the_runs_that_agree(int step, double prediction, string mark, string text)
    {
        var attempt = Answered("rumour", step, new LessonAnswer(prediction));

        attempt.Band = new([.. Enumerable.Range(0, 40).Select(run => new LessonAnswer(run < 5 ? 9 : 6))], 40);

        Assert.Equal(new LessonVerdict(mark, text), attempt.Verdict);
    }

    [Fact]
    public void A_tolerance_is_told_with_its_unit() => Assert.Equal(
        "Correct: matches this run within 150 ms.",
        Answered("one-tree-many-senders", 1, new LessonAnswer(600)).Verdict.Text);

    [Fact]
    public void An_answer_that_more_runs_support_never_gets_a_worse_verdict()
    {
        string[] marks = ["surprised", "close", "right"];
        var attempt = Answered("rumour", 4, null);
        attempt.Band = new([.. Enumerable.Range(0, 100).Select(run => new LessonAnswer(run * run / 100))], 100);

        var ranks = (from given in Enumerable.Range(0, 120)
                     where Math.Abs(given - attempt.Answer!.Value) > attempt.Tolerance
                     orderby attempt.Band.Answers.Count(other => Math.Abs(other.Value - given) <= attempt.Tolerance)
                     select Array.IndexOf(marks, attempt.With(new LessonAnswer(given)).Verdict.Mark)).ToList();

        Assert.Equal(ranks.Order(), ranks);
        Assert.Equal([0, 1, 2], ranks.Distinct());
    }

    [Fact]
    public void The_numbers_of_several_random_runs_are_not_called_the_right_answer() =>
        Assert.Equal("These runs", Answered("a-budget", 1, null).AnswerLabel);

    [Fact]
    public void A_wrong_order_is_told_its_first_mistake()
    {
        var attempt = Answered("refutation", 3, new LessonAnswer(1, 0, 3, 2));

        Assert.Equal(
            "Not this time: \"suspect, incarnation 1\" comes before \"dead, incarnation 1\".", attempt.Verdict.Text);
    }

    [Fact]
    public void Other_runs_are_compared_with_this_run_and_not_with_the_learner()
    {
        var attempt = Answered("two-crowns", 1, new LessonAnswer(2));

        attempt.Band = new([.. Enumerable.Range(0, 40).Select(run => new LessonAnswer(run < 4 ? 2 : 0))], 40);

        Assert.Equal("90 % agree with this run", attempt.BandText);
    }

    [Fact]
    public void No_built_in_question_accepts_twice_its_answer_unless_that_is_off_by_at_most_one()
    {
        var generous = from lesson in Catalog.All
                       from index in Enumerable.Range(0, lesson.Steps.Count)
                       where lesson.Steps[index].Question is NumberQuestion
                       let attempt = Answered(lesson.Slug, index, null)
                       where attempt.Tolerance > 1 && attempt.Tolerance >= attempt.Answer?.Value
                       select $"{lesson.Slug} {index + 1}: {attempt.AnswerText} ± {attempt.Tolerance}";

        Faults.AssertNone(generous);
    }

    [Fact]
    public void A_variation_shows_no_sentence_that_was_checked_only_for_another_run()
    {
        var step = Catalog.Find("rumour")!.Steps[2];
        var attempt = new LessonAttempt(step, step.Variations[0].Scenario);

        attempt.Play(new LessonAnswer(4));

        Assert.Equal($"In the original run: {Answered("rumour", 2, null).Explanation}", attempt.Explanation);
        Assert.Equal($"In the original run: {Answered("rumour", 2, null).Text} Now: fan-out 1.", attempt.Text);
        Assert.Null(attempt.Misconception);
    }

    [Fact]
    public void The_reply_to_an_expected_wrong_answer_names_that_answer()
    {
        var step = Catalog.Find("refutation")!.Steps[0];
        var attempt = new LessonAttempt(step, step.Scenario);

        attempt.Play(new LessonAnswer(4));

        Assert.StartsWith("You said: 4 seconds. That leaves out", attempt.Misconception, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_answer_in_seconds_has_a_timeline_with_room_for_it_and_for_the_expected_wrong_ones()
    {
        var timed = from lesson in Catalog.All
                    from step in lesson.Steps.Index()
                    where step.Item.Question is NumberQuestion { Unit: "seconds" }
                    select Answered(lesson.Slug, step.Index, null);

        Assert.All(timed, attempt =>
        {
            var timeline = Assert.IsType<AnswerTimeline>(((NumberQuestion)attempt.Question).Timeline);
            var answers = attempt.Misconceptions.Select(wrong => wrong.Answer).Append(attempt.Answer!.Value);
            Assert.All(answers, seconds => Assert.InRange(seconds, 0, timeline.Seconds));
            Assert.InRange(timeline.Step, 0, attempt.Tolerance);
        });
    }

    [Fact]
    public void A_range_that_contains_all_runs_says_so()
    {
        var attempt = Answered("rumour", 2, null);

        attempt.Band = new LessonBand([.. Enumerable.Range(0, 40).Select(run => new LessonAnswer(4 + run % 2))], 40);

        Assert.Equal("4 or 5", attempt.BandText);
    }

    [Fact]
    public void An_order_is_right_only_as_a_whole()
    {
        var (slug, index) = (from lesson in Catalog.All
                             from step in lesson.Steps.Index()
                             where step.Item.Question is OrderQuestion
                             select (lesson.Slug, step.Index)).First();
        var answer = Answered(slug, index, null).Answer!;

        Assert.Equal("right", Answered(slug, index, new LessonAnswer([.. answer.Values])).Verdict.Mark);
        Assert.Equal("surprised", Answered(slug, index, new LessonAnswer([.. answer.Values.Reverse()])).Verdict.Mark);
        Assert.Equal("open", Answered(slug, index, null).Verdict.Mark);
    }

    private static LessonAttempt Answered(string slug, int index, LessonAnswer? prediction)
    {
        var step = Catalog.Find(slug)!.Steps[index];
        var attempt = new LessonAttempt(step, step.Scenario);
        attempt.Play(prediction);
        return attempt;
    }
}
