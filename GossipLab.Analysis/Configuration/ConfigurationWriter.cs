using System.Globalization;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Configuration;

/// <summary>Writes new settings into a valid configuration and leaves everything else unchanged.</summary>
internal static class ConfigurationWriter
{
    // The change of each member is checked on the whole text. This limits the characters that are read for it.
    private const int MaxChecked = 4 * GossipConfiguration.MaxLength;

    /// <summary>Returns the whole text with other settings for all members; null unless each can be written.</summary>
    /// <param name="members">The configurations of all members in one text; at least one.</param>
    /// <param name="options">The new settings.</param>
    public static string? WriteAll(IReadOnlyList<SettingReading> members, MembershipOptions options)
    {
        // A service that does not inherit the settings shows only once its own differ from them.
        var written = WriteEach(members, options);
        if (written is null || UnreadSettings.FindOverride(MembersIn(written, members[0])) is not null)
        {
            return null;
        }

        var hasFlags = members.Any(member => member.Rules.IsOnCommandLine(member.Found));
        return hasFlags && ProgramArguments.FindLost(written, members[0].Rules) is not null ? null : written;
    }

    private static string? WriteEach(IReadOnlyList<SettingReading> members, MembershipOptions options)
    {
        if (members is [var only])
        {
            return Write(only, options, isAlone: true);
        }

        var whole = members[0].Found.Text.Whole;
        if (members.Count * whole.Length > MaxChecked)
        {
            return null;
        }

        var texts = members.Select(member => Write(member, options, isAlone: false)).OfType<string>().ToList();
        var edits = texts.Select(text => EditBetween(whole, text)).OrderBy(edit => edit.At).ToList();
        if (texts.Count < members.Count
            || edits.Zip(edits.Skip(1)).Any(pair => pair.First.At + pair.First.Length > pair.Second.At))
        {
            return null;
        }

        var written = EmbeddedText.Of(whole).With(edits);
        var again = MembersIn(written, members[0]);
        return again.Count == members.Count && again.TrueForAll(member => Has(member, options)) ? written : null;
    }

    /// <summary>Returns the first of several members that cannot be written; null if there is none.</summary>
    /// <param name="members">The configurations of all members in one text.</param>
    /// <param name="options">The new settings.</param>
    public static SettingReading? FindUnwritable(IReadOnlyList<SettingReading> members, MembershipOptions options) =>
        members.Count < 2 || members.Count * members[0].Found.Text.Whole.Length > MaxChecked ? null
            : members.FirstOrDefault(member => Write(member, options, isAlone: false) is null);

    /// <summary>
    /// Returns the whole text with other settings; null if no result can be read back with these settings and without
    /// other differences.
    /// </summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings. Settings that the program does not have are skipped.</param>
    /// <param name="isAlone">Whether it is the only member of the text.</param>
    private static string? Write(SettingReading reading, MembershipOptions options, bool isAlone)
    {
        var changes = Changes(reading, options);
        if (changes.Count == 0)
        {
            return reading.Found.Text.Whole;
        }

        var ways = reading.Rules.FindProfileName(options) is { } profile
            ? ProfileEdits(reading, profile)
            : SettingEdits(reading, options);
        return ways.Select(reading.Found.Text.With)
            .FirstOrDefault(written => IsRight(reading, options, written, isAlone));
    }

    /// <summary>Returns the settings that <see cref="WriteAll"/> changes.</summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings.</param>
    public static IReadOnlyList<SettingChange> Changes(SettingReading reading, MembershipOptions options)
    {
        var old = reading.Rules.FindProfileName(reading.Options);
        if (old is null || reading.Rules.FindProfileName(options) is not { } name)
        {
            return
            [
                .. from key in ChangedKeys(reading, options)
                   let before = key.Setting.With(options, reading.ValueOf(key))
                   select new SettingChange(key.Name, key.ValueIn(before), key.ValueIn(options)),
            ];
        }

        return old == name ? [] : [new SettingChange("profile", old, name)];
    }

    /// <summary>Returns whether a text has the new settings, and is otherwise the same as the configuration.</summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="options">The new settings.</param>
    /// <param name="written">The text.</param>
    /// <param name="isAlone">Whether it is the only member, and must stay so. Default true.</param>
    public static bool IsRight(
        SettingReading reading, MembershipOptions options, string written, bool isAlone = true) =>
        MembersIn(written, reading) is var members && (!isAlone || members.Count == 1)
        && members.Find(member => Has(member, options)) is { } again
        && new TextComparison(reading, [.. Changes(reading, options).Select(change => change.Key)]).IsSame(again);

    private static List<SettingReading> MembersIn(string text, SettingReading before)
    {
        var all = ConfigurationFinder.Find(text, before.Found.Choice, out _);
        var isSame = all is [var first, ..] && first.Format == before.Found.Format;
        return isSame ? MemberSelection.Read(all, before.Pool, out _, out _) : [];
    }

    private static bool Has(SettingReading reading, MembershipOptions options) =>
        reading.Notes.All(note => note.Kind != ConfigurationNoteKind.Error) && Changes(reading, options).Count == 0;

    private static TextEdit EditBetween(string before, string after)
    {
        var start = before.AsSpan().CommonPrefixLength(after);
        var same = 0;
        while (start + same < Math.Min(before.Length, after.Length) && before[^(same + 1)] == after[^(same + 1)])
        {
            same++;
        }

        return new TextEdit(start, before.Length - start - same, after[start..^same]);
    }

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
            : reading.Rules.AddToCommand(reading, missing).Select(way => edits.Append(way).ToList());
    }

    private static IEnumerable<List<TextEdit>> ProfileEdits(SettingReading reading, string name)
    {
        var isFlag = reading.Syntax == ConfigurationSyntax.Flags;
        var value = isFlag ? name : $"\"{name}\"";
        if (reading.Profile is { } entry)
        {
            return [[new TextEdit(entry.Start, entry.Length, value)]];
        }

        return !isFlag
            ? [[BlockInsertion.Into(reading, reading.Root, [("profile", value)])]]
            : reading.Rules.AddToCommand(reading, [("profile", value)]).Select(way => new List<TextEdit> { way });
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
        if (!key.IsDuration || reading.Rules.UsesNanoseconds)
        {
            return "1";
        }

        return reading.Syntax is ConfigurationSyntax.Yaml or ConfigurationSyntax.Ini
            || (reading.Syntax == ConfigurationSyntax.Flags && !reading.Rules.QuotesFlags)
            ? "1s"
            : "\"1s\"";
    }
}
