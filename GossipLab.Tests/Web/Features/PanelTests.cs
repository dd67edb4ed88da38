using Bunit;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.EventLog;
using GossipLab.Web.Features.Playback;
using GossipLab.Web.Features.Stage;

namespace GossipLab.Tests.Web.Features;

/// <summary>Panels show a view of the lab and send commands to it.</summary>
public sealed class PanelTests : MudContext
{
    [Fact]
    public async Task The_list_of_nodes_describes_the_stage()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        await lab.PostAsync(new KillNode(new NodeId(5)));

        var list = Render<NodeList>(parameters => parameters.Add(one => one.View, lab.View));

        Assert.Equal(16, list.FindAll("button").Count);
        Assert.Equal("7", Find(list, "node-n0").GetAttribute("data-value"));
        Assert.Equal("true", Find(list, "node-n0").GetAttribute("data-up"));
        Assert.Equal("false", Find(list, "node-n5").GetAttribute("data-up"));
    }

    [Fact]
    public async Task The_list_of_nodes_is_rendered_again_only_when_a_node_or_the_selection_changes()
    {
        await using var lab = LabRig.Open();
        var list = Render<NodeList>(parameters => parameters.Add(one => one.View, lab.View));
        void Show() => list.Render(parameters => parameters.Add(one => one.View, lab.View));
        await lab.SelectAsync(new NodeId(3));
        Show();
        Assert.Equal("true", Find(list, "node-n3").GetAttribute("aria-pressed"));
        var renders = list.RenderCount;

        await lab.SendAsync(new SetPace(Pace.At(2)));
        Show();
        Assert.Equal(renders, list.RenderCount);

        await lab.PostAsync(new KillNode(new NodeId(5)));
        Show();
        Assert.Equal("false", Find(list, "node-n5").GetAttribute("data-up"));
    }

    [Fact]
    public async Task Selecting_a_node_in_the_list_reports_it()
    {
        await using var lab = LabRig.Open();
        NodeId? chosen = null;
        var list = Render<NodeList>(parameters => parameters
            .Add(one => one.View, lab.View).Add(one => one.Chosen, id => chosen = id));

        await list.InvokeAsync(() => Find(list, "node-n3").ClickAsync(new()));

        Assert.Equal(new NodeId(3), chosen);
    }

    [Fact]
    public async Task A_step_button_advances_the_lab()
    {
        await using var lab = LabRig.Open();
        var transport = Render<TransportBar>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, lab.View));

        await transport.InvokeAsync(() => Find(transport, "step-round").ClickAsync(new()));

        Assert.Equal(3, lab.View.Informed);
    }

    [Fact]
    public async Task A_lab_with_a_manual_clock_cannot_be_played()
    {
        await using var lab = LabRig.Open();

        var transport = Render<TransportBar>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, lab.View));

        Assert.True(Find(transport, "play").HasAttribute("disabled"));
    }

    [Fact]
    public async Task A_log_filter_without_matches_shows_the_total_and_can_be_cleared()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        var log = Render<LogPanel>(parameters => parameters.Add(one => one.Source, lab));

        await log.InvokeAsync(() => Find(log, "log-text").InputAsync(new() { Value = "no such words" }));
        Assert.Contains($"of {lab.Log.Count}", Find(log, "log-empty").TextContent, StringComparison.Ordinal);
        await log.InvokeAsync(() => Find(log, "log-clear").ClickAsync(new()));

        Assert.Empty(log.FindAll("[data-testid=log-empty]"));
    }
}
