using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>The settings of a program in which one timeout decides which pauses a member survives.</summary>
internal abstract class TimeoutFormat : ConfigurationFormat
{
    /// <summary>The protocol with the defaults of the program.</summary>
    public abstract GossipNodeOptions Defaults { get; }

    /// <summary>The settings with their keys. The first is the timeout.</summary>
    public abstract IReadOnlyList<(string Key, RunSetting<GossipNodeOptions> Setting)> Settings { get; }

    /// <summary>Words of which each of its configurations has one. Other texts need not be searched.</summary>
    public abstract IReadOnlyList<string> Marks { get; }

    /// <summary>The usual name of the file.</summary>
    public abstract string FileName { get; }

    /// <summary>What a sentence calls the file.</summary>
    public virtual string FileTitle => FileName;

    /// <summary>The text between a key and its value.</summary>
    public abstract string Separator { get; }

    /// <summary>What can make the real program differ from the simulation.</summary>
    public abstract string Limits { get; }

    /// <summary>The difference between two values of the timeout that are worth trying.</summary>
    public virtual decimal Step => 500;

    /// <summary>The word for the nodes that count.</summary>
    public virtual string Members => "nodes";

    /// <summary>The key of the timeout.</summary>
    public string Key => Settings[0].Key;

    /// <inheritdoc/>
    public override IReadOnlySet<string> SettingNames => field ??= new HashSet<string> { Key };

    /// <summary>Returns what a number with a unit is multiplied by; null if the unit is not allowed.</summary>
    public virtual decimal? FactorOf(string unit) => null;

    /// <summary>Returns a duration as it is written in the file.</summary>
    public virtual string Write(TimeSpan span) => span.TotalMilliseconds.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns how a running cluster gets a new timeout.</summary>
    /// <param name="value">The timeout as it is written in the file.</param>
    /// <param name="text">The whole text without its comments.</param>
    public virtual string RollOut(string value, string text) => "Restart the members with it, one after the other.";

    /// <summary>Returns a sentence about a setting with which no replica takes over; null for none.</summary>
    /// <param name="text">The whole text without its comments.</param>
    public virtual string? FindFailoverObstacle(string text) => null;

    /// <summary>Returns whether a text without comments creates its cluster without replicas.</summary>
    public virtual bool LacksReplicas(string text) => false;

    /// <summary>Returns each number of replicas per primary that a text without comments names.</summary>
    public virtual IEnumerable<int> ReplicasIn(string text) => [];

    /// <summary>Returns a sentence if a replica that takes over cannot take writes; otherwise null.</summary>
    /// <param name="text">The whole text without its comments.</param>
    /// <param name="replicas">Number of replicas of each primary.</param>
    public virtual string? FindWriteObstacle(string text, int replicas) => null;

    /// <summary>Returns whether a text without comments leaves the failure detector turned off.</summary>
    public virtual bool IsTurnedOff(string text) => false;

    /// <summary>Returns whether a text without comments sets up replicas, but no cluster.</summary>
    public virtual bool IsReplication(string text) => false;

    /// <summary>Says that a text has another failure detector than the simulated one; otherwise null.</summary>
    public virtual string? FindUnsimulated(FoundConfiguration found) => null;

    /// <summary>Says how a judged setting is miswritten, so that the program does not start; or null.</summary>
    public virtual string? FindSyntaxError(FoundConfiguration found) => null;

    /// <summary>Says why members may have another timeout than was read; null if nothing suggests that.</summary>
    /// <param name="members">The configurations of one text; at least one.</param>
    public virtual string? FindDoubt(IReadOnlyList<FoundConfiguration> members) => null;

    /// <inheritdoc/>
    public override bool HasSettings(FoundConfiguration found) => found.Root.Named(Key).Any();

    /// <inheritdoc/>
    public override FoundConfiguration? ReadWhole(EmbeddedText text) => Found(text, ConfigurationSyntax.Code, []);

    /// <summary>Returns whether a line at the end of a configuration would belong to the program's file.</summary>
    /// <remarks>Settings are also found in a string of a script or of code. The end of that text is no place.</remarks>
    public bool CanAppendTo(FoundConfiguration found) => found.Syntax == ConfigurationSyntax.Lines
        && LinesOf(found).All(line => FileLine().IsMatch(line) || IsOfTemplate(line));

    /// <summary>Returns the pattern for a line of the program's file that has more than a comment.</summary>
    protected abstract Regex FileLine();

    /// <summary>Returns whether the whole text is one configuration, and has only lines of such a file.</summary>
    /// <param name="members">The configurations that are judged.</param>
    protected bool IsWholeFile(List<FoundConfiguration> members) =>
        members is [{ Text.IsWhole: true, Syntax: ConfigurationSyntax.Lines or ConfigurationSyntax.Json } found]
        && LinesOf(found).All(FileLine().IsMatch);

    /// <summary>Returns a configuration with some settings.</summary>
    protected FoundConfiguration Found(
        EmbeddedText text, ConfigurationSyntax syntax, IReadOnlyList<ConfigurationEntry> entries)
    {
        var start = entries.Count > 0 ? entries[0].KeyAt : 0;
        var root = new ConfigurationEntry("", start) { Kind = ConfigurationKind.Block, Start = start };
        foreach (var entry in entries)
        {
            root.Add(entry);
        }

        return new FoundConfiguration(text, syntax, root, this);
    }

    /// <summary>Returns the settings that a pattern with the groups "key" and "value" finds outside comments.</summary>
    protected static List<ConfigurationEntry> Match(Regex pattern, string text) =>
    [
        .. from match in pattern.Matches(CommentMask.Apply(text))
           let key = match.Groups["key"]
           let value = match.Groups["value"]
           select new ConfigurationEntry(key.Value.ToLowerInvariant(), key.Index)
           {
               Start = value.Index,
               Length = value.Length,
               Value = value.Value,
           },
    ];

    private static IEnumerable<string> LinesOf(FoundConfiguration found) =>
        CommentMask.Apply(found.Text.Text).Split('\n').Select(line => line.TrimEnd()).Where(line => line.Length > 0);

    private static bool IsOfTemplate(string line) =>
        line.TrimStart() is ['{', '{' or '%', ..] or ['$' or '%', '{', ..] or ['<', '%', ..];
}
