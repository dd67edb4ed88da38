using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>
/// Parses the value of an entry. A duration is a Go duration text or, where Go decodes numbers, a number of
/// nanoseconds. A count is a whole number; some programs also accept a fraction, and drop it.
/// </summary>
internal static class EntryValue
{
    private const long MinNanoseconds = 1_000_000;

    /// <summary>Returns whether Go's flags, YAML and HCL take a value for a number to the base 8.</summary>
    /// <remarks>Consul 1.7.3 reports 8 for <c>retransmit_mult = 010</c>.</remarks>
    public static bool IsOctal(ConfigurationEntry entry) =>
        entry is { Kind: not ConfigurationKind.Text, Value: ['0', _, ..] } && entry.Value.All(char.IsAsciiDigit);

    public static bool TryReadDuration(
        ConfigurationEntry entry, ConfigurationSyntax syntax, bool allowsNumbers, out TimeSpan span,
        [NotNullWhen(false)] out string? why)
    {
        why = null;
        var isText = entry.Kind == ConfigurationKind.Text
            || (syntax is ConfigurationSyntax.Yaml or ConfigurationSyntax.Flags
                && entry.Kind is ConfigurationKind.Bare or ConfigurationKind.Number);
        if (isText && GoDuration.TryParse(entry.Value, out span))
        {
            return true;
        }

        span = default;
        if (!allowsNumbers || entry.Kind != ConfigurationKind.Number
            || !long.TryParse(entry.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var nanoseconds))
        {
            why = syntax switch
            {
                ConfigurationSyntax.Yaml or ConfigurationSyntax.Flags =>
                    "must be a duration, for example 500ms or 1m30s",
                _ when allowsNumbers =>
                    "must be a number of nanoseconds or a duration in quotes, for example \"500ms\"",
                _ => "must be a duration in quotes, for example \"500ms\" or \"1m30s\"",
            };
        }
        else if (nanoseconds is > 0 and < MinNanoseconds)
        {
            why = $"{entry.Value} nanoseconds is less than 1 ms; Go counts in nanoseconds, so 1 s is 1000000000";
        }
        else
        {
            span = TimeSpan.FromTicks(nanoseconds / 100);
        }

        return why is null;
    }

    public static bool TryReadCount(
        ConfigurationEntry entry, ConfigurationSyntax syntax, bool dropsFractions, out int count,
        [NotNullWhen(false)] out string? why)
    {
        count = 0;
        var isNumber = entry.Kind == ConfigurationKind.Number || syntax == ConfigurationSyntax.Flags;
        if (isNumber && int.TryParse(entry.Value, CultureInfo.InvariantCulture, out count))
        {
            why = null;
        }
        else if (isNumber && dropsFractions
            && double.TryParse(entry.Value, CultureInfo.InvariantCulture, out var number))
        {
            count = (int)Math.Clamp(number, int.MinValue, int.MaxValue);
            why = null;
        }
        else
        {
            why = "must be a whole number without quotes";
        }

        return why is null;
    }
}
