using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Programs.Serf;

/// <summary>Type of a value in a Serf configuration. Serf converts no value from one type to another.</summary>
internal enum SerfType : byte
{
    /// <summary>A string in quotes.</summary>
    Text,

    /// <summary>A string that Go can parse as a duration; empty for the default.</summary>
    Duration,

    /// <summary>A number without quotes.</summary>
    Number,

    /// <summary>The word <c>true</c> or <c>false</c>.</summary>
    Switch,

    /// <summary>A list of strings.</summary>
    Texts,

    /// <summary>An object whose values are strings.</summary>
    TextMap,

    /// <summary>An object with the settings of mDNS.</summary>
    Discovery,
}

/// <summary>
/// The keys of a Serf agent's configuration file (cmd/serf/command/agent/config.go) with the types of their values.
/// </summary>
internal static class SerfKeys
{
    private static readonly Dictionary<string, SerfType> Types = new(StringComparer.OrdinalIgnoreCase)
    {
        ["node_name"] = SerfType.Text, ["role"] = SerfType.Text, ["tags_file"] = SerfType.Text,
        ["bind"] = SerfType.Text, ["advertise"] = SerfType.Text, ["encrypt_key"] = SerfType.Text,
        ["keyring_file"] = SerfType.Text, ["log_level"] = SerfType.Text, ["rpc_addr"] = SerfType.Text,
        ["rpc_auth"] = SerfType.Text, ["profile"] = SerfType.Text, ["snapshot_path"] = SerfType.Text,
        ["discover"] = SerfType.Text, ["interface"] = SerfType.Text, ["syslog_facility"] = SerfType.Text,
        ["statsite_addr"] = SerfType.Text, ["statsd_addr"] = SerfType.Text,
        ["reconnect_interval"] = SerfType.Duration, ["reconnect_timeout"] = SerfType.Duration,
        ["tombstone_timeout"] = SerfType.Duration, ["retry_interval"] = SerfType.Duration,
        ["broadcast_timeout"] = SerfType.Duration,
        ["protocol"] = SerfType.Number, ["query_response_size_limit"] = SerfType.Number,
        ["query_size_limit"] = SerfType.Number, ["user_event_size_limit"] = SerfType.Number,
        ["retry_max_attempts"] = SerfType.Number,
        ["disable_coordinates"] = SerfType.Switch, ["replay_on_join"] = SerfType.Switch,
        ["leave_on_terminate"] = SerfType.Switch, ["skip_leave_on_interrupt"] = SerfType.Switch,
        ["disable_name_resolution"] = SerfType.Switch, ["enable_syslog"] = SerfType.Switch,
        ["rejoin_after_leave"] = SerfType.Switch, ["enable_compression"] = SerfType.Switch,
        ["validate_node_names"] = SerfType.Switch,
        ["start_join"] = SerfType.Texts, ["event_handlers"] = SerfType.Texts, ["retry_join"] = SerfType.Texts,
        ["tags"] = SerfType.TextMap, ["mdns"] = SerfType.Discovery,
    };

    /// <summary>Returns whether the agent knows a key. Upper and lower case are the same.</summary>
    public static bool IsKnown(string key) => Types.ContainsKey(key);

    /// <summary>Returns the first release with a key; null if every release in use has it.</summary>
    public static string? FindFirstRelease(string key) => key.ToLowerInvariant() switch
    {
        "validate_node_names" => "0.9.5",
        "mdns" => "0.10.2",
        _ => null,
    };

    /// <summary>Returns the known key that is most similar to an unknown one; null if none is similar.</summary>
    public static string? FindSimilar(string key)
    {
        var nearest = Types.Keys.MinBy(known => MemberlistKeys.Distance(known, key.ToLowerInvariant()))!; // Not empty.
        return MemberlistKeys.Distance(nearest, key.ToLowerInvariant()) <= 2 ? nearest : null;
    }

    /// <summary>Returns the error of a value with a wrong type; null if the type is right.</summary>
    public static string? FindTypeError(ConfigurationEntry entry)
    {
        if (entry.IsNull)
        {
            return null; // Leaves the default.
        }

        return Types[entry.Key] switch
        {
            SerfType.Text when !IsText(entry) => "must be a string in quotes",
            SerfType.Duration when !IsText(entry) || !IsDuration(entry.Value) =>
                "must be a duration in quotes, for example \"30s\" or \"1h30m\"",
            SerfType.Number when entry.Kind != ConfigurationKind.Number => "must be a number without quotes",
            SerfType.Switch when entry.Kind != ConfigurationKind.Word => "must be true or false, without quotes",
            SerfType.Texts when entry.Kind != ConfigurationKind.List || !entry.Entries.All(IsText) =>
                "must be a list of strings",
            SerfType.TextMap when entry.Kind != ConfigurationKind.Block || !entry.Entries.All(IsText) =>
                "must be an object whose values are strings",
            SerfType.Discovery when entry.Kind != ConfigurationKind.Block => "must be an object",
            _ => null,
        };
    }

    private static bool IsText(ConfigurationEntry entry) =>
        entry is { Kind: ConfigurationKind.Text } or { Kind: ConfigurationKind.Word, Value: "null" };

    private static bool IsDuration(string text) => text.Length == 0 || GoDuration.TryParse(text, out _);
}
