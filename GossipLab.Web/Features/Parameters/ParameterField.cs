using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Parameters;

/// <summary>A setting of a run as a field of the panel, which contains text.</summary>
/// <param name="Setting">The setting.</param>
public abstract record ParameterField(RunSetting<Scenario> Setting)
{
    /// <summary>The id of the field in test ids and in the markup.</summary>
    public string Id { get; } = JsonNamingPolicy.KebabCaseLower.ConvertName(Setting.Name);

    /// <summary>The group that the field belongs to.</summary>
    public SettingGroup Group => Setting.Group;

    /// <summary>The label.</summary>
    public string Label => Setting.Label;

    /// <summary>Describes the effect of the setting, and its name in production systems.</summary>
    public string Hint => Setting.Description;

    /// <summary>The unit, or an empty string.</summary>
    public string Unit => Setting.Unit switch
    {
        SettingUnit.Milliseconds => "ms",
        SettingUnit.Percent => "%",
        _ => "",
    };

    /// <summary>The allowed range as a sentence, or an empty string.</summary>
    public virtual string Range => "";

    /// <summary>Returns the value of the setting as the text of the field.</summary>
    public abstract string Read(Scenario scenario);

    /// <summary>Writes the text of the field to a scenario.</summary>
    /// <returns>The changed scenario; null if the text is invalid.</returns>
    public abstract Scenario? TryWrite(Scenario scenario, string text);
}

/// <summary>A numeric setting.</summary>
/// <param name="Setting">The setting.</param>
public sealed record NumberParameter(RunSetting<Scenario> Setting) : ParameterField(Setting)
{
    /// <summary>Common values, offered as buttons.</summary>
    public IReadOnlyList<decimal> CommonValues => Setting.CommonValues;

    public override string Range => Setting.IsWhole
        ? ParameterText.WholeNumber(Text(Setting.MinInput), Text(Setting.Max))
        : ParameterText.Number(Text(Setting.MinInput), Text(Setting.Max), Unit);

    public override string Read(Scenario scenario) => Text(Setting.GetNumber!(scenario)); // It is a number.

    public override Scenario? TryWrite(Scenario scenario, string text) =>
        TypedNumber.TryRead(text, out var number) && number >= Setting.MinInput && number <= Setting.Max
        && (!Setting.IsWhole || number == decimal.Truncate(number))
            ? Setting.WithNumber!(scenario, number) : null; // It is a number.

    /// <summary>Formats a number for a small button, for example <c>10k</c>.</summary>
    public static string Abbreviate(decimal number) =>
        number >= 1_000 && number % 1_000 == 0 ? $"{Text(number / 1_000)}k" : Text(number);

    /// <summary>Formats a number with thousands separators.</summary>
    public static string Text(decimal number) => number.ToString("#,0.######", CultureInfo.InvariantCulture);
}

/// <summary>A setting with a fixed list of values.</summary>
/// <param name="Setting">The setting.</param>
public sealed record ChoiceParameter(RunSetting<Scenario> Setting) : ParameterField(Setting)
{
    /// <summary>The values and their labels.</summary>
    public IReadOnlyList<(string Value, string Text)> Options { get; } =
        [.. Setting.Choices.Select(choice => ($"{choice.Value}", choice.Label))];

    public override string Read(Scenario scenario) => $"{Setting.Get(scenario)}";

    public override Scenario? TryWrite(Scenario scenario, string text) =>
        Setting.Choices.FirstOrDefault(choice => $"{choice.Value}" == text) is { } chosen
            ? Setting.With(scenario, chosen.Value) : null;
}
