using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Presentations with a remote and speaker notes, and runs embedded in slides.</summary>
[RealTime]
public sealed class PresenterJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task A_remote_steps_through_a_lesson_and_the_notes_show_the_answer_in_advance()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/present?lesson=two-truths&step=1");
        var board = visit.Find("present-board");
        await Expect(board).ToHaveAttributeAsync("data-phase", "waiting");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-ready", "");
        var notes = await visit.Page.RunAndWaitForPopupAsync(() => visit.Find("present-notes").ClickAsync());
        await Expect(notes.GetByTestId("speaker-notes")).ToContainTextAsync("2 values");
        await Expect(visit.Find("present-answer")).ToHaveCountAsync(0);

        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(board).ToHaveAttributeAsync("data-phase", "running");
        await notes.Keyboard.PressAsync("PageDown");
        await Expect(board).ToHaveAttributeAsync("data-phase", "done");
        await Expect(visit.Find("present-answer")).ToContainTextAsync("2 values");
        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(board).ToHaveAttributeAsync("data-step", "2");
        await visit.Page.Keyboard.PressAsync("PageUp");
        await Expect(board).ToHaveAttributeAsync("data-step", "1");

        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_presentation_remote_steps_plays_and_blanks_a_lab()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/lab?s=hello&clock=manual");
        await visit.Find("present-open").ClickAsync();
        var screen = visit.Find("present");
        await Expect(screen).ToHaveAttributeAsync("data-t", "0");
        await Expect(screen).ToHaveAttributeAsync("data-ready", "");

        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(screen).Not.ToHaveAttributeAsync("data-t", "0");
        await visit.Page.Keyboard.PressAsync("PageUp");
        await Expect(screen).ToHaveAttributeAsync("data-t", "0");
        await visit.Page.Keyboard.PressAsync("b");
        await Expect(visit.Find("present-blackout")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(visit.Find("present-blackout")).ToHaveCountAsync(0);
        await Expect(screen).ToHaveAttributeAsync("data-t", "0");

        await visit.Find("talk-clock-restart").ClickAsync();
        await Expect(visit.Find("talk-clock")).ToHaveTextAsync("0:00");
        await Expect(visit.Find("talk-clock")).ToHaveTextAsync("0:02");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_presenter_of_a_lab_kills_sets_and_jumps_to_a_chapter_and_to_the_start()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/present?s=hello");
        var screen = visit.Find("present");
        await Expect(screen).ToHaveAttributeAsync("data-ready", "");

        await visit.Find("present-chapter-2").ClickAsync();
        await Expect(visit.Find("node-n0")).ToHaveAttributeAsync("data-value", "7");
        await visit.Find("present-kill").ClickAsync();
        await Expect(visit.Find("present-kill")).ToHaveTextAsync("Restart n15");
        await visit.Find("present-set").ClickAsync();
        await Expect(visit.Find("node-n0")).ToHaveAttributeAsync("data-value", "8");
        await visit.Find("present-start").ClickAsync();

        await Expect(screen).ToHaveAttributeAsync("data-t", "0");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_period_key_of_a_presentation_remote_plays_and_pauses()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/present?s=rumour-1000");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-status", "paused");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-ready", "");

        await visit.Page.Keyboard.PressAsync(".");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-status", "live");
        await visit.Page.Keyboard.PressAsync(".");

        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-status", "paused");
    }

    [Theory]
    [InlineData("/present?s=hello")]
    [InlineData("/present?lesson=rumour&step=2")]
    public async Task All_text_is_at_least_24_pixels_high(string address)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(address);
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-ready", "");

        var smallest = await visit.Page.EvaluateAsync<double>("""
            () => Math.min(...[...document.querySelectorAll("[data-testid=present] *")]
              .filter(one => !one.closest(".spoken, [data-node]") && one.checkVisibility()
                && [...one.childNodes].some(node => node.nodeType === 3 && node.textContent.trim() !== ""))
              .map(one => parseFloat(getComputedStyle(one).fontSize)))
            """);

        Assert.Equal(24, smallest);
    }

    [Fact]
    public async Task The_longest_answer_and_the_whole_legend_are_seen_without_scrolling()
    {
        await using var visit = await browser.VisitAsync(new() { Width = 1280, Height = 720 });
        await visit.GoAsync("/present?lesson=refutation&step=4");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-ready", "");
        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(visit.Find("present-board")).Not.ToHaveAttributeAsync("data-phase", "waiting");
        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(visit.Find("present-board")).ToHaveAttributeAsync("data-phase", "done");

        foreach (var (width, height) in new[] { (1280, 720), (1440, 900) })
        {
            await visit.Page.SetViewportSizeAsync(width, height);
            var cut = await visit.Page.EvaluateAsync<string[]>("""
                () => [...document.querySelectorAll("[data-testid=present] *")]
                  .filter(one => !one.closest(".spoken, [data-keys=stage]")
                    && getComputedStyle(one).overflow !== "visible"
                    && (one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight))
                  .map(one => `${one.className}: ${one.scrollWidth} x ${one.scrollHeight}`)
                """);

            Faults.AssertNone(cut);
        }
    }

    [Theory]
    [InlineData("/present?s=hello", "present")]
    [InlineData("/present?lesson=rumour&step=1", "present")]
    [InlineData("/embed?s=hello", "embed")]
    public async Task Pages_are_accessible_and_do_not_scroll_sideways(string address, string testId)
    {
        foreach (var options in new[] { new VisitOptions(), VisitOptions.Phone with { IsDark = true } })
        {
            await using var visit = await browser.VisitAsync(options);
            await visit.GoAsync(address);
            await visit.Find(testId).WaitForAsync();

            Faults.AssertNone(await Axe.FindBarriersAsync(visit));
            Assert.Equal(0, await visit.OverflowAsync());
            Faults.AssertNone(visit.Errors);
        }
    }

    [Fact]
    public async Task The_notes_are_accessible_and_turn_the_screen_black()
    {
        await using var visit = await browser.VisitAsync(new() { IsDark = true });
        await visit.GoAsync("/present?lesson=rumour&step=2");
        var address = await visit.Find("present-notes").GetAttributeAsync("href");
        await using var speaker = await browser.VisitAsync(VisitOptions.Phone);

        await speaker.GoAsync(address ?? "");
        await speaker.Find("speaker-notes").WaitForAsync();
        Faults.AssertNone(await Axe.FindBarriersAsync(speaker));
        Assert.Equal(0, await speaker.OverflowAsync());
        await speaker.Find("present-black").ClickAsync();

        await Expect(visit.Find("present-blackout")).ToBeVisibleAsync();
        Faults.AssertNone(speaker.Errors);
    }

    [Fact]
    public async Task The_notes_page_reports_that_no_presentation_is_open()
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync("/present/notes?lab=gone");

        await Expect(visit.Page.GetByRole(AriaRole.Heading)).ToHaveTextAsync("This presentation has ended");
    }

    [Fact]
    public async Task A_slide_of_another_site_plays_and_resets_a_run()
    {
        await using var slides = await SlidesAsync(new Uri(browser.Server.Address, "/embed?s=hello"));
        await using var visit = await browser.VisitAsync();

        await visit.Page.GotoAsync(slides.Urls.Single());

        var frame = visit.Page.FrameLocator("iframe");
        await Expect(frame.GetByTestId("embed")).ToHaveAttributeAsync("data-t", "0");
        await frame.GetByTestId("embed-play").ClickAsync();
        await Expect(frame.GetByTestId("embed")).ToHaveAttributeAsync("data-informed", "16");
        await frame.GetByTestId("embed-reset").ClickAsync();
        await Expect(frame.GetByTestId("embed")).ToHaveAttributeAsync("data-t", "0");
    }

    [Fact]
    public async Task A_slide_with_a_lessons_step_stops_where_its_question_is_answered()
    {
        await using var visit = await browser.VisitAsync(new() { Width = 560, Height = 315 });
        await visit.GoAsync("/embed?lesson=rumour&step=1");

        await visit.Find("embed-play").ClickAsync();

        await Expect(visit.Find("embed")).ToHaveAttributeAsync("data-informed", "3");
        await Expect(visit.Find("embed")).ToHaveAttributeAsync("data-status", "paused");
        Assert.Equal(0, await visit.OverflowAsync());
    }

    [Fact]
    public async Task Leaving_a_presentation_opens_its_current_step()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/present?lesson=rumour&step=5");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-ready", "");
        await visit.Page.Keyboard.PressAsync("PageUp");
        await Expect(visit.Find("present-board")).ToHaveAttributeAsync("data-step", "4");

        await visit.Find("present-leave").ClickAsync();

        await Expect(visit.Find("lesson")).ToHaveAttributeAsync("data-step", "4");
    }

    [Fact]
    public async Task A_slide_of_another_site_does_not_show_the_lab()
    {
        await using var slides = await SlidesAsync(new Uri(browser.Server.Address, "/lab?s=hello"));
        await using var visit = await browser.VisitAsync();

        await visit.Page.GotoAsync(slides.Urls.Single());

        await Expect(visit.Page.FrameLocator("iframe").Locator("main")).ToHaveCountAsync(0);
        Assert.Contains(visit.Errors, error => error.Contains("frame-ancestors"));
    }

    [Fact]
    public async Task Slides_that_are_opened_from_a_file_play_a_step_of_the_story()
    {
        var path = Path.Combine(Path.GetTempPath(), $"gossiplab-slides-{Guid.NewGuid():N}.html");
        var shown = new Uri(browser.Server.Address, "/embed?lesson=one-value&step=5");
        await using var file = new FileStream(path, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite, 1,
            FileOptions.DeleteOnClose);
        var slides = $"<!doctype html><title>Slides</title><iframe src='{shown}' width='800' height='500'></iframe>";
        await file.WriteAsync(System.Text.Encoding.UTF8.GetBytes(slides), TestContext.Current.CancellationToken);
        await using var visit = await browser.VisitAsync();

        await visit.Page.GotoAsync(new Uri(path).AbsoluteUri);
        await visit.Page.FrameLocator("iframe").GetByTestId("embed-play").ClickAsync();

        await Expect(visit.Page.FrameLocator("iframe").GetByTestId("embed")).ToHaveAttributeAsync("data-phase", "done");
    }

    // Another port is another site.
    private static async Task<WebApplication> SlidesAsync(Uri shown)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        var slides = builder.Build();
        slides.MapGet("/", () => Results.Content(
            $"<!doctype html><title>Slides</title><iframe src='{shown}' width='800' height='500'></iframe>",
            "text/html"));
        await slides.StartAsync(TestContext.Current.CancellationToken);
        return slides;
    }
}
