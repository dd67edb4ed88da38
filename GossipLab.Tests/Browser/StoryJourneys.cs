using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Reading the story of the one-value database.</summary>
[RealTime]
public sealed class StoryJourneys(BrowserFixture browser)
{
    private static readonly Story Story = new LessonCatalog().Stories[0].Story!;

    [Fact]
    public async Task The_address_keeps_a_choice_as_soon_as_the_reader_has_made_it()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/story/one-value/7");
        await visit.Find("story-action").ClickAsync();
        await Expect(visit.Page).ToHaveURLAsync($"{browser.Server.Address}story/one-value/7?chose=7");
        await visit.Find("story-next").ClickAsync();
        await Expect(visit.Find("story-action")).ToHaveTextAsync("Kill n3");

        await visit.Page.ReloadAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-nodes", "8");
    }

    [Fact]
    public async Task Ten_clicks_apart_from_Next_lead_from_home_to_the_end()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/");
        await visit.Page.Locator("main a[href='/story']").First.ClickAsync();
        await Expect(visit.Find("story")).ToContainTextAsync("Building a simple distributed database");

        var clicks = 1 + await ReadAsync(visit, id => visit.Find(id).ClickAsync(), isReal: false);

        Assert.Equal(10, clicks);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_keyboard_alone_leads_through_the_story_on_real_processes_on_a_phone()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone with { IsDark = true });
        await visit.GoAsync("/story");
        await visit.Find("lesson-more").GetByRole(AriaRole.Button).ClickAsync();
        await visit.Find("story-switch").ClickAsync();
        await Expect(visit.Find("story")).ToHaveAttributeAsync("data-real", "");

        await ReadAsync(visit, id => visit.PressAsync(id), isReal: true);

        Assert.Equal(0, await visit.OverflowAsync());
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_reader_kills_any_node_asks_why_and_goes_on_in_the_lab()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/story");
        await visit.Find("story-chapter-3").ClickAsync();
        await Expect(visit.Find("story-action")).ToHaveTextAsync("Kill n3");

        await visit.Find("node-n1").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("story-action")).ToHaveTextAsync("Kill n1");
        await visit.PressAsync("story-next", tab: "Shift+Tab");
        await Expect(visit.Find("story")).ToHaveAttributeAsync("data-step", "9");
        await visit.SkipStoryStepAsync();
        await Expect(visit.Find("story-terminal")).ToContainTextAsync("8081/get no answer");
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        await visit.Find("story-why").ClickAsync();
        await Expect(visit.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("n1");
        await visit.Page.Keyboard.PressAsync("Escape");
        var time = await visit.Find("lab").GetAttributeAsync("data-t");
        await visit.Find("lesson-in-lab").ClickAsync();

        await Expect(visit.Find("story")).ToHaveCountAsync(0);
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", time!);
        await Expect(visit.Find("node-n1")).ToHaveAttributeAsync("data-process", "ended");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_remote_presents_the_story_and_a_chapter_is_one_click_away()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/present?lesson=one-value");
        await Expect(visit.Find("present")).ToHaveAttributeAsync("data-ready", "");

        await visit.Find("present-chapter-2").ClickAsync();
        await Expect(visit.Find("present-next")).ToHaveTextAsync("Set 7 at n0");
        await visit.Page.Keyboard.PressAsync("PageDown");
        await Expect(visit.Find("present-answer")).ToContainTextAsync("n0 has 7 in generation 1");
        await visit.Page.Keyboard.PressAsync("Home");

        await Expect(visit.Find("present-next")).ToHaveTextAsync("Start n0");
        Faults.AssertNone(visit.Errors);
    }

    // Returns the number of buttons that were pressed, apart from Next.
    private static async Task<int> ReadAsync(Visit visit, Func<string, Task> press, bool isReal)
    {
        var presses = 0;
        foreach (var (index, step) in Story.Steps.Index())
        {
            await Expect(visit.Find("story")).ToHaveAttributeAsync("data-step", $"{index + 1}");
            if (step is { Button: not null, IsOptional: false })
            {
                await press("story-action");
                presses++;
            }

            if (!step.IsOptional)
            {
                await (isReal ? Task.CompletedTask : visit.SkipStoryStepAsync());
                await Expect(visit.Find("story-result").Or(visit.Find("story-problem"))).ToContainTextAsync(
                    step.Goal == StoryGoal.Split ? " 5 and " : "");
                await Expect(visit.Find("story-result")).ToBeInViewportAsync();
            }

            await (index + 1 < Story.Steps.Count ? press("story-next") : Task.CompletedTask);
        }

        await Expect(visit.Find("story-result")).ToContainTextAsync("All 4 nodes agree on 9.");
        await Expect(visit.Find("lesson-takeaway")).ToBeInViewportAsync();
        return presses;
    }
}
