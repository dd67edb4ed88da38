using System.Globalization;
using GossipLab.Analysis.Configuration.Programs;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Configuration;

/// <summary>Writes new settings into a valid configuration and leaves everything else unchanged.</summary>
internal static class ConfigurationWriter
{
    /// <summary>
    /// Returns the whole text with other settings; null if no result can be read back with these settings and without
    /// other differences.
    /// </summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings. Settings that the program does not have are skipped.</param>
    public static string? Write(SettingReading reading, MembershipOptions options)
    {
        var changes = Changes(reading, options);
        if (changes.Count == 0)
        {
            return reading.Found.Text.Whole;
        }

        var ways = reading.Found.Program == GossipProgram.Serf
            ? ProfileEdits(reading, options)
            : SettingEdits(reading, options);
        return ways.Select(reading.Found.Text.With).FirstOrDefault(written => IsRight(reading, options, written));
    }

    /// <summary>Returns the settings that <see cref="Write"/> changes.</summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings.</param>
    public static IReadOnlyList<SettingChange> Changes(SettingReading reading, MembershipOptions options)
    {
        if (reading.Found.Program != GossipProgram.Serf)
        {
            return
            [
                .. from key in ChangedKeys(reading, options)
                   let before = key.Setting.With(options, reading.ValueOf(key))
                   select new SettingChange(key.Name, key.ValueIn(before), key.ValueIn(options)),
            ];
        }

        var old = SerfReader.NameOf(reading.Options);
        var name = SerfReader.NameOf(options);
        return old == name ? [] : [new SettingChange("profile", old, name)];
    }

    /// <summary>Returns whether a text has the new settings, and is otherwise the same as the configuration.</summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings.</param>
    /// <param name="written">The text.</param>
    public static bool IsRight(SettingReading reading, MembershipOptions options, string written) =>
        ConfigurationFinder.Find(written, reading.Found.Choice, out _) is [var found, ..]
        && found.Program == reading.Found.Program
        && ProgramReader.Read(found, reading.Pool) is var again
        && again.Notes.All(note => note.Kind != ConfigurationNoteKind.Error)
        && Changes(again, options).Count == 0
        && new TextComparison(reading, [.. Changes(reading, options).Select(change => change.Key)]).IsSame(again);

    // A value that was measured as the nearest valid one changes only together with another setting.
    private static IEnumerable<GossipKey> ChangedKeys(SettingReading reading, MembershipOptions options) =>
        reading.Format.Keys.Any(key => key.Setting.Differs(reading.Options, options))
            ? reading.Format.Keys.Where(key => !reading.ValueOf(key).Equals(key.Setting.Get(options))) : [];

    // Returns the ways to change the text, each with all its edits.
    private static IEnumerable<List<TextEdit>> SettingEdits(SettingReading reading, MembershipOptions options)
    {
        var edits = new List<TextEdit>();
        var missing = new List<(string Name, string Value)>();
        foreach (var key in ChangedKeys(reading, options))
        {
            if (reading.Find(key) is { } found)
            {
                var original = reading.Found.Text.Text.AsSpan(found.Entry.Start, found.Entry.Length);
                edits.Add(new TextEdit(found.Entry.Start, found.Entry.Length, Literal(key, options, original)));
            }
            else
            {
                missing.Add((key.Name, Literal(key, options, Usual(key, reading))));
            }
        }

        if (missing.Count == 0)
        {
            return [edits];
        }

        return reading.Syntax != ConfigurationSyntax.Flags
            ? [[.. edits, BlockInsertion.Of(reading, missing)]]
            : FlagInsertion.Ways(reading, missing).Select(way => edits.Append(way).ToList());
    }

    // An agent of Serf can only name one of three profiles.
    private static IEnumerable<List<TextEdit>> ProfileEdits(SettingReading reading, MembershipOptions options)
    {
        var name = SerfReader.NameOf(options);
        var isFlag = reading.Syntax == ConfigurationSyntax.Flags;
        var value = isFlag ? name : $"\"{name}\"";
        if (reading.Profile is { } entry)
        {
            return [[new TextEdit(entry.Start, entry.Length, value)]];
        }

        return !isFlag
            ? [[BlockInsertion.Into(reading, reading.Root, [("profile", value)])]]
            : FlagInsertion.Ways(reading, [("profile", value)]).Select(way => new List<TextEdit> { way });
    }

    // A value keeps its form: in quotes, bare or as a number of nanoseconds.
    private static string Literal(GossipKey key, MembershipOptions options, ReadOnlySpan<char> original)
    {
        var text = key.ValueIn(options);
        if (key.Setting.Get(options) is not TimeSpan span)
        {
            return text;
        }

        if (original.Length == 0)
        {
            return text;
        }

        if (original[0] is '"' or '\'')
        {
            return $"{original[0]}{text}{original[0]}";
        }

        return char.IsAsciiDigit(original[^1]) && original is not "0"
            ? (span.Ticks * 100).ToString(CultureInfo.InvariantCulture)
            : text;
    }

    // Go writes durations as nanoseconds, and its JSON reader accepts nothing else.
    private static string Usual(GossipKey key, SettingReading reading)
    {
        if (!key.IsDuration || reading.Found.Program == GossipProgram.Memberlist)
        {
            return "1";
        }

        return reading.Syntax is ConfigurationSyntax.Yaml or ConfigurationSyntax.Ini
            || (reading.Syntax == ConfigurationSyntax.Flags && reading.Found.Program != GossipProgram.Consul)
            ? "1s"
            : "\"1s\"";
    }
}
