using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Configuration;

/// <summary>A gossip setting that a configuration contains.</summary>
/// <param name="Key">The setting and its name.</param>
/// <param name="Entry">The place in the text.</param>
/// <param name="Value">The value in the text, which can be outside of the range that is simulated.</param>
internal sealed record FoundSetting(GossipKey Key, ConfigurationEntry Entry, object Value);

/// <summary>The settings of one configuration with their places, and the notes about it.</summary>
/// <param name="found">The configuration.</param>
/// <param name="pool">The gossip pool, if the program has two.</param>
internal sealed class SettingReading(FoundConfiguration found, GossipPool pool)
{
    private const int MaxNotes = 200;
    private readonly List<(int At, ConfigurationNoteKind Kind, string Key, string Text)> _notes = [];
    private readonly Dictionary<string, FoundSetting> _set = []; // By the name of the setting.
    private MembershipOptions? _unlimited;

    public FoundConfiguration Found => found;

    public GossipPool Pool => pool;

    public ConfigurationEntry Root => found.Root;

    public ConfigurationSyntax Syntax => found.Syntax;

    /// <summary>The rules of the program.</summary>
    public GossipFormat Rules => (GossipFormat)found.Format;

    public ProgramFormat Format => field ??= Rules.SettingsOf(found.Names, pool);

    public MembershipOptions Options
    {
        get => field ??= Format.Defaults;
        private set;
    }

    /// <summary>The block that contains the gossip settings; null if there is none.</summary>
    public ConfigurationEntry? Section { get; private set; }

    /// <summary>The entry that names a profile; null if there is none.</summary>
    public ConfigurationEntry? Profile { get; private set; }

    /// <summary>Name of the block with the gossip settings.</summary>
    public string SectionName => found.Section ?? Rules.SectionOf(pool);

    /// <summary>The notes, in the order of the text.</summary>
    public IReadOnlyList<ConfigurationNote> Notes =>
    [
        .. from note in _notes
           let at = note.At < 0 ? (Line: 0, Column: 0) : found.Text.PlaceOf(note.At)
           orderby at.Line, at.Column
           select new ConfigurationNote(at.Line, at.Column, note.Kind, note.Key, note.Text),
    ];

    /// <summary>The lines of the whole text in which a setting was read or checked.</summary>
    public HashSet<int> ReadLines { get; } = [];

    private bool RefusesRepeatedKeys => Rules.RefusesRepeatedKeys && Syntax == ConfigurationSyntax.Yaml;

    private string RenderAdvice =>
        field ??= $"render it first with {TemplateMask.FindRendering(found.Text.Text)}, and paste the result";

    /// <summary>Returns the last, effective entry of a key; null if the key is not set.</summary>
    public FoundSetting? Find(GossipKey key) => _set.GetValueOrDefault(key.Setting.Name);

    /// <summary>Returns the value that the program uses for a key, which may not be the measured one.</summary>
    public object ValueOf(GossipKey key) => Find(key)?.Value ?? key.Setting.Get(_unlimited ?? Options);

    /// <summary>Returns the last entry of a setting under any of its keys; null if it is not set.</summary>
    public ConfigurationEntry? FindEntry(string setting) => _set.GetValueOrDefault(setting)?.Entry;

    public void AddNote(ConfigurationNoteKind kind, string text) => AddNote(-1, kind, "", text);

    public void AddNote(ConfigurationEntry entry, ConfigurationNoteKind kind, string text) =>
        AddNote(entry.KeyAt, kind, entry.Key, text);

    public void UseProfile(ConfigurationEntry entry, MembershipOptions options)
    {
        Profile = entry;
        Options = options;
    }

