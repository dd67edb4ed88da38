using GossipLab.Analysis.Papers;
using GossipLab.Analysis.Runs;
using GossipLab.Simulation.Protocols.Gossipsub;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Analysis.Papers.OverlayScenario;
using static GossipLab.Tests.TestKit.KeyRuns;
using static GossipLab.Tests.TestKit.OverlayRuns;

namespace GossipLab.Tests.Simulation.Overlays;

/// <summary>Flood, Plumtree (Leitão et al. 2007) and the mesh of gossipsub.</summary>
public sealed class BroadcastTests
{
    [Fact]
    public void The_built_in_flood_brings_each_message_about_four_times() =>
        Assert.InRange(BuiltIn("flood").After(4).Result().Copies, 3.6, 4);

    [Fact]
    public void The_built_in_tree_forms_loses_seven_nodes_and_heals()
    {
        var cluster = BuiltIn("plumtree-heals").After(8);

        Assert.InRange(cluster.Result(..1).Copies, 3.6, 4);
        Assert.Equal((1, 1), (cluster.Result(1..2).Copies, cluster.Result(3..).Copies));
        Assert.Equal(7, cluster.Ids().Count(node => cluster.GotAt(node.Index, message: 3) > 5));
        Assert.Equal((24, 0), (cluster.Message(4).Deliveries, cluster.Message(4).Requests));
    }

    [Fact]
    public void The_built_in_mesh_reaches_all_that_run_just_after_30_are_killed()
    {
        var cluster = BuiltIn("mesh-100").After(2.9);

        Assert.InRange(cluster.Links().MeanDegree(MeshProtocol.MeshLink), 7, 8.4);
        Assert.Equal((70, true), (cluster.After(4.5).Spread.Running, cluster.Spread.IsConverged));
    }

    /// <summary>As in Lodestar's issue 6596.</summary>
    [Fact]
    public void In_the_built_in_large_message_all_wait_more_than_two_seconds()
    {
        var cluster = BuiltIn("mesh-large-message").After(8);

        Assert.All(cluster.Ids().Skip(1), node => Assert.InRange(cluster.GotAt(node.Index) ?? 0, 4, 5));
    }

    [Fact]
    public void A_further_message_in_the_built_in_large_message_is_large_too()
    {
        var cluster = BuiltIn("mesh-large-message").Then(8, new SetValue(N(0), 2)).After(14);

        Assert.InRange(cluster.GotAt(7, message: 2) ?? 0, 10, 11);
    }

    [Fact]
    public void A_node_whose_whole_mesh_is_frozen_gets_a_message_by_asking_for_it()
    {
        var scenario = Mesh(40, 20, 1);
        var mesh = scenario.After(5).Links().Of(N(39)).Where(link => !link.Style.IsFaint).Select(link => link.Peer);
        var author = scenario.FirstNodes().Except(mesh).First();

        var cluster = scenario.Then(5, mesh.Select(peer => new PauseNode(peer, null)))
            .Then(6, new SetValue(author, 1)).After(10);

        Assert.True(cluster.Message(1).WaitOf(N(39))?.HasAsked);
        Assert.NotNull(cluster.GotAt(39));
    }

    /// <summary>The library's meshes have 4 running peers again 0.9 s after 30 of 100 nodes are killed.</summary>
    [Fact]
    public void A_mesh_is_repaired_at_the_next_heartbeat()
    {
        var cluster = Mesh(100, 20, 1).Killing(10, 30).After(11.1);

        Assert.All(cluster.Ids().Where(cluster.Links().IsRunning),
            node => Assert.InRange(cluster.Links().Of(node).Count(link => !link.Style.IsFaint), 4, 13));
    }

    [Fact]
    public void A_node_that_wakes_after_the_ids_have_expired_floods_an_old_message_again()
    {
        var cluster = Of(4, 1, "payload.kind=flood").Then(1, new PauseNode(N(3), TimeSpan.FromSeconds(130)))
            .Then(2, new SetValue(N(0), 1)).After(130);
        var copies = cluster.Message(1).Copies;

        Assert.Equal(3, cluster.After(200).Message(1).Deliveries);
        Assert.True(cluster.Message(1).Copies > copies + 5);
    }

    [Fact]
    public void A_measured_run_lasts_until_the_last_duplicate_has_arrived()
    {
        var scenario = BuiltIn("flood");

        var result = MeasuredRun.Measure(scenario, TimeSpan.FromMinutes(1), () => false);

        Assert.Equal(scenario.After(60).Result().Copies, result?.Read(RunMetric.CopiesPerDelivery));
        Assert.InRange(result?.Lasted.TotalSeconds ?? 0, 3, 3.2);
    }

    [Theory]
    [InlineData("payload.kind=flood", 201, "$.nodes", "choose an overlay, or the membership hyparview or cyclon")]
    [InlineData("payload.kind=mesh overlay.kind=ring", 10_001, "$.nodes", "1 to 10000 with this payload")]
    public void Too_many_nodes_are_an_error_that_says_what_to_do(string settings, int nodes, string path, string text)
    {
        var error = Assert.Single(ScenarioValidator.Validate(Of(nodes, 1, settings)));

        Assert.Equal(path, error.Path);
        Assert.Contains(text, error.Problem);
    }

    [Fact]
    public void The_messages_of_a_run_times_its_nodes_are_limited()
    {
        var load = new ApplyLoad(1_000, TimeSpan.FromSeconds(5), Keys: 0, Writers: 1);
        var scenario = OnHyParView(1_000, 1, "payload.kind=flood").Then(1, load);

        var error = Assert.Single(ScenarioValidator.Validate(scenario));

        Assert.Equal("the loads of a run have 5000 writes, not 1 to 4000", error.Problem);
    }
}
