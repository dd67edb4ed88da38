using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Views.Texts;

namespace GossipLab.Tests.Web.Parts;

/// <summary>The counter beside the caption counts what is relevant to the run.</summary>
public sealed class ClusterSummaryTests
{
    [Fact]
    public async Task A_value_is_counted_by_its_informed_nodes() =>
        Assert.Equal("16 of 16 informed", await LineAtAsync(LabRig.Rumour(), seconds: 60));

    [Fact]
    public async Task Two_values_of_one_generation_are_counted_separately()
    {
        var split = ScenarioLibrary.Find("simultaneous-sets")!.Scenario; // In the library.

        var line = await LineAtAsync(split, seconds: 30);

        Assert.StartsWith("2 values: ", line, StringComparison.Ordinal);
        Assert.Contains(" the value 5", line, StringComparison.Ordinal);
        Assert.Contains(" the value 7", line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_death_is_counted_by_the_nodes_that_believe_it()
    {
        var death = new Scenario
        {
            Nodes = 32,
            Node = GossipNodeOptions.Swim,
            Commands = [new(Instant.FromMilliseconds(1_000), new KillNode(new NodeId(3)))],
        };

        Assert.Equal("n3 believed dead by 31 of 31", await LineAtAsync(death, seconds: 40));
    }

    [Fact]
    public async Task Several_deaths_are_counted_by_the_members_believed_dead()
    {
        var deaths = new Scenario
        {
            Nodes = 16,
            Node = GossipNodeOptions.Swim,
            Commands =
            [
                new(Instant.FromMilliseconds(1_000), new KillNode(new NodeId(3))),
                new(Instant.FromMilliseconds(1_000), new KillNode(new NodeId(4))),
            ],
        };

        Assert.Equal("2 of 16 nodes believed dead by others", await LineAtAsync(deaths, seconds: 25));
    }

    [Fact]
    public async Task A_split_is_counted_by_the_members_that_others_removed_from_their_lists()
    {
        var split = new Scenario
        {
            Nodes = 4,
            Node = GossipNodeOptions.Swim with
            {
                Membership = MembershipOptions.Lan with
                {
                    ReconnectInterval = TimeSpan.Zero,
                    GossipToTheDeadTime = TimeSpan.FromSeconds(5),
                },
            },
            Commands =
            [
                new(Instant.FromMilliseconds(1_000), new CreatePartition("p1", [new NodeId(0), new NodeId(1)])),
                new(Instant.FromMilliseconds(30_000), new HealNetwork()),
            ],
        };

        Assert.Equal("4 of 4 nodes forgotten by others", await LineAtAsync(split, seconds: 60));
    }

    [Fact]
    public async Task A_quiet_cluster_shows_the_number_of_running_nodes() => Assert.Equal(
        "8 of 8 nodes running", await LineAtAsync(new Scenario { Nodes = 8, Node = GossipNodeOptions.Swim }, 5));

    [Fact]
    public async Task Two_sets_of_the_same_number_are_told_apart_by_their_writers()
    {
        var at = Instant.FromMilliseconds(1_000);
        var scenario = new Scenario
        {
            Nodes = 2,
            Commands = [new(at, new SetValue(new NodeId(0), 7)), new(at, new SetValue(new NodeId(1), 7))],
        };

        await using var lab = await LabRig.OpenAtAsync(scenario, at);

        Assert.Contains("the value 7 from n1", ClusterSummary.Of(lab.View).Line, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(8, "7 of 8 nodes running")]
    [InlineData(100, "99 of 100 nodes running")]
    public async Task A_paused_node_does_not_count_as_running(int nodes, string line)
    {
        var pause = new TimedCommand(Instant.FromMilliseconds(4_000), new PauseNode(new NodeId(3), Duration: null));
        var scenario = new Scenario { Nodes = nodes, Node = GossipNodeOptions.Swim, Commands = [pause] };

        Assert.Equal(line, await LineAtAsync(scenario, seconds: 5));
    }

    [Fact]
    public void Without_a_value_real_nodes_are_counted_by_their_beliefs()
    {
        var view = new ClusterView
        {
            Capabilities = new ClusterCapabilities { HasValues = true, NodeActions = [NodeActionKind.Kill] },
            Nodes = 5,
            Running = 4,
            Observers = 4,
            Beliefs = new BeliefSummary(0, BelievedDead: 1, new NodeId(3), Observers: 4, Forgotten: 0),
        };

        Assert.Equal("n3 believed dead by 4 of 4", ClusterSummary.Of(view).Line);
    }

    private static async Task<string> LineAtAsync(Scenario scenario, int seconds)
    {
        await using var lab = LabRig.Open(scenario);
        while (lab.View.Now < Instant.FromMilliseconds(seconds * 1_000))
        {
            await lab.SendAsync(new StepForward(StepKind.Round));
        }

        return ClusterSummary.Of(lab.View).Line;
    }
}
