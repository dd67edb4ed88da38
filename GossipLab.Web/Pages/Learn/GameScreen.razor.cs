using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Protocols.Manual;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Game;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Game;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Learn;

/// <summary>One game in a lab: what n0 knows while it runs, and afterwards the scores beside the stage.</summary>
public sealed partial class GameScreen(Visitor visitor, VisitorRuns runs, NavigationManager navigation, IJSRuntime js)
    : IDisposable
{
    private readonly PageLifetime _lifetime = new();
    private IReadOnlyList<MemberContact> _members = [];
    private GameScore[] _scores = []; // That of the player, then those of the rivals.
    private IDisposable? _subscription;
    private string? _copyNote;
    private string? _focusId = GameBoard.HeadingId;
    private bool _isOver;

    /// <summary>The lab that shows the scenario of a <see cref="DetectorGame"/>.</summary>
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>Raised when the player wants other faults.</summary>
    [Parameter]
    public EventCallback Restarted { get; set; }

    private string Link => navigation.ToAbsoluteUri(PageRoutes.GameOf(Lab.View.Scenario.Seed)).AbsoluteUri;

    private bool HasEnded => GamePlay.HasEnded(Lab.View);

    public void Dispose()
    {
        _lifetime.Dispose();
        _subscription?.Dispose();
    }

    protected override Task OnInitializedAsync()
    {
        if (RendererInfo.IsInteractive)
        {
            _subscription = Lab.Subscribe(() => InvokeAsync(RefreshAsync), visitor);
        }

        return RefreshAsync();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_focusId is { } id)
        {
            _focusId = null;
            await js.MoveFocusAsync(id, firstRender);
        }
    }

    private async Task RefreshAsync()
    {
        if (!_isOver && HasEnded)
        {
            await ScoreAsync();
        }
        else if (!_isOver)
        {
            await ReadContactsAsync();
        }

        StateHasChanged();
    }

    private async Task ReadContactsAsync()
    {
        try
        {
            _members = await Lab.ReadAsync(run => DetectorGame.ReadContacts(run.Cluster));
        }
        catch (LabLimitException)
        {
            await Lab.SendAsync(); // The lab is closed, and its view says so after a request.
        }
    }

    private async Task ScoreAsync()
    {
        _isOver = true;
        StateHasChanged();
        await Lab.SendAsync(new SetPace(GamePlay.ReplayPace));
        var played = Lab.View.Scenario;
        _scores = await runs.AnswerAsync(_ => GamePlay.Score(played), _lifetime.Closed);
        _focusId = GameResult.HeadingId;
    }

    // At the end of its scene, a lab would begin again.
    private async Task ToggleAsync()
    {
        if (!HasEnded)
        {
            await Lab.SendAsync(Lab.View.IsPlaying ? new Pause() : new Play());
        }
    }

    private async Task DecideAsync(ClusterCommand decision)
    {
        if (!HasEnded)
        {
            await Lab.PostAsync(decision);
            await RefreshAsync();
        }
    }

    private async Task CopyAsync() =>
        _copyNote = await js.CopyAsync(Link) ? ScenarioText.Copied : ScenarioText.NotCopied;
}
