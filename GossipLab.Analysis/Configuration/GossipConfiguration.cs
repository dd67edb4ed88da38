using System.Globalization;
using GossipLab.Analysis.Configuration.Programs;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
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
    private const string Unrecognized =
        "this is not a configuration that GossipLab knows. It reads those of Consul, Nomad, Serf, memberlist, Loki, "
        + "Mimir, Tempo, Cortex, Alertmanager and Grafana, also within Helm values, manifests, compose files, scripts, "
        + "Jsonnet, Terraform and Nix files; and those of Redis Cluster, Valkey, Akka and Cassandra";

    private readonly SettingReading? _reading; // Null if the text is not recognized.

    private GossipConfiguration(
        string text, GossipPool pool, SettingReading? reading, IReadOnlyList<ConfigurationNote> notes)
    {
        Text = text;
        Pool = pool;
        _reading = reading;
        Notes = notes;
    }

    /// <summary>Program that the configuration belongs to.</summary>
    public GossipProgram Program => _reading?.Found.Program ?? GossipProgram.Unknown;

    /// <summary>The text that was read.</summary>
    public string Text { get; }

    /// <summary>The Consul pool whose settings are used.</summary>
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

    /// <summary>The program that the caller named; unknown if it was recognized.</summary>
    public GossipProgram Chosen { get; private init; }

    /// <summary>Whether the text is a configuration without errors.</summary>
    public bool IsValid => _reading is not null && Notes.All(note => note.Kind != ConfigurationNoteKind.Error);

    /// <summary>The settings that this configuration can change; empty if it only names a profile.</summary>
    public IReadOnlyList<RunSetting<MembershipOptions>> Changeable =>
        [.. _reading?.Format.Keys.Select(key => key.Setting) ?? []];

    /// <summary>
    /// The only settings that this program can have: the three profiles of Serf, or the fixed settings of Nomad. Empty
    /// if the settings can be chosen freely.
    /// </summary>
    public IReadOnlyList<MembershipOptions> Profiles => Program switch
    {
        GossipProgram.Serf => [.. SerfReader.Profiles.Select(profile => SerfReader.Use(profile.Options, Options))],
        GossipProgram.Nomad => [Options],
        _ => [],
    };

    /// <summary>
    /// Finds and parses the configuration in a text from an untrusted source. Never throws for invalid text; errors
    /// become notes.
    /// </summary>
    /// <param name="text">The configuration, or a text that contains it.</param>
    /// <param name="pool">The Consul pool to use; ignored for other programs.</param>
    /// <param name="program">The program that reads the text; unknown (default) to recognize it.</param>
    public static GossipConfiguration Read(
        string text, GossipPool pool = GossipPool.Lan, GossipProgram program = GossipProgram.Unknown) =>
        Read(text, pool, new ProgramChoice(program));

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
    /// The text; null if the settings cannot be written safely. Every result is parsed again in the language of each
    /// text around the configuration, and must differ only in <see cref="ChangesTo"/>.
    /// </returns>
    /// <exception cref="InvalidOperationException">The configuration has errors.</exception>
    public string? Write(MembershipOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        return _reading is not null && IsValid ? ConfigurationWriter.Write(_reading, options)
            : throw new InvalidOperationException("the configuration has errors: correct them first");
    }

    private static GossipConfiguration Find(string text, GossipPool pool, ProgramChoice choice)
    {
        var all = ConfigurationFinder.Find(text, choice, out var error);
        if (all.Count == 0)
        {
            if (error is not null)
            {
                return new GossipConfiguration(text, pool, null, [error]);
            }

            return Unreadable(text, pool, text.AsSpan().Trim().Length == 0 ? Empty : Unrecognized);
        }

        var reading = ProgramReader.Read(all[0], pool);
        var count = all.Count(found => found.Program == all[0].Program && found.Syntax != ConfigurationSyntax.Flags);
        if (count > 1)
        {
            var line = all[0].Text.PlaceOf(all[0].Root.Start).Line;
            reading.AddNote(ConfigurationNoteKind.Warning, $"the text has {count} configurations; the one at line "
                + $"{line} is used. Change the others in the same way");
        }

        DeploymentRisk[] risks = [.. DeploymentRisk.Find(text, all[0].Program)];
        var notes = reading.Notes.Concat(risks.Select(risk => risk.Note)).OrderBy(note => (note.Line, note.Column));
        return new GossipConfiguration(text, pool, reading, [.. notes]) { Risks = risks, Chosen = choice.Program };
    }

    private static GossipConfiguration Unreadable(string text, GossipPool pool, string why) =>
        new(text, pool, null, [new ConfigurationNote(0, 0, ConfigurationNoteKind.Error, "", why)]);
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

/// <summary>Program that a configuration belongs to.</summary>
public enum GossipProgram : byte
{
    /// <summary>The text belongs to no program that GossipLab knows.</summary>
    Unknown,

    /// <summary>Consul agent: <c>gossip_lan</c> and <c>gossip_wan</c> in JSON or HCL.</summary>
    Consul,

    /// <summary>Nomad agent. Its servers use memberlist's WAN profile, and no setting changes that.</summary>
    Nomad,

    /// <summary>Serf agent. It can only choose one of memberlist's three profiles.</summary>
    Serf,

    /// <summary>memberlist's Config with Go's field names, as programs that embed memberlist store it.</summary>
    Memberlist,

    /// <summary>Loki, Mimir or Cortex: the <c>memberlist</c> block, or flags with that prefix.</summary>
    Loki,

    /// <summary>Tempo: the same block as Loki, with other defaults.</summary>
    Tempo,

    /// <summary>Alertmanager: flags that begin with <c>cluster</c>.</summary>
    Alertmanager,
}
