using GossipLab.Analysis.Detectors;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Routes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Game;
using GossipLab.Views.Home;
using GossipLab.Views.Links;
using GossipLab.Views.Race;
using GossipLab.Views.Why;

namespace GossipLab.Tests.Site;

/// <summary>The screens of the static site, as the engine in a browser runs them.</summary>
[RealTime]
public sealed class SiteScreenTests
{
    [Fact]
    public async Task The_address_of_a_lab_opens_the_same_run_in_the_dashboard_and_after_a_reload()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=hello&t=3000");
        await site.PressAsync(SiteTestIds.Kill);
        await site.PressAsync(SiteTestIds.Split);
        await site.ActAsync(SiteAction.Hold, 9_000);
        var address = (await site.PageAsync()).Address!;

        await using var reloaded = await SiteRig.OpenAsync(address);
        var link = LabLinkReader.Read(ScreenRouter.AddressOf(address));

        Assert.Equal((await site.StageAsync()).TraceHash, (await reloaded.StageAsync()).TraceHash);
        Assert.Equal(
            [typeof(SetValue), typeof(KillNode), typeof(CreatePartition)],
            link.Scenario.Commands.Select(timed => timed.Command.GetType()));
        var inDashboard = await site.FindAsync<LinkBlock>(SiteTestIds.InDashboard);
        Assert.Equal($"http://localhost:5080{address}", inDashboard.Address);
    }

    [Fact]
    public async Task A_step_back_undoes_a_step()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=hello&t=1000");
        var before = await site.StageAsync();

        await site.PressAsync("step-belief");
        var after = await site.StageAsync();
        await site.PressAsync(SiteTestIds.StepBack);

        Assert.NotEqual(before.Summary, after.Summary);
        Assert.Equal(before.TraceHash, (await site.StageAsync()).TraceHash);
    }

    [Fact]
    public async Task An_action_in_the_past_keeps_the_earlier_run_and_names_what_is_still_to_come()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=hello&t=5000");
        await site.PressAsync(SiteTestIds.Kill);
        await site.ActAsync(SiteAction.Hold, 6_000);
        await site.ActAsync(SiteAction.Jump, 2_000);

        await site.PressAsync(SiteTestIds.Set);

        Assert.Contains("repeats a later action: kill n5", await site.TextAsync(), StringComparison.Ordinal);
        Assert.Equal(2, (await site.FindAsync<ChoiceBlock>(SiteTestIds.Branch)).Options.Count);
    }

    [Fact]
    public async Task After_a_reload_a_new_branch_still_names_the_later_action_and_can_remove_it()
    {
        await using var first = await SiteRig.OpenAsync("/lab?s=hello&t=5000");
        await first.PressAsync(SiteTestIds.Kill);
        await first.ActAsync(SiteAction.Hold, 6_000);
        await using var site = await SiteRig.OpenAsync((await first.PageAsync()).Address ?? "");
        await site.ActAsync(SiteAction.Jump, 2_000);

        await site.PressAsync(SiteTestIds.Set);
        var notice = await site.TextAsync();
        await site.ActAsync(SiteAction.RemoveLater);

        Assert.Contains("repeats a later action: kill n5", notice, StringComparison.Ordinal);
        var branches = await site.FindAsync<ChoiceBlock>(SiteTestIds.Branch);
        Assert.Equal("without kill n5 at 5.000 s", branches.Options[^1].Label);
    }

    [Fact]
    public async Task A_reload_keeps_all_branches_and_what_was_played_beyond_the_shown_moment()
    {
        await using var first = await SiteRig.OpenAsync("/lab?s=hello&t=5000");
        await first.PressAsync(SiteTestIds.Kill);
        await first.ActAsync(SiteAction.Hold, 6_000);
        var hash = (await first.StageAsync()).TraceHash;
        await first.ActAsync(SiteAction.Jump, 2_000);
        await using var rewound = await first.ReloadAsync();
        await rewound.PressAsync(SiteTestIds.Set);

        await using var site = await rewound.ReloadAsync();

        Assert.Equal((await rewound.StageAsync()).TraceHash, (await site.StageAsync()).TraceHash);
        await site.Screen.ActAsync((await site.FindAsync<ChoiceBlock>(SiteTestIds.Branch)).Options[0].Request!);
        await site.ActAsync(SiteAction.Slide, 100);
        Assert.Equal(hash, (await site.StageAsync()).TraceHash);
    }

    [Fact]
    public async Task An_action_in_the_link_of_a_rewound_run_names_what_is_still_to_come()
    {
        await using var sender = await SiteRig.OpenAsync("/lab?s=hello&t=5000");
        await sender.PressAsync(SiteTestIds.Kill);
        await sender.ActAsync(SiteAction.Jump, 2_000);
        await using var site = await SiteRig.OpenAsync((await sender.PageAsync()).Address ?? "");

        await site.PressAsync(SiteTestIds.Set);

        Assert.Contains("This run still has a later action: kill n5", await site.TextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_killed_node_that_all_list_as_alive_is_said_not_to_run()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=hello&t=8016");
        await site.PressAsync(SiteTestIds.Kill);

        await site.ActAsync(SiteAction.Hold, 10_800);

        Assert.Equal("But n5 is not running.", (await site.StageAsync()).Sentence.Detail);
    }

    [Fact]
    public void Every_kind_of_block_can_be_sent_to_the_page()
    {
        var blocks = typeof(PageBlock).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(PageBlock)));

        Assert.All(blocks, type => Assert.NotNull(SiteJson.Default.GetTypeInfo(type)));
    }

    [Fact]
    public async Task Why_explains_a_false_death_and_says_that_it_was_false()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=stall-false-death&t=11000&sel=n7");

        await site.PressAsync(SiteTestIds.Why);

        Assert.StartsWith("Why does n7 believe this about n3?", await site.TextAsync(), StringComparison.Ordinal);
        Assert.EndsWith(WhyText.WasFalse, await site.TextAsync(WhyTestIds.Truth), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Why_is_about_the_member_of_the_caption_also_when_all_list_it_as_alive_again()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=stall-false-death&t=16400");

        await site.PressAsync(SiteTestIds.Why);

        Assert.StartsWith("Why does n0 believe this about n3?", await site.TextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Why_offers_no_question_about_the_value_of_a_node_that_was_killed()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=hello&t=12000&sel=n5");
        await site.PressAsync(SiteTestIds.Kill);

        await site.PressAsync(SiteTestIds.Why);

        var page = await site.PageAsync();
        var buttons = page.ListBlocks().OfType<ButtonBlock>().Select(button => button.Label).ToList();
        Assert.Contains(WhyText.Belief("n0", "n5"), buttons);
        Assert.DoesNotContain(WhyText.NotInformed("n5"), buttons);
    }

    [Fact]
    public async Task Why_is_about_the_value_if_the_caption_is()
    {
        await using var site = await SiteRig.OpenAsync("/lab?s=hello&t=12000");
        await site.PressAsync(SiteTestIds.Kill);
        await site.PressAsync(SiteTestIds.Set);

        await site.PressAsync(SiteTestIds.Why);

        Assert.StartsWith("Why does n1 not hold the newest value", await site.TextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_answer_of_a_step_with_several_runs_is_not_called_that_of_the_run_on_the_stage()
    {
        await using var site = await SiteRig.OpenAsync("/learn/two-truths/5");
        var question = (await site.FindAsync<QuestionBlock>(LessonTestIds.Field)).Question.Key;
        await site.Screen.ActAsync(new SiteRequest(SiteAction.Answer) { Text = question });

        await site.ActAsync(SiteAction.Skip);

        Assert.StartsWith("Right answer: every", await site.TextAsync(LessonTestIds.Answer), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/lab?s=swim-1000&n=2000",
        "It has 2,000 nodes. With its failure detector, this site simulates at most 1,024.")]
    [InlineData("/embed?s=rumour-10000&n=20000", "It has 20,000 nodes. This site simulates at most 10,000.")]
    [InlineData("/compare?pair=fan-out", SiteText.OtherComparison)]
    [InlineData("/embed?lesson=none", LessonText.NotFoundText)]
    public async Task An_address_that_the_site_cannot_show_says_why(string address, string reason)
    {
        await using var site = await SiteRig.OpenAsync(address);

        Assert.Equal(reason, await site.TextAsync(SiteTestIds.Notice));
    }

    [Fact]
    public void Every_built_in_scenario_is_small_enough() =>
        Faults.AssertNone(ScenarioLibrary.All.Select(one => ScreenRouter.FindSizeError(one.Scenario)).OfType<string>());

    [Fact]
    public async Task A_kill_that_was_pressed_twice_while_the_engine_loaded_does_not_restart_the_node()
    {
        await using var site = await SiteRig.OpenAsync("/");
        var kill = (await site.FindAsync<ButtonBlock>(HomeTestIds.Kill)).Request;

        await site.Screen.ActAsync(kill);
        await site.Screen.ActAsync(kill);

        Assert.Equal("Restart n5", (await site.FindAsync<ButtonBlock>(HomeTestIds.Kill)).Label);
    }

    [Fact]
    public async Task The_run_of_the_home_page_continues_in_the_lab()
    {
        await using var site = await SiteRig.OpenAsync("/");
        await site.ActAsync(SiteAction.Hold, 4_500);

        await site.PressAsync(HomeTestIds.All);
        await using var lab = await SiteRig.OpenAsync(Assert.Single(site.Navigated));

        Assert.Equal((await site.StageAsync()).TraceHash, (await lab.StageAsync()).TraceHash);
    }

    [Fact]
    public async Task An_answer_counts_only_for_the_question_that_the_reader_saw()
    {
        await using var site = await SiteRig.OpenAsync("/learn/rumour/1");
        var first = (await site.FindAsync<QuestionBlock>(LessonTestIds.Field)).Question.Key;
        await site.Screen.TryShowAsync(ScreenRouter.AddressOf("/learn/rumour/2"));

        await site.Screen.ActAsync(new SiteRequest(SiteAction.Answer) { Text = first, Values = [3] });

        Assert.Equal("lesson-waiting", (await site.PageAsync()).Phase);
    }

    [Fact]
    public async Task The_chosen_node_of_a_story_is_in_its_address()
    {
        await using var site = await SiteRig.OpenAsync("/story/one-value/8");

        await site.ActAsync(SiteAction.Select, node: 1);

        Assert.Equal("/story/one-value/8?chose=8n1", (await site.PageAsync()).Address);
        Assert.Equal("Kill n1", (await site.FindAsync<ButtonBlock>(LessonTestIds.StoryAction)).Label);
    }

    [Fact]
    public async Task A_running_game_has_no_stage_and_its_time_cannot_be_moved()
    {
        await using var site = await SiteRig.OpenAsync("/game?seed=3");
        await site.PressAsync(GameTestIds.Start);

        await site.ActAsync(SiteAction.Hold, DetectorGame.End.Milliseconds);

        var page = await site.PageAsync();
        Assert.Equal(("board", "/game?seed=3"), (page.Phase, page.Address));
        Assert.Empty(page.ListBlocks().OfType<StageBlock>());
    }

    [Fact]
    public async Task After_a_reload_a_game_waits_where_it_was_and_has_the_moves_of_the_player()
    {
        await using var first = await SiteRig.OpenAsync("/game?seed=3");
        await first.PressAsync(GameTestIds.Start);
        await first.PressAsync(GameTestIds.Pause);
        await first.ActAsync(SiteAction.AskFriend, node: 1);
        await first.ActAsync(SiteAction.Declare, node: 2);

        await using var site = await first.ReloadAsync();

        Assert.Equal(await first.TextAsync(), await site.TextAsync());
        Assert.Equal((await first.PageAsync()).Restore?.Values, (await site.PageAsync()).Restore?.Values);
        Assert.Equal(GameText.Continue, (await site.FindAsync<ButtonBlock>(GameTestIds.Pause)).Label);
    }

    [Fact]
    public async Task After_a_reload_a_game_that_has_ended_shows_its_score()
    {
        await using var first = await SiteRig.OpenAsync("/game?seed=3");
        await first.PressAsync(GameTestIds.Start);
        await first.ActAsync(SiteAction.Declare, node: 2);
        var moves = (await first.PageAsync()).Restore!; // A game has begun.
        await using var ended = await SiteRig.OpenAsync("/game?seed=3");
        await ended.Screen.ActAsync(moves with { Number = DetectorGame.End.Milliseconds });

        await using var site = await ended.ReloadAsync();

        var own = (await site.FindAsync<TableBlock>(GameTestIds.Result)).Rows[1];
        Assert.Equal([GameText.You, "1"], own.Take(2));
    }

    [Fact]
    public async Task After_a_reload_the_race_still_knows_the_bet()
    {
        await using var first = await SiteRig.OpenAsync("/compare?clusters=swim,akka");
        await first.PressAsync("bet-akka");
        await first.ActAsync(SiteAction.Slide, 100);

        await using var site = await first.ReloadAsync();

        Assert.StartsWith("You win", await site.TextAsync(DetectorTestIds.Verdict), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_variation_has_an_entry_in_the_history_of_the_browser()
    {
        await using var site = await SiteRig.OpenAsync("/learn/rumour/2");

        await site.ActAsync(SiteAction.Vary, 0);

        Assert.Equal(["/learn/rumour/2?try=1"], site.Navigated);
    }

    [Fact]
    public async Task The_race_names_its_winner_only_when_it_has_noticed_the_kill()
    {
        await using var site = await SiteRig.OpenAsync("/compare?clusters=swim,akka");
        await site.PressAsync("bet-akka");

        await site.ActAsync(SiteAction.Slide, 1);
        var early = await site.TextAsync(DetectorTestIds.Verdict);
        await site.ActAsync(SiteAction.Slide, 100);

        Assert.Empty(early);
        Assert.StartsWith("You win", await site.TextAsync(DetectorTestIds.Verdict), StringComparison.Ordinal);
    }
}
