using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Serf;

/// <summary>
/// Reads the configuration file of a Serf agent and refuses what the agent refuses. Its only choice of timings is the
/// profile.
/// </summary>
internal static class SerfReader
{
    private const int MaxUserEventBytes = 9 * 1024;

    private static readonly string[] LogLevels = ["TRACE", "DEBUG", "INFO", "WARN", "ERR"];
    private static readonly string[] Events =
        ["", "*", "member-join", "member-leave", "member-failed", "member-update", "member-reap", "user", "query"];

    /// <summary>The profiles that a Serf agent can choose, with their names.</summary>
    public static IReadOnlyList<(string Name, MembershipOptions Options)> Profiles { get; } =
        [("lan", MembershipOptions.Lan), ("wan", MembershipOptions.Wan), ("local", MembershipOptions.Local)];

    /// <summary>Reads the profile and checks every key as the agent does.</summary>
    /// <param name="reading">Receives the settings and notes.</param>
    public static void Read(SettingReading reading)
    {
        if (reading.Syntax != ConfigurationSyntax.Json)
        {
            reading.AddNote(ConfigurationNoteKind.Error, "Serf accepts only JSON");
        }

        var set = reading.Root.Entries.Where(HasValue).Select(entry => entry.Key)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var entry in reading.Root.Entries)
        {
            if (FindError(reading.Root, entry, set) is { } error)
            {
                reading.AddNote(entry, ConfigurationNoteKind.Error, error);
            }
            else
            {
                Take(reading, entry);
            }
        }
    }

    /// <summary>Uses a profile by its name.</summary>
    /// <param name="reading">Receives the settings and notes.</param>
    /// <param name="entry">The entry with the name of the profile.</param>
    public static void TakeProfile(SettingReading reading, ConfigurationEntry entry)
    {
        var (name, options) = Profiles.FirstOrDefault(profile => profile.Name == entry.Value);
        if (name is null)
        {
            reading.AddNote(entry, ConfigurationNoteKind.Error, $"\"{entry.Value}\" is invalid; use lan, wan or local");
            return;
        }

        reading.UseProfile(entry, Use(options, reading.Options));
        reading.AddNote(entry, ConfigurationNoteKind.Applied, $"{name} (the profile of memberlist)");
    }

    /// <summary>Returns the name of the profile with the timings of the options.</summary>
    public static string NameOf(MembershipOptions options) => Profiles.First(profile =>
        profile.Options.ProbeTimeout == options.ProbeTimeout).Name;

    /// <summary>Returns a profile with the settings of Serf that no profile changes.</summary>
    public static MembershipOptions Use(MembershipOptions profile, MembershipOptions options) => profile with
    {
        ReconnectInterval = options.ReconnectInterval,
        ReconnectTimeout = options.ReconnectTimeout,
    };

    private static void Take(SettingReading reading, ConfigurationEntry entry)
    {
        var key = entry.Key.ToLowerInvariant();
        if (key == "profile" && entry.Value.Length > 0 && entry.Kind == ConfigurationKind.Text)
        {
            TakeProfile(reading, entry);
        }
        else if (SerfKeys.FindFirstRelease(key) is { } release)
        {
            reading.AddNote(entry, ConfigurationNoteKind.Warning,
                $"exists since Serf {release}; an older agent does not start with it");
        }
        else if (key.StartsWith("reconnect_", StringComparison.Ordinal)
            && GoDuration.TryParse(entry.Value, out var span) && span > TimeSpan.Zero)
        {
            reading.Apply(MembershipSettings.All.First(setting => setting.ConfigurationKey == key), span, entry);
        }
        else
        {
            reading.AddNote(entry, ConfigurationNoteKind.Ignored, key is "encrypt_key" or "keyring_file"
                ? "adds 29 bytes to each packet, which the measured traffic does not include"
                : "is not a timing of probes or gossip; it stays unchanged");
        }
    }

    private static string? FindError(ConfigurationEntry root, ConfigurationEntry entry, HashSet<string> set)
    {
        if (!SerfKeys.IsKnown(entry.Key))
        {
            if (entry.Key == "profile_path")
            {
                return "exists in no release of Serf; an agent does not start with it";
            }

            return SerfKeys.FindSimilar(entry.Key) is { } similar
                ? $"is not a known key, and a Serf agent does not start with it; did you mean {similar}?"
                : "is not a known key; a Serf agent does not start with it";
        }

        if (root.HasInTwoCases(entry.Key))
        {
            return "appears twice, in upper and lower case; a Serf agent does not start with both";
        }

        return SerfKeys.FindTypeError(entry) ?? FindValueError(entry, set);
    }

    private static string? FindValueError(ConfigurationEntry entry, HashSet<string> set)
    {
        var value = entry.Value;
        var number = entry.Kind == ConfigurationKind.Number && decimal.TryParse(value, out var parsed) ? parsed : 0;
        return entry.Key.ToLowerInvariant() switch
        {
            "log_level" when value.Length > 0 && !LogLevels.Contains(value.ToUpperInvariant()) =>
                $"must be one of {string.Join(", ", LogLevels)}",
            "protocol" when number >= 1 && number is < 2 or >= 6 => "must be 2 to 5",
            "user_event_size_limit" when number > MaxUserEventBytes => $"must be at most {MaxUserEventBytes}",
            "tags_file" when value.Length > 0 && (set.Contains("tags") || set.Contains("role")) =>
                "cannot be used together with tags or role: a Serf agent does not start with both",
            "keyring_file" when value.Length > 0 && set.Contains("encrypt_key") =>
                "cannot be used together with encrypt_key: a Serf agent does not start with both",
            "encrypt_key" when value.Length > 0 && !IsKey(value) => "must be 16, 24 or 32 bytes in Base64",
            "event_handlers" when entry.Entries.FirstOrDefault(item => !IsHandler(item.Value)) is { } wrong =>
                $"contains \"{wrong.Value}\", whose event does not exist",
            "mdns" when entry.Entries.Any(inner => inner is { Key: "interface", Value.Length: > 0 })
                && !set.Contains("discover") => "with an interface needs the key discover",
            _ => null,
        };
    }

    private static bool HasValue(ConfigurationEntry entry) =>
        (entry.Value.Length > 0 || entry.Entries.Count > 0) && !entry.IsNull;

    private static bool IsKey(string text)
    {
        Span<byte> bytes = stackalloc byte[64];
        return text.Length <= 64 && Convert.TryFromBase64String(text, bytes, out var count) && count is 16 or 24 or 32;
    }

    // A handler is a script, or events before an equals sign: "member-join,user:deploy=script.sh".
    private static bool IsHandler(string text)
    {
        var equals = text.IndexOf('=', StringComparison.Ordinal);
        return equals < 0 || text[..equals].Split(',').All(
            one => Events.Contains(one.Split(':') is ["user" or "query", ..] parts ? parts[0] : one));
    }
}
