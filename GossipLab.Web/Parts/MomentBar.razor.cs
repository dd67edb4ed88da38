using GossipLab.Labs.Playback;
using GossipLab.Views.Stage;
using Microsoft.AspNetCore.Components;
using static System.FormattableString;

namespace GossipLab.Web.Parts;

/// <summary>The play button and a slider with the named moments of a scene.</summary>
public sealed partial class MomentBar
{
    private MomentTrack _track = null!; // Set before the first render.

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>The test id of the play button.</summary>
    [Parameter]
    public string PlayTestId { get; set; } = MomentTestIds.Play;

    protected override void OnParametersSet() => _track = new MomentTrack(View);

    private static string Percent(double share) => Invariant($"{100 * share:0.##}%");

    private static string StyleOf(MomentPlace place) => Invariant($"--at: {100 * place.Share:0.##}cqw");

    private Task<PlaybackResult> JumpAsync(int step) => Lab.SendAsync(new JumpTo(_track.TimeAt(step)));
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
