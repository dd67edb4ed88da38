using System.Buffers;
using System.Globalization;
using System.Text;

namespace GossipLab.Analysis.Configuration;

/// <summary>Converts durations from and to Go's text format, for example <c>500ms</c> or <c>1m30s</c>.</summary>
public static class GoDuration
{
    private static readonly SearchValues<char> Digits = SearchValues.Create("0123456789.");

    private static readonly (string Unit, decimal Nanoseconds)[] Units =
    [
        ("ns", 1), ("us", 1e3m), ("µs", 1e3m), ("μs", 1e3m), ("ms", 1e6m), ("s", 1e9m), ("m", 60e9m), ("h", 3600e9m),
    ];

    /// <summary>Parses a duration as Go's time.ParseDuration does.</summary>
    /// <param name="text">The duration, for example <c>1.5s</c> or <c>-1s</c>; only 0 needs no unit.</param>
    /// <param name="span">The parsed duration, with a resolution of 0.1 µs.</param>
    /// <returns>Whether the text is a valid duration of at most 292 years, Go's maximum.</returns>
    public static bool TryParse(string text, out TimeSpan span)
    {
        ArgumentNullException.ThrowIfNull(text);
        span = TimeSpan.Zero;
        var hasSign = text is ['+' or '-', ..];
        var rest = text.AsSpan(hasSign ? 1 : 0);
        if (rest.Length is 0 or > 40)
        {
            return false;
        }

        var sum = 0m;
        while (rest.Length > 0 && !(rest is "0" && rest.Length == text.Length - (hasSign ? 1 : 0)))
        {
            // A number without letters after it has no unit.
            var digits = rest.IndexOfAnyExcept(Digits);
            if (digits <= 0 || !decimal.TryParse(
                rest[..digits], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
            {
                return false;
            }

            rest = rest[digits..];
            var letters = rest.IndexOfAny(Digits);
            var unit = (letters < 0 ? rest : rest[..letters]).ToString();
            var factor = Array.Find(Units, known => known.Unit == unit).Nanoseconds;
            if (factor == 0 || number > 1e15m)
            {
                return false;
            }

            sum += number * factor;
            if (sum > long.MaxValue)
            {
                return false;
            }

            rest = rest[unit.Length..];
        }

        span = TimeSpan.FromTicks((long)(text[0] == '-' ? -sum / 100 : sum / 100));
        return true;
    }

    /// <summary>Formats a duration in the shortest form that Go accepts.</summary>
    /// <param name="span">The duration; at least 0.</param>
    public static string Write(TimeSpan span)
    {
        if (span < TimeSpan.FromSeconds(1))
        {
            return Number(span.TotalMilliseconds) + "ms";
        }

        var text = new StringBuilder();
        if (span >= TimeSpan.FromHours(1))
        {
            text.Append(CultureInfo.InvariantCulture, $"{(long)span.TotalHours}h");
        }

        if (span.Minutes > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"{span.Minutes}m");
        }

        var seconds = (span - TimeSpan.FromMinutes((long)span.TotalMinutes)).TotalSeconds;
        return seconds > 0 || text.Length == 0 ? text + Number(seconds) + "s" : text.ToString();
    }

    private static string Number(double value) => value.ToString("0.######", CultureInfo.InvariantCulture);
}
