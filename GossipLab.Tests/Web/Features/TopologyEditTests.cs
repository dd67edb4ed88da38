using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class TopologyEditTests
{
    private static readonly Scenario Three = TopologyTemplate.Even(nodes: 9, zones: 3, latencyMs: 40);

    [Fact]
    public void A_new_zone_has_nodes_and_no_link()
    {
        var changed = Three.AddZone(4);

        Assert.Equal([3, 3, 3, 4], changed.Scenario.Network.ZoneSizes);
        Assert.Equal("Zone 4", changed.Scenario.Network.ZoneNames[3]);
        Assert.Equal([TopologyItem.Zone(3)], changed.Selected);
        Assert.Equal(3, TopologyLinks.Of(changed.Scenario).Count);
    }

    [Fact]
    public void A_zone_to_which_30_nodes_are_added_one_by_one_is_wider_than_high()
    {
        var grown = Enumerable.Range(0, 30).Aggregate(Three, (scenario, _) => scenario.AddNodes(0, 1).Scenario);

        Assert.InRange(grown.Layout.Zones[0].Height, 1, grown.Layout.Zones[0].Width);
    }

    [Fact]
    public void The_lab_gets_the_positions_of_zones_and_nodes_that_nobody_moved()
    {
        var editor = new TopologyEditor(Three);

        Assert.Empty(editor.Scenario.Layout.Zones);
        Assert.Equal((3, 9), (
            editor.ScenarioWithLayout.Layout.Zones.Count, editor.ScenarioWithLayout.Layout.Nodes.Distinct().Count()));
    }

    [Fact]
    public void A_node_added_to_the_first_zone_moves_the_numbers_of_the_others()
    {
        var before = Three with
        {
            Commands = [new TimedCommand(Instant.Zero, new KillNode(new NodeId(5)))],
            Contacts = [new JoinContact(new NodeId(4), new NodeId(0))],
        };

        var after = before.AddNodes(zone: 0, count: 1);

        Assert.Equal([TopologyItem.Node(3)], after.Selected);
        Assert.Equal(new KillNode(new NodeId(6)), after.Scenario.Commands[0].Command);
        Assert.Equal([new JoinContact(new NodeId(5), new NodeId(0))], after.Scenario.Contacts);
    }

    [Fact]
    public void Names_stay_with_their_nodes_when_numbers_change()
    {
        var named = Three.WithNodeName(0, "web-1").WithNodeName(5, "db-1");

        var changed = named.Without([TopologyItem.Node(1)]);

        Assert.Equal("web-1", changed.NameOf(new NodeId(0)));
        Assert.Equal("db-1", changed.NameOf(new NodeId(4)));
        Assert.Equal("n3", changed.NameOf(new NodeId(3)));
        Assert.Equal(ScenarioJson.Write(changed), ScenarioJson.Write(ScenarioJson.FindDrawing(
            ScenarioJson.Write(changed))!));
        Assert.Empty(Three.WithNodeName(0, "web-1").WithNodeName(0, "").NodeNames);
    }

    [Fact]
    public void A_drawing_with_an_isolated_node_is_kept_but_one_with_a_missing_node_is_not()
    {
        var lonely = Three with { Node = GossipNodeOptions.Swim, Contacts = [new(new(1), new(0))] };
        var missing = lonely with { Contacts = [new(new(1), new(99))] };

        Assert.False(ScenarioJson.TryRead(ScenarioJson.Write(lonely), out _, out _));
        Assert.Equal(lonely.Contacts, ScenarioJson.FindDrawing(ScenarioJson.Write(lonely))?.Contacts);
        Assert.Null(ScenarioJson.FindDrawing(ScenarioJson.Write(missing)));
    }

    [Fact]
    public void Nodes_get_other_contacts_but_never_themselves()
    {
        var joined = Three with { Contacts = Contacts.Create(Three, ContactChoice.FirstOfZone) };

        var changed = joined.WithContacts([4, 5], [new NodeId(5), new NodeId(0)]);

        Assert.Equal([new NodeId(5), new NodeId(0)], Contacts.Of(changed)[4]);
        Assert.Equal([new NodeId(0)], Contacts.Of(changed)[5]);
        Assert.Equal(ContactChoice.Own, Contacts.ChoiceOf(changed));
    }

    [Fact]
    public void Deleting_a_zone_removes_its_nodes_links_and_commands()
    {
        var before = Three with
        {
            Commands =
            [
                new TimedCommand(Instant.Zero, new KillNode(new NodeId(1))),
                new TimedCommand(Instant.Zero, new CreatePartition("p1", [new NodeId(2), new NodeId(3)])),
            ],
        };

        var after = before.Without([TopologyItem.Zone(0)]);

        Assert.Equal(6, after.Nodes);
        Assert.Single(TopologyLinks.Of(after));
        Assert.Equal([new CreatePartition("p1", [new NodeId(0)])], after.Commands.Select(timed => timed.Command));
    }

    [Fact]
    public void The_last_node_cannot_be_deleted()
    {
        var single = TopologyTemplate.Even(nodes: 1, zones: 1, latencyMs: 0);

        Assert.Same(single, single.Without([TopologyItem.Node(0)]));
    }

    [Fact]
    public void A_node_dropped_on_another_zone_belongs_to_it()
    {
        var draft = new TopologyDraft(Three);
        var target = draft.Zones[2].Area;

        var moved = Three.Move([TopologyItem.Node(0)], new Dictionary<TopologyItem, DrawnNode>
        {
            [TopologyItem.Node(0)] = new(target.X + 20, target.Y + 20),
        });

        Assert.Equal([2, 3, 4], moved.Scenario.Network.ZoneSizes);
        Assert.Equal([TopologyItem.Node(8)], moved.Selected);
    }

    [Fact]
    public void A_node_dropped_beside_all_zones_enlarges_its_own()
    {
        var moved = Three.Move([], new Dictionary<TopologyItem, DrawnNode> { [TopologyItem.Node(0)] = new(-500, 30) });

        Assert.Equal([3, 3, 3], moved.Scenario.Network.ZoneSizes);
        Assert.True(moved.Scenario.Layout.Zones[0].X < -500, "The zone contains the node.");
    }

    [Fact]
    public void Zones_of_templates_do_not_overlap()
    {
        foreach (var template in TopologyTemplate.All)
        {
            Assert.False(TopologyLayout.HasOverlap(new TopologyDraft(template.Scenario)), template.Title);
        }
    }

    [Fact]
    public void Every_template_can_run()
    {
        foreach (var template in TopologyTemplate.All)
        {
            Assert.Empty(TopologyProblem.Of(template.Scenario));
        }
    }

    [Fact]
    public void A_large_cluster_is_drawn_as_zones()
    {
        var scenario = Three.WithNodeCount(zone: 1, count: 300);

        var picture = new TopologyPicture(scenario);

        Assert.Empty(scenario.Layout.Nodes);
        Assert.Equal(3, picture.Boxes.Count);
        Assert.Contains("300 nodes", picture.Write("cluster"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_cluster_has_at_most_20_000_nodes_and_64_zones()
    {
        var many = Three.WithNodeCount(zone: 0, count: 1_000_000);
        var zones = Enumerable.Range(0, 70).Aggregate(Three, (scenario, _) => scenario.AddZone(1).Scenario);

        Assert.Equal(20_000, many.Nodes);
        Assert.Equal(64, zones.Network.Zones);
    }

    [Fact]
    public void Thirty_edits_are_undone_and_repeated_exactly()
    {
        var editor = new TopologyEditor(Three);
        var files = new List<string> { ScenarioJson.Write(editor.Scenario) };
        for (var edit = 0; edit < 10; edit++)
        {
            editor.AddZone();
            files.Add(ScenarioJson.Write(editor.Scenario));
            editor.AddNode();
            files.Add(ScenarioJson.Write(editor.Scenario));
            editor.Apply(editor.Scenario.Nudge([TopologyItem.Zone(edit)], 10, 20));
            files.Add(ScenarioJson.Write(editor.Scenario));
        }

        var undone = Walk(editor, editor.Undo, () => editor.CanUndo);
        var redone = Walk(editor, editor.Redo, () => editor.CanRedo);

        Assert.Equal(files, undone.AsEnumerable().Reverse());
        Assert.Equal(files, redone);
    }

    [Fact]
    public void A_drawing_is_the_same_after_export_and_import()
    {
        var drawn = TopologyTemplate.All[1].Scenario.AddZone(4).Scenario;
        var file = ScenarioJson.Write(drawn);

        Assert.True(ScenarioJson.TryRead(file, out var read, out _));
        Assert.Equal(file, ScenarioJson.Write(new TopologyDraft(read).ToScenario()));
    }

    private static List<string> Walk(TopologyEditor editor, Action step, Func<bool> canStep)
    {
        var files = new List<string> { ScenarioJson.Write(editor.Scenario) };
        while (canStep())
        {
            step();
            files.Add(ScenarioJson.Write(editor.Scenario));
        }

        return files;
    }
}
