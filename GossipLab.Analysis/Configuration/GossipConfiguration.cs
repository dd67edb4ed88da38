using System.Globalization;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// The gossip configuration in a text: the program that it belongs to, its settings, notes about its lines, and the
/// same text with other settings.
/// </summary>
public sealed class GossipConfiguration
{
    /// <summary>Maximum length of a text in characters: enough for the values of large Helm charts.</summary>
    public const int MaxLength = 524_288;

    private const string Empty = "the text is empty: paste a configuration, or choose an example";

    private readonly IReadOnlyList<SettingReading> _members; // Empty unless the program is on memberlist.
    private readonly SettingReading? _reading; // The first member.

    private GossipConfiguration(
        string text, GossipPool pool, IReadOnlyList<SettingReading> members, IReadOnlyList<ConfigurationNote> notes)
    {
        Text = text;
        Pool = pool;
        _members = members;
        _reading = members.Count > 0 ? members[0] : null;
        Notes = notes;
        Groups = [this];
    }

    /// <summary>Program that the configuration belongs to; null if the text is not recognized.</summary>
    public ProgramDefinition? Program { get; private init; }

    /// <summary>
    /// The settings of a program in which one timeout decides; null for programs on memberlist, whose settings are
    /// <see cref="Options"/>.
    /// </summary>
    public DetectorConfiguration? Detector { get; private init; }

    /// <summary>The line at which each member with these settings begins.</summary>
    public IReadOnlyList<int> Lines { get; private init; } = [];

    /// <summary>
    /// One configuration for each group of members with equal settings, this one among them. Most texts have one.
    /// </summary>
    public IReadOnlyList<GossipConfiguration> Groups { get; private set; }

    /// <summary>The members with these settings in words, for example "lines 4 and 7".</summary>
    public string Place => Lines is [_, .., var last]
        ? $"lines {string.Join(", ", Lines.SkipLast(1))} and {last}" : $"line {string.Concat(Lines)}";

    /// <summary>The text that was read.</summary>
    public string Text { get; }

    /// <summary>The pool whose settings are used, if the program has two.</summary>
    public GossipPool Pool { get; }

    /// <summary>Usual ending of a file with this text, without the dot.</summary>
    public string FileEnding => _reading?.Found switch
    {
        { Syntax: ConfigurationSyntax.Json, Text.IsWhole: true } => "json",
        { Syntax: ConfigurationSyntax.Hcl, Text.IsWhole: true } => "hcl",
        { Syntax: ConfigurationSyntax.Yaml, Text.IsWhole: true } => "yaml",
        { Syntax: ConfigurationSyntax.Ini, Text.IsWhole: true } => "ini",
        _ => "txt",
    };

    /// <summary>The resulting settings. Missing keys have the default value of the program.</summary>
    public MembershipOptions Options => _reading?.Options ?? MembershipOptions.Lan;

    /// <summary>Notes about the lines, in their order.</summary>
    public IReadOnlyList<ConfigurationNote> Notes { get; }

    /// <summary>Mistakes that make members unreachable. Their warnings are among the notes.</summary>
    public IReadOnlyList<DeploymentRisk> Risks { get; private init; } = [];

    /// <summary>
    /// The signs that members run with other settings than were read; usually empty. They are among the notes. Such a
    /// text is not written, and must not pass a check.
    /// </summary>
    public IReadOnlyList<ConfigurationNote> Unread { get; private init; } = [];

    /// <summary>
    /// Whether a check can judge the settings: members are not seen to run with others. If it is not established that
    /// they read them, <see cref="Unread"/> or the detector says so, and the verdict is at best "undecided".
    /// </summary>
    public bool CanBeChecked { get; private init; } = true;

    /// <summary>What the text proves about the settings in effect. It matters if no sign speaks against them.</summary>
    public SettingsProof Proof => Detector?.Proof ?? Search?.Result ?? SettingsProof.Unevaluated;

