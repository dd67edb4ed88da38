using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// Converts the single values of a scenario file: numbers, words, durations and probabilities, exactly in both
/// directions. The methods that read return null if the element has another type or is out of range.
/// </summary>
internal static class ScenarioJsonScalar
{
    /// <summary>Largest whole number that a JSON reader with only doubles reads exactly.</summary>
    public const long MaxSafeNumber = (1L << 53) - 1;

    private const decimal TicksPerMs = TimeSpan.TicksPerMillisecond;
    private const decimal MaxMs = 900_000_000_000_000m;
    private const int MaxQuoteLength = 40;

    /// <summary>
    /// Reads a string. JSON can escape half a surrogate pair, but no string can contain it, so that gives null.
    /// </summary>
    public static string? Text(JsonElement element)
    {
        try
        {
            return element.ValueKind == JsonValueKind.String ? element.GetString() : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Reads true or false.</summary>
    public static bool? Flag(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.True => true,
        JsonValueKind.False => false,
        _ => null,
    };

    /// <summary>Reads a 32-bit integer.</summary>
    public static int? Count(JsonElement element) =>
        element.ValueKind == JsonValueKind.Number && element.TryGetInt32(out var count) ? count : null;

    /// <summary>Reads a 64-bit integer, which may be written as a string.</summary>
    public static long? Whole(JsonElement element) =>
        long.TryParse(Digits(element), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number : null;

    /// <summary>Reads an unsigned 64-bit integer, which may be written as a string.</summary>
    public static ulong? Unsigned(JsonElement element) =>
        ulong.TryParse(Digits(element), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number : null;

    /// <summary>Reads a duration in milliseconds, exact to the tick (100 ns).</summary>
    public static TimeSpan? Span(JsonElement element) =>
        Milliseconds(element) * TicksPerMs is { } ticks && ticks == decimal.Truncate(ticks)
            ? TimeSpan.FromTicks((long)ticks) : null;

    /// <summary>Reads a time in milliseconds, exact to the microsecond.</summary>
    public static Instant? Moment(JsonElement element) =>
        Milliseconds(element) * 1000m is { } micros && micros == decimal.Truncate(micros)
            ? new Instant((long)micros) : null;

    /// <summary>Reads a probability: 0 to 1 with at most 6 decimals, or a fraction such as <c>"1/3"</c>.</summary>
    public static Ratio? Chance(JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.Number)
        {
            var isOne = element.TryGetDecimal(out var share) && share is >= 0m and <= 1m
                && share * 1_000_000m == decimal.Truncate(share * 1_000_000m);
            return isOne ? Ratio.FromDecimal(share) : null;
        }

        var parts = (Text(element) ?? "").Split('/');
        return parts.Length == 2
            && uint.TryParse(parts[0], NumberStyles.None, CultureInfo.InvariantCulture, out var numerator)
            && uint.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out var denominator)
            && denominator > 0 && numerator <= denominator ? new Ratio(numerator, denominator) : null;
    }

    /// <summary>Converts a name in the code to its form in the file, for example <c>highest-writer</c>.</summary>
    public static string Word(string name) => JsonNamingPolicy.KebabCaseLower.ConvertName(name);

    /// <summary>Returns the text of an element, short enough for an error message.</summary>
    public static string Quote(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => "an object",
        JsonValueKind.Array => "a list",
        _ => Shorten(element.GetRawText()),
    };

    /// <summary>Cuts a text to a length that fits an error message.</summary>
    public static string Shorten(string text) => text.Length <= MaxQuoteLength ? text : text[..MaxQuoteLength] + "...";

    /// <summary>Returns a duration in milliseconds as written in the file.</summary>
    public static decimal MillisecondsOf(TimeSpan span) => Trim(span.Ticks / TicksPerMs);

    /// <summary>Returns a time in milliseconds as written in the file.</summary>
    public static decimal MillisecondsOf(Instant moment) => Trim(moment.Microseconds / 1000m);

    /// <summary>Returns a probability as a decimal number, or null if only a fraction is exact.</summary>
    public static decimal? DecimalOf(Ratio chance) =>
        1_000_000 % chance.Denominator == 0 ? Trim((decimal)chance.Numerator / chance.Denominator) : null;

    // Dividing by a 1 with all possible decimals removes the trailing zeros.
    private static decimal Trim(decimal number) => number / 1.0000000000000000000000000000m;

    private static decimal? Milliseconds(JsonElement element) =>
        element.ValueKind == JsonValueKind.Number && element.TryGetDecimal(out var number)
        && number is >= -MaxMs and <= MaxMs ? number : null;

    private static string? Digits(JsonElement element) =>
        element.ValueKind == JsonValueKind.Number ? element.GetRawText() : Text(element);
}
