using System.Text.Json;

namespace GossipLab.Analysis.Sweeps;

/// <summary>
/// Reads the fields of a JSON object in a sweep file. Every error names the field and the allowed values.
/// </summary>
internal sealed class SweepJsonFields
{
    private readonly JsonElement _object;
    private readonly string _path;

    public SweepJsonFields(JsonElement element, string path)
    {
        _object = element;
        _path = path;
        if (element.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException($"{path}: must be an object");
        }
    }

    public string Text => _object.GetRawText();

    public void Allow(params ReadOnlySpan<string> names)
    {
        foreach (var field in _object.EnumerateObject())
        {
            if (!names.Contains(field.Name))
            {
                throw new FormatException($"{_path}.{field.Name}: unknown field");
            }
        }
    }

    public SweepJsonFields? Part(string name) =>
        _object.TryGetProperty(name, out var part) ? new SweepJsonFields(part, $"{_path}.{name}") : null;

    public long Whole(string name, long defaultValue, long min, long max)
    {
        if (!_object.TryGetProperty(name, out var field))
        {
            return defaultValue;
        }

        return field.ValueKind == JsonValueKind.Number && field.TryGetInt64(out var value)
            && value >= min && value <= max
            ? value : throw new FormatException($"{_path}.{name}: must be a whole number within {min} to {max}");
    }

    public double? Number(string name)
    {
        if (!_object.TryGetProperty(name, out var field))
        {
            return null;
        }

        return field.ValueKind == JsonValueKind.Number && field.TryGetDouble(out var value) && value >= 0
            && double.IsFinite(value) ? value : throw new FormatException($"{_path}.{name}: must be 0 or more");
    }

    public int[] Wholes(string name) => [.. List(name, "whole numbers").Select((item, index) =>
        item.ValueKind == JsonValueKind.Number && item.TryGetInt32(out var value)
            ? value : throw new FormatException($"{_path}.{name}[{index}]: must be a whole number"))];

    /// <summary>Returns the indexes of the words of a list, in ascending order.</summary>
    public int[] Words(string name, string[] known) => [.. List(name, "words").Select((item, index) =>
        item.ValueKind == JsonValueKind.String && Array.IndexOf(known, item.GetString()) is >= 0 and var place
            ? place : throw new FormatException(
                $"{_path}.{name}[{index}]: must be one of {string.Join(", ", known)}")).Order()];

    private JsonElement.ArrayEnumerator List(string name, string items) =>
        _object.TryGetProperty(name, out var field) && field.ValueKind == JsonValueKind.Array
            && field.GetArrayLength() <= SweepAxis.MaxValues
            ? field.EnumerateArray()
            : throw new FormatException($"{_path}.{name}: must be a list of 1 to {SweepAxis.MaxValues} {items}");

    public T Choice<T>(string name, IReadOnlyList<T> values, object? usual)
        where T : notnull
    {
        if (!_object.TryGetProperty(name, out var field))
        {
            return (T)(usual ?? throw new FormatException($"{_path}.{name}: is missing"));
        }

        var wanted = field.ValueKind == JsonValueKind.String ? field.GetString() : null;
        foreach (var value in values)
        {
            if (SweepJson.NameOf(value) == wanted)
            {
                return value;
            }
        }

        var known = string.Join(", ", values.Select(value => SweepJson.NameOf(value)));
        throw new FormatException($"{_path}.{name}: must be one of {known}");
    }
}
