using System.Globalization;
using System.Text.Json;

namespace GossipLab.Core.Settings;

/// <summary>
/// Reads and writes a single setting as text, for links and the command line: a whole number, a share such as
/// <c>0.05</c>, or a word such as <c>push-pull</c>.
/// </summary>
public static class SettingText
{
    /// <summary>Returns the value of a setting, rounded to what this text can express.</summary>
    /// <param name="setting">The setting.</param>
    /// <param name="options">The options that contain it.</param>
    public static string Write<TOptions>(RunSetting<TOptions> setting, TOptions options)
    {
        ArgumentNullException.ThrowIfNull(setting);
        if (setting.GetNumber is not { } get)
        {
            return WordOf(setting.Get(options));
        }

        return IsShare(setting)
            ? (get(options) / 100).ToString("0.######", CultureInfo.InvariantCulture)
            : get(options).ToString("0", CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the options with another value; null if the text is not <see cref="Allowed"/>.</summary>
    /// <param name="setting">The setting.</param>
    /// <param name="options">The options to change.</param>
    /// <param name="text">The value as text.</param>
    public static TOptions? Read<TOptions>(RunSetting<TOptions> setting, TOptions options, string text)
        where TOptions : class
    {
        ArgumentNullException.ThrowIfNull(setting);
        if (setting.WithNumber is not { } with)
        {
            return setting.Choices.FirstOrDefault(choice => WordOf(choice.Value) == text) is { } chosen
                ? setting.With(options, chosen.Value) : null;
        }

        var (style, scale) = IsShare(setting) ? (NumberStyles.AllowDecimalPoint, 100) : (NumberStyles.None, 1);
        return decimal.TryParse(text, style | SignOf(setting), CultureInfo.InvariantCulture, out var number)
            && number <= setting.Max / scale && number >= setting.MinInput / scale
                ? with(options, number * scale) : null;
    }

    /// <summary>Returns the allowed values as a phrase, for example <c>a whole number from 1 to 16</c>.</summary>
    /// <param name="setting">The setting.</param>
    public static string Allowed(RunSetting setting)
    {
        ArgumentNullException.ThrowIfNull(setting);
        if (setting.Choices.Count > 0)
        {
            return $"one of {string.Join(", ", setting.Choices.Select(choice => WordOf(choice.Value)))}";
        }

        return IsShare(setting)
            ? "a share from 0 to 1, for example 0.05"
            : string.Create(CultureInfo.InvariantCulture,
                $"a whole number from {setting.MinInput:#,0} to {setting.Max:#,0}");
    }

    private static bool IsShare(RunSetting setting) => setting.Unit == SettingUnit.Percent && !setting.IsWhole;

    private static NumberStyles SignOf(RunSetting setting) =>
        setting.Min < 0 ? NumberStyles.AllowLeadingSign : NumberStyles.None;

    /// <summary>Returns the word of a choice, for example <c>highest-writer</c>.</summary>
    /// <param name="value">A boolean or a member of an enumeration.</param>
    public static string WordOf(object value) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{value}");
}
