using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Configuration.Programs;

/// <summary>Reads a configuration with the rules of its program.</summary>
internal static class ProgramReader
{
    /// <summary>Reads the settings of a configuration and checks them.</summary>
    /// <param name="found">The configuration.</param>
    /// <param name="pool">The gossip pool of Consul; ignored for other programs.</param>
    public static SettingReading Read(FoundConfiguration found, GossipPool pool)
    {
        var reading = new SettingReading(found, pool);
        if (found.Program == GossipProgram.Consul && AgentCommandLine.IsDevelopment(found.Text.Whole))
        {
            reading.Imply(InDevelopment);
        }

        switch (found.Program)
        {
            case GossipProgram.Nomad:
                reading.AddNote(ConfigurationNoteKind.Warning,
                    "Nomad's servers gossip with memberlist's WAN profile, and no setting changes it: its settings can "
                    + "be measured, but not tuned");
                AddUnknownKeys(reading);
                break;
            case GossipProgram.Consul or GossipProgram.Serf or GossipProgram.Alertmanager or GossipProgram.Loki
                or GossipProgram.Tempo when found.Syntax == ConfigurationSyntax.Flags:
                FlagSettings.Read(reading);
                break;
            case GossipProgram.Consul: ConsulReader.Read(reading); break;
            case GossipProgram.Serf: SerfReader.Read(reading); break;
            case GossipProgram.Memberlist: ReadFields(reading); break;
            default: ReadBlock(reading); break;
        }

        CheckEnd(reading);
        reading.LimitProbeTimeout();
        CheckDisabledMechanisms(reading);
        return reading;
    }

    private static void CheckDisabledMechanisms(SettingReading reading)
    {
        var options = reading.Options;
        if (options.GossipInterval == TimeSpan.Zero || options.GossipNodes == 0)
        {
            reading.AddNote(ConfigurationNoteKind.Warning,
                "Gossip is turned off: updates spread only with probes and with full exchanges of the state");
        }

        if (SuspicionTimeout.For(options, int.MaxValue).Wanted < 1
            && reading.FindEntry(nameof(options.SuspicionMultiplier)) is { } low)
        {
            reading.AddNote(low, ConfigurationNoteKind.Warning,
                "at 2 or less, a suspicion does not wait for confirmations and always has its minimum duration");
        }
    }

    private static void AddUnknownKeys(SettingReading reading)
    {
        foreach (var entry in reading.Root.Entries.Where(entry => !ProgramKeys.IsNomads(entry.Key)))
        {
            reading.AddNote(entry, ConfigurationNoteKind.Warning,
                "is not a known key; Nomad does not start with a key that it does not know");
        }

        foreach (var again in reading.Root.Entries.Where(entry => entry.Kind != ConfigurationKind.Block)
            .GroupBy(entry => entry.Key).SelectMany(same => same.Skip(1)))
        {
            reading.AddNote(again, ConfigurationNoteKind.Warning, "appears twice; Nomad does not start with both");
        }
    }

    // Serf stops reading after the first object.
    private static void CheckEnd(SettingReading reading)
    {
        var text = reading.Found.Text.Text;
        var end = reading.Syntax == ConfigurationSyntax.Json ? reading.Root.End : text.Length;
        var rest = text.AsSpan(end).IndexOfAnyExcept(" \t\r\n");
        if (rest >= 0)
        {
            reading.AddNote(new ConfigurationEntry("", end + rest), reading.Found.Program == GossipProgram.Serf
                ? ConfigurationNoteKind.Warning : ConfigurationNoteKind.Error,
                "unexpected text after the closing brace");
        }
    }

    // Defaults of "consul agent -dev" (agent/config/default.go).
    private static MembershipOptions InDevelopment(MembershipOptions options) => options with
    {
        GossipInterval = TimeSpan.FromMilliseconds(100),
        ProbeInterval = TimeSpan.FromMilliseconds(100),
        ProbeTimeout = TimeSpan.FromMilliseconds(100),
        SuspicionMultiplier = 3,
    };

    private static void ReadFields(SettingReading reading)
    {
        reading.ReadSection(reading.Root);
        if (reading.Syntax != ConfigurationSyntax.Json)
        {
            reading.AddNote(ConfigurationNoteKind.Error, "memberlist's Config is stored as JSON only");
        }
    }

    private static void ReadBlock(SettingReading reading)
    {
        foreach (var entry in reading.Root.Entries.Where(entry => entry.Key == reading.SectionName))
        {
            reading.ReadSection(entry);
        }

        if (reading.Section is null)
        {
            reading.AddNote(ConfigurationNoteKind.Warning,
                $"{reading.SectionName} is missing: the defaults of the program are used");
        }
    }
}

/// <summary>Reads gossip settings from the flags of a command line.</summary>
internal static class FlagSettings
{
    private const int MinAlertmanagerNodes = 3;

    /// <summary>Reads the flags of the recognized program. Flags of other programs are skipped.</summary>
    /// <param name="reading">Receives the settings and notes.</param>
    public static void Read(SettingReading reading)
    {
        foreach (var flag in reading.Root.Entries)
        {
            if (reading.Format.Find(flag.Key) is { } key)
            {
                reading.Take(key, flag);
            }
            else if (reading.Found.Program == GossipProgram.Serf && flag.Key == "profile")
            {
                SerfReader.TakeProfile(reading, flag);
            }
            else if (reading.Found.Program == GossipProgram.Serf && flag.Key is "config-file" or "config-dir")
            {
                reading.AddNote(flag, ConfigurationNoteKind.Warning,
                    "can name another profile; the flag -profile overrides it");
            }
        }

        if (reading.Found.Program == GossipProgram.Alertmanager)
        {
            // Alertmanager gossips to half of the peers of its command line, and to at least 3 (cluster.Create).
            var peers = reading.Root.Entries.Count(flag => flag.Key == "cluster.peer");
            reading.Imply(options => options with { GossipNodes = Math.Clamp(peers / 2, MinAlertmanagerNodes, 16) });
        }
    }
}
