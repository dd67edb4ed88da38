using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Views.Texts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>The space-time diagram: nodes as lines, messages between them, and causes and effects of events.</summary>
public sealed partial class SpaceTimePanel(VisitorRuns runs, IJSRuntime js) : IAsyncDisposable
{
    private const string SelectCall = "select";

    private readonly PageLifetime _lifetime = new();
    private readonly SpaceTimeRun _run = new();
    private SpaceTimeFeed? _feed;
    private ElementReference _canvas;
    private DiagramEvent? _chosen;
    private IReadOnlyList<DiagramEvent> _events = []; // A copy: another thread plays the run during a render.
    private long _discarded;
    private bool _isTable;
    private bool _isHelp;
    private bool _isLarge;
    private bool _isReady;
    private bool _isPlaying;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>Returns the description of an event.</summary>
    [Parameter, EditorRequired]
    public Func<TraceEntry, string> Describe { get; set; } = null!;

    /// <summary>Raised when the visitor asks why an event happened.</summary>
    [Parameter]
    public EventCallback<CauseQuestion> WhyAsked { get; set; }

    /// <summary>Raised when the visitor selects a time at which to show the run.</summary>
    [Parameter]
    public EventCallback<Instant> MomentChosen { get; set; }

    private string Hint => _discarded > 0
        ? SpaceTimeText.Latest(Numbers.Of(_events.Count), Numbers.Of(_discarded)) : SpaceTimeText.Hint;

    /// <summary>Handles the selection of an event in the browser.</summary>
    [JSInvokable]
    public void Chosen(long id)
    {
        _chosen = _events.FirstOrDefault(one => one.Id == id);
        StateHasChanged();
    }

    /// <summary>Asks why the selected event happened. Called by the browser.</summary>
    [JSInvokable]
    public async Task Asked()
    {
        if (_chosen is { } chosen)
        {
            await WhyAsked.InvokeAsync(CauseQuestion.OfEvent(chosen.Entry));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _lifetime.Dispose();
        if (_feed is not null)
        {
            await _feed.DisposeAsync();
        }
    }

    protected override Task OnParametersSetAsync() => FollowAsync();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            _feed = new SpaceTimeFeed(js);
            await _feed.OpenAsync(_canvas, this);
            await FollowAsync();
        }
    }

    private static string Word(bool isSo) => isSo ? "true" : "false";

    // Only one call plays at a time. The lab's view may change meanwhile, so it is compared again at the end.
    private async Task FollowAsync()
    {
        if (_isPlaying || _feed is not { IsOpen: true } feed)
        {
            return;
        }

        _isPlaying = true;
        try
        {
            LabView followed;
            do
            {
                followed = View;
                await runs.PlayAsync(
                    goesOn => !feed.IsOpen || _run.Follow(followed, goesOn), () => followed = View, _lifetime.Closed);
                _events = [.. _run.Recorder.Events];
                _discarded = _run.Recorder.DiscardedCount;
                await feed.SendAsync(_run, followed);
            }
            while (followed.Event != View.Event && feed.IsOpen);
        }
        finally
        {
            _isPlaying = false;
        }

        _isReady = true;
        if (_chosen is { } chosen && !_events.Contains(chosen))
        {
            _chosen = _events.FirstOrDefault(one => one.Id == chosen.Id);
        }

        StateHasChanged();
    }

    private async Task CallAsync(string what, params object?[] with)
    {
        if (_feed is { } feed)
        {
            await feed.CallAsync(what, with);
        }
    }
}
