using System.Text.Json;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Reads a line that ends with an object in JSON.</summary>
internal static class JsonLine
{
    /// <summary>Returns the line with a text in place of its object; null if that is broken or lacks a field.</summary>
    /// <param name="line">The line. What a collector has written before the object stays.</param>
    /// <param name="write">Returns the text for the object.</param>
    public static string? Replace(ReadOnlySpan<char> line, Func<JsonElement, string> write)
    {
        var start = line.IndexOf("{\"");
        if (start < 0)
        {
            return null;
        }

        try
        {
            using var document = JsonDocument.Parse(line[start..].ToString());
            return string.Concat(line[..start], write(document.RootElement).ReplaceLineEndings(" "));
        }
        catch (Exception broken) when (broken is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return null;
        }
    }
}
