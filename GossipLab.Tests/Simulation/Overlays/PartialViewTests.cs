using GossipLab.Analysis.Papers;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.HyParView;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Analysis.Papers.OverlayScenario;
using static GossipLab.Tests.TestKit.KeyRuns;

namespace GossipLab.Tests.Simulation.Overlays;

/// <summary>HyParView (Leitão et al. 2007) and Cyclon (Voulgaris et al. 2005) as memberships.</summary>
public sealed class PartialViewTests
{
    [Fact]
    public void The_symbols_of_one_protocol_differ_also_where_they_are_too_small_for_a_letter()
    {
        var protocols = ProtocolCatalog.All.Where(one => one.HasPartialViews).Select(one => one.Messages)
            .Concat(ProtocolCatalog.Payloads.Where(one => one.Links.Count > 0).Select(one => one.Messages));

        Assert.All(protocols, types => Assert.Distinct(types.Select(type => type.Mark with { Letter = "" })));
    }

    [Theory]
    [InlineData("hyparview")]
    [InlineData("cyclon")]
    public void The_one_value_reaches_200_nodes_over_partial_views(string kind)
    {
        var run = new CheckedCluster(Of(200, 1, $"membership.kind={kind}").Then(3, new SetValue(N(0), 7)));

        Assert.True(run.RunUntil(KeyScenario.At(40)));
        Assert.True(run.Cluster.Census.IsConverged);
        Assert.All(run.Cluster.Ids(), node => Assert.InRange(run.Cluster.Views().Of(node).Count, 1, 20));
    }

    [Theory]
    [InlineData("hyparview")]
    [InlineData("cyclon")]
    public void A_restarted_node_and_a_new_one_find_their_way_in_also_if_the_contact_is_down_at_first(string kind)
    {
        var cluster = Of(30, 1, $"membership.kind={kind}").Then(5, new KillNode(N(3))).Then(6, new AddNode(N(3)))
            .Then(20, new RestartNode(N(3), KeepDisk: false)).After(60);

        Assert.Equal(1, cluster.Views().CountComponents());
        Assert.All([N(3), N(30)], node => Assert.True(cluster.Views().InDegreeOf(node) > 0));
    }

    [Theory]
    [InlineData("hyparview")]
    [InlineData("cyclon")]
    public void An_overlay_is_only_the_first_view(string kind)
    {
        var scenario = Of(30, 1, $"membership.kind={kind} overlay.kind=ring");

        Assert.Equal([N(1), N(29)], scenario.After(0.2).Views().Of(N(0)).Select(link => link.Peer).Order());
        Assert.True(scenario.After(60).Views().MeanDegree() > 4);
    }

    [Fact]
    public void HyParView_has_no_one_way_link_and_none_to_a_stopped_node_after_random_faults() => Assert.All(
        Enumerable.Range(1, 100).Select(number => RandomScenarios.Of((ulong)number, HyParViewProtocol.Definition)),
        scenario =>
        {
            // A command that drops or reorders a message does what no connection would.
            var commands = scenario.Commands.Where(timed =>
                timed.Command is not (DropMessage or HoldMessage or DeliverMessage or DuplicateMessage or SlowNode));
            var calm = (scenario with { Commands = [.. commands] }).Then(35, new HealNetwork())
                .Then(35, scenario.FirstNodes().Select(node => new ResumeNode(node)));
            var cluster = calm.After(60);
            var lasting = Enumerable.Range(0, 5).Min(step => cluster.After(60 + step).Views().CountOneWay());

            Assert.Equal((scenario.Name, 0, 0), (scenario.Name, lasting, cluster.Views().CountStale()));
        });

    [Fact]
    public void A_frozen_node_stays_in_the_active_views()
    {
        var cluster = OnHyParView(30, 1).Then(20, new PauseNode(N(3), null)).After(20);
        var before = cluster.Views().InDegreeOf(N(3));

        Assert.Equal(before, cluster.After(300).Views().InDegreeOf(N(3)));
    }

    /// <summary>As in iroh-gossip's issue 152. PAPERS.md has the share of such runs.</summary>
    [Fact]
    public void After_a_long_partition_HyParView_often_stays_split_until_one_node_joins_across()
    {
        var runs = Enumerable.Range(1, 40)
            .Select(seed => ViewTables.Halves((ulong)seed).Then(691, new JoinNode(N(0), N(31))).After(690)).ToList();

        Assert.InRange(runs.Count(cluster => cluster.Views().CountComponents() > 1), 10, 30);
        Assert.All(runs, cluster => Assert.Equal(1, cluster.After(700).Views().CountComponents()));
    }

    [Fact]
    public void A_write_cannot_wait_for_a_majority_of_a_partial_view()
    {
        var scenario = OnHyParView(8, 1);
        var node = scenario.Node with { Value = scenario.Node.Value with { NeedsMajority = true } };

        var error = Assert.Single(ScenarioValidator.Validate(scenario with { Node = node }));

        Assert.Equal("$.membership.kind", error.Path);
    }
}
