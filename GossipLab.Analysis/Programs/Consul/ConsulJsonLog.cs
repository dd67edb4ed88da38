using System.Text.Json;
using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>
/// Writes the lines that Consul and Nomad log with log_json as they would log them without. The values differ too:
/// Consul 1.7.3 writes a change of Raft's voters as a number there, and peers and addresses as objects.
/// </summary>
internal static class ConsulJsonLog
{
    /// <summary>Returns a line in text form; null if it is no such object.</summary>
    public static string? ToText(ReadOnlySpan<char> line) =>
        line is [.., '}'] && line.Contains("\"@message\"", StringComparison.Ordinal)
            ? JsonLine.Replace(line, Write) : null;

    private static string Write(JsonElement entry)
    {
        var level = $"[{entry.GetProperty("@level")}]".ToUpperInvariant();
        var module = entry.TryGetProperty("@module", out var name) ? $"{name}: " : "";
        var text = $"{entry.GetProperty("@timestamp")} {level,-7} {module}{entry.GetProperty("@message")}";
        var fields = entry.EnumerateObject().Where(one => !one.Name.StartsWith('@'))
            .OrderBy(one => one.Name == "error").Select(one => $"{one.Name}={Quote(ValueOf(one))}").ToList();
        return fields.Count == 0 ? text : $"{text}: {string.Join(' ', fields)}";
    }

    private static string ValueOf(JsonProperty field) => (field.Name, $"{field.Value}") switch
    {
        ("command", "0") => "AddVoter",
        ("command", "1") => "AddNonvoter",
        ("command", "2") => "DemoteVoter",
        ("command", "3") => "RemoveServer",
        _ when field.Value.ValueKind == JsonValueKind.Object => WriteObject(field.Value),
        (_, var text) => text,
    };

    private static string WriteObject(JsonElement value)
    {
        if (value.TryGetProperty("Suffrage", out var suffrage))
        {
            var vote = $"{suffrage}" == "0" ? "Voter" : "Nonvoter";
            return $"{{{vote} {value.GetProperty("ID")} {value.GetProperty("Address")}}}";
        }

        if (value.TryGetProperty("Datacenter", out var center) && value.TryGetProperty("Addr", out var address))
        {
            return $"{value.GetProperty("Name")} (Addr: tcp/{WriteObject(address)}) (DC: {center})";
        }

        if (value.TryGetProperty("IP", out var host) && value.TryGetProperty("Port", out var port))
        {
            return $"{host}".Contains(':', StringComparison.Ordinal) ? $"[{host}]:{port}" : $"{host}:{port}";
        }

        return $"{value}";
    }

    private static string Quote(string value) => value.Contains(' ', StringComparison.Ordinal) ? $"\"{value}\"" : value;
}
