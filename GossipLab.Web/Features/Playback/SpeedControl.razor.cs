using System.Globalization;
using GossipLab.Services.Labs;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Playback;

/// <summary>The playback speed: a fixed speed, a speed at which single messages are visible, or the maximum.</summary>
public sealed partial class SpeedControl
{
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    private double Speed => View.Pace.Speed;

    private static string Invariant(double number) => number.ToString("0.##", CultureInfo.InvariantCulture);

    private string Pressed(PaceKind kind) => View.Pace.Kind == kind ? "true" : "false";

    private async Task MoveAsync(ChangeEventArgs moved)
    {
        if (double.TryParse(moved.Value as string, NumberStyles.Float, CultureInfo.InvariantCulture, out var place))
        {
            await Lab.SetPaceAsync(Pace.At(SpeedScale.SpeedAt(place)));
        }
    }
}
