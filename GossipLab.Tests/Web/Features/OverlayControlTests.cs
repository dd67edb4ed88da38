using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Faults;
using GossipLab.Web.Features.Parameters;

namespace GossipLab.Tests.Web.Features;

/// <summary>The menus and settings of a lab with partial views, a broadcast or an average.</summary>
public sealed class OverlayControlTests
{
    [Theory]
    [InlineData("plumtree-heals", "payload.graftTimeoutMs membership.activeView", "payload.meshDegree payload.keys")]
    [InlineData("mesh-100", "payload.meshDegree", "payload.graftTimeoutMs membership.activeView")]
    [InlineData("push-sum", "payload.averaging", "payload.messageBytes dissemination.fanOut")]
    [InlineData("cyclon", "membership.cyclonView dissemination.fanOut", "membership.probeIntervalMs")]
    public void The_settings_are_those_of_the_chosen_protocols(string name, string shown, string hidden)
    {
        var draft = new ParameterDraft(KeyVisits.With(name), new LabLimits());

        var paths = draft.Fields.Select(field => field.Setting.Path).ToHashSet();

        Assert.Superset(shown.Split(' ').ToHashSet(), paths);
        Assert.Empty(paths.Intersect(hidden.Split(' ')));
        Assert.False(draft.HasPresets);
    }

    [Fact]
    public void Every_small_scenario_can_be_switched_to_every_payload() => Assert.All(
        from entry in ScenarioLibrary.All
        where entry.Scenario.Nodes <= ScenarioValidator.MaxLinkedNodes
        from payload in ProtocolCatalog.PayloadKinds
        select (entry.Scenario, Payload: payload.Name),
        change =>
        {
            var draft = new ParameterDraft(change.Scenario, new LabLimits());

            draft.SetText(ParameterCatalog.All.Single(field => field.Setting == RunSettings.Payload), change.Payload);

            Assert.True(draft.IsValid, $"{change.Scenario.Name} with {change.Payload}: {draft.Error}");
        });

    [Fact]
    public async Task A_broadcast_offers_a_load_and_an_uplink_which_a_shared_link_keeps()
    {
        await using var lab = await LabRig.OpenAtAsync(KeyVisits.With("flood"), Instant.FromMilliseconds(4_000));
        NodeActionKind[] acts = [NodeActionKind.ApplyLoad, NodeActionKind.LimitUplink];
        foreach (var form in acts.Select(act => KeyForms.Of(act, new NodeId(1), lab.View)))
        {
            Assert.Null(await lab.PostAsync(form.CommandOf([.. form.Fields.Select(one => one.Initial)])));
        }

        var shared = LabLinkReader.Read(new Uri($"http://localhost{LabLinkWriter.Share(lab.View, tab: null)}"));

        Assert.Equal([.. acts, NodeActionKind.Join],
            lab.View.Capabilities.NodeActions.Where(act => act >= NodeActionKind.PutKey));
        Assert.Equal(lab.View.Scenario.Commands, shared.Scenario.Commands);
    }

    [Theory]
    [InlineData("mesh-100")]
    [InlineData("push-sum")]
    [InlineData("cyclon")]
    public async Task A_node_that_leaves_is_not_said_to_tell_anybody_where_nobody_is_told(string name)
    {
        await using var lab = await LabRig.OpenAtAsync(KeyVisits.With(name), Instant.FromMilliseconds(1_000));

        await lab.PostAsync(new LeaveNode(new NodeId(1)));

        Assert.Equal("n1 leaves. Its process ends in a few seconds.", lab.View.Caption);
    }

    [Fact]
    public async Task A_caption_says_what_loss_does_to_the_messages_of_a_connection()
    {
        await using var lab = await LabRig.OpenAtAsync(KeyVisits.With("flood"), Instant.FromMilliseconds(4_000));

        await lab.PostAsync(new SetNodeLoss(new NodeId(1), Ratio.Percent(30)));

        Assert.Matches(@"A connection repeats a lost packet after 200\sms\.$", lab.View.Caption);
    }
}
