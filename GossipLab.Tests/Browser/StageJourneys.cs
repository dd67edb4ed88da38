using GossipLab.Tests.TestKit;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>What the stage draws, and what a first visitor does with it.</summary>
[RealTime]
public sealed class StageJourneys(BrowserFixture browser)
{
    // Collects the different places of the button, and the different heights of the stage.
    private const string RecordPlaces = """
        () => {
          window.places = new Set();
          window.heights = new Set();
          const stage = document.querySelector("[data-testid=stage]");
          const button = document.querySelector("[data-testid=home-kill]");
          const record = () => {
            places.add(`${button.offsetLeft}, ${button.offsetTop}`);
            heights.add(stage.clientHeight);
          };
          record();
          new MutationObserver(record).observe(document, { childList: true, subtree: true, characterData: true });
        }
        """;

    // Returns the texts of the canvas that are cut by its edge or overlap another one.
    private const string FindBadTexts = """
        stage => {
          const boxes = stage.textBoxes();
          const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
          const edge = stage.getBoundingClientRect();
          return boxes.flatMap((box, place) => [
            ...box.left < edge.left || box.top < edge.top || box.right > edge.right || box.bottom > edge.bottom
              ? [`"${box.text}" is cut`] : [],
            ...boxes.slice(0, place).filter(other => overlap(box, other))
              .map(other => `"${box.text}" overlaps "${other.text}"`),
          ]);
        }
        """;

    [Theory]
    [InlineData("s=hello&t=4010", "7 · gen 1")]
    [InlineData("s=false-suspicion&t=6400", "n3")]
    [InlineData("s=crash-detection&t=6000", "n3")]
    [InlineData("s=push-pull-64&t=7000", "42")]
    public async Task No_text_is_cut_or_overlaps_at_three_sizes(string query, string expected)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync($"/embed?{query}");
        await visit.Page.WaitForSelectorAsync("[data-shown]");

        foreach (var (width, height) in new[] { (1440, 900), (820, 700), (390, 640) })
        {
            await visit.Page.SetViewportSizeAsync(width, height);
            await visit.Page.WaitForFunctionAsync("""
                ([width, text]) => document.querySelector("[data-layer]").width === width
                  && document.querySelector("[data-testid=stage]").textBoxes().some(box => box.text === text)
                """, new object[] { width, expected });

            Faults.AssertNone(await visit.Find("stage").EvaluateAsync<string[]>(FindBadTexts));
        }
    }

    [Theory]
    [InlineData(390, 844)]
    [InlineData(1440, 900)]
    public async Task No_labels_overlap_on_home_in_any_frame_of_a_spread_a_kill_and_a_restart(int width, int height)
    {
        await using var visit = await browser.VisitAsync(new() { Width = width, Height = height });
        await visit.GoAsync("/");
        await visit.Page.WaitForSelectorAsync("[data-shown]");
        await visit.Find("stage").EvaluateAsync($$"""
            stage => {
              window.badTexts = new Set();
              const check = () => {
                ({{FindBadTexts}})(stage).forEach(problem => badTexts.add(problem));
                requestAnimationFrame(check);
              };
              check();
            }
            """);

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "16");
        await visit.Find("home-kill").ClickAsync();
        await visit.Find("home-why").WaitForAsync();
        await visit.Find("home-kill").ClickAsync();
        await Expect(visit.Find("node-n5")).ToHaveAttributeAsync("data-up", "true");
        await Expect(visit.Find("node-n5")).ToHaveAttributeAsync("data-burying", "0");

        Faults.AssertNone(await visit.Page.EvaluateAsync<string[]>("() => [...badTexts]"));
    }

    [Theory]
    [InlineData("s=hello&t=4010")]
    [InlineData("s=crash-detection&t=6000")]
    public async Task A_paused_lab_draws_nothing(string query)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync($"/lab?{query}&play=0");
        await visit.Page.WaitForSelectorAsync("[data-shown]");

        // A stage that goes on drawing never has 30 frames without it.
        await visit.Page.WaitForFunctionAsync("""
            () => {
              const { draws } = document.querySelector("[data-testid=stage]").report();
              window.quietFrames = draws === window.lastDraws ? quietFrames + 1 : 0;
              window.lastDraws = draws;
              return quietFrames >= 30;
            }
            """);
    }

    [Fact]
    public async Task On_a_phone_most_badges_of_32_nodes_name_the_member_that_they_are_about()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/lab?s=crash-detection&play=0&t=14000");

        await visit.Page.WaitForFunctionAsync("""
            () => document.querySelector("[data-testid=stage]")?.textBoxes?.()
              .filter(box => box.text === "n3").length > 16
            """);
    }

    [Fact]
    public async Task The_legend_lists_only_the_marks_on_the_stage()
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync("/embed?s=hello&t=3000");

        await Expect(visit.Find("legend").Locator("li"))
            .ToHaveTextAsync(["initial value", "has 7", "who told whom first"]);
        await Expect(visit.Find("legend").Locator("button")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_first_visitor_kills_a_node_by_keyboard_and_asks_why_it_is_believed_dead()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/");
        await visit.Page.WaitForSelectorAsync("[data-shown]");

        await visit.Find("node-n2").PressAsync("Enter");
        await Expect(visit.Find("home-node-set")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Tab");
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("node-n2")).ToHaveAttributeAsync("data-up", "false");
        await Expect(visit.Find("node-n2")).ToBeFocusedAsync();
        await visit.Find("home-why").ClickAsync();
        await Expect(visit.Find("caption")).ToContainTextAsync("Cause 1 of");
        await visit.Find("home-why").ClickAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-status", "live");
        await Expect(visit.Find("caption")).Not.ToContainTextAsync("Cause");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_the_ring_and_the_button_stay_in_place_while_a_node_dies_and_returns()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/");
        await visit.Page.WaitForSelectorAsync("[data-shown]");
        await visit.Page.EvaluateAsync(RecordPlaces);

        await visit.Find("home-kill").TapAsync();
        await visit.Find("home-why").WaitForAsync();
        await visit.Find("home-kill").TapAsync();
        await Expect(visit.Find("node-n5")).ToHaveAttributeAsync("data-up", "true");
        await Expect(visit.Find("node-n5")).ToHaveAttributeAsync("data-burying", "0");

        await Expect(visit.Find("home-why")).ToHaveCountAsync(0);
        Assert.Single(await visit.Page.EvaluateAsync<string[]>("() => [...places]"));
        Assert.InRange(await visit.Page.EvaluateAsync<int>("() => heights.size"), 1, 2); // A rare fifth row of legend.
    }
}
