using System.Collections.Concurrent;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>A lab is a scenario and a position in time.</summary>
public sealed class LabTests
{
    [Fact]
    public async Task The_way_to_the_start_of_the_next_scene_is_not_shown()
    {
        var scenario = ScenarioLibrary.Find("swim-1000")!.Scenario; // In the library.
        var end = Instant.FromMilliseconds(1_000);
        var start = Instant.FromMilliseconds(20_000);
        await using var lab = await LabRig.OpenAtAsync(scenario, end);
        var shown = new ConcurrentBag<Instant>();
        using var subscription = lab.Subscribe(() =>
        {
            shown.Add(lab.View.Now);
            return Task.CompletedTask;
        });

        var arrival = lab.SendAsync(new ShowScene(new Scene(scenario) { Start = start }, Plays: false));
        shown.Add(await lab.ReadAsync(run => run.Cluster.Now));
        await arrival;

        Assert.Equal([start], shown.Distinct().Except([end]));
    }

    [Fact]
    public async Task The_step_to_the_next_change_gives_up_after_a_minute_in_a_settled_cluster()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(30_000));

        await lab.SendAsync(new StepForward(StepKind.Belief));

        Assert.Equal(90, lab.View.Now.Seconds);
        Assert.Equal(new MissedGoal(StepGoal.Change, TimeSpan.FromMinutes(1)), lab.View.Missed);
    }

    [Fact]
    public async Task A_run_to_a_goal_says_that_it_gave_up_only_until_something_happens()
    {
        await using var lab = LabRig.Open(LabRig.Rumour(nodes: 3) with { Commands = [] });
        await lab.SendAsync(new RunUntilInformed());
        Assert.Equal(new MissedGoal(StepGoal.Informed, TimeSpan.FromHours(1)), lab.View.Missed);

        await lab.PostAsync(new SetValue(new NodeId(0), 7));
        Assert.Null(lab.View.Missed);

        await lab.SendAsync(new RunUntilInformed());
        Assert.Null(lab.View.Missed);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task A_value_that_is_set_between_two_steps_takes_as_many_rounds_as_steps(int stepsBefore)
    {
        await using var lab = LabRig.Open(LabRig.Rumour() with { Commands = [] });
        var round = new StepForward(StepKind.Round);
        await lab.SendAsync([.. Enumerable.Repeat(round, stepsBefore)]);

        await lab.SendAsync(new PostCommand(new SetValue(new NodeId(0), 7)), round);
        Assert.Equal(3, lab.View.Informed);
        var steps = 1;
        for (; lab.View.Informed < 16; steps++)
        {
            await lab.SendAsync(round);
        }

        Assert.StartsWith($"That took {steps} rounds", lab.View.Sentence.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_labs_with_the_same_seed_have_equal_hashes_after_each_round()
    {
        await using var first = LabRig.Open();
        await using var second = LabRig.Open();
        await using var other = LabRig.Open(LabRig.Rumour(seed: 8));

        for (var round = 0; round < 6; round++)
        {
            await first.SendAsync(new StepForward(StepKind.Round));
            await second.SendAsync(new StepForward(StepKind.Round));
            await other.SendAsync(new StepForward(StepKind.Round));
            Assert.Equal(first.View.TraceHash, second.View.TraceHash);
            Assert.NotEqual(first.View.TraceHash, other.View.TraceHash);
        }
    }

    [Fact]
    public async Task A_round_informs_three_nodes_at_fan_out_two()
    {
        await using var lab = LabRig.Open();

        await lab.SendAsync(new StepForward(StepKind.Round));

        Assert.Equal(3, lab.View.Informed);
    }

    [Fact]
    public async Task An_event_step_handles_one_input_and_its_immediate_effects()
    {
        await using var lab = LabRig.Open();

        await lab.SendAsync(new StepForward(StepKind.Event));
        Assert.Equal(2, lab.View.Event); // the command and the changed value

        await lab.SendAsync(new StepForward(StepKind.Event));
        Assert.Equal(4, lab.View.Event); // n0's tick sends two messages
    }

    [Fact]
    public async Task A_belief_step_stops_when_the_next_node_learns_the_value()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Belief));
        Assert.Equal(1, lab.View.Informed);

        await lab.SendAsync(new StepForward(StepKind.Belief));

        Assert.Equal(2, lab.View.Informed);
    }

    [Fact]
    public async Task A_command_is_applied_immediately_and_added_to_the_scenario()
    {
        await using var lab = LabRig.Open();

        var error = await lab.PostAsync(new KillNode(new NodeId(5)));

        Assert.Null(error);
        Assert.Equal(15, lab.View.Running);
        Assert.Contains(lab.CurrentScenario.Commands, timed => timed.Command == new KillNode(new NodeId(5)));
    }

    [Fact]
    public async Task An_impossible_command_has_a_clear_message_and_no_effect()
    {
        await using var lab = LabRig.Open();
        await lab.PostAsync(new KillNode(new NodeId(5)));
        var before = lab.View;

        var error = await lab.PostAsync(new KillNode(new NodeId(5)));

        Assert.Equal(new Refusal(RefusalKind.Invalid, "n5 is not running"), error);
        Assert.Equal(before.Event, lab.View.Event);
        Assert.Equal(before.Scenario.Commands.Count, lab.View.Scenario.Commands.Count);
    }

    [Fact]
    public async Task A_saved_run_played_again_gives_the_same_hash()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        await lab.PostAsync(new KillNode(new NodeId(5)));
        await lab.PostAsync(new SetValue(new NodeId(3), 9));
        await lab.SendAsync(new StepForward(StepKind.Round));

        await using var again = await LabRig.OpenAtAsync(lab.CurrentScenario, lab.View.Now);

        Assert.Equal(lab.View.TraceHash, again.View.TraceHash);
        Assert.Equal(lab.View.Event, again.View.Event);
    }

    [Fact]
    public async Task A_run_can_open_at_any_event_within_a_microsecond()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), new Instant(3_999_999));
        await lab.SendAsync(new StepForward(StepKind.Event));
        await lab.SendAsync(new StepForward(StepKind.Event));

        await using var exact = await LabRig.OpenAtAsync(LabRig.Rumour(), lab.View.Now, lab.View.Event);
        await using var last = await LabRig.OpenAtAsync(LabRig.Rumour(), lab.View.Now);

        Assert.Equal(lab.View.TraceHash, exact.View.TraceHash);
        Assert.True(last.View.Event > exact.View.Event, "Other nodes act in the same microsecond.");
        Assert.Equal(last.View.Now, exact.View.Now);
    }

    [Fact]
    public async Task Running_until_all_nodes_are_informed_stops_at_that_moment()
    {
        await using var lab = LabRig.Open();

        await lab.SendAsync(new RunUntilInformed());

        Assert.Equal(16, lab.View.Informed);
        Assert.NotNull(lab.View.RoundsToInformed);
        Assert.Equal(lab.View.Now, lab.View.InformedAt);
    }

    [Fact]
    public async Task A_new_run_in_a_lab_begins_at_zero_with_the_next_epoch()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));

        await lab.SendAsync(new ShowScene(LabRig.Rumour(nodes: 8)));

        Assert.Equal((2, 8, 0.0), (lab.View.Epoch, lab.View.Nodes, lab.View.Now.Seconds));
    }

    [Fact]
    public async Task A_new_run_does_not_keep_the_caption_of_the_old_one()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        Assert.NotEqual("", lab.View.Caption);

        await lab.SendAsync(new ShowScene(LabRig.Rumour()));

        Assert.Equal(("All 16 nodes have 42.", null), (lab.View.Caption, lab.View.Sentence.Node));
    }

    [Fact]
    public async Task An_invalid_run_is_rejected_and_the_present_one_continues()
    {
        await using var lab = LabRig.Open();

        var result = await lab.SendAsync(new ShowScene(LabRig.Rumour(nodes: 0)));

        Assert.Equal(RefusalKind.Invalid, result.Refusal?.Kind);
        Assert.Equal((1, 16), (lab.View.Epoch, lab.View.Nodes));
    }

    [Fact]
    public async Task A_closed_lab_reports_that_it_is_closed()
    {
        var lab = LabRig.Open();
        await lab.DisposeAsync();

        var result = await lab.SendAsync(new StepForward(StepKind.Round));

        Assert.Equal(RefusalKind.Closed, result.Refusal?.Kind);
        Assert.StartsWith("This lab is closed", lab.View.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stage_that_appears_after_its_lab_was_closed_causes_no_exception()
    {
        var lab = LabRig.Open();
        await lab.DisposeAsync();

        await lab.BeginAsync();

        Assert.StartsWith("This lab is closed", lab.View.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Comparing_branches_of_a_closed_lab_causes_no_exception()
    {
        var lab = LabRig.Open();
        await lab.DisposeAsync();

        Assert.Null(await lab.PairAsync(0));
        Assert.StartsWith("This lab is closed", lab.View.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_run_of_a_closed_lab_can_still_be_saved()
    {
        var lab = LabRig.Open();
        await lab.PostAsync(new KillNode(new NodeId(5)));
        await lab.DisposeAsync();

        Assert.Contains((await lab.ToScenarioAsync()).Commands, timed => timed.Command is KillNode);
    }

    [Fact]
    public async Task After_a_jump_the_caption_shows_the_latest_event_and_not_an_old_command()
    {
        await using var lab = LabRig.Open();

        await lab.SendAsync(new StepForward(StepKind.Round));

        Assert.StartsWith("3 of 16 nodes have 7. n0 told n", lab.View.Caption, StringComparison.Ordinal);
    }
}
