using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Programs.Nomad;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>Reads the configuration of a Consul agent.</summary>
internal static class ConsulReader
{
    /// <summary>Reads the gossip block of the selected pool, checks that of the other, and explains the other
    /// keys.</summary>
    /// <param name="reading">Receives the settings and notes.</param>
    public static void Read(SettingReading reading)
    {
        if (reading.Found.Text.IsJsonOnly && reading.Syntax != ConfigurationSyntax.Json)
        {
            reading.AddNote(ConfigurationNoteKind.Error,
                "CONSUL_LOCAL_CONFIG must be JSON: the image of Consul saves it as local.json");
        }

        foreach (var entry in reading.Root.Entries)
        {
            ReadEntry(reading, entry, entry.Key.ToLowerInvariant());
        }

        if (reading.Section is null)
        {
            var other = reading.Root.Entries.FirstOrDefault(one => !one.IsNull && IsPool(one.Key.ToLowerInvariant()));
            reading.AddNote(ConfigurationNoteKind.Warning,
                $"{reading.SectionName} is missing: the defaults of Consul are used"
                + (other is null ? "" : $". Choose the other pool to tune {other.Key}"));
        }
    }

    /// <summary>Returns a warning if the WAN pool is judged, and each member is seen to stay out of it.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static IEnumerable<ConfigurationNote> FindMissingPool(List<SettingReading> members)
    {
        if (members[0].Pool == GossipPool.Wan && members.TrueForAll(StaysOut))
        {
            yield return new(members[0].Found.Line, 1, ConfigurationNoteKind.Warning, "", "this agent is in no WAN "
                + "pool: it is a client, or its port serf_wan is -1. Give the file of a server that has the pool");
        }

        static bool StaysOut(SettingReading member) => member.Root.ValueOf("server") == "false"
            || member.Root.Named("ports").Any(ports => ports.ValueOf("serf_wan") == "-1");
    }

    /// <summary>Returns a warning if a file without gossip settings was only guessed to be one of Consul.</summary>
    /// <remarks>Nomad, Vault and Consul Template share keys with it. Nomad refuses a gossip block.</remarks>
    /// <param name="members">The configurations that are judged.</param>
    public static IEnumerable<ConfigurationNote> FindOtherOwner(List<FoundConfiguration> members)
    {
        var consul = ConsulFormat.Instance;
        if (members is not [{ Text.IsWhole: true, Choice.Format: null } file] || consul.HasSettings(file)
            || file.Syntax is not (ConfigurationSyntax.Json or ConfigurationSyntax.Hcl))
        {
            yield break;
        }

        var known = consul.CountKeys(file.Root);
        var isShared = NomadFormat.Instance.CountKeys(file.Root) >= known && !consul.IsNamedIn(file.Text.Text);
        var hasOtherKey = known < file.Root.Entries.Count;
        if (isShared || hasOtherKey)
        {
            var reason = hasOtherKey ? "Consul does not have all of these keys" : "Nomad has these keys too";
            yield return new(file.Line, 1, ConfigurationNoteKind.Warning, "",
                $"{reason}, so the file may be that of another program. Name the program");
        }
    }

    private static void ReadEntry(SettingReading reading, ConfigurationEntry entry, string key)
    {
        var isWhole = reading.Syntax is ConfigurationSyntax.Json or ConfigurationSyntax.Hcl;
        if (entry.IsNull && ConsulFormat.Instance.KnowsKey(key))
        {
            reading.AddNote(entry, ConfigurationNoteKind.Ignored, "is null, so the default is used");
        }
        else if (IsPool(key))
        {
            ReadPool(reading, entry, key == reading.SectionName);
        }
        else if (key is "reconnect_timeout" or "reconnect_timeout_wan")
        {
            ReadReconnectTimeout(reading, entry, key == "reconnect_timeout" == (reading.Pool == GossipPool.Lan));
        }
        else if (isWhole && key == "server" && entry.Kind == ConfigurationKind.Block)
        {
            reading.AddNote(entry, ConfigurationNoteKind.Error,
                "must be true or false for Consul. Nomad has such a block, but no gossip settings");
        }
        else if (isWhole && FindError(key, reading.SectionName) is { } error)
        {
            reading.AddNote(entry, ConfigurationNoteKind.Error, error);
        }
        else if (isWhole && !ConsulFormat.Instance.KnowsKey(key))
        {
            reading.AddNote(entry, ConfigurationNoteKind.Warning,
                "is not a known key; Consul does not start with a key that it does not know");
        }
        else
        {
            reading.AddNote(entry, ConfigurationNoteKind.Ignored, WhyIgnored(key));
        }
    }

