using System.Globalization;
using System.Text;
using System.Text.Json;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// Converts the scenario of a lesson to a scenario file. A lesson contains the same settings without the common header,
/// and each step can change parts of them.
/// </summary>
internal static class ScenarioPatch
{
    /// <summary>Merges one part into another, key by key. Lists and texts are replaced as a whole.</summary>
    public static YamlPart Merge(YamlPart under, YamlPart over)
    {
        if (under.Map is null || over.Map is null)
        {
            return over;
        }

        var members = under.Map.ToList();
        foreach (var (key, value) in over.Map)
        {
            var place = members.FindIndex(member => member.Key == key);
            if (place < 0)
            {
                members.Add((key, value));
            }
            else
            {
                members[place] = (key, Merge(members[place].Value, value));
            }
        }

        return new YamlPart(over.Line) { Map = members };
    }

    /// <summary>Returns the scenario as the text of a scenario file.</summary>
    public static string ToJson(YamlPart scenario)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteNumber("gossiplab", GossipLab.Simulation.Scenarios.ScenarioJson.FileVersion);
            json.WriteString("engine", GossipLab.Simulation.Scenarios.Scenario.EngineVersion);
            foreach (var (key, value) in scenario.Map ?? [])
            {
                json.WritePropertyName(key);
                Write(json, value);
            }

            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.ToArray());
    }

    /// <summary>Returns a part of a scenario as JSON, without the header of the file.</summary>
    public static string ToBareJson(YamlPart part)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer))
        {
            Write(json, part);
        }

        return Encoding.UTF8.GetString(buffer.ToArray());
    }

    /// <summary>
    /// Returns the line of a path such as <c>$.dissemination.fanOut</c> or <c>$.commands[2].node</c>.
    /// </summary>
    public static int? LineOf(YamlPart scenario, string path)
    {
        var part = scenario;
        var line = (int?)null;
        foreach (var step in path.Split('.', '[').Skip(1))
        {
            var next = int.TryParse(step.TrimEnd(']'), NumberStyles.None, CultureInfo.InvariantCulture, out var index)
                ? part.List?.ElementAtOrDefault(index) : part[step];
            if (next is null)
            {
                break;
            }

            part = next;
            line = next.Line;
        }

        return line;
    }

    private static void Write(Utf8JsonWriter json, YamlPart part)
    {
        if (part.Map is { } members)
        {
            json.WriteStartObject();
            foreach (var (key, value) in members)
            {
                json.WritePropertyName(key);
                Write(json, value);
            }

            json.WriteEndObject();
        }
        else if (part.List is { } items)
        {
            json.WriteStartArray();
            items.ForEach(item => Write(json, item));
            json.WriteEndArray();
        }
        else
        {
            WriteText(json, part);
        }
    }

    private static void WriteText(Utf8JsonWriter json, YamlPart part)
    {
        var text = part.Text ?? "";
        if (!part.IsQuoted && text is "true" or "false")
        {
            json.WriteBooleanValue(text == "true");
        }
        else if (!part.IsQuoted
            && decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            json.WriteNumberValue(number);
        }
        else
        {
            json.WriteStringValue(text);
        }
    }
}
