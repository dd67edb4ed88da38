using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Rules;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;
using GossipLab.Web.Features.Curve;
using GossipLab.Web.Features.Matrix;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Labs;

/// <summary>The state of one visitor's lab screen, and the actions that only a simulation has.</summary>
public sealed class LabScreenState(
    Lab lab, LabLink link, IDialogService dialogs, ISnackbar snackbar, NavigationManager navigation)
    : ClusterScreenState(lab, LayoutOf(link), dialogs, snackbar)
{
    private readonly string _page = navigation.CurrentPath();
    private readonly PageWhyDialog _why = new(dialogs, navigation);
    private Scenario _addressed = link.Scenario;
    private string _latestAddress = "";
    private Scenario? _presented;
    private string _presentAddress = "";

    /// <summary>The lab.</summary>
    public Lab Lab => lab;

    /// <summary>The band of runs with other seeds around the curve.</summary>
    public required BandService Band { get; init; }

    /// <summary>The browser of the visitor.</summary>
    public required IJSRuntime Js { get; init; }

    /// <summary>The address of the presentation view of the run.</summary>
    public string PresentAddress
    {
        get
        {
            // Cached, because creating the address serializes the whole scenario and the screen asks several times per
            // second.
            var scenario = lab.View.InitialScenario;
            if (!ReferenceEquals(_presented, scenario))
            {
                _presented = scenario;
                _presentAddress = LabLinkWriter.Open(link with { Scenario = scenario }, lab.Id, PageRoutes.Present);
            }

            return _presentAddress;
        }
    }

    /// <summary>
    /// Number of times the visitor compared the current branch with its parent by a keyboard shortcut.
    /// </summary>
    public int Comparisons { get; private set; }

    /// <summary>Opens a branch at the current simulated time.</summary>
    public async Task ForkAsync()
    {
        if (await lab.SendAsync(new Fork()) is { Refusal: { } refusal })
        {
            Snackbar.Add(UiSentence.Of(refusal.Text), Severity.Warning);
        }
    }

    /// <summary>Compares the current branch with its parent.</summary>
    public Task CompareAsync()
    {
        Comparisons++;
        return Task.CompletedTask;
    }

    /// <summary>Switches the band of the curve on or off, and shows the curve.</summary>
    public void ToggleBand()
    {
        Band.SetOn(!Band.IsOn);
        Show(Layout.Showing(LowerTab.Curve));
    }

    /// <inheritdoc/>
    public override Task UnselectAsync() => lab.SendAsync(new SelectFlight(null), new SelectNode(null));

    /// <summary>Pauses the run, selects a message and shows the messages panel.</summary>
    public override async Task SelectMessageAsync(long flight)
    {
        await lab.SendAsync(new Pause(), new SelectFlight(flight));
        Show(Layout.Showing(RightTab.Messages));
    }

    /// <summary>Starts a new run in the same lab.</summary>
    /// <param name="scenario">The scenario of the run.</param>
    /// <param name="speed">
    /// The speed in simulated seconds per second; null for a speed at which single messages are visible.
    /// </param>
    public async Task RestartAsync(Scenario scenario, double? speed = null)
    {
        var before = lab.View;
        var whole = lab.ToScenarioAsync().AsTask(); // The lab answers this before it replaces the run.
        var next = link with { Scenario = scenario, Speed = speed, Plays = before.IsPlaying || link.Plays };
        if (await ShowAsync(next, standAt: null))
        {
            OfferUndo(before, await whole);
        }
    }

    /// <summary>
    /// Corrects an address that names another run: after a restart in another tab, or one just before a reload.
    /// </summary>
    public async Task CorrectAddressAsync()
    {
        var before = _addressed;
        _addressed = lab.View.Scene.Scenario;
        if (ReferenceEquals(before, _addressed))
        {
            return;
        }

        var address = LabLinkWriter.Open(link with { Scenario = _addressed }, lab.Id);
        if (address != LabLinkWriter.Open(link with { Scenario = before }, lab.Id))
        {
            await navigation.NavigateFromAsync(Js, PageRoutes.Lab, address, replace: true);
        }
    }

    /// <summary>Restarts the run with other settings or another seed, at the same speed.</summary>
    public Task ReplayAsync(Scenario scenario) => RestartAsync(
        scenario with { Engine = Scenario.EngineVersion },
        lab.View.Pace.Kind == PaceKind.Fixed ? lab.View.Pace.Speed : null);

    /// <summary>
    /// Shows a link to the current state: the run at this event, the observer, the selected node and the open panels.
    /// </summary>
    public Task ShareAsync()
    {
        var view = lab.View;
        var path = LabLinkWriter.Share(new LabLink
        {
            Scenario = lab.CurrentScenario,
            StandAt = view.Now,
            StandAtEvent = view.Event,
            Lens = view.Lens,
            Selected = view.Selected?.Id,
            Tab = Layout.Panels is [_, ..] panels ? panels : null,
        });
        var address = path is null ? null : navigation.ToAbsoluteUri(path).ToString();
        var parameters = new DialogParameters<ShareDialog>
        {
            { dialog => dialog.Link, address },
            { dialog => dialog.WatchLink, navigation.ToAbsoluteUri(PageRoutes.Watch(lab.WatchId)).ToString() },
        };
        var options = Wide with { MaxWidth = MaxWidth.Small };
        return Dialogs.ShowAsync<ShareDialog>(ScenarioText.ShareTitle, parameters, options);
    }

    /// <summary>Answers a question about the current simulated time. Pauses the run first.</summary>
    public Task WhyAsync(CauseQuestion question) => _why.ShowAsync(lab, question);

    /// <summary>Explains a cell of the matrix.</summary>
    public Task WhyAsync(MatrixChoice choice) => WhyAsync(choice switch
    {
        { Topic: MatrixTopic.Data, Kind: CellKind.Behind } => CauseQuestion.OfNotInformed(choice.Observer),
        { Topic: MatrixTopic.Data } or { Kind: CellKind.Self } => CauseQuestion.OfValue(choice.Observer),
        _ => CauseQuestion.OfBelief(choice.Observer, choice.Subject),
    });

    /// <summary>Goes to the violation of a rule and explains the event that caused it.</summary>
    public async Task WhyBrokenAsync(RuleBreak broken)
    {
        if ((await lab.SendAsync(new JumpTo(broken.At))).IsDone)
        {
            await WhyAsync(CauseQuestion.OfChange(broken.Event));
        }
    }

    // A scenario that sets no value is about failures, so the curve would be empty.
    private static ScreenLayout LayoutOf(LabLink link) => ScreenLayout.Of(link.Tab) is var layout && !layout.IsLowerOpen
        && link.Scenario is { Payload: null, Commands: [_, ..] commands }
        && !commands.Any(timed => timed.Command is SetValue)
            ? layout with { Lower = LowerTab.Traffic } : layout;

    // What the visitor did is not a part of the new run. The run with it can be brought back.
    private void OfferUndo(LabView before, Scenario whole)
    {
        var count = before.Scenario.Commands.Count - before.InitialScenario.Commands.Count;
        if (count > 0 || before.Timeline.Branches.Count > 1)
        {
            Snackbar.Add(ScenarioText.ActionsRemoved, Severity.Info, options =>
            {
                options.Action = ScenarioText.Undo;
                options.RequireInteraction = false; // By default a message with a button stays.
                options.VisibleStateDuration = 15_000;
                options.OnClick = _ => ShowAsync(link with { Scenario = whole }, before.Now);
            });
        }
    }

    // The address is written from the view, so it names the run on the stage in whatever order restarts complete.
    private async Task<bool> ShowAsync(LabLink next, Instant? standAt)
    {
        next = next with { StandAt = standAt, StandAtEvent = null, PlaysOn = false, Lens = null, Selected = null };
        var result = await lab.SendAsync(new ShowScene(next.Scene, next.Start.IsPlaying));
        if (result.Refusal is { } refusal)
        {
            Snackbar.Add(UiSentence.Of(refusal.Text), Severity.Warning);
            return false;
        }

        _addressed = lab.View.Scene.Scenario;
        var address = LabLinkWriter.Open(next with { Scenario = _addressed }, lab.Id);
        _latestAddress = address;
        await navigation.NavigateFromAsync(Js, _page, address, replace: true);
        if (_latestAddress != address)
        {
            // The navigation of a later restart can have ended before this one.
            await navigation.NavigateFromAsync(Js, _page, _latestAddress, replace: true);
        }

        return true;
    }
}
