using System.Collections.Frozen;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>The rules by which a program on memberlist reads its gossip settings.</summary>
internal abstract class GossipFormat : ConfigurationFormat
{
    /// <summary>Whether the program has a second pool between data centers, with settings of its own.</summary>
    public virtual bool HasPools => false;

    /// <summary>Whether its packets are sent over TCP, so that it needs no port for UDP.</summary>
    public virtual bool SendsOverTcp => false;

    /// <summary>Whether an empty text stands for the default.</summary>
    public virtual bool TakesEmptyText => false;

    /// <summary>Whether durations are numbers of nanoseconds.</summary>
    public virtual bool UsesNanoseconds => false;

    /// <summary>Whether it accepts a fraction for a count, and drops it.</summary>
    public virtual bool DropsFractions => false;

    /// <summary>Whether it stops reading after the first object of a file in JSON.</summary>
    public virtual bool StopsAfterObject => false;

    /// <summary>Whether it does not start if its YAML has a key twice.</summary>
    public virtual bool RefusesRepeatedKeys => false;

    /// <summary>Whether the program does not start with a flag for a setting that is given twice.</summary>
    public virtual bool RefusesRepeatedFlags => false;

    /// <summary>Whether a duration needs quotes on the command line too.</summary>
    public virtual bool QuotesFlags => false;

    /// <summary>The flags and folders that stand for files which can have gossip settings.</summary>
    public virtual IReadOnlyList<string> FileMarks => [];

    /// <inheritdoc/>
    public override IReadOnlySet<string> SettingNames => field ??= Enum.GetValues<ConfigurationSyntax>()
        .SelectMany(names => SettingsOf(names, GossipPool.Lan).Keys).Select(key => key.Name)
        .Concat(FindProfileName(DefaultsOf()) is null ? [] : ["profile"]).ToHashSet();

    /// <summary>Go's parsers for JSON and HCL take no such mark. Those for YAML do.</summary>
    public override bool RefusesByteOrderMark(ConfigurationSyntax syntax) =>
        syntax is ConfigurationSyntax.Json or ConfigurationSyntax.Hcl;

    /// <summary>Returns the timeouts that a whole text sets for connections between members.</summary>
    public virtual IEnumerable<TransportTimeout> TimeoutsIn(EmbeddedText whole) => [];

    /// <summary>Returns whether a configuration is in a command line or a variable, and no file.</summary>
    public virtual bool IsOnCommandLine(FoundConfiguration found) => found.Syntax == ConfigurationSyntax.Flags;

    /// <summary>Returns a warning for each sign of members with other configurations than these.</summary>
    public virtual IEnumerable<ConfigurationNote> FindUnconfigured(List<SettingReading> members) => [];

    /// <summary>Says why a setting in a line is not read, to follow its name; null if no reason is known.</summary>
    /// <param name="line">The line without its comment.</param>
    public virtual string? ExplainUnread(string line) => null;

    /// <summary>Returns the errors that only several parts of the whole text show together.</summary>
    public virtual IEnumerable<ConfigurationNote> FindErrors(List<SettingReading> members) => [];

    /// <summary>Returns the names and defaults of the settings.</summary>
    /// <param name="names">The language of the configuration: flags have other names than keys of a file.</param>
    /// <param name="pool">The gossip pool, if the program has two.</param>
    public abstract ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool);

    /// <summary>Reads the settings of a configuration, and adds notes about its other keys.</summary>
    public abstract void Read(SettingReading reading);

    /// <summary>Returns the settings of the program with an empty configuration.</summary>
    public MembershipOptions DefaultsOf(GossipPool pool = GossipPool.Lan) =>
        SettingsOf(ConfigurationSyntax.Flags, pool).Defaults;

    /// <summary>Returns the key of the block with the gossip settings.</summary>
    public virtual string SectionOf(GossipPool pool) => "memberlist";

    /// <summary>Returns whether a key of that block is valid but has no effect on the measurement.</summary>
    public virtual bool IsWithoutEffect(string key) => false;

    /// <summary>Returns the only settings that the program can have; empty if they can be chosen freely.</summary>
    /// <param name="options">The present settings.</param>
    public virtual IReadOnlyList<MembershipOptions> ProfilesOf(MembershipOptions options) => [];

    /// <summary>Returns the value of the key "profile" for some settings; null if there is no such key.</summary>
    public virtual string? FindProfileName(MembershipOptions options) => null;

    /// <summary>Returns the ways to add settings to a command line, the most likely one first.</summary>
    /// <param name="reading">The command line.</param>
    /// <param name="missing">Names and values of the new settings.</param>
    public virtual IEnumerable<TextEdit> AddToCommand(
        SettingReading reading, IReadOnlyList<(string Name, string Value)> missing) =>
        FlagInsertion.BesideOthers(reading, missing);

    /// <summary>Returns the words of a text as a set in which upper and lower case are the same.</summary>
    protected static FrozenSet<string> Words(string text) => text
        .Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.OrdinalIgnoreCase);
}
