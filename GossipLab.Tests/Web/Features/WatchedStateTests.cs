using GossipLab.Analysis.Detectors;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Matrix;
using GossipLab.Web.Features.Watch;
using GossipLab.Web.Pages.Operate;

namespace GossipLab.Tests.Web.Features;

/// <summary>The parts of the page agree with the verdict on a watched cluster.</summary>
public sealed class WatchedStateTests
{
    private readonly ObservedCluster _cluster = new(3);

    // n0 and n1 answer. One lists n2 as left, the other has dropped it.
    public WatchedStateTests()
    {
        MemberReport[] both = [new(new(0), MemberState.Alive, 1), new(new(1), MemberState.Alive, 1)];
        foreach (var node in _cluster.Nodes.ToArray())
        {
            _cluster.SetName(node.Id, $"web-{node.Id.Index}");
            _cluster.SetProcessState(node.Id, node.Id.Index < 2 ? ProcessState.Running : ProcessState.Unknown);
        }

        Array.ForEach(both, member => _cluster.OnStreamOpened(member.Subject));
        _cluster.OnStateReported(new(0), new(null, 1, null, [.. both, new(new(2), MemberState.Left, 1)]));
        _cluster.OnStateReported(new(1), new(null, 1, null, both));
    }

    [Fact]
    public void Views_that_differ_only_in_a_member_that_is_gone_are_the_same()
    {
        var keys = new ComparisonCells(_cluster.CopyBeliefs(), MatrixTopic.Membership).RowKeys;

        Assert.Equal(keys[0], keys[1]);
    }

    [Theory]
    [InlineData(MemberCondition.Down, 1)]
    [InlineData(MemberCondition.Gone, 0)]
    public void A_removed_member_has_a_row_if_it_had_failed(MemberCondition condition, int rows)
    {
        MemberReading[] members =
            [new("web-0", MemberCondition.Healthy), new("web-1", MemberCondition.Healthy), new("web-2", condition)];

        var problems = new ProblemTracker().Update(_cluster, WatchReport.None with { Members = members });

        Assert.Equal(rows, problems.Count);
        Assert.All(problems, one => Assert.StartsWith("failed, then removed by all 2", ProblemText.Of(one, default)));
    }

    [Fact]
    public void A_new_member_takes_the_place_of_one_that_is_gone()
    {
        _cluster.OnMemberFound(new(2), "web-7", "10.0.0.7:7946");

        Assert.Equal(["web-0", "web-1", "web-7"], _cluster.Names.Full);
        Assert.Equal(ObservedBelief.Absent, _cluster.Beliefs.Of(new(0), new(2)));
    }

    [Fact]
    public void A_detection_just_outside_of_the_simulated_range_is_not_called_the_same()
    {
        var view = new RealClusterView { Expected = new(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(8)) };
        var death = new MemberProblem(new(2), ObservedBelief.Dead, 2, 2) { Detection = TimeSpan.FromSeconds(8.6) };

        Assert.StartsWith(WatchText.TooClose, ProblemText.ExpectationOf(view, death)?.Text);
    }

    [Theory]
    [InlineData("c", "dbecfa", 1)]
    [InlineData("b", "bcadef", 0)]
    public void The_replay_has_the_real_roles_if_the_shards_have_one_size(string primaryOfE, string order, int replicas)
    {
        static PolledMember Member(string name, string? primary = null) =>
            new(name, "", MemberState.Alive, 0) { Primary = primary, HasSlots = primary is null };
        PolledMember[] members =
            [Member("b"), Member("c"), Member("a"), Member("d", "b"), Member("e", primaryOfE), Member("f", "a")];
        var redis = ComparedDetector.RedisWith(5);
        var watched = new WatchedNodes([], null) { Protocol = redis, Shards = WatchedShards.Find(members, _ => redis) };

        var scenario = WatchLinks.ScenarioOf(new RealClusterView
        {
            Nodes = 6,
            Names = new(members.Select(member => member.Name)),
            Options = new() { Watched = watched },
            Outages = [new(new(10_000_000), new KillNode(new(2)))],
        });

        Assert.Equal((order, replicas), (string.Concat(scenario.NodeNames), ReplicaModel.CountOf(scenario.Node)));
        Assert.Equal("a", scenario.NameOf(CommandValidator.NodeOf(scenario.Commands[0].Command)));
        Assert.Equal(replicas > 0, StageScene.Of(new LabRun(scenario), 1).States.Contains("replica of b"));
    }

    [Fact]
    public void The_replay_has_the_names_of_the_members()
    {
        var view = new RealClusterView
        {
            Nodes = 3, Names = _cluster.Names, Outages = [new(new(10_000_000), new KillNode(new(2)))],
        };

        Assert.Equal(["web-0", "web-1", "web-2"], WatchLinks.ScenarioOf(view).NodeNames);
    }
}
