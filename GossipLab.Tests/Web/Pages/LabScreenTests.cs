using Bunit;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Curve;
using GossipLab.Web.Features.Keyboard;
using GossipLab.Web.Pages;
using GossipLab.Web.Pages.Labs;
using GossipLab.Web.Pages.Operate;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace GossipLab.Tests.Web.Pages;

/// <summary>The lab screen combines the panels and provides data attributes for tests.</summary>
public sealed class LabScreenTests : MudContext
{
    private static readonly LabLink Link = LabLinkReader.Read(new Uri("http://localhost/lab?s=hello&clock=manual"));

    public LabScreenTests()
    {
        Services.AddSingleton(TimeProvider.System);
        Services.AddScoped<Visitor>();
    }

    [Fact]
    public async Task Only_the_replay_of_a_watched_cluster_says_that_it_is_no_recording()
    {
        await using var replay = LabRig.Open(WatchLinks.ScenarioOf(new() { Nodes = 3 }));
        await using var other = LabRig.Open(Link.Scenario);

        Assert.Contains("not a recording", RenderScreen(replay).Markup, StringComparison.Ordinal);
        Assert.DoesNotContain("not a recording", RenderScreen(other).Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Why_opens_no_dialog_on_a_page_to_which_the_visitor_has_gone_since()
    {
        await using var lab = LabRig.Open();
        var provider = Render<MudDialogProvider>();
        var visit = VisitOf(lab);
        Services.GetRequiredService<NavigationManager>().NavigateTo("/glossary");

        await provider.InvokeAsync(() => visit.WhyAsync(CauseQuestion.OfValue(new NodeId(0))));

        Assert.Empty(provider.FindAll(".mud-dialog"));
    }

    [Fact]
    public async Task The_root_element_describes_the_run_and_its_state()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        await lab.SendAsync(new StepForward(StepKind.Round));

        var root = Find(RenderScreen(lab), "lab");

        Assert.Equal("7", root.GetAttribute("data-seed"));
        Assert.Equal("3", root.GetAttribute("data-informed"));
        Assert.Equal("16", root.GetAttribute("data-nodes"));
        Assert.Equal("paused", root.GetAttribute("data-status"));
        Assert.Equal("ring", root.GetAttribute("data-mode"));
        Assert.Equal("main", root.GetAttribute("data-branch"));
        Assert.Equal(lab.View.TraceHash, root.GetAttribute("data-trace-hash"));
    }

    [Fact]
    public async Task The_screen_follows_its_lab()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var screen = RenderScreen(lab);

        await lab.SendAsync(new StepForward(StepKind.Round));

        screen.WaitForAssertion(() => Assert.Equal("3", Find(screen, "lab").GetAttribute("data-informed")));
    }

    [Fact]
    public async Task A_chosen_node_opens_the_inspector()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var screen = RenderScreen(lab);
        await screen.InvokeAsync(() => Find(screen, "toggle-right").ClickAsync(new()));
        await screen.InvokeAsync(() => Find(screen, "tab-log").ClickAsync(new()));

        await screen.InvokeAsync(() => Find(screen, "node-n4").ClickAsync(new()));

