using System.Globalization;
using GossipLab.Core.Primitives;

namespace GossipLab.Views.Texts;

/// <summary>Formats points in virtual time and time spans.</summary>
internal static class TimeText
{
    /// <summary>
    /// Formats a point in time to the millisecond, for example <c>4.200 s</c>, or <c>12:04.200</c> from one minute on.
    /// </summary>
    public static string Of(Instant moment)
    {
        var (minutes, milliseconds) = Math.DivRem((moment.Microseconds + 500) / 1_000, 60_000);
        var seconds = milliseconds / 1_000m;
        return minutes == 0
            ? string.Create(CultureInfo.InvariantCulture, $"{seconds:0.000} s")
            : string.Create(CultureInfo.InvariantCulture, $"{minutes}:{seconds:00.000}");
    }

    /// <summary>Formats a time span in a suitable unit, for example <c>12 ms</c> or <c>6.4 s</c>.</summary>
    public static string Of(TimeSpan span) => span.TotalSeconds switch
    {
        < 0.001 => string.Create(CultureInfo.InvariantCulture, $"{span.TotalMicroseconds:0} µs"),
        < 1 => string.Create(CultureInfo.InvariantCulture, $"{span.TotalMilliseconds:0.#} ms"),
        < 120 => string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#} s"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{span.TotalMinutes:0.#} min"),
    };

    /// <summary>Formats the time since a moment, for example <c>6.4 s ago</c>.</summary>
    public static string Ago(Instant moment, Instant now) => moment >= now ? "now" : $"{Of(now - moment)} ago";
}
