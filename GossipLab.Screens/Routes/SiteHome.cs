using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Faults;
using GossipLab.Views.Home;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Routes;

/// <summary>The start page: a value spreads, and the reader can kill a node and ask why it is believed dead.</summary>
internal sealed class SiteHome : SiteScreen
{
    private static readonly List<PageBlock> Welcome =
    [
        Blocks.Heading(HomeText.Heading), new TextBlock(HomeText.Text) { Style = "muted lead" },
        new LinkBlock(HomeText.Story, PageRoutes.Story) { Id = HomeTestIds.Story, Style = "main" },
        new TextBlock(HomeText.StoryNote) { Style = "muted desktop-only" },
    ];

    private static readonly List<PageBlock> More =
    [
        Blocks.Group("links",
            new LinkBlock(HomeText.Learn, PageRoutes.Learn) { Id = HomeTestIds.Learn },
            new LinkBlock(HomeText.Game, PageRoutes.Game) { Id = HomeTestIds.Game },
            new LinkBlock(HomeText.Detectors, PageRoutes.Compare) { Id = HomeTestIds.Detectors },
            new LinkBlock(HomeText.Teach, PageRoutes.Class), new LinkBlock(HomeText.Build, PageRoutes.Build),
            new LinkBlock(HomeText.Diagnose, PageRoutes.Diagnose)),
        new TextBlock(SiteText.Runs) { Style = "note" },
    ];

    private readonly Lab _lab;
    private readonly HomeSession _session;

    public SiteHome(ScreenHost host)
        : base(host)
    {
        var scene = new Scene(ScenarioLibrary.All[0].Scenario) { Cue = HomeSession.Suggested };
        _lab = Open(scene, new LabStart { IsPlaying = !host.PrefersStill, WaitsForStage = true });
        _session = new HomeSession(_lab, host.Runs, host.Time, host.Changed);
    }

    protected override Lab Main => _lab;

    public override ValueTask DisposeAsync()
    {
        _session.Dispose();
        return base.DisposeAsync();
    }

    protected override Task<SitePage> BuildAsync()
    {
        var view = _lab.View;
        _session.Note(view);
        var selected = _session.IsTouring ? null : view.Selected;
        var target = selected?.Id ?? _session.Target;
        var setter = selected is { Process: ProcessState.Running } ? selected.Id : view.FirstAwake;
        var play = _session.IsTouring || view.IsPlaying ? UiText.Playback.Pause : UiText.Playback.Play;
        var controls = Blocks.Group("actions",
            Blocks.Button(SiteTestIds.Play, play, SiteAction.Toggle),
            Blocks.Button(HomeTestIds.Kill, HomeText.KillOrRestart(view, target),
                view.IsUp(target) ? SiteAction.Kill : SiteAction.Restart, target),
            Blocks.Button(HomeTestIds.Set, LabelOfSet(view, setter, selected), SiteAction.Set, setter) with
            {
                IsDisabled = setter is null,
            },
            Blocks.Button(HomeTestIds.All, SiteText.Lab, SiteAction.OpenLab) with
            {
                Description = HomeText.AllControls,
            });
        return Task.FromResult(new SitePage(PageLayout.Home, UiText.Tagline)
        {
            Top = Welcome,
            Run = [Blocks.Group("offer", Offer()), RunBlocks.Stage(_lab, _session.Words), controls],
            Side = More,
        });
    }

    protected override async Task HandleAsync(SiteRequest request)
    {
        switch (request.Action, NodeOf(request))
        {
            case (SiteAction.Toggle, _):
                await _session.ToggleAsync();
                break;
            case (SiteAction.Select, { } node):
                await _session.SelectAsync(node);
                break;
            case (SiteAction.Kill or SiteAction.Restart, { } node):
                await KillOrRestartAsync(node, kills: request.Action == SiteAction.Kill);
                break;
            case (SiteAction.Set, { } node):
                await _session.EndTourAsync();
                await PostAsync(new SetValue(node, _lab.View.ProposedValue));
                break;
            case (SiteAction.Why, _):
                await _session.ToggleWhyAsync();
                break;
            case (SiteAction.OpenLab, _):
                await _session.EndTourAsync();
                var view = _lab.View;
                var link = new LabLink { Scenario = view.Scenario, StandAt = view.Now, PlaysOn = view.IsPlaying };
                Host.Navigate(LabLinkWriter.Share(link) ?? PageRoutes.Lab);
                break;
            default:
                await base.HandleAsync(request);
                break;
        }
    }

    private static string LabelOfSet(LabView view, NodeId? setter, ClusterNode? selected) =>
        setter is { } node && node == selected?.Id ? SiteText.SetAt(view.ProposedValue, node) : FaultText.QuickSet;

    private PageBlock Offer()
    {
        if (_session.Death is not { } death)
        {
            return new TextBlock(HomeText.Invitation) { Style = "muted" };
        }

        var label = _session.IsTouring ? HomeText.StopWhy : HomeText.Why(death.Member);
        return new ButtonBlock(label, new SiteRequest(SiteAction.Why)) { Id = HomeTestIds.Why, Style = "main" };
    }

    // A second press of the same button must not undo the first.
    private async Task KillOrRestartAsync(NodeId node, bool kills)
    {
        var command = await _session.KillOrRestartAsync(node);
        if (command is KillNode == kills)
        {
            await PostAsync(command);
        }
    }

    private Task PostAsync(ClusterCommand command) =>
        _session.ActAsync(async () => Warn(await _lab.PostAsync(command)));
}