    /// <summary>The program that the caller named; null if it was recognized.</summary>
    public ProgramDefinition? Chosen { get; private init; }

    /// <summary>Whether the text is a configuration of a program on memberlist, without errors.</summary>
    public bool IsValid => _reading is not null && Notes.All(note => note.Kind != ConfigurationNoteKind.Error);

    /// <summary>The settings that this configuration can change; empty if it only names a profile.</summary>
    public IReadOnlyList<RunSetting<MembershipOptions>> Changeable =>
        [.. _reading?.Format.Keys.Select(key => key.Setting) ?? []];

    /// <summary>
    /// The only settings that this program can have: the three profiles of Serf, or the fixed settings of Nomad. Empty
    /// if the settings can be chosen freely.
    /// </summary>
    public IReadOnlyList<MembershipOptions> Profiles => _reading?.Rules.ProfilesOf(Options) ?? [];

    /// <summary>Whether the text is a file that its program cannot read after a byte order mark.</summary>
    public bool RefusesByteOrderMark => (Detector?.Found ?? _reading?.Found) is { Text.IsWhole: true } found
        && found.Format.RefusesByteOrderMark(found.Syntax);

    /// <summary>Why a container may not read the file with the settings; null if nothing suggests that.</summary>
    internal Doubt? FileDoubt { get; private init; }

    private ProofSearch? Search { get; init; }

    private static string Unrecognized => "this is not a configuration that GossipLab knows. It reads those of "
        + $"{string.Join("; ", ProgramCatalog.Configurable.Select(program => program.Title))}; also within Helm "
        + "values, manifests, compose files, scripts, Jsonnet, Terraform and Nix files";

    /// <summary>
    /// Finds and parses the configuration in a text from an untrusted source. Never throws for invalid text; errors
    /// become notes.
    /// </summary>
    /// <param name="text">The configuration, or a text that contains it.</param>
    /// <param name="pool">The pool to use; ignored unless the program has two.</param>
    /// <param name="program">The program that reads the text; null (default) to recognize it.</param>
    /// <param name="prefersTimeout">Whether to choose one with a timeout if the text starts several programs.</param>
    /// <param name="key">The key by which the program was named, if it has several. Default null.</param>
    /// <returns>The first of <see cref="Groups"/>.</returns>
    public static GossipConfiguration Read(
        string text, GossipPool pool = GossipPool.Lan, ProgramDefinition? program = null,
        bool prefersTimeout = false, string? key = null) =>
        Read(text, pool, new ProgramChoice(program?.Settings, PrefersTimeout: prefersTimeout, Key: key));

