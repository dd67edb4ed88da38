using System.Globalization;
using GossipLab.Core.Experiments.Configuration.Programs;
using GossipLab.Core.Experiments.Configuration.Syntax;
using GossipLab.Core.Experiments.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Core.Experiments.Configuration;

/// <summary>Writes new settings into a valid configuration and leaves everything else unchanged.</summary>
internal static class ConfigurationWriter
{
    /// <summary>Returns the whole text with other settings.</summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings. Settings that the program does not have are skipped.</param>
    public static string Write(SettingReading reading, MembershipOptions options) =>
        reading.Found.Text.With(reading.Found.Program == GossipProgram.Serf
            ? ProfileEdits(reading, options) : SettingEdits(reading, options));

    private static List<TextEdit> SettingEdits(SettingReading reading, MembershipOptions options)
    {
        var keys = reading.Format.Keys;
        var edits = new List<TextEdit>();
        if (keys.All(key => !key.Setting.Differs(reading.Options, options)))
        {
            return edits;
        }

        var missing = new List<(string Name, string Value)>();
        foreach (var key in keys)
        {
            if (reading.Find(key) is { } found)
            {
                if (!found.Value.Equals(key.Setting.Get(options)))
                {
                    var original = reading.Found.Text.Text.AsSpan(found.Entry.Start, found.Entry.Length);
                    edits.Add(new TextEdit(found.Entry.Start, found.Entry.Length, Literal(key, options, original)));
                }
            }
            else if (key.Setting.Differs(reading.Options, options))
            {
                missing.Add((key.Name, Literal(key, options, Usual(key, reading))));
            }
        }

        return missing.Count == 0 ? edits
            : [.. edits, reading.Syntax == ConfigurationSyntax.Flags
                ? FlagInsertion.Of(reading, missing) : BlockInsertion.Of(reading, missing)];
    }

    // An agent of Serf can only name one of three profiles.
    private static List<TextEdit> ProfileEdits(SettingReading reading, MembershipOptions options)
    {
        var name = SerfReader.NameOf(options);
        if (name == SerfReader.NameOf(reading.Options))
        {
            return [];
        }

        var isFlag = reading.Syntax == ConfigurationSyntax.Flags;
        var value = isFlag ? name : $"\"{name}\"";
        return reading.Profile is { } entry ? [new TextEdit(entry.Start, entry.Length, value)]
            : [isFlag ? FlagInsertion.Of(reading, [("profile", value)])
                : BlockInsertion.Into(reading, reading.Root, [("profile", value)])];
    }

    // A value keeps its form: in quotes, bare or as a number of nanoseconds.
    private static string Literal(GossipKey key, MembershipOptions options, ReadOnlySpan<char> original)
    {
        var text = key.ValueIn(options);
        return key.Setting.Get(options) is not TimeSpan span ? text
            : original[0] is '"' or '\'' ? $"{original[0]}{text}{original[0]}"
            : char.IsAsciiDigit(original[^1]) && original is not "0"
                ? (span.Ticks * 100).ToString(CultureInfo.InvariantCulture)
            : text;
    }

    // Go writes durations as nanoseconds, and its JSON reader accepts nothing else.
    private static string Usual(GossipKey key, SettingReading reading) =>
        !key.IsDuration || reading.Found.Program == GossipProgram.Memberlist ? "1"
            : reading.Syntax == ConfigurationSyntax.Yaml || reading.Found.Program == GossipProgram.Loki
                || reading.Found.Program == GossipProgram.Alertmanager ? "1s" : "\"1s\"";
}

/// <summary>Adds flags to a command line in the form of the flags that it has.</summary>
internal static class FlagInsertion
{
    /// <summary>Returns the edit that adds flags.</summary>
    /// <param name="reading">The command line.</param>
    /// <param name="missing">Names and values of the new flags.</param>
    public static TextEdit Of(SettingReading reading, IReadOnlyList<(string Name, string Value)> missing)
    {
        var text = reading.Found.Text.Text;
        if (reading.Found.Program == GossipProgram.Consul)
        {
            // Consul has no flags for gossip, but one for a piece of configuration.
            var settings = string.Join(", ", missing.Select(one => $"{one.Name} = {one.Value}"));
            return new TextEdit(
                AgentCommandLine.EndOfAgent(text), 0, $" -hcl='{reading.SectionName} {{ {settings} }}'");
        }

        var prefix = missing[0].Name.Split('.')[0];
        var model = reading.Root.Entries.FirstOrDefault(flag => flag.Key.Split('.')[0] == prefix);
        if (model is null)
        {
            return new TextEdit(AgentCommandLine.EndOfAgent(text), 0,
                string.Concat(missing.Select(one => $" -{one.Name}={one.Value}")));
        }

        var dashes = text[model.KeyAt..text.IndexOf(model.Key, model.KeyAt, StringComparison.Ordinal)];
        var flags = missing.Select(one => $"{dashes}{one.Name}={one.Value}");
        var line = model.KeyAt == 0 ? 0 : text.LastIndexOf('\n', model.KeyAt - 1) + 1;
        var end = text.IndexOf('\n', model.End);
        var (before, after) = (text[line..model.KeyAt], text[model.End..(end < 0 ? text.Length : end)]);
        var isAlone = end >= 0 && before.AsSpan().Trim(" \t-\"'").Length == 0
            && after.AsSpan().Trim(" \t\r\\,\"'").Length == 0;
        return isAlone
            ? new TextEdit(line, 0, string.Concat(flags.Select(flag => $"{before}{flag}{after}\n")))
            : new TextEdit(model.KeyAt, 0, string.Concat(flags.Select(
                flag => before.EndsWith('"') ? $"{flag}\", \"" : before.EndsWith('\'') ? $"{flag}', '" : $"{flag} ")));
    }
}
