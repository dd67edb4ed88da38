using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>On every step of every story and lesson, no text is cut or overlaps, and the result is in view.</summary>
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
        var (problems, steps) = (new List<string>(), Catalog.Find(slug)!.StepCount);

        for (var step = 1; step <= steps; step++)
        {
            await Expect(visit.Find("lesson")).ToHaveAttributeAsync("data-step", $"{step}");
            problems.AddRange(await TextLayout.FindProblemsAsync(visit, "lesson-check"));
            await visit.Find("lesson-no-idea").ClickAsync();
            await visit.SkipAsync();
            await Expect(visit.Find("lesson-takeaway")).ToHaveCountAsync(step == steps ? 1 : 0);
            await visit.Find("lesson-verdict").WaitForAsync();
            problems.AddRange(await TextLayout.FindProblemsAsync(
                visit, "lesson-verdict", "lesson-takeaway", "lesson-counters", "lesson-next"));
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
}
