using Bunit;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Nodes;

namespace GossipLab.Tests.Web.Features;

/// <summary>Nodes that a node has removed from its member list stay visible.</summary>
public sealed class UnlistedNodesTests : MudContext
{
    [Fact]
    public async Task A_forgotten_member_stays_visible_and_can_be_asked_about()
    {
        var run = new LabRun(Cases.Find("split-for-ever"));
        run.RunWhile(Instant.FromMilliseconds(200_000), () => true);
        var scene = new Scene(run.Options) { Selected = new NodeId(0) };
        var view = new LabViewBuilder()
            .Build(new LabPlayer(run, scene, new LabStart()), new CaptionWriter(), epoch: 1, isParked: false);
        CauseQuestion? asked = null;

        var inspector = Render<NodeInspector>(parameters => parameters
            .Add(one => one.View, view).Add(one => one.WhyAsked, (CauseQuestion question) => asked = question));
        await inspector.InvokeAsync(() => Find(inspector, "why-ask-n2").ClickAsync(new()));

        Assert.Equal("forgotten", Find(inspector, "view-n2").GetAttribute("data-state"));
        Assert.Equal(CauseQuestion.OfBelief(new NodeId(0), new NodeId(2)), asked);
        Assert.Equal(2, view.NodeRows[2].NotListing);
    }

    [Fact]
    public void A_member_that_nodes_remove_one_after_the_other_never_seems_to_recover()
    {
        var crash = ScenarioLibrary.Find("crash-detection")!.Scenario; // It exists.
        var run = new LabRun(crash);
        var member = new NodeId(3);

        run.RunWhile(Instant.FromMilliseconds(61_000), () => true);

        Assert.Equal(14, run.Beliefs.BelievingDead(member));
        Assert.Equal(31, NodeMark.RingOfMost(run, member).Aux);
    }
}
