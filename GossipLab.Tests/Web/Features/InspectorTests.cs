using Bunit;
using GossipLab.Analysis.Detectors;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Nodes;

namespace GossipLab.Tests.Web.Features;

/// <summary>The inspector shows the store of one node and its beliefs about the others.</summary>
public sealed class InspectorTests : MudContext
{
    [Fact]
    public async Task Without_a_selected_node_the_inspector_explains_how_to_select_one()
    {
        await using var lab = LabRig.Open();

        var inspector = RenderInspector(lab.View);

        Assert.Contains("Select a node", inspector.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_is_chosen_by_its_name()
    {
        await using var lab = LabRig.Open();
        NodeId? chosen = null;
        var inspector = Render<NodeInspector>(parameters => parameters
            .Add(one => one.View, lab.View).Add(one => one.NodeChosen, node => chosen = node));

        await inspector.InvokeAsync(() => Find(inspector, "node-picker").ChangeAsync(new() { Value = "n12" }));
        Assert.Equal(new NodeId(12), chosen);

        await inspector.InvokeAsync(() => Find(inspector, "node-picker").ChangeAsync(new() { Value = "n99" }));
        Assert.Equal(new NodeId(12), chosen);
    }

    [Fact]
    public async Task A_value_is_shown_with_its_source_and_time()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Belief));
        await lab.SelectAsync(new NodeId(0));

        var text = Find(RenderInspector(lab.View), "node-store").TextContent;

        Assert.Contains("7", text, StringComparison.Ordinal);
        Assert.Contains("generation 1", text, StringComparison.Ordinal);
        Assert.Contains("0.400 s, from itself", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("plumtree-heals", "got message 2 from")]
    [InlineData("push-sum", "estimate")]
    public async Task A_node_without_the_one_value_shows_what_it_has_instead(string scenario, string said)
    {
        await using var lab = await LabRig.OpenAtAsync(KeyVisits.With(scenario), Instant.FromMilliseconds(3_900));
        await lab.SelectAsync(new NodeId(3));

        var text = Find(RenderInspector(lab.View), "node-store").TextContent;

        Assert.Contains(said, text, StringComparison.Ordinal);
        Assert.DoesNotContain(InspectorText.AtStart, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_of_a_partial_view_that_has_no_value_says_so_and_offers_the_question()
    {
        await using var lab = await LabRig.OpenAtAsync(KeyVisits.With("hyparview"), Instant.FromMilliseconds(2_300));
        await lab.SelectAsync(new NodeId(9));

        var inspector = Render<NodeInspector>(parameters => parameters
            .Add(one => one.View, lab.View).Add(one => one.WhyAsked, _ => { }));

        var text = Find(inspector, "node-store").TextContent;
        Assert.Contains(InspectorText.NotReceived(7), text, StringComparison.Ordinal);
        Assert.DoesNotContain(InspectorText.AtStart, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("swim", true)]
    [InlineData("redis5", false)]
    [InlineData("akka", false)]
    [InlineData("cassandra", false)]
    public async Task Table_and_inspector_show_the_initial_value_only_if_the_protocol_has_one(string key, bool hasValue)
    {
        var node = ComparedDetector.All.Single(detector => detector.Key == key).Node;
        await using var lab = LabRig.Open(new DetectorTrial(node, null).Scenario);

        var table = Find(RenderInspector(lab.View), "node-table").TextContent;
        await lab.SelectAsync(new NodeId(0));
        var titles = Find(RenderInspector(lab.View), "node-store").QuerySelectorAll(".title");

        Assert.Equal(hasValue, table.Contains("42", StringComparison.Ordinal));
        Assert.Equal(hasValue, titles.Any(title => title.TextContent == "42"));
    }

    [Theory]
    [InlineData(OverlayKind.Ring, "n1, n15")]
    [InlineData(OverlayKind.Grid, "n1, n4")]
    [InlineData(OverlayKind.Complete, null)]
    public async Task In_an_overlay_the_neighbors_are_listed(OverlayKind kind, string? expected)
    {
        await using var lab = LabRig.Open(LabRig.Rumour() with { Overlay = new OverlayOptions { Kind = kind } });
        await lab.SelectAsync(new NodeId(0));

        var facts = RenderInspector(lab.View).FindAll(".facts div");

        var neighbors = facts.SingleOrDefault(fact => fact.Children[0].TextContent == "Neighbors");
        Assert.Equal(expected, neighbors?.Children[1].TextContent);
    }

    [Fact]
    public async Task A_suspicion_shows_the_time_left_and_its_confirmations()
    {
        await using var lab = await LabRig.OpenAtAsync(Crash, Instant.FromMilliseconds(6_000));
        await lab.SelectAsync(new NodeId(7));

        var inspector = RenderInspector(lab.View);
        var row = Find(inspector, "view-n3");

        Assert.Equal("suspect", row.GetAttribute("data-state"));
        Assert.Matches("[0-9.]+ m?s left, [0-2] of 2", row.TextContent);
    }

    [Fact]
    public async Task The_filter_hides_members_that_are_alive()
    {
        await using var lab = await LabRig.OpenAtAsync(Crash, Instant.FromMilliseconds(6_000));
        await lab.SelectAsync(new NodeId(7));
        var inspector = RenderInspector(lab.View);

        await inspector.Find(".membership input[type=checkbox]").ChangeAsync(new() { Value = true });

        Assert.Equal("view-n3", Assert.Single(inspector.FindAll("[data-testid^=view-]")).GetAttribute("data-testid"));
    }

    [Fact]
    public async Task Static_members_have_no_beliefs()
    {
        await using var lab = LabRig.Open();
        await lab.SelectAsync(new NodeId(0));

        var inspector = RenderInspector(lab.View);

        Assert.Contains("The member list is fixed", inspector.Markup, StringComparison.Ordinal);
    }

    private static Scenario Crash => LabRig.Rumour() with
    {
        Node = GossipNodeOptions.Swim,
        Commands = [new TimedCommand(new Instant(1_000_000), new KillNode(new NodeId(3)))],
    };

    private IRenderedComponent<NodeInspector> RenderInspector(LabView view) =>
        Render<NodeInspector>(parameters => parameters.Add(one => one.View, view));
}
