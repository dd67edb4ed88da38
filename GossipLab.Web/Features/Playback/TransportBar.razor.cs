using GossipLab.Labs.Playback;
using GossipLab.Views.Stage;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Playback;

/// <summary>The playback controls that are always shown: play, the moments, two steps and the speed.</summary>
public sealed partial class TransportBar
{
    private static readonly (Pace Pace, string? TestId)[] Paces =
    [
        (Pace.Watchable, PlaybackTestIds.Watchable), (Pace.At(0.05), null), (Pace.At(0.25), null), (Pace.At(1), null),
        (Pace.At(4), null), (Pace.At(16), null), (Pace.Max, PlaybackTestIds.MaxSpeed),
    ];

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;
}