        screen.WaitForAssertion(() => Assert.Equal("n4", Find(screen, "node-picker").GetAttribute("value")));
    }

    [Fact]
    public async Task Keys_act_on_the_node_that_has_the_focus()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var state = VisitOf(lab);

        await KeyDispatch.DoAsync(state, new KeyPress(KeyAction.KillOrRestart, new NodeId(3)));
        await KeyDispatch.DoAsync(state, new KeyPress(KeyAction.Lens, new NodeId(7)));
        await KeyDispatch.DoAsync(state, new KeyPress(KeyAction.LogTab, null));
        await KeyDispatch.DoAsync(state, new KeyPress(KeyAction.Partition, null));

        Assert.False(lab.View.NodeRows[3].IsUp);
        Assert.Equal(new NodeId(7), lab.View.Lens);
        Assert.Equal(RightTab.Log, state.Layout.Right);
        Assert.NotNull(state.Partition);
    }

    [Fact]
    public async Task While_a_partition_is_planned_nodes_are_added_to_it_instead_of_selected()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var state = VisitOf(lab);
        state.PlanPartition(new());

        await state.PressAsync(new NodeId(2));

        Assert.Equal([new NodeId(2)], state.Partition?.Side);
        Assert.Null(lab.View.Selected);
    }

    [Fact]
    public async Task A_new_seed_restarts_the_scenario_without_the_commands_of_the_visitor()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var state = VisitOf(lab);
        await state.Commands.PostAsync(new KillNode(new NodeId(3)));

        await state.ReplayAsync(lab.View.InitialScenario with { Seed = 8 });

        Assert.Equal(8ul, lab.View.Scenario.Seed);
        Assert.Equal(Link.Scenario.Commands.Count, lab.View.Scenario.Commands.Count);
        Assert.EndsWith($"/lab?s=hello&seed=8&clock=manual&lab={lab.Id}",
            Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restart_that_removes_actions_says_so_and_can_be_undone()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var (state, screen, messages) = (VisitOf(lab), RenderScreen(lab), Render<MudSnackbarProvider>());
        await lab.SendAsync(new StepForward(StepKind.Round));
        await state.Commands.PostAsync(new KillNode(new NodeId(3)));
        var before = lab.View.Now;
        await state.ReplayAsync(lab.View.InitialScenario with { Seed = 8 });

        await (await messages.WaitForElementAsync(".mud-snackbar-content-action button")).ClickAsync(new());

        await screen.WaitForAssertionAsync(() => Assert.Equal(
            (before, 7ul, false), (lab.View.Now, lab.View.Scenario.Seed, lab.View.NodeRows[3].IsUp)));
    }

    [Fact]
    public async Task Closed_settings_keep_what_is_not_applied_yet()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var screen = RenderScreen(lab);
        await screen.InvokeAsync(() => Find(screen, "toggle-left").ClickAsync(new()));
        await screen.InvokeAsync(() => Find(screen, "parameter-fan-out").ChangeAsync("5"));

        await screen.InvokeAsync(() => Find(screen, "toggle-left").ClickAsync(new()));
        await screen.InvokeAsync(() => Find(screen, "toggle-left").ClickAsync(new()));

        Assert.Equal("5", Find(screen, "parameter-fan-out").GetAttribute("value"));
    }

    [Fact]
    public async Task The_timeline_of_a_paused_run_has_times_and_does_not_say_live()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        await lab.SendAsync(new StepForward(StepKind.Round));
        var screen = RenderScreen(lab);

        await screen.InvokeAsync(() => Find(screen, "toggle-timeline").ClickAsync(new()));

        var labels = Find(screen, "timeline-labels").Children.Select(label => label.TextContent);
        Assert.Equal(["0 s", "1 s", "2 s", "3 s"], labels);
        Assert.Equal("Paused", Find(screen, "timeline-live").TextContent.Trim());
    }

    [Fact]
    public async Task A_second_change_of_settings_keeps_the_first()
    {
        await using var lab = LabRig.Open(Link.Scenario);
        var screen = RenderScreen(lab);
        await screen.InvokeAsync(() => Find(screen, "toggle-left").ClickAsync(new()));
        await ApplyAsync(screen, "nodes", "100");

        await ApplyAsync(screen, "fan-out", "3");

        Assert.Equal(100, lab.View.Nodes);
        Assert.Equal(3, lab.View.Scenario.Node.Dissemination.FanOut);
        Assert.Equal("100", Find(screen, "parameter-nodes").GetAttribute("value"));
    }

    [Theory]
    [InlineData("log", RightTab.Log, PhonePanel.Log)]
    [InlineData("messages", RightTab.Messages, PhonePanel.Node)]
    [InlineData("more", RightTab.Node, PhonePanel.More)]
    [InlineData(null, RightTab.Node, PhonePanel.None)]
    public void A_link_may_say_which_panel_is_open(string? tab, RightTab right, PhonePanel phonePanel)
    {
        var layout = ScreenLayout.Of(tab);

        Assert.Equal(right, layout.Right);
        Assert.Equal(phonePanel, layout.PhonePanel);
    }

    [Fact]
    public void A_link_restores_every_panel()
    {
        Assert.All(Enum.GetValues<RightTab>(), tab =>
            Assert.Equal(tab, ScreenLayout.Of(new ScreenLayout().Showing(tab).Panels).Right));
        Assert.All(Enum.GetValues<LowerTab>(), tab =>
            Assert.Equal(tab, ScreenLayout.Of(new ScreenLayout().Showing(tab).Panels).Lower));
    }

    private static async Task ApplyAsync(IRenderedComponent<LabScreen> screen, string field, string text)
    {
        await screen.InvokeAsync(() => Find(screen, $"parameter-{field}").ChangeAsync(new() { Value = text }));
        await screen.InvokeAsync(() => Find(screen, "parameter-apply").ClickAsync(new()));
        screen.WaitForAssertion(() => Assert.Empty(screen.FindAll("[data-testid=parameter-apply]")));
    }

    private LabScreenState VisitOf(Lab lab) => new(
        lab, Link, Services.GetRequiredService<IDialogService>(), Services.GetRequiredService<ISnackbar>(),
        Services.GetRequiredService<NavigationManager>())
    {
        Band = new BandService(Server.Runs, new()),
        Js = JSInterop.JSRuntime,
    };

    private IRenderedComponent<LabScreen> RenderScreen(Lab lab)
    {
        RenderPopovers();
        return Render<LabScreen>(parameters => parameters.Add(one => one.Lab, lab).Add(one => one.Link, Link));
    }
}
