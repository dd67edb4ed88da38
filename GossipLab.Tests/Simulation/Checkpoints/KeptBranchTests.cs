using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Checkpoints;

/// <summary>Branches are saved in the scenario file. A run opened from the file has them at the same times.</summary>
public sealed class KeptBranchTests
{
    private static readonly Scenario Start = ClusterRig.Swim(8);

    [Fact]
    public void A_file_restores_each_branch_when_the_run_reaches_its_fork()
    {
        var first = WithBranches();
        var again = new RunHistory(Reread(first.ToScenario()), []);

        Assert.Equal(3, again.UnopenedBranchCount);
        again.RunUntil(Instant.FromMilliseconds(20_000));

        Assert.Equal(["main", "kill n1", "kill n3"], again.Branches.Select(branch => branch.Name));
        again.JumpTo(again.Branches[1], Destination.To(Instant.FromMilliseconds(20_000)));
        Assert.Equal(["main", "kill n1", "kill n3", "kill n2 too"], again.Branches.Select(branch => branch.Name));
        Assert.Equal(again.Branches[1], again.Branches[3].Parent);
        foreach (var branch in first.Branches)
        {
            var same = again.Branches.Single(other => other.Name == branch.Name);
            Assert.Equal(ScenarioJson.Write(first.ScenarioOf(branch)), ScenarioJson.Write(again.ScenarioOf(same)));
            Assert.Equal(branch.ForkedAt, same.ForkedAt);
        }
    }

    [Fact]
    public void Branches_that_were_not_reached_yet_are_kept_too()
    {
        var scenario = WithBranches().ToScenario();
        var again = new RunHistory(scenario, []);
        again.RunUntil(Instant.FromMilliseconds(5_500));

        Assert.Equal(2, again.UnopenedBranchCount);
        var kept = again.ToScenario();
        var third = new RunHistory(Reread(kept), []);
        third.RunUntil(Instant.FromMilliseconds(20_000));
        third.JumpTo(third.Branches[1], Destination.To(Instant.FromMilliseconds(20_000)));

        Assert.Equal(4, third.Branches.Count);
    }

    [Fact]
    public void A_command_before_an_unopened_branch_creates_another_branch()
    {
        var again = new RunHistory(WithBranches().ToScenario(), []);
        again.RunUntil(Instant.FromMilliseconds(1_000));

        Assert.False(again.CanExtendBranch);
        again.Post(new KillNode(new NodeId(7)), "kill n7");

        Assert.Equal("kill n7", again.Branch.Name);
        Assert.Empty(again.Branches[0].Commands);
    }

    [Fact]
    public void A_child_of_a_deleted_branch_forks_from_its_parent_and_keeps_its_commands()
    {
        var again = new RunHistory(WithBranches().ToScenario(), []);
        again.RunUntil(Instant.FromMilliseconds(6_000));

        again.Delete(again.Branches[1]);

        var orphan = again.Branches.Single(branch => branch.Name == "kill n2 too");
        Assert.Equal(again.Branches[0], orphan.Parent);
        Assert.Equal(
            [new KillNode(new NodeId(1)), new KillNode(new NodeId(2))], orphan.Commands.Select(one => one.Command));
    }

    [Theory]
    [InlineData(
        """{ "name": "a", "parent": 1, "forkedAtMs": 5, "commands": [] }""",
        "$.branches[0].parent: 1 is not in 0 to 0")]
    [InlineData(
        """{ "name": "", "parent": 0, "forkedAtMs": 5, "commands": [] }""",
        "$.branches[0].name: a name has 1 to 60")]
    [InlineData(
        """{ "name": "a", "parent": 0, "forkedAtMs": 5, "commands": [{ "atMs": 5, "do": "kill-node", "node": 1 }] }""",
        "$.branches[0].commands[0].atMs: is not after the time")]
    [InlineData(
        """{ "name": "a", "parent": 0, "forkedAtMs": 5, "commands": [{ "atMs": 6, "do": "kill-node", "node": 99 }] }""",
        "$.branches[0].commands[0].node")]
    [InlineData("""{ "name": "a", "parent": 0, "commands": [] }""", "$.branches[0].forkedAtMs")]
    public void An_invalid_branch_is_rejected_with_the_path_of_the_error(string branch, string error)
    {
        Assert.False(ScenarioJson.TryRead($$"""{ "gossiplab": 1, "branches": [{{branch}}] }""", out _, out var errors));
        Assert.StartsWith(error, errors[0].ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void There_are_at_most_31_branches()
    {
        var one = """{ "name": "a", "parent": 0, "forkedAtMs": 5, "commands": [] }""";
        var file = $$"""{ "gossiplab": 1, "branches": [{{string.Join(',', Enumerable.Repeat(one, 32))}}] }""";

        Assert.False(ScenarioJson.TryRead(file, out _, out var errors));
        Assert.Equal("$.branches: at most 31 branches", errors[0].ToString());
    }

    // Creates two branches of the run itself, and one of the first branch.
    private static RunHistory WithBranches()
    {
        var history = new RunHistory(Start, []);
        history.RunUntil(Instant.FromMilliseconds(12_000));
        Branch(history, history.Branches[0], 5_000, "kill n1", 1);
        history.RunUntil(Instant.FromMilliseconds(12_000));
        Branch(history, history.Branches[0], 9_000, "kill n3", 3);
        Branch(history, history.Branches[1], 8_000, "kill n2 too", 2);
        return history;
    }

    private static void Branch(RunHistory history, Branch from, long at, string name, int victim)
    {
        history.JumpTo(from, Destination.To(Instant.FromMilliseconds(at)));
        history.Post(new KillNode(new NodeId(victim)), name);
    }

    private static Scenario Reread(Scenario scenario)
    {
        Assert.True(ScenarioJson.TryRead(ScenarioJson.Write(scenario), out var read, out var errors),
            string.Join('\n', errors));
        return read;
    }
}
