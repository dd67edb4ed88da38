using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>Reads a configuration with the rules of its program.</summary>
internal static class ProgramReader
{
    /// <summary>Reads the settings of a configuration and checks them.</summary>
    /// <param name="found">The configuration.</param>
    /// <param name="pool">The gossip pool, if the program has two.</param>
    public static SettingReading Read(FoundConfiguration found, GossipPool pool)
    {
        var reading = new SettingReading(found, pool);
        reading.Rules.Read(reading);
        CheckEnd(reading);
        reading.LimitProbeTimeout();
        CheckDisabledMechanisms(reading);
        return reading;
    }

    /// <summary>Reads the flags of the program, or its block with gossip settings.</summary>
    /// <param name="reading">Receives the settings and notes.</param>
    public static void ReadFlagsOrBlock(SettingReading reading)
    {
        if (reading.Syntax != ConfigurationSyntax.Flags)
        {
            ReadBlock(reading);
            return;
        }

        foreach (var flag in reading.Root.Entries)
        {
            if (reading.Format.Find(flag.Key) is { } key)
            {
                reading.Take(key, flag);
            }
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

    private static void CheckEnd(SettingReading reading)
    {
        var text = reading.Found.Text.Text;
        var end = reading.Syntax == ConfigurationSyntax.Json ? reading.Root.End : text.Length;
        var rest = text.AsSpan(end).IndexOfAnyExcept(" \t\r\n");
        if (rest >= 0)
        {
            reading.AddNote(new ConfigurationEntry("", end + rest), reading.Rules.StopsAfterObject
                ? ConfigurationNoteKind.Warning : ConfigurationNoteKind.Error,
                "unexpected text after the closing brace");
        }
    }
}
