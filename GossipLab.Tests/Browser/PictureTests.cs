using GossipLab.Benchmarks.Pictures;
using GossipLab.Labs.Playback;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>
/// The pixels of the stage agree with the run. <c>GossipLab.Benchmarks -- pictures</c> checks all steps and scenarios.
/// </summary>
[RealTime]
public sealed class PictureTests(BrowserFixture browser)
{
    private static readonly VisitOptions Phone = VisitOptions.Phone with { HasReducedMotion = true };

    [Theory]
    [InlineData("s=crash-detection", 14_000)]
    [InlineData("s=crash-detection", 61_000)]
    [InlineData("s=stall-false-death", 6_400)]
    [InlineData("s=partition-heal", 20_000)]
    [InlineData("s=crash-detection&n=200", 20_000)]
    [InlineData("s=crash-detection&n=1100", 7_000)]
    [InlineData("s=keys-merkle", 850)]
    [InlineData("s=keys-deleted-returns", 63_000)]
    [InlineData("s=plumtree-heals", 5_030)]
    [InlineData("s=flood", 2_500)]
    [InlineData("s=mesh-100", 2_900)]
    [InlineData("s=push-sum", 3_010)]
    [InlineData("s=wrong-count", 30_000)]
    [InlineData("s=cyclon&sel=3", 15_500)]
    public async Task A_paused_lab_shows_who_runs_holds_and_believes_what(string query, int timeMs)
    {
        await using var visit = await browser.VisitAsync(Phone);

        await OpenLabAsync(visit, query, timeMs);

        await AssertAgreesAsync(visit);
    }

    [Fact]
    public async Task Two_groups_stand_apart_after_a_partition_and_a_tap_shows_the_links_of_a_node()
    {
        await using var visit = await browser.VisitAsync(Phone);
        await OpenLabAsync(visit, "s=split-stays", 90_000);
        await Expect(visit.Find("caption")).ToContainTextAsync("There is no partition, but no link connects them.");
        await AssertAgreesAsync(visit);
        var place = await visit.Find("stage").EvaluateAsync<float[]>(
            "stage => [stage.placeOf(8).x, stage.placeOf(8).y]");

        await visit.Find("stage").ClickAsync(new() { Position = new() { X = place[0], Y = place[1] } });

        await Expect(visit.Find("legend")).ToContainTextAsync("link of n8");
    }

    [Fact]
    public async Task A_tap_on_a_cell_shows_its_key_and_a_button_leads_back_to_all_keys()
    {
        await using var visit = await browser.VisitAsync(Phone);
        await OpenLabAsync(visit, "s=keys-merkle", 1_000);
        await visit.Page.Locator("[data-layout=items]").WaitForAsync();
        var cell = await visit.Find("stage").EvaluateAsync<float[]>(
            "stage => [stage.cellsOf(0)[5].x, stage.cellsOf(0)[5].y]");

        await visit.Find("stage").ClickAsync(new() { Position = new() { X = cell[0], Y = cell[1] } });

        await Expect(visit.Find("caption")).ToContainTextAsync("2 of 5 nodes have f = 7.");
        await AssertAgreesAsync(visit);
        await visit.Find("subject-value").ClickAsync();
        await visit.Find("show-exchange").ClickAsync();
        await Expect(visit.Find("show-exchange")).ToHaveAttributeAsync("aria-pressed", "false");
        await AssertAgreesAsync(visit);
    }

    [Fact]
    public async Task A_key_that_a_visitor_puts_appears_in_the_tile_of_its_node()
    {
        await using var visit = await browser.VisitAsync(Phone);
        await OpenLabAsync(visit, "s=keys-digest", 9_000);

        await visit.Find("quick-set").ClickAsync();
        await visit.Find("form-field-0").FillAsync("z");
        await visit.Find("ask-apply").ClickAsync();
        await visit.Page.GetByText("Key must be a to p.").WaitForAsync();
        await visit.Find("form-field-0").FillAsync("c");
        await visit.Find("ask-apply").ClickAsync();

        await Expect(visit.Find("caption")).ToContainTextAsync("A client puts c = 10 at n0.");
        await AssertAgreesAsync(visit);
    }

    [Fact]
    public async Task A_message_that_a_visitor_sends_puts_its_author_on_top()
    {
        await using var visit = await browser.VisitAsync(Phone);
        await OpenLabAsync(visit, "s=flood", 4_000);

        await visit.Find("node-n9").DispatchEventAsync("click");
        await visit.Find("set-value").ClickAsync(); // On a phone, the panel of the node replaces the quick actions.

        await Expect(visit.Find("node-n9")).ToHaveTextAsync("n9, sent message 3, lists 3, listed by 3, running");
        await AssertAgreesAsync(visit);
    }