    /// <summary>Reads the entries of a block with gossip settings.</summary>
    public void ReadSection(ConfigurationEntry section)
    {
        if (RefusesRepeatedKeys)
        {
            RefuseRepeatedKeys(section);
        }
        else if (Section is { } before)
        {
            AddNote(section, ConfigurationNoteKind.Warning,
                $"appears twice; it is read as if its keys overrode those of the first block (line {LineOf(before)})");
        }

        Section = section;
        if (TemplateMask.HasDirectives(found.Text.Text.Substring(section.Start, section.Length)))
        {
            AddNote(section, ConfigurationNoteKind.Error, $"depends on conditions of a template: {RenderAdvice}");
        }

        foreach (var entry in section.Settings)
        {
            if (CheckKey(section, entry) is { } key)
            {
                Take(key, entry);
            }
        }
    }

    /// <summary>Checks the entries of a block whose settings are not used: that of the other pool.</summary>
    public void CheckSection(ConfigurationEntry section)
    {
        foreach (var entry in section.Settings)
        {
            if (CheckKey(section, entry) is { } key)
            {
                ReadValue(key, entry);
            }
        }
    }

    /// <summary>Reads the value of a setting.</summary>
    public void Take(GossipKey key, ConfigurationEntry entry)
    {
        ReadLines.Add(LineOf(entry));
        if (Find(key) is { } first && Rules.RefusesRepeatedFlags && Syntax == ConfigurationSyntax.Flags)
        {
            AddNote(entry, ConfigurationNoteKind.Error,
                $"is already set in line {LineOf(first.Entry)}, and the program does not start with both. Keep one");
        }
        else if (Find(key) is { } earlier && !RefusesRepeatedKeys)
        {
            AddNote(entry, ConfigurationNoteKind.Warning,
                $"is already set in line {LineOf(earlier.Entry)}; the later value is used");
        }

        if (entry.Value.Contains(ConfigurationScanner.Unknown))
        {
            AddNote(entry, ConfigurationNoteKind.Error, $"is filled in by a template: {RenderAdvice}");
        }
        else if (entry is { Kind: ConfigurationKind.Text, Value: "" } && Rules.TakesEmptyText)
        {
            _set[key.Setting.Name] = new FoundSetting(key, entry, key.Setting.Get(Options));
        }
        else if (ReadValue(key, entry) is { } value)
        {
            _set[key.Setting.Name] = new FoundSetting(key, entry, value);
            Apply(key.Setting, value, entry);
        }
    }

    private void RefuseRepeatedKeys(ConfigurationEntry section)
    {
        const string Why = "appears twice, and the program does not start with such a file. Merge the two into one";
        if (Section is not null)
        {
            var isLater = LineOf(section) >= FurtherDocuments.Find(Found);
            var why = isLater ? $"{FurtherDocuments.Warning}. Merge the two into one" : Why;
            AddNote(section, ConfigurationNoteKind.Error, why);
        }

        foreach (var entry in section.Settings.GroupBy(one => one.Key).SelectMany(same => same.Skip(1)))
        {
            AddNote(entry, ConfigurationNoteKind.Error, Why);
        }
    }

    // Returns the setting of an entry; null with a note if it is none.
    private GossipKey? CheckKey(ConfigurationEntry section, ConfigurationEntry entry)
    {
        ReadLines.Add(LineOf(entry));
        var key = Format.Find(entry.Key);
        if (key is not null && entry.IsNull)
        {
            AddNote(entry, ConfigurationNoteKind.Ignored, "is null, so the default is used");
            return null;
        }

        if (key is not null && !Format.IsCaseSensitive && section.HasInTwoCases(entry.Key))
        {
            AddNote(entry, ConfigurationNoteKind.Error,
                "appears twice, in upper and lower case; an agent does not start with both");
        }
        else if (key is null
            && (found.Names == ConfigurationSyntax.Flags || Rules.IsWithoutEffect(entry.Key)))
        {
            AddNote(entry, ConfigurationNoteKind.Ignored, "has no effect on the measured timings; it stays unchanged");
        }
        else if (key is null)
        {
            AddNote(entry, ConfigurationNoteKind.Error, MemberlistKeys.WhyNot(entry.Key, Format));
        }

        return key;
    }