    internal static GossipConfiguration Read(string text, GossipPool pool, ProgramChoice choice)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Length > MaxLength)
        {
            return Unreadable(text, pool, string.Create(CultureInfo.InvariantCulture,
                $"the text has {text.Length} characters; the limit is {MaxLength}"));
        }

        GossipConfiguration? read = null;
        var error = ParserGuard.FindError(() => read = Find(text, pool, choice));
        return read ?? Unreadable(text, pool, error ?? "");
    }

    /// <summary>
    /// Returns the differences between this configuration and other settings, with the key names of this format.
    /// </summary>
    /// <param name="options">The other settings. Settings that this format does not have are skipped.</param>
    public IReadOnlyList<SettingChange> ChangesTo(MembershipOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return _reading is null ? [] : ConfigurationWriter.Changes(_reading, options);
    }

    /// <summary>
    /// Returns the whole text with other settings: changed values are replaced in place, missing keys are added, and
    /// the rest stays unchanged.
    /// </summary>
    /// <param name="options">The new settings. Settings that this format does not have are skipped.</param>
    /// <returns>
    /// The text; null unless every member can be written safely. Every result is parsed again in the language of each
    /// text around the configuration, and must differ only in <see cref="ChangesTo"/>.
    /// </returns>
    /// <exception cref="InvalidOperationException">The configuration has errors.</exception>
    public string? Write(MembershipOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (!IsValid)
        {
            throw new InvalidOperationException("the configuration has errors: correct them first");
        }

        if (ChangesTo(options).Count == 0)
        {
            return Text;
        }

        var reachesAll = Groups.Count == 1 && Unread.Count == 0 && !Proof.LacksMember;
        return reachesAll ? ConfigurationWriter.WriteAll(_members, options) : null;
    }

    /// <summary>Names the member that prevents <see cref="Write"/>; null unless it is one of several.</summary>
    /// <param name="options">The new settings.</param>
    public string? FindUnwritable(MembershipOptions options) =>
        ConfigurationWriter.FindUnwritable(_members, options)?.Found.Label;

    /// <summary>Says why the program does not start with the text as a file with some name; null if it does.</summary>
    /// <param name="name">The name or the path of the file.</param>
    public string? FindNameError(string name) =>
        _reading?.Found is { Text.IsWhole: true, Root.Entries.Count: > 0 } found
            ? found.Format.Files.FindError(name, found.Syntax, []) : null;

    /// <summary>Says why a timeout of the text can keep messages from arriving; null if none does.</summary>
    /// <param name="roundTrip">The longest round trip between two members.</param>
    internal string? FindShortTimeout(TimeSpan roundTrip) => _reading?.Rules.TimeoutsIn(EmbeddedText.Of(Text))
        .Select(timeout => timeout.FindDoubt(roundTrip)).FirstOrDefault(doubt => doubt is not null);

    private static GossipConfiguration Find(string text, GossipPool pool, ProgramChoice choice)
    {
        var all = ConfigurationFinder.Find(text, choice, out var error);
        if (all.Count == 0)
        {
            if (error is not null)
            {
                return new GossipConfiguration(text, pool, [], [error]);
            }

            return Unreadable(text, pool, text.AsSpan().Trim().Length == 0 ? Empty : FindHint(text) ?? Unrecognized);
        }

        var members = MemberSelection.Of(all);
        if (members.Count > MemberSelection.MaxMembers)
        {
            return Unreadable(text, pool, $"the text has more than {MemberSelection.MaxMembers} members; paste one");
        }

        var groups = all[0].Format is TimeoutFormat ? ReadTimeouts(members, pool) : ReadGossip(all, pool);
        groups.ForEach(group => group.Groups = groups);
        return groups[0];
    }

    private static string? FindHint(string text)
    {
        var plain = CommentMask.Apply(text);
        return ProgramCatalog.Formats.OfType<GossipFormat>().Select(format => format.FindHint(plain))
            .FirstOrDefault(hint => hint is not null);
    }

    private static List<GossipConfiguration> ReadTimeouts(List<FoundConfiguration> members, GossipPool pool) =>
        DetectorConfiguration.GroupsOf(members).ConvertAll(detector => new GossipConfiguration(
            detector.Text, pool, [], [])
        {
            Program = ProgramCatalog.Of(members[0].Format),
            Chosen = ProgramCatalog.Of(members[0].Choice.Format),
            Detector = detector,
            Lines = detector.Lines,
            CanBeChecked = detector.CanBeChecked,
            FileDoubt = detector.FileDoubt,
        });

    private static List<GossipConfiguration> ReadGossip(IReadOnlyList<FoundConfiguration> all, GossipPool pool)
    {
        var text = all[0].Text.Whole;
        var members = MemberSelection.Read(all, pool, out var others, out var use);
        var groups = members.GroupBy(member => member.Options).ToList();
        DeploymentRisk[] risks = [.. DeploymentRisk.Find(text, members[0].Rules.SendsOverTcp)];
        var difference = UnreadSettings.FindOverride(members);
        var unread = UnreadSettings.Find(members, others, use, difference);
        unread.AddRange(UnreadSettings.FindOtherPrograms(all));
        var canBeChecked = unread.Count == 0;
        var deployed = OtherPrograms.AddTo(use with { Doubt = use.Doubt ?? difference }, all);
        if (canBeChecked && deployed.Doubt is { } doubt)
        {
            unread.Add(UnreadSettings.Warn(doubt));
        }

        List<ConfigurationNote> notes =
        [
            .. members.SelectMany(member => member.Notes), .. risks.Select(risk => risk.Note), .. unread,
            .. members[0].Rules.FindErrors(members),
            .. others.Select(other => Warning($"the configuration at line {other.Found.Line} has no gossip settings "
                + "and stays unchanged. If it is for other members, change it in the same way")),
            .. use.Unused.Select(unused => Warning($"no member reads the file at line {unused.Line}, so it is "
                + "neither judged nor changed")),
        ];
        if (deployed.OtherProgram is { } program)
        {
            notes.Add(UnreadSettings.Warn(program));
        }

        if (groups.Count > 1)
        {
            notes.Add(Warning($"the members have {groups.Count} different sets of settings. Each is judged on its "
                + "own, as if no member read two, and none is written: give all members the same ones"));
        }

        notes = [.. notes.Distinct().OrderBy(note => (note.Line, note.Column))];
        var search = new ProofSearch(members.ConvertAll(member => member.Found), pool, groups.Count,
            other => other.IsValid && groups.Exists(group => group.Key == other.Options));
        return groups.ConvertAll(group => new GossipConfiguration(text, pool, [.. group], notes)
        {
            Program = ProgramCatalog.Of(all[0].Format),
            Chosen = ProgramCatalog.Of(all[0].Choice.Format),
            Lines = [.. group.Select(member => member.Found.Line)],
            Risks = risks,
            Unread = unread,
            CanBeChecked = canBeChecked,
            FileDoubt = use.Doubt,
            Search = search,
        });

        static ConfigurationNote Warning(string why) => new(0, 0, ConfigurationNoteKind.Warning, "", why);
    }

    private static GossipConfiguration Unreadable(string text, GossipPool pool, string why) =>
        new(text, pool, [], [new ConfigurationNote(0, 0, ConfigurationNoteKind.Error, "", why)]);
}

