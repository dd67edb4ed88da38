using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Timeline;

/// <summary>The timeline of a run with its events. The displayed moment can be moved.</summary>
public sealed partial class TimelinePanel(IJSRuntime js) : IAsyncDisposable
{
    private const int MaxPins = 40;

    private TimelinePlot _plot = null!; // Drawn before the first render.
    private readonly BrowserObject _hand = new("./js/lab/timeline-track.mjs");
    private ElementReference _track;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>Raised when the visitor creates a branch at the displayed moment.</summary>
    [Parameter]
    public EventCallback ForkWanted { get; set; }

    /// <summary>The number of comparisons requested by keyboard. A change starts a comparison.</summary>
    [Parameter]
    public int Comparisons { get; set; }

    /// <summary>Returns the description of an event.</summary>
    [Parameter, EditorRequired]
    public Func<TraceEntry, string> Describe { get; set; } = null!;

    private bool IsLive => View.Timeline.IsAtEdge && View.Status != LabStatus.Paused;

    private string PausedOrReplay => View.Timeline.IsAtEdge ? TimelineText.Paused : TimelineText.Replay;

    private string Position => TimelineText.At(TimeText.Of(View.Now), TimeText.Of(View.Timeline.Branch.Edge));

    private IEnumerable<(TimedCommand Pin, int Number)> Pins => View.Scenario.Commands
        .Where(timed => timed.At <= _plot.End).Take(MaxPins).Select((timed, number) => (timed, number));

    /// <summary>Called by the browser when the pointer moves the displayed moment.</summary>
    [JSInvokable]
    public Task Dragged(double microseconds) =>
        Lab.SendAsync(new JumpTo(new Instant((long)Math.Clamp(microseconds, 0, _plot.End.Microseconds))));

    /// <summary>Called by the browser when a key on the track moves the displayed moment.</summary>
    /// <param name="share">The distance as a share of the whole timeline; negative to go back.</param>
    [JSInvokable]
    public Task Nudged(double share)
    {
        var span = TimeSpan.FromMicroseconds(_plot.End.Microseconds * Math.Clamp(share, -1, 1));
        var wanted = View.Now.Microseconds + span.Ticks / TimeSpan.TicksPerMicrosecond;
        return Lab.SendAsync(new JumpTo(new Instant(Math.Max(0, wanted))));
    }

    /// <summary>Called by the browser to go one event forward or back.</summary>
    [JSInvokable]
    public Task Stepped(bool isBack) =>
        Lab.SendAsync(isBack ? new StepBack(StepKind.Event) : new StepForward(StepKind.Event));

    public ValueTask DisposeAsync() => _hand.DisposeAsync();

    protected override void OnParametersSet() => _plot = TimelinePlot.Of(
        View.Timeline, View.Rules.Where(rule => rule.Violation is not null).Select(rule => rule.Violation!.At));

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _hand.CreateAsync(js, "create", _track, _hand.ReferenceTo(this));
        }
    }

    private static string Whole(Instant at) => at.Milliseconds.ToString("0", CultureInfo.InvariantCulture);

    private string TextOf(TimedCommand pin) => TimelineText.Pin(
        UiSentence.Of(CommandText.Of(pin.Command, View.Scenario.Payload)).TrimEnd('.'), TimeText.Of(pin.At));

    private static string TextOf(TickKind kind) => kind switch
    {
        TickKind.Suspect => TimelineText.Suspect,
        TickKind.Dead => TimelineText.Dead,
        TickKind.Broken => TimelineText.RuleBroken,
        _ => TimelineText.Refuted,
    };

    private string Left(Instant at) =>
        string.Create(CultureInfo.InvariantCulture, $"{TimelinePlot.Percent(at, _plot.End):0.###}%");
}