    /// <summary>
    /// Returns the error message for a gossip setting in the wrong place or a misspelled section name; null if the key
    /// is neither.
    /// </summary>
    /// <param name="key">A key outside of the gossip sections.</param>
    /// <param name="section">Name of the section of the selected pool.</param>
    public static string? FindError(string key, string section)
    {
        if (MembershipSettings.All.FirstOrDefault(
            setting => setting.Memberlist is not null && setting.ConfigurationKey == key) is { } known)
        {
            return known.IsInConsul ? $"is outside of {section}: move it into that block"
                : "is not a setting of Consul; only memberlist has it";
        }

        var isAlmost = !IsPool(key) && MemberlistKeys.Distance(section, key.ToLowerInvariant()) <= 2;
        return isAlmost ? $"is not a known key; did you mean {section}?" : null;
    }

    private static bool IsPool(string key) => key is "gossip_lan" or "gossip_wan";

    private static void ReadPool(SettingReading reading, ConfigurationEntry entry, bool isTuned)
    {
        if (FindBlockError(reading, entry) is { } error)
        {
            reading.AddNote(entry, ConfigurationNoteKind.Error, error);
        }
        else if (reading.Syntax == ConfigurationSyntax.Json && reading.Root.Named(entry.Key).Last() != entry)
        {
            reading.AddNote(entry, ConfigurationNoteKind.Warning,
                "appears again below; an agent reads only the last one");
        }
        else if (isTuned)
        {
            reading.ReadSection(entry);
        }
        else
        {
            reading.AddNote(entry, ConfigurationNoteKind.Ignored, "belongs to the other pool; "
                + $"the {(reading.Pool == GossipPool.Lan ? "LAN" : "WAN")} pool is tuned");
            reading.CheckSection(entry);
        }
    }

    // An agent that reads two blocks, or a list of two, ends with a panic (lib.patchValue).
    private static string? FindBlockError(SettingReading reading, ConfigurationEntry entry)
    {
        if (entry.Kind is not (ConfigurationKind.Block or ConfigurationKind.List))
        {
            return "must be a block in braces";
        }

        if (reading.Root.HasInTwoCases(entry.Key))
        {
            return "appears twice, in upper and lower case; a Consul agent does not start with both";
        }

        var isRepeated = entry is { Kind: ConfigurationKind.List, Entries.Count: > 1 }
            || (reading.Syntax == ConfigurationSyntax.Hcl && reading.Root.Named(entry.Key).Count() > 1);
        return isRepeated ? "appears twice; a Consul agent does not start with two of these blocks" : null;
    }

    private static void ReadReconnectTimeout(SettingReading reading, ConfigurationEntry entry, bool isTuned)
    {
        if (entry.Kind == ConfigurationKind.Number || !GoDuration.TryParse(entry.Value, out var span))
        {
            reading.AddNote(entry, ConfigurationNoteKind.Error, "must be a duration in quotes, for example \"72h\"");
        }
        else if (isTuned)
        {
            reading.Apply(MembershipSettings.All.First(
                setting => setting.Name == nameof(MembershipOptions.ReconnectTimeout)), span, entry);
        }
        else
        {
            reading.AddNote(entry, ConfigurationNoteKind.Ignored, "belongs to the other pool");
        }
    }

    private static string WhyIgnored(string key) => key switch
    {
        "performance" => "contains timings of Raft between servers, such as raft_multiplier, not of gossip",
        "encrypt" => "adds 29 bytes to each packet, which the measured traffic does not include",
        "ports" or "bind_addr" or "advertise_addr" or "client_addr" or "serf_lan" or "serf_wan" =>
            "configures addresses, not timing",
        "limits" => "limits client requests, not gossip",
        _ => "is not a gossip setting; it stays unchanged",
    };
}
