using System.Globalization;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Sweeps;

/// <summary>A setting that a sweep varies, and its values.</summary>
/// <param name="Parameter">The setting; one of <see cref="Parameters"/>.</param>
/// <param name="Values">
/// 1 to 41 values in ascending order: numbers in the unit of the setting, or indexes of its
/// <see cref="RunSetting.Choices"/>.
/// </param>
public sealed record SweepAxis(RunSetting<Scenario> Parameter, IReadOnlyList<int> Values)
{
    /// <summary>Maximum number of values on an axis.</summary>
    public const int MaxValues = 41;

    /// <summary>Creates an axis for the setting with a name.</summary>
    /// <param name="parameter">The name with the unit, for example <c>LossPercent</c>.</param>
    /// <param name="values">1 to 41 values in ascending order.</param>
    public SweepAxis(string parameter, IReadOnlyList<int> values)
        : this(Parameters.First(setting => $"{setting}" == parameter), values)
    {
    }

    /// <summary>All settings that a sweep can vary.</summary>
    public static IReadOnlyList<RunSetting<Scenario>> Parameters => RunSettings.All;

    /// <summary>Whether the values are words such as "ring", which have no distances between them.</summary>
    public bool HasWords => Parameter.Choices.Count > 0;

    /// <summary>Minimum value of the parameter.</summary>
    public int Min => HasWords ? 0 : (int)Math.Max(Parameter.MinInput, int.MinValue);

    /// <summary>Maximum value of the parameter.</summary>
    public int Max => HasWords ? Parameter.Choices.Count - 1 : (int)Math.Min(Parameter.Max, int.MaxValue);

    /// <summary>Returns the values of a setting with choices that are valid in a scenario.</summary>
    /// <param name="parameter">The setting.</param>
    /// <param name="scenario">The scenario.</param>
    public static IReadOnlyList<int> ChoicesFor(RunSetting<Scenario> parameter, Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(parameter);
        return
        [
            .. parameter.Choices.Index()
                .Where(choice => ScenarioValidator.Validate(parameter.With(scenario, choice.Item.Value)).Count == 0)
                .Select(choice => choice.Index),
        ];
    }

    /// <summary>Returns a value as text, for example <c>20</c> or <c>small world</c>.</summary>
    /// <param name="index">Index of the value; 0 for the first.</param>
    public string TextOf(int index) => HasWords && Values[index] >= Min && Values[index] <= Max
        ? Parameter.Choices[Values[index]].Label : Values[index].ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns a value as files contain it, for example <c>20</c> or <c>small-world</c>.</summary>
    /// <param name="index">Index of the value; 0 for the first.</param>
    public string WordOf(int index) =>
        HasWords ? SettingText.WordOf(Parameter.Choices[Values[index]].Value) : TextOf(index);

    /// <summary>
    /// Returns the first error of the axis, with the name and range of the field; null if it is valid.
    /// </summary>
    public string? FindError()
    {
        if (Values.Count is 0 or > MaxValues)
        {
            return $"{Parameter}: must have 1 to {MaxValues} values, not {Values.Count}";
        }

        for (var index = 0; index < Values.Count; index++)
        {
            if (Values[index] < Min || Values[index] > Max)
            {
                return $"{Parameter}: {Values[index]} is not within {Min} to {Max}";
            }

            if (index > 0 && Values[index] <= Values[index - 1])
            {
                return $"{Parameter}: the values must ascend, but {TextOf(index)} follows {TextOf(index - 1)}";
            }
        }

        return null;
    }

    /// <summary>Returns the scenario with one of the values.</summary>
    /// <param name="scenario">The original scenario.</param>
    /// <param name="index">Index of the value; 0 for the first.</param>
    public Scenario Apply(Scenario scenario, int index) => Parameter.WithNumber is { } with
        ? with(scenario, Values[index]) : Parameter.With(scenario, Parameter.Choices[Values[index]].Value);
}
