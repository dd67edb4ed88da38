using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Tests.TestKit;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>
/// On every step of every story and lesson, no text is cut or overlaps. The question with its field is in view beside
/// the stage, and afterwards the result with its reason.
/// </summary>
[RealTime]
public sealed class StepLayoutJourneys(BrowserFixture browser)
{
    private static readonly LessonCatalog Catalog = new();

    public static TheoryData<string> Lessons => [.. Catalog.All.Select(lesson => lesson.Slug)];

    public static TheoryData<string> Stories => [.. Catalog.Stories.Select(lesson => lesson.Slug)];

    [Theory]
    [MemberData(nameof(Lessons))]
    public async Task Every_step_of_a_lesson_fits_three_screens(string slug)
    {
        await using var visit = await browser.VisitAsync(new() { HasReducedMotion = true });
        await visit.GoAsync($"/learn/{slug}/1");
        var lesson = Catalog.Find(slug)!;
        var steps = lesson.StepCount;
        var problems = new List<string>();

        for (var step = 1; step <= steps; step++)
        {
            await Expect(visit.Find("lesson")).ToHaveAttributeAsync("data-step", $"{step}");
            problems.AddRange(await TextLayout.FindProblemsAsync(visit, "lesson-field", "lesson-check"));
            await AnswerAsync(visit, lesson.Steps[step - 1].Question);
            await visit.SkipAsync();
            await Expect(visit.Find("lesson-takeaway")).ToHaveCountAsync(step == steps ? 1 : 0);
            await visit.Find("lesson-verdict").WaitForAsync();
            problems.AddRange(await TextLayout.FindProblemsAsync(
                visit, "lesson-verdict", "lesson-reason", "lesson-takeaway", "lesson-counters", "lesson-next"));
            await (step < steps ? visit.Find("lesson-next").ClickAsync() : Task.CompletedTask);
        }

        Faults.AssertNone([.. problems, .. visit.Errors]);
    }

    [Theory]
    [MemberData(nameof(Stories))]
    public async Task Every_step_of_a_story_fits_three_screens(string slug)
    {
        await using var visit = await browser.VisitAsync(new() { HasReducedMotion = true });
        await visit.GoAsync($"/story/{slug}/1");
        var problems = new List<string>();

        foreach (var (index, step) in Catalog.Find(slug)!.Story!.Steps.Index())
        {
            await Expect(visit.Find("story")).ToHaveAttributeAsync("data-step", $"{index + 1}");
            if (step.Button is not null)
            {
                problems.AddRange(await TextLayout.FindProblemsAsync(visit, "story-action"));
                await visit.Find("story-action").ClickAsync();
            }

            await visit.SkipStoryStepAsync();
            problems.AddRange(
                await TextLayout.FindProblemsAsync(visit, "story-result", "lesson-takeaway", "story-next"));
            await visit.Find("story-next").ClickAsync();
        }

        Faults.AssertNone([.. problems, .. visit.Errors]);
    }

    [Theory]
    [InlineData(390, 844, true)]
    [InlineData(1440, 900, false)]
    public async Task Only_a_phone_folds_other_runs_and_terminal_lines(int width, int height, bool isFolded)
    {
        await using var visit = await browser.VisitAsync(
            new() { Width = width, Height = height, HasReducedMotion = true });
        await visit.GoAsync("/learn/rumour/1");
        await visit.Find("lesson-no-idea").ClickAsync();
        await visit.SkipAsync();
        await ExpectFoldAsync(visit, "lesson-band", isFolded);

        await visit.GoAsync("/story/one-value/9");
        await visit.SkipStoryStepAsync();
        await ExpectFoldAsync(visit, "story-terminal", isFolded);
    }

    /// <summary>The browser reports a new size later than a check can read it, but before it paints.</summary>
    [Fact]
    public async Task The_texts_of_a_stage_that_has_just_shrunk_are_read_as_they_will_be_painted()
    {
        await using var visit = await browser.VisitAsync(new() { HasReducedMotion = true });
        await visit.GoAsync("/learn/churn/1");
        await visit.Page.Locator("[data-shown]").WaitForAsync();

        var cut = await visit.Find("stage").EvaluateAsync<string[]>("""
            stage => {
              stage.style.maxHeight = `${stage.clientHeight - 100}px`;
              const { bottom } = stage.getBoundingClientRect();
              return stage.textBoxes().filter(box => box.bottom > bottom + 2).map(box => box.text);
            }
            """);

        Assert.Empty(cut);
    }

    [Fact]
    public async Task The_controls_of_the_home_page_are_large_enough_for_a_finger()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/");
        await visit.Page.Locator("[data-shown]").WaitForAsync();

        Assert.Empty(await TouchTargets.FindSmallAsync(visit.Page.Locator("main")));
    }

    [Fact]
    public async Task After_a_run_the_stage_gets_back_the_rows_that_a_long_legend_had_taken()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone with { HasReducedMotion = true });
        await visit.GoAsync("/learn/churn/5");
        await AnswerAsync(visit, Catalog.Find("churn")!.Steps[4].Question);
        await visit.SkipAsync();
        await visit.Find("lesson-verdict").WaitForAsync();

        await visit.Find("legend").EvaluateAsync("legend => legend.style.setProperty('--tallest', '90px')");

        await Expect(visit.Find("legend")).ToHaveCSSAsync("min-height", "48px");
    }

    private static async Task ExpectFoldAsync(Visit visit, string content, bool isFolded)
    {
        await Expect(visit.Find(content)).ToBeAttachedAsync();
        if (isFolded)
        {
            await Expect(visit.Find(content)).ToBeHiddenAsync();
            await visit.Find("lesson-fold").Filter(new() { Has = visit.Find(content) }).Locator("summary").ClickAsync();
        }

        await Expect(visit.Find(content)).ToBeVisibleAsync();
        await Expect(visit.Find(content)).ToBeInViewportAsync();
    }

    // The result repeats the answer, and options and orders are the longest answers.
    private static async Task AnswerAsync(Visit visit, LessonQuestion question)
    {
        if (question is ChoiceQuestion)
        {
            await visit.Find("lesson-option-0").ClickAsync();
        }

        await visit.Find(question is ChoiceQuestion or OrderQuestion ? "lesson-check" : "lesson-no-idea").ClickAsync();
    }
}