/// <summary>A setting with different values in a configuration and in other settings.</summary>
/// <param name="Key">Name of the setting in the format of the configuration.</param>
/// <param name="Before">Value in the configuration, or the default of the program.</param>
/// <param name="After">Value in the other settings.</param>
public sealed record SettingChange(string Key, string Before, string After);

/// <summary>Kind of a note about a configuration key.</summary>
public enum ConfigurationNoteKind : byte
{
    /// <summary>An error that must be corrected before anything is measured.</summary>
    Error,

    /// <summary>The value is accepted, but probably not what was intended.</summary>
    Warning,

    /// <summary>The key has no effect on the measurement and stays unchanged.</summary>
    Ignored,

    /// <summary>The key is one of the measured settings, and its value is used.</summary>
    Applied,
}

/// <summary>A note about a place in a configuration.</summary>
/// <param name="Line">Line number; 1 for the first line, 0 for the text as a whole.</param>
/// <param name="Column">Column in the line; 1 for the first character, 0 for the text as a whole.</param>
/// <param name="Kind">Severity of the note.</param>
/// <param name="Key">The key; empty for the text as a whole.</param>
/// <param name="Text">Message that follows the key when displayed.</param>
public sealed record ConfigurationNote(int Line, int Column, ConfigurationNoteKind Kind, string Key, string Text);

/// <summary>Gossip pool of Consul whose settings are tuned.</summary>
public enum GossipPool : byte
{
    /// <summary>All agents of a data center: <c>gossip_lan</c>.</summary>
    Lan,

    /// <summary>The servers of all data centers: <c>gossip_wan</c>.</summary>
    Wan,
}
