using System.Globalization;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Detectors;

/// <summary>The value of a setting of a failure detector, as a file has it.</summary>
internal static class DetectorValue
{
    private static readonly string[] UsualUnits = ["ms", "s", "m"];

    /// <summary>Returns the values that a setting can have, in words.</summary>
    public static string Allowed(RunSetting<GossipNodeOptions> setting)
    {
        if (setting.WithNumber is null)
        {
            return "yes or no";
        }

        var unit = IsTime(setting) ? " ms" : "";
        return string.Create(CultureInfo.InvariantCulture, $"a whole number from {setting.Min} to {setting.Max}{unit}");
    }

    /// <summary>Returns a sentence about a value that is not allowed.</summary>
    public static string HintFor(TimeoutFormat format, RunSetting setting, string value)
    {
        if (value.StartsWith('$'))
        {
            return "Give a copy with the value in place of the variable.";
        }

        var unit = value.AsSpan().TrimStart("0123456789. ").ToString();
        var hasUnit = unit.Length > 0 && unit != value && unit.All(char.IsLetter);
        if (!hasUnit || !IsTime(setting) || format.FactorOf(unit) is not null)
        {
            return "Other values are not simulated.";
        }

        var units = Array.FindAll(UsualUnits, usual => format.FactorOf(usual) is not null);
        return units is [] ? "Write it without a unit."
            : $"Its unit is not known: write one of {string.Join(", ", units)}, in lower case.";
    }

    /// <summary>Returns some settings with the value of one replaced; null if that value is not allowed.</summary>
    public static GossipNodeOptions? With(
        TimeoutFormat format, GossipNodeOptions node, RunSetting<GossipNodeOptions> setting, string value)
    {
        if (setting.WithNumber is not { } with)
        {
            return value.ToUpperInvariant() is ("YES" or "NO") and var word ? setting.With(node, word == "YES") : null;
        }

        var digits = value.TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.').Count();
        var factor = value[digits..].Trim() switch
        {
            "" => 1,
            var unit when IsTime(setting) => format.FactorOf(unit),
            _ => null,
        };
        return digits < 16 && decimal.TryParse(value[..digits], CultureInfo.InvariantCulture, out var written)
            && written * factor is { } number && number % 1 == 0 && number >= setting.Min && number <= setting.Max
            ? with(node, number) : null;
    }

    private static bool IsTime(RunSetting setting) => setting.Unit != SettingUnit.None;
}
