using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>
/// How the configurations of one program are recognized. <see cref="ConfigurationFinder"/> unwraps a text, and asks
/// each format about each part. A format overrides the questions that apply to its program.
/// </summary>
internal abstract class ConfigurationFormat
{
    /// <summary>How the program reads its arguments; null if it has no flags for gossip.</summary>
    public virtual CommandSyntax? CommandLine => null;

    /// <summary>How the program finds its files in a container.</summary>
    public virtual FileRules Files => new NamedFiles();

    /// <summary>The keys and flags of its gossip settings.</summary>
    public abstract IReadOnlySet<string> SettingNames { get; }

    /// <summary>Returns the parts of a text without comments that list the addresses of members.</summary>
    public virtual IEnumerable<string> AddressListsIn(string plain) => [];

    /// <summary>Returns how many top-level keys of a text in JSON or HCL the program knows.</summary>
    public virtual int CountKeys(ConfigurationEntry root) => 0;

    /// <summary>Returns whether the program knows a top-level key of a text in its own language.</summary>
    public virtual bool HasOwnKey(ConfigurationEntry root) => CountKeys(root) > 0;

    /// <summary>Returns whether a file of the program in JSON or HCL can begin with a key.</summary>
    public virtual bool KnowsKey(string key) => false;

    /// <summary>Returns whether the program cannot read a file in some language after a byte order mark.</summary>
    public virtual bool RefusesByteOrderMark(ConfigurationSyntax syntax) => false;

    /// <summary>Returns whether the line before a block text or a here-document names the program.</summary>
    public virtual bool IsNamedIn(string line) => false;

    /// <summary>Returns the variables and flags whose values the program reads as configurations.</summary>
    public virtual IEnumerable<EmbeddedText> StringsIn(EmbeddedText text) => [];

    /// <summary>Returns a file of the program that is no wrapper, although it may look like one; or null.</summary>
    /// <param name="text">The text.</param>
    /// <param name="masked">The same text without the expressions of a template.</param>
    public virtual FoundConfiguration? FindOwnFile(EmbeddedText text, string masked) => null;

    /// <summary>Returns the configurations in YAML, the one that overrides the others first.</summary>
    /// <param name="text">The text: a file of the program, the values of a Helm chart, or a manifest.</param>
    /// <param name="root">Its structure.</param>
    public virtual IEnumerable<FoundConfiguration> FindInYaml(EmbeddedText text, ConfigurationEntry root) => [];

    /// <summary>Returns the configurations on a command line.</summary>
    /// <param name="text">The text with the command line.</param>
    /// <param name="plain">The same text without comments, and without the expressions of a template.</param>
    /// <param name="flags">Its flags.</param>
    public virtual IEnumerable<FoundConfiguration> FindInCommand(
        EmbeddedText text, string plain, ConfigurationEntry flags) => [];

    /// <summary>Returns a file that is recognized by its keys, after no wrapper had one; or null.</summary>
    /// <param name="text">The text.</param>
    /// <param name="yaml">Its structure; null if it is not YAML.</param>
    public virtual FoundConfiguration? FindByKeys(EmbeddedText text, ConfigurationEntry? yaml) => null;

    /// <summary>Returns the settings in Terraform, Nix, Jsonnet or another language; or null.</summary>
    /// <param name="text">The text.</param>
    /// <param name="plain">The same text without comments, and without the expressions of a template.</param>
    /// <exception cref="ConfigurationError">A block with settings has a syntax error.</exception>
    public virtual FoundConfiguration? FindInCode(EmbeddedText text, string plain) => null;

    /// <summary>Reads a text that the user calls a file of the program; null if its files have no settings.</summary>
    /// <exception cref="ConfigurationError">The text has a syntax error.</exception>
    public virtual FoundConfiguration? ReadWhole(EmbeddedText text)
    {
        var root = ConfigurationParser.Read(text.Text, out var syntax);
        return new FoundConfiguration(text, syntax, root, this);
    }

    /// <summary>Returns what a text proves as a file of the program or as values; null if it is neither.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public virtual SettingsProof? FindProof(List<FoundConfiguration> members) => members is
        [{ Text.IsWhole: true, Syntax: ConfigurationSyntax.Json or ConfigurationSyntax.Hcl or ConfigurationSyntax.Ini }]
        ? SettingsProof.OwnFile : null;

    /// <summary>Says what to give in place of a text that starts the program but has no settings; or null.</summary>
    /// <param name="plain">A text without comments, in which no configuration was found.</param>
    public virtual string? FindHint(string plain)
    {
        var image = Files.Images.FirstOrDefault(name => plain.Contains($"image: {name}:", StringComparison.Ordinal));
        return image is null ? null
            : $"the text starts the image {image}, but has no gossip settings. Give the file that its members read";
    }

    /// <summary>Returns whether the program reads what was recognized as the configuration of another.</summary>
    public virtual bool Reads(ConfigurationFormat other) => other == this;

    /// <summary>Returns whether a configuration has settings. Such a one is preferred to the others.</summary>
    public virtual bool HasSettings(FoundConfiguration found) => true;
}
