using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Checkpoints;

/// <summary>Steps back in time, branches and their limits.</summary>
public sealed class RunHistoryTests
{
    private static readonly Instant Later = Instant.FromMilliseconds(20_000);

    /// <summary>Checkpoints omit timers that would do nothing, so these must not count as steps.</summary>
    [Fact]
    public void A_jump_reaches_the_same_position_as_the_first_run()
    {
        var history = new RunHistory(new Scenario
        {
            Nodes = 200,
            Node = GossipNodeOptions.Swim,
            Commands = [.. Enumerable.Range(0, 12).Select(index => new TimedCommand(
                Instant.FromMilliseconds(7_300 * index),
                index % 2 == 0 ? new KillNode(new NodeId(index)) : new RestartNode(new NodeId(index - 1), true)))],
        }, []);
        var visited = new Stack<RunPosition>();
        for (var seconds = 3; seconds <= 120; seconds += 3)
        {
            history.RunUntil(Instant.FromMilliseconds(1_000 * seconds));
            visited.Push(history.Position);
        }

        foreach (var expected in visited)
        {
            history.JumpTo(history.Branch, Destination.To(expected.At));
            Assert.Equal(expected, history.Position);
        }
    }

    [Fact]
    public void A_step_back_by_events_is_the_inverse_of_each_step_forward()
    {
        var history = Open();
        var places = new List<RunPosition> { history.Position };
        for (var step = 0; step < 300; step++)
        {
            Forward(history, () => history.Cluster.EventCount);
            places.Add(history.Position);
        }

        AssertLeadsBack(history, places, history.EventBefore);
    }

    [Fact]
    public void A_step_back_by_changes_is_the_inverse_of_each_step_forward()
    {
        var history = Open();
        var places = new List<RunPosition> { history.Position };
        for (var step = 0; step < 10; step++)
        {
            Forward(history, () => history.Changes);
            places.Add(history.Position);
        }

        AssertLeadsBack(history, places, history.ChangeBefore);
    }

    [Fact]
    public void A_step_back_by_periods_is_the_inverse_of_each_step_forward()
    {
        var history = Open();
        var node = new NodeId(3);
        var places = new List<RunPosition> { history.Position };
        for (var step = 0; step < 12; step++)
        {
            Forward(history, () => history.ProbesOf(node));
            places.Add(history.Position);
        }

        AssertLeadsBack(history, places, () => history.ProbeBefore(node));
    }

    [Fact]
    public void A_command_in_the_past_creates_a_branch_and_does_not_change_the_old_one()
    {
        var hash = new TraceHash();
        var history = Open(hash);
        history.RunUntil(Later);
        var before = (history.Position, hash.Value, history.Cluster.Scenario.Commands.Count);

        history.JumpTo(history.Branch, Destination.To(Instant.FromMilliseconds(4_000)));
        history.Post(new KillNode(new NodeId(3)), "kill n3");
        history.RunUntil(Later);
        var branch = history.Branch;

        Assert.Equal(("kill n3", 1, 0), (branch.Name, branch.Id, branch.Parent?.Id));
        Assert.Equal(Instant.FromMilliseconds(4_000), branch.ForkedAt);
        Assert.NotEqual(before.Value, hash.Value);

        history.JumpTo(history.Branches[0], Destination.To(history.Branches[0].Edge));
        Assert.Equal(before, (history.Position, hash.Value, history.Cluster.Scenario.Commands.Count));
    }

    [Fact]
    public void A_command_at_the_end_of_a_branch_stays_in_it()
    {
        var history = Open();
        history.RunUntil(Later);

        history.Post(new KillNode(new NodeId(3)), "kill n3");

        Assert.Single(history.Branches);
    }

