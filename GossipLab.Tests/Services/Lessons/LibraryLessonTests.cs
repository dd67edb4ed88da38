using System.Text.RegularExpressions;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>
/// Plays every built-in lesson with several seeds, so that no text contradicts the engine. "gossiplab lesson claims"
/// plays them with all 51 seeds, as .ci/run does.
/// </summary>
public sealed partial class LibraryLessonTests
{
    private const int Seeds = 2;
    private static readonly LessonCatalog Shelf = new();

    public static TheoryData<string> Slugs => [.. Shelf.All.Select(lesson => lesson.Slug)];

    public static TheoryData<string, int> Steps
    {
        get
        {
            var steps = new TheoryData<string, int>();
            foreach (var lesson in Shelf.All)
            {
                foreach (var (index, _) in lesson.Steps.Index())
                {
                    steps.Add(lesson.Slug, index);
                }
            }

            return steps;
        }
    }

    [Fact]
    public void All_files_are_valid() =>
        Faults.AssertNone(Shelf.Errors.Select(error => $"{error.File}: {error.Error}"));

    [Fact]
    public void Every_step_ends_and_has_an_answer() => Faults.AssertNone(
        from lesson in Shelf.All
        from fault in LessonTestRun.Play(lesson, new FakeTimeProvider())
        select $"{lesson.Slug}: {fault}");

    [Theory]
    [MemberData(nameof(Slugs))]
    public void Every_sentence_of_an_explanation_is_true_and_no_choice_changes(string slug) =>
        Faults.AssertNone(LessonVerifier.FindErrors(Shelf.Find(slug)!, Seeds).Select(error => $"{slug}: {error}"));

    [Fact]
    public void Every_lesson_has_a_chapter_and_says_why_it_matters() => Faults.AssertNone(
        Shelf.All.Where(lesson => lesson.Chapter.Length == 0 || lesson.Motivation.Length == 0).Select(one => one.Slug));

    [Fact]
    public void Every_step_is_short_and_has_a_counter_and_no_text_names_a_rule_of_the_log() => Faults.AssertNone(
        from lesson in Shelf.All
        from step in lesson.Steps
        where step.Text.WordCount > 40 || step.View.Counters.Count == 0
            || RuleName().IsMatch(Braces().Replace($"{step.Text.Source} {step.Explanation.Source}", ""))
        select $"{lesson.Slug}: {step.Title}");

    [Theory]
    [MemberData(nameof(Slugs))]
    public void No_step_shows_a_part_of_a_run_that_an_earlier_step_has_shown_in_the_same_way(string slug)
    {
        var shown = Shelf.Find(slug)!.Steps.Select(step => new LessonAttempt(step, step.Scenario)).Select(attempt => (
            attempt.Step.Title, attempt.OwnScene.Start, attempt.OwnScene.End,
            Run: (ScenarioJson.Write(attempt.Scenario), attempt.Step.View.Lens, string.Concat(attempt.SceneNames))))
            .ToList();

        Faults.AssertNone(
            from later in shown.Index()
            from earlier in shown.Take(later.Index)
            where earlier.Run == later.Item.Run && later.Item.Start < earlier.End && earlier.Start < later.Item.End
            select $"\"{later.Item.Title}\" repeats \"{earlier.Title}\"");
    }

    [Fact]
    public void Printed_texts_do_not_refer_to_the_screen() => Faults.AssertNone(
        from lesson in Shelf.All
        from step in lesson.Steps
        let question = step.Question
        from text in question.Options.Select(option => option.Text).Concat([step.Text, question.Text, step.Explanation])
        where ScreenWords().IsMatch(text.Source)
        select $"{lesson.Slug}, line {step.Line}: {text.Source}");

    [Theory]
    [MemberData(nameof(Steps))]
    public void Every_variation_ends_has_an_answer_and_is_explained(string slug, int index)
    {
        var step = Shelf.Find(slug)!.Steps[index];

        Assert.All(step.Variations, change =>
        {
            var run = LessonRun.Play(step, change.Scenario);
            Assert.True(run.IsReached, change.Text);
            Assert.NotNull(step.Question.FindAnswer(run));
            Assert.NotEmpty(run.Format(change.Explanation ?? step.Explanation));
        });
    }

    [Fact]
    public void A_step_with_long_runs_has_a_complete_band_of_fewer_seeds()
    {
        var step = Shelf.All.Single(lesson => lesson.Slug == "why-swim").Steps[1];

        var band = SchedulerRig.Finish(LessonBand.RunsOf(step, step.Scenario));

        Assert.InRange(band.Planned, LessonBand.MinSeeds, 70);
        Assert.Equal(band.Planned, band.Answers.Count);
    }

    [Fact]
    public void A_rumor_among_sixteen_nodes_takes_four_to_six_rounds()
    {
        var step = Shelf.Find("rumour")!.Steps[2];

        var band = SchedulerRig.Finish(LessonBand.RunsOf(step, step.Scenario));

        // The reference is 4 to 6. With 200 runs, the 95th percentile of whole rounds can be on either side of a step.
        Assert.Equal(4, band.Range.Low);
        Assert.InRange(band.Range.High, 5, 6);
    }

    [GeneratedRegex(@"\b(Value|Swim|Spread)\.[A-Z]")]
    private static partial Regex RuleName();

    [GeneratedRegex("{[^}]*}")]
    private static partial Regex Braces();

    [GeneratedRegex(@"\b(stage|screen|press|click|drag|switch (it|the))\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex ScreenWords();
}