    // Returns a duration or a whole number; null with a note if the value is neither.
    private object? ReadValue(GossipKey key, ConfigurationEntry entry)
    {
        var allowsNumbers = Rules.UsesNanoseconds || Syntax == ConfigurationSyntax.Yaml;
        string? why;
        if (EntryValue.IsOctal(entry))
        {
            why = "begins with 0, so the program reads it as an octal number. Write it without that 0";
        }
        else if (key.RefusesFractions && entry.Value.AsSpan().ContainsAny(".unµ"))
        {
            why = "must have whole numbers of h, m, s or ms, such as 7500ms: Kubernetes refuses other values";
        }
        else if (key.IsDuration)
        {
            if (EntryValue.TryReadDuration(entry, Syntax, allowsNumbers, out var span, out why))
            {
                return span;
            }
        }
        else if (EntryValue.TryReadCount(entry, found.Names, Rules.DropsFractions, out var count, out why))
        {
            return count;
        }

        AddNote(entry, ConfigurationNoteKind.Error, why);
        return null;
    }

    /// <summary>
    /// Uses a value for the measurement. Programs accept values that the simulator does not: the nearest valid one is
    /// measured instead, and a warning says so.
    /// </summary>
    public void Apply(RunSetting<MembershipOptions> setting, object value, ConfigurationEntry entry)
    {
        var wanted = setting.With(Options, value);
        if (setting.Name == nameof(MembershipOptions.ProbeTimeout) || setting.FindError(wanted) is not { } error)
        {
            Options = wanted;
            AddNote(entry, ConfigurationNoteKind.Applied, entry.Value);
            return;
        }

        if (setting.Name == nameof(MembershipOptions.ProbeInterval) && value is TimeSpan { Ticks: <= 0 })
        {
            AddNote(entry, ConfigurationNoteKind.Error,
                "turns off the detection of failures; enter an interval above 0 to measure it");
            return;
        }

        var nearest = Math.Clamp(error.Number, setting.Min, error.Max);
        Options = setting.WithNumber!(Options, nearest); // Only numbers can be out of range.
        AddNote(entry, ConfigurationNoteKind.Warning,
            $"{error.Value} is outside of the range that is simulated, {error.Allowed}; the nearest value is measured");
    }

    /// <summary>Uses a value that a configuration implies without a setting for it.</summary>
    public void Imply(Func<MembershipOptions, MembershipOptions> change) => Options = change(Options);

    /// <summary>Limits the probe timeout to the probe interval, after all settings were read.</summary>
    public void LimitProbeTimeout()
    {
        var timeout = Options.ProbeTimeout;
        var interval = Options.ProbeInterval;
        var place = FindEntry(nameof(MembershipOptions.ProbeTimeout))
            ?? FindEntry(nameof(MembershipOptions.ProbeInterval));
        if (place is not null && timeout >= interval)
        {
            var relation = timeout > interval ? "is longer than" : "is equal to";
            AddNote(place.KeyAt, ConfigurationNoteKind.Warning, "probe timeout",
                $"{GoDuration.Write(timeout)} {relation} the probe interval, {GoDuration.Write(interval)}: indirect "
                + "probes start when the probe ends, too late for an answer");
        }

        var least = TimeSpan.FromMilliseconds(1);
        _unlimited = Options;
        var atLeast = timeout < least ? least : timeout;
        Options = Options with { ProbeTimeout = timeout > interval ? interval : atLeast };
    }

    private int LineOf(ConfigurationEntry entry) => found.Text.PlaceOf(entry.KeyAt).Line;

    private void AddNote(int at, ConfigurationNoteKind kind, string key, string text)
    {
        if (_notes.Count < MaxNotes || (kind == ConfigurationNoteKind.Error && _notes.Count < 2 * MaxNotes))
        {
            _notes.Add((at, kind, key, text));
        }
    }
}
