using System.Text.Json;

namespace GossipLab.Simulation.UserNodes;

/// <summary>Reads JSON that a user node wrote. A missing or unexpected part is null, and never an exception.</summary>
internal static class JsonFields
{
    /// <summary>Returns a field of an object; an undefined element if there is none.</summary>
    public static JsonElement Field(this JsonElement json, string name)
    {
        try
        {
            return json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var field) ? field : default;
        }
        catch (InvalidOperationException)
        {
            return default; // A name has half a surrogate pair.
        }
    }

    /// <summary>Returns a number without a point or an exponent. In Maelstrom, 1.0 is another value than 1.</summary>
    public static long? AsWhole(this JsonElement json) =>
        json.ValueKind == JsonValueKind.Number && json.TryGetInt64(out var number) ? number : null;

    public static string? AsText(this JsonElement json)
    {
        try
        {
            return json.ValueKind == JsonValueKind.String ? json.GetString() : null;
        }
        catch (InvalidOperationException)
        {
            return null; // Half a surrogate pair.
        }
    }

    /// <summary>Returns the items of a list. JSON's null is an empty list, because Go writes one so.</summary>
    public static JsonElement[]? AsList(this JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Array => [.. json.EnumerateArray()],
        JsonValueKind.Null => [],
        _ => null,
    };

    /// <summary>Returns a text that is equal for equal values, whatever their spaces and order of fields.</summary>
    public static string Canonical(this JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Undefined => "nothing",
        JsonValueKind.Array => $"[{string.Join(',', json.EnumerateArray().Select(Canonical))}]",
        JsonValueKind.Object => "{" + string.Join(',', json.EnumerateObject()
            .Select(field => $"\"{field.RawName()}\":{field.Value.Canonical()}").Order(StringComparer.Ordinal)) + "}",
        JsonValueKind.String when json.AsText() is { } text => $"\"{text}\"",
        JsonValueKind.Number when json.AsWhole() is { } whole => FormattableString.Invariant($"{whole}"),
        JsonValueKind.Number when json.GetRawText().AsSpan().ContainsAny(".eE") && json.TryGetDouble(out var real) =>
            WithPoint(real),
        _ => json.GetRawText(),
    };

    /// <summary>Returns the name of a field as it was written.</summary>
    public static string RawName(this JsonProperty field) =>
        System.Text.Encoding.UTF8.GetString(System.Runtime.InteropServices.JsonMarshal.GetRawUtf8PropertyName(field));

    // 1.50 is 1.5, but 1.0 is not 1.
    private static string WithPoint(double number)
    {
        var text = FormattableString.Invariant($"{number:R}");
        return text.AsSpan().ContainsAny(".E") ? text : $"{text}.0";
    }
}
