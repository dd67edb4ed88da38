using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using Microsoft.AspNetCore.Components;
using static System.FormattableString;

namespace GossipLab.Web.Parts;

/// <summary>The play button and a slider with the named moments of a scene.</summary>
public sealed partial class MomentBar
{
    private const int Steps = 100;
    private static readonly TimeSpan MinLength = TimeSpan.FromSeconds(5);

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>The test id of the play button.</summary>
    [Parameter]
    public string PlayTestId { get; set; } = MomentTestIds.Play;

    // A scene without an end is the whole run.
    private Instant Start => View.Scene is { End: not null, Start: { } start } ? start : Instant.Zero;

    private Instant Last => View.Scene.End is { } end && end > Start ? end
        : new[] { View.Timeline.Branch.Edge, View.Now, Start + MinLength }.Max();

    private IReadOnlyList<MomentPlace> Places { get; set; } = [];

    private string Spoken => Places.LastOrDefault(place => place.Moment.At <= View.Now) is { } place
        ? $"{TimeText.Of(View.Now)}, {place.Moment.Label}" : TimeText.Of(View.Now);

    protected override void OnParametersSet() => Places = MomentLabels.Place(
        View.Moments.Select(moment => moment with { Label = View.Names.In(moment.Label) }), Start.Seconds,
        Last.Seconds);

    private static string Percent(double share) => Invariant($"{100 * share:0.##}%");

    private static string StyleOf(MomentPlace place) => Invariant($"--at: {100 * place.Share:0.##}cqw");

    private double ShareOf(Instant at) => Math.Clamp((at - Start) / (Last - Start), 0, 1);

    private int StepOf(Instant at) => (int)Math.Round(Steps * ShareOf(at));

    // A step with a moment stops exactly at it.
    private Task<PlaybackResult> JumpAsync(int step)
    {
        var moment = step is > 0 and < Steps ? Places.LastOrDefault(place => StepOf(place.Moment.At) == step) : null;
        var micros = (Last - Start).TotalMicroseconds * Math.Clamp(step, 0, Steps) / Steps;
        var at = moment?.Moment.At ?? new Instant(Start.Microseconds + (long)Math.Round(micros));
        return Lab.SendAsync(new JumpTo(at));
    }
}

/// <summary>The test ids of the bar of moments.</summary>
internal static class MomentTestIds
{
    public const string Bar = "moment-bar";
    public const string Play = "moment-play";
    public const string Slider = "moment-slider";
    public const string Stretch = "moment-stretch";
    public const string Label = "moment-label";
}
