using System.Globalization;
using GossipLab.Web.Labs;

namespace GossipLab.Web.Features.Playback;

/// <summary>Describes the playback speed of a run.</summary>
internal static class SpeedText
{
    /// <summary>
    /// Returns the speed, for example <c>1 s of protocol = 2.3 s here</c> or <c>limited by CPU, 3.1x</c>.
    /// </summary>
    public static string Of(LabView view)
    {
        if (view.IsManual)
        {
            return PlaybackText.Manual;
        }

        if (view.Status is LabStatus.Paused or LabStatus.Parked)
        {
            return PlaybackText.Paused;
        }

        return view.IsCpuLimited ? $"limited by CPU, {Times(view.CurrentSpeed)}" : Relation(view.CurrentSpeed);
    }

    /// <summary>Returns a speed as a factor, for example <c>0.25x</c>.</summary>
    public static string Times(double speed) => $"{TwoDigits(speed)}x";

    /// <summary>
    /// Returns the relation between simulated and real time, for example <c>1 s of protocol = 4 s here</c>.
    /// </summary>
    public static string Relation(double speed) => speed switch
    {
        <= 0 => PlaybackText.Paused,
        <= 1 => $"1 s of protocol = {TwoDigits(1 / speed)} s here",
        _ => $"{TwoDigits(speed)} s of protocol = 1 s here",
    };

    private static string TwoDigits(double number)
    {
        if (number <= 0)
        {
            return "0";
        }

        var digits = Math.Clamp(1 - (int)Math.Floor(Math.Log10(number)), 0, 6);
        var rounded = number >= 100 ? Math.Round(number / 10) * 10 : Math.Round(number, digits);
        return rounded.ToString("0.######", CultureInfo.InvariantCulture);
    }
}
