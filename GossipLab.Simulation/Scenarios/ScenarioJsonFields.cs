using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// Writes the members of one object of a scenario file. A member is left out if its value equals the given default.
/// </summary>
internal sealed class ScenarioJsonFields(Utf8JsonWriter json)
{
    /// <summary>Writes a field with a string.</summary>
    public void Put(string name, string value) => json.WriteString(name, value);

    /// <summary>Writes true or false.</summary>
    public void Put(string name, bool value, bool? usual = null)
    {
        if (value != usual)
        {
            json.WriteBoolean(name, value);
        }
    }

    /// <summary>
    /// Writes a whole number. A large number is written as a string, because many JSON readers only have doubles.
    /// </summary>
    public void Put(string name, long value, long? usual = null)
    {
        if (value == usual)
        {
            return;
        }

        if (value is >= -ScenarioJsonScalar.MaxSafeNumber and <= ScenarioJsonScalar.MaxSafeNumber)
        {
            json.WriteNumber(name, value);
        }
        else
        {
            json.WriteString(name, FormattableString.Invariant($"{value}"));
        }
    }

    /// <summary>Writes an unsigned whole number; a large one as a string.</summary>
    public void Put(string name, ulong value)
    {
        if (value <= ScenarioJsonScalar.MaxSafeNumber)
        {
            json.WriteNumber(name, value);
        }
        else
        {
            json.WriteString(name, FormattableString.Invariant($"{value}"));
        }
    }

    /// <summary>Writes a node as its number.</summary>
    public void Put(string name, NodeId value) => json.WriteNumber(name, value.Index);

    /// <summary>Writes a time in milliseconds.</summary>
    public void Put(string name, Instant value) => json.WriteNumber(name, ScenarioJsonScalar.MillisecondsOf(value));

    /// <summary>Writes a duration in milliseconds. Null is left out.</summary>
    public void Put(string name, TimeSpan? value, TimeSpan? usual = null)
    {
        if (value is { } span && span != usual)
        {
            json.WriteNumber(name, ScenarioJsonScalar.MillisecondsOf(span));
        }
    }

    /// <summary>Writes a probability. Null is left out.</summary>
    public void Put(string name, Ratio? value, Ratio? usual = null)
    {
        if (value is not { } chance || chance == usual)
        {
            return;
        }

        json.WritePropertyName(name);
        json.WriteRawValue(Share(chance), skipInputValidation: true);
    }

    /// <summary>Writes a member of an enumeration.</summary>
    public void Put<T>(string name, T value, T? usual = null)
        where T : struct, Enum
    {
        if (!Nullable.Equals(value, usual))
        {
            json.WriteString(name, ScenarioJsonScalar.Word(value.ToString()));
        }
    }

    /// <summary>Writes an object with settings.</summary>
    public void PutSection<TOptions>(
        string name, IEnumerable<RunSetting<TOptions>> settings, TOptions options, TOptions usual) =>
        PutObject(name, fields => fields.PutAll(settings, options, usual));

    /// <summary>Writes the settings that differ from the given options, and those that are always written.</summary>
    public void PutAll<TOptions>(IEnumerable<RunSetting<TOptions>> settings, TOptions options, TOptions usual)
    {
        foreach (var setting in settings)
        {
            if (setting.IsAlwaysWritten || setting.Differs(options, usual))
            {
                Put(setting.Key, setting.Get(options));
            }
        }
    }

    private static string Milliseconds(TimeSpan span) =>
        ScenarioJsonScalar.MillisecondsOf(span).ToString(CultureInfo.InvariantCulture);

    private static string Share(Ratio chance) => ScenarioJsonScalar.DecimalOf(chance) is { } share
        ? share.ToString(CultureInfo.InvariantCulture)
        : FormattableString.Invariant($"\"{chance.Numerator}/{chance.Denominator}\"");

    private void Put(string name, object value)
    {
        switch (value)
        {
            case bool flag: Put(name, flag); break;
            case int count: Put(name, count); break;
            case long number: Put(name, number); break;
            case TimeSpan span: Put(name, span); break;
            case Ratio chance: Put(name, chance); break;
            case IReadOnlyList<TimeSpan> spans: PutList(name, spans.Select(Milliseconds)); break;
            case IReadOnlyList<Ratio> chances: PutList(name, chances.Select(Share)); break;
            default: Put(name, ScenarioJsonScalar.Word($"{value}")); break;
        }
    }

    /// <summary>Writes a list on one line.</summary>
    /// <param name="name">The name of the list.</param>
    /// <param name="items">The items as JSON.</param>
    public void PutList(string name, IEnumerable<string> items)
    {
        json.WritePropertyName(name);
        json.WriteRawValue($"[{string.Join(", ", items)}]", skipInputValidation: true);
    }

    /// <summary>Writes a field with an object.</summary>
    /// <param name="name">The name of the object.</param>
    /// <param name="fill">Writes the members of the object.</param>
    public void PutObject(string name, Action<ScenarioJsonFields> fill)
    {
        json.WriteStartObject(name);
        fill(this);
        json.WriteEndObject();
    }
}
