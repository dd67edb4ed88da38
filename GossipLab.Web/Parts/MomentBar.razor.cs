using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using Microsoft.AspNetCore.Components;
using static System.FormattableString;

namespace GossipLab.Web.Parts;

/// <summary>The play button and a slider with the named moments of a run.</summary>
public sealed partial class MomentBar
{
    private const int Steps = 100;
    private static readonly TimeSpan MinLength = TimeSpan.FromSeconds(5);

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>The left end of the bar. Default: the start of the run.</summary>
    [Parameter]
    public Instant Start { get; set; }

    /// <summary>The right end of the bar, at which playing and scrubbing stop; null to follow the run.</summary>
    [Parameter]
    public Instant? End { get; set; }

    /// <summary>Replaces what Play does. By default it plays to the end, or again from the start.</summary>
    [Parameter]
    public EventCallback PlayWanted { get; set; }

    /// <summary>The test id of the play button.</summary>
    [Parameter]
    public string PlayTestId { get; set; } = MomentTestIds.Play;

    private bool IsLive => View.Status is LabStatus.Live or LabStatus.Parked;

    private Instant Last => End is { } end && end > Start ? end
        : new[] { View.Timeline.Branch.Edge, View.Now, Start + MinLength }.Max();

    private IReadOnlyList<MomentPlace> Places { get; set; } = [];

    private string Spoken => Places.LastOrDefault(place => place.Moment.At <= View.Now) is { } place
        ? $"{TimeText.Of(View.Now)}, {place.Moment.Label}" : TimeText.Of(View.Now);

    protected override void OnParametersSet() => Places = MomentLabels.Place(
        View.Moments.Select(moment => moment with { Label = View.Names.In(moment.Label) }), Start.Seconds,
        Last.Seconds);

    private static string Percent(double share) => Invariant($"{100 * share:0.##}%");

    private static string StyleOf(MomentPlace place) =>
        Invariant($"--at: {Percent(place.Share)}; --half: {place.Width / 2:0.##}em");

    private double ShareOf(Instant at) => Math.Clamp((at - Start) / (Last - Start), 0, 1);

    private int StepOf(Instant at) => (int)Math.Round(Steps * ShareOf(at));

    // A step with a moment stops exactly at it.
    private async Task ScrubAsync(int step)
    {
        var moment = step is > 0 and < Steps ? Places.LastOrDefault(place => StepOf(place.Moment.At) == step) : null;
        var micros = (Last - Start).TotalMicroseconds * Math.Clamp(step, 0, Steps) / Steps;
        await Lab.ScrubAsync(moment?.Moment.At ?? new Instant(Start.Microseconds + (long)Math.Round(micros)));
    }

    private async Task ToggleAsync()
    {
        if (IsLive)
        {
            await Lab.PauseAsync();
        }
        else if (PlayWanted.HasDelegate)
        {
            await PlayWanted.InvokeAsync();
        }
        else if (End is { } end)
        {
            await (View.Now >= end ? Lab.ScrubAsync(Start) : default);
            await Lab.PlayToAsync(end, View.Pace);
        }
        else
        {
            await Lab.PlayAsync();
        }
    }
}

/// <summary>The test ids of the bar of moments.</summary>
internal static class MomentTestIds
{
    public const string Bar = "moment-bar";
    public const string Play = "moment-play";
    public const string Slider = "moment-slider";
    public const string Label = "moment-label";
}