    [Fact]
    public void A_new_branch_keeps_planned_commands_except_those_on_single_messages()
    {
        var late = Instant.FromMilliseconds(9_000);
        var history = new RunHistory(
            Scenario with
            {
                Commands =
                [
                    .. Scenario.Commands, new(late, new DropMessage(9)), new(late, new KillNode(new NodeId(5))),
                ],
            },
            []);
        history.RunUntil(Instant.FromMilliseconds(1_000));

        var branch = history.Fork("here");

        Assert.DoesNotContain(branch.Commands, timed => timed.Command is DropMessage);
        Assert.Contains(branch.Commands, timed => timed.Command is KillNode);
        Assert.Contains(history.Branches[0].Commands, timed => timed.Command is DropMessage);
    }

    [Fact]
    public void Children_of_a_deleted_branch_fork_from_its_parent_and_run_as_before()
    {
        var hash = new TraceHash();
        var history = Open(hash);
        history.RunUntil(Instant.FromMilliseconds(3_000));
        history.Fork("first");
        history.Post(new KillNode(new NodeId(1)), "");
        history.RunUntil(Instant.FromMilliseconds(6_000));
        var first = history.Branch;
        var second = history.Fork("second");
        history.Post(new KillNode(new NodeId(2)), "");
        history.RunUntil(Later);
        var (edge, value) = (second.Edge, hash.Value);

        history.Delete(first);

        Assert.Equal((0, Instant.FromMilliseconds(3_000)), (second.Parent?.Id, second.ForkedAt));
        history.JumpTo(history.Branches[0], Destination.To(Instant.FromMilliseconds(1_000)));
        history.JumpTo(second, Destination.To(edge));
        Assert.Equal(value, hash.Value);
    }

    [Fact]
    public void The_first_and_the_current_branch_cannot_be_deleted()
    {
        var history = Open();
        var branch = history.Fork("here");

        Assert.Throws<ArgumentException>(() => history.Delete(branch));
        Assert.Throws<ArgumentException>(() => history.Delete(history.Branches[0]));
    }

    [Fact]
    public void There_are_at_most_32_branches()
    {
        var history = Open();
        while (history.CanFork)
        {
            history.Fork("one more");
        }

        Assert.Equal(RunHistory.MaxBranches, history.Branches.Count);
        Assert.Throws<InvalidOperationException>(() => history.Fork("too many"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("  ")]
    [InlineData("two\nlines")]
    [InlineData("a name that goes on and on, far beyond what can be shown in a row")]
    public void An_invalid_name_is_rejected(string name) =>
        Assert.Throws<ArgumentException>(() => Open().Fork(name));

    [Fact]
    public void A_canceled_jump_ends_at_a_valid_position_of_the_branch()
    {
        var hash = new TraceHash();
        var history = Open(hash);
        history.RunUntil(Later);
        history.BeginJump(history.Branch, Destination.To(Instant.FromMilliseconds(9_000)));
        var asked = 0;
        Assert.False(history.ContinueJump(() => ++asked < 50));
        Assert.True(history is { IsJumping: true, Progress: < 1 });

        history.EndJump();

        var fresh = new TraceHash();
        var cluster = new SimulatedCluster(Scenario, fresh);
        for (var step = 0L; step < history.Position.Step; step++)
        {
            cluster.Step();
        }

        Assert.Equal(fresh.Value, hash.Value);
    }

    private static Scenario Scenario { get; } = RandomScenarios.Of(7) with
    {
        Node = GossipLab.Core.Nodes.GossipNodeOptions.Swim,
        Nodes = 12,
        Commands = [new TimedCommand(Instant.FromMilliseconds(500), new SetValue(new NodeId(0), 7))],
    };

    private static RunHistory Open(params IRewindable[] observers) => new(Scenario, observers);

    private static void Forward(RunHistory history, Func<long> reading)
    {
        var before = reading();
        while (reading() == before)
        {
            history.Step();
        }
    }

    private static void AssertLeadsBack(RunHistory history, List<RunPosition> places, Func<RunPosition> before)
    {
        for (var place = places.Count - 2; place >= 0; place--)
        {
            history.JumpTo(history.Branch, Destination.To(before()));
            Assert.Equal(places[place], history.Position);
        }
    }
}
