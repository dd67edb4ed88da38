using System.Text;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Opening lessons from files.</summary>
[RealTime]
public sealed class OwnLessonJourneys(BrowserFixture browser)
{
    private static readonly string Example = Repository.Read("docs/guide/LESSONS.md").ReplaceLineEndings("\n")
        .Split("```yaml\n")[1].Split("```")[0];

    [Fact]
    public async Task An_opened_lesson_is_still_there_after_a_reload_until_it_is_deleted()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn");

        await BringAsync(visit, Example);
        await Expect(visit.Find("own-list")).ToContainTextAsync("First steps");
        await visit.ReloadAsync();
        await visit.Find("own-list").GetByRole(AriaRole.Link).ClickAsync();

        await Expect(visit.Find("lesson")).ToContainTextAsync("How many rounds does it take to inform all nodes?");
        await visit.GoAsync("/learn");
        await visit.Find("own-forget").ClickAsync();
        await Expect(visit.Find("own-list")).ToHaveCountAsync(0);
        await visit.ReloadAsync();
        await Expect(visit.Find("lesson-card-rumour")).ToBeVisibleAsync();
        await Expect(visit.Find("own-list")).ToHaveCountAsync(0);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_lesson_that_does_not_fit_into_the_storage_is_reported()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn");
        await visit.Page.EvaluateAsync("""
            () => {
              for (let size = 1 << 23, key = 0; size > 0;) {
                try { localStorage.setItem(`${key++}`, "x".repeat(size)); } catch { size >>= 1; }
              }
            }
            """);

        await BringAsync(visit, Example);

        await Expect(visit.Find("own-not-kept")).ToContainTextAsync("did not store the lesson");
        await Expect(visit.Find("own-list")).ToContainTextAsync("First steps");
    }

    [Fact]
    public async Task A_new_version_of_a_lesson_replaces_the_old_one()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn");
        await BringAsync(visit, Example);
        await Expect(visit.Find("own-list")).ToContainTextAsync("First steps");

        await BringAsync(visit, Example.Replace("First steps", "Second draft", StringComparison.Ordinal));

        await Expect(visit.Find("own-list")).ToContainTextAsync("Second draft");
        await Expect(visit.Find("own-list").GetByRole(AriaRole.Link)).ToHaveCountAsync(1);
        await visit.ReloadAsync();
        await Expect(visit.Find("own-list")).ToContainTextAsync("Second draft");
        await Expect(visit.Find("own-list").GetByRole(AriaRole.Link)).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task A_restarted_server_gets_the_lesson_from_the_browser()
    {
        var text = Example.Replace("First steps", "Kept at home", StringComparison.Ordinal);
        new ImportedLessons(TimeProvider.System).Import(text, out var lesson);
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn");
        await visit.Page.EvaluateAsync(
            "text => localStorage.setItem('gossiplab-own-lessons', JSON.stringify([text]))", text);

        await visit.GoAsync($"/learn/{lesson?.Slug}/1");

        await Expect(visit.Find("lesson")).ToContainTextAsync("Kept at home");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_built_in_lesson_can_be_downloaded_changed_and_opened()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn");
        var download = await visit.Page.RunAndWaitForDownloadAsync(() => visit.Find("own-example").ClickAsync());
        var text = await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken);

        await BringAsync(visit, text.Replace("A rumor with fan-out 2", "Mine", StringComparison.Ordinal));

        Assert.Equal("rumour.yaml", download.SuggestedFilename);
        await Expect(visit.Find("own-list")).ToContainTextAsync("Mine");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_errors_of_a_file_are_listed_by_line()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/learn");

        await BringAsync(visit, Example.Replace("minutes: 3", "minuets: 3", StringComparison.Ordinal)
            .Replace("answer: rounds_to(1)", "answer: rounds_too(1)", StringComparison.Ordinal));

        await Expect(visit.Find("own-faults")).ToContainTextAsync("line 5:");
        await Expect(visit.Find("own-faults")).ToContainTextAsync("line 22:");
        await Expect(visit.Find("own-list")).ToHaveCountAsync(0);
        Assert.Equal(0, await visit.OverflowAsync());
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        await BringAsync(visit, new string('a', 900_000));
        await Expect(visit.Find("own-faults")).ToContainTextAsync("at most 800,000 bytes");
        Faults.AssertNone(visit.Errors);
    }

    private static async Task BringAsync(Visit visit, string text)
    {
        await Expect(visit.Find("own-file")).ToBeEnabledAsync();
        var files = await visit.FindFileFieldAsync("own-file");
        await files.SetInputFilesAsync(new FilePayload
        {
            Name = "mine.yaml",
            MimeType = "application/yaml",
            Buffer = Encoding.UTF8.GetBytes(text),
        });
    }
}