    [Fact]
    public async Task The_end_of_a_lesson_shows_beliefs_and_no_value_for_a_protocol_without_one()
    {
        await using var visit = await browser.VisitAsync(Phone with { IsDark = true });
        await visit.GoAsync("/learn/who-may-declare/4");

        await visit.Find("lesson-no-idea").ClickAsync();
        await visit.SkipAsync();
        await visit.Find("lesson-outcome").WaitForAsync();

        await AssertAgreesAsync(visit);
        await Expect(visit.Find("node-n0")).ToHaveTextAsync("n0, running");
    }

    [Fact]
    public async Task The_story_shows_the_values_beside_the_beliefs()
    {
        await using var visit = await browser.VisitAsync(Phone);
        await visit.GoAsync("/story/one-value/9?chose=7");

        await visit.SkipStoryStepAsync();

        await AssertAgreesAsync(visit);
    }

    [Fact]
    public async Task The_oracle_reports_a_running_node_that_is_painted_like_a_killed_one()
    {
        await using var visit = await browser.VisitAsync(Phone);
        await OpenLabAsync(visit, "s=crash-detection", 14_000);
        Faults.AssertNone(await OracleWith(Patience.Max).FindDisagreementsAsync(visit.Page));

        // Each drawing of the nodes ends with the false disc, so that a later one cannot remove it.
        await visit.Find("stage").EvaluateAsync("""
            stage => {
              const ctx = stage.querySelector("[data-layer=nodes]").getContext("2d");
              const { x, y, r } = stage.placeOf(5);
              ctx.fill = () => {
                CanvasRenderingContext2D.prototype.fill.call(ctx);
                ctx.save();
                ctx.fillStyle = getComputedStyle(stage).getPropertyValue("--fault-down");
                ctx.fillRect(x - r, y - r, 2 * r, 2 * r);
                ctx.restore();
              };
              stage.textBoxes();
            }
            """);
        var found = await OracleWith(TimeSpan.Zero).FindDisagreementsAsync(visit.Page);

        Assert.Contains(found, problem => problem.Contains("n5 is drawn as (killed", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ground", "moveTo", "(x, y) => [x, 2 * stage.placeOf(4).y - y]", "as an arrow says")]
    [InlineData("nodes", "arc", "(x, y, r, start, end) => [x, y, r, start, start < 0 ? 4.5 : end]", "the ring of")]
    public async Task The_oracle_reports_a_false_arrow_and_a_false_share_of_a_ring(
        string layer, string call, string change, string report)
    {
        await using var visit = await browser.VisitAsync(Phone);
        await OpenLabAsync(visit, $"z={ScenarioPack.Pack(FaultyVisits.KillInHalf)}", 30_000);
        Faults.AssertNone(await OracleWith(Patience.Max).FindDisagreementsAsync(visit.Page));

        await visit.Find("stage").EvaluateAsync($$"""
            stage => {
              const prototype = CanvasRenderingContext2D.prototype;
              const ctx = stage.querySelector("[data-layer={{layer}}]").getContext("2d");
              const change = {{change}};
              let draw = prototype.{{call}}.bind(ctx);
              Object.defineProperty(ctx, "{{call}}", {
                get() { const next = draw; return (...given) => next(...change(...given)); },
                set(other) { draw = other; },
              });
            }
            """);
        var found = await OracleWith(TimeSpan.Zero).FindDisagreementsAsync(visit.Page);

        Assert.Contains(found, problem => problem.Contains(report, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_eye_on_a_killed_observer_is_no_belief()
    {
        await using var visit = await browser.VisitAsync(new() { IsDark = true });
        await OpenLabAsync(visit, "s=hello", 0);
        await visit.Find("node-n0").DispatchEventAsync("click");
        await visit.Find("node-inspector").GetByTestId("kill").ClickAsync();
        await visit.Find("lens-node").ClickAsync();
        await Expect(visit.Find("legend")).ToContainTextAsync("observer");

        await AssertAgreesAsync(visit);
    }

    private static async Task OpenLabAsync(Visit visit, string query, int timeMs)
    {
        await visit.GoAsync($"/lab?{query}&play=0&t={timeMs}");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", $"{timeMs}");
    }

    private async Task AssertAgreesAsync(Visit visit)
    {
        var oracle = OracleWith(Patience.Max);
        var onPhone = await oracle.FindDisagreementsAsync(visit.Page);
        await visit.Page.SetViewportSizeAsync(1440, 900);
        var onLaptop = await oracle.FindDisagreementsAsync(visit.Page);

        Faults.AssertNone([.. onPhone, .. onLaptop, .. visit.Errors]);
    }

    private PictureOracle OracleWith(TimeSpan patience) =>
        new(browser.Server.Services.GetRequiredService<LabDirectory>(), patience);
}
