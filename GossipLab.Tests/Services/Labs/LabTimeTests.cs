using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>Jumps in time: a lab shows exactly the same at a moment as it did before.</summary>
public sealed class LabTimeTests
{
    private static readonly Instant Late = Instant.FromMilliseconds(12_000);
    private static readonly Instant Early = Instant.FromMilliseconds(5_000);

    [Theory]
    [InlineData(StepKind.Event)]
    [InlineData(StepKind.Round)]
    [InlineData(StepKind.Period)]
    [InlineData(StepKind.Belief)]
    public async Task Each_step_back_restores_the_view_before_the_step_forward(StepKind kind)
    {
        await using var lab = LabRig.Open(Swim());
        var shown = new List<string> { Portrait(lab.View) };
        for (var step = 0; step < 8; step++)
        {
            await lab.SendAsync(new StepForward(kind));
            shown.Add(Portrait(lab.View));
        }

        for (var step = 7; step >= 0; step--)
        {
            await lab.SendAsync(new StepBack(kind));
            Assert.Equal(shown[step], Portrait(lab.View));
        }
    }

    [Fact]
    public async Task Returning_to_the_end_restores_the_curve_log_counters_and_hash()
    {
        await using var lab = await LabRig.OpenAtAsync(Swim(), Late);
        var edge = Portrait(lab.View);

        await lab.SendAsync(new JumpTo(Early));
        Assert.False(lab.View.Timeline.IsAtEdge);
        await lab.SendAsync(new JumpToLive());

        Assert.True(lab.View.Timeline.IsAtEdge);
        Assert.Equal(edge, Portrait(lab.View));
    }

    [Fact]
    public async Task A_run_continues_in_a_branch_with_changes_and_other_planned_commands()
    {
        await using var lab = await LabRig.OpenAtAsync(Swim(), Early);
        var planned = new TimedCommand(Late, new KillNode(new NodeId(2)));

        var result = await lab.SendAsync(new ForkWithCommands("changed", [new AddNode(new NodeId(0))], [planned]));
        await lab.SendAsync(new StepForward(StepKind.Period));

        Assert.True(result.IsDone);
        Assert.Equal(Swim().Nodes + 1, lab.View.Nodes);
        Assert.Equal(planned, lab.View.Scenario.Commands[^1]);
        Assert.Equal("changed", lab.View.Timeline.Branches[^1].Name);
    }

    [Fact]
    public async Task A_jump_gives_the_same_state_as_running_to_that_moment()
    {
        await using var fresh = await LabRig.OpenAtAsync(Swim(), Early);
        await using var lab = await LabRig.OpenAtAsync(Swim(), Late);

        await lab.SendAsync(new JumpTo(Early));

        Assert.Equal(Portrait(fresh.View), Portrait(lab.View));
    }

    [Fact]
    public async Task A_command_in_the_past_creates_a_branch_named_after_it()
    {
        await using var lab = await LabRig.OpenAtAsync(Swim(), Late);
        var edge = Portrait(lab.View);
        await lab.SendAsync(new JumpTo(Early));

        Assert.Null(await lab.PostAsync(new KillNode(new NodeId(3))));

        Assert.Equal("kill n3 at 5 s", lab.View.Timeline.Branch.Name);
        Assert.Equal(2, lab.View.Timeline.Branches.Count);
        Assert.Equal(10, lab.View.Running);
        await lab.SendAsync(new JumpToBranch(0));
        await lab.SendAsync(new JumpToLive());
        Assert.Equal(edge, Portrait(lab.View));
    }

    [Fact]
    public async Task The_current_branch_can_be_renamed_and_deleted()
    {
        await using var lab = await LabRig.OpenAtAsync(Swim(), Early);
        Assert.True((await lab.SendAsync(new Fork())).IsDone);
        var id = lab.View.Timeline.Branch.Id;

        Assert.NotNull((await lab.SendAsync(new RenameBranch(id, " "))).Refusal);
        Assert.True((await lab.SendAsync(new RenameBranch(id, "what if"))).IsDone);
        Assert.Equal("what if", lab.View.Timeline.Branch.Name);
        await lab.SendAsync(new DeleteBranch(id));

        Assert.Equal("main", Assert.Single(lab.View.Timeline.Branches).Name);
    }

    [Fact]
    public async Task A_new_jump_replaces_one_in_progress()
    {
        await using var lab = await LabRig.OpenAtAsync(Swim(), Late);

        var first = lab.SendAsync(new JumpTo(Early));
        var second = lab.SendAsync(new JumpTo(Instant.FromMilliseconds(2_000)));
        await Task.WhenAll(first, second);

        Assert.Equal(Instant.FromMilliseconds(2_000), lab.View.Now);
    }

    [Fact]
    public async Task The_number_of_branches_is_limited()
    {
        await using var lab = await LabRig.OpenAtAsync(Swim(), Early);
        while (await lab.SendAsync(new Fork()) is { IsDone: true })
        {
        }

        Assert.False(lab.View.Timeline.CanFork);
        var refusal = (await lab.SendAsync(new Fork())).Refusal;
        Assert.Contains("at most 32 branches", refusal?.Text, StringComparison.Ordinal);
    }

    private static Scenario Swim() => new()
    {
        Name = "swim",
        Nodes = 12,
        Seed = 5,
        Node = GossipNodeOptions.Swim,
        Commands =
        [
            new TimedCommand(Instant.FromMilliseconds(400), new SetValue(new NodeId(0), 7)),
            new TimedCommand(Instant.FromMilliseconds(3_000), new KillNode(new NodeId(8))),
        ],
    };

    private static string Portrait(LabView view) => string.Join('\n',
    [
        $"{view.Now} {view.Event} {view.TraceHash} {view.Informed} {view.Running} {view.Beliefs}",
        $"{view.FalseSuspicions} {view.FalseDeaths} {view.Refutations} {view.InformedAt} {view.MessagesToInformed}",
        $"{view.Counters.Sent} {view.Counters.Delivered} {view.Counters.Lost} {view.Counters.Bytes}",
        string.Join(' ', view.Curve), string.Join(' ', view.InFlight), string.Join(' ', view.NodeRows),
    ]);
}
