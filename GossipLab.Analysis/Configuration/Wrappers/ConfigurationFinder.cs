using GossipLab.Analysis.Configuration.Programs;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds the gossip configuration in a text: the text itself, or a part of a Helm chart, a manifest, a script, a
/// program or a command line.
/// </summary>
internal sealed class ConfigurationFinder
{
    private const int MaxDepth = 4;

    // Length of all parts together, as a multiple of the whole text. Parts can overlap, so their number grows quickly
    // with the length of some texts.
    private const int MaxSearchedFactor = 8;

    // Blocks of gossip settings, wherever they stand.
    private static readonly string[] Blocks = ["gossip_lan", "gossip_wan"];

    private readonly List<FoundConfiguration> _found = [];
    private ConfigurationNote? _error;
    private int _searched;

    private ConfigurationFinder()
    {
    }

    /// <summary>Returns the configurations of a text in the order of preference; empty if it has none.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="program">The program that reads the whole text; unknown to recognize it.</param>
    /// <param name="error">The first syntax error in a text that must be a configuration; null without any.</param>
    public static IReadOnlyList<FoundConfiguration> Find(
        string text, GossipProgram program, out ConfigurationNote? error)
    {
        var finder = new ConfigurationFinder();
        if (program == GossipProgram.Unknown)
        {
            finder.Search(EmbeddedText.Of(text), program, 0);
        }
        else if (finder.ReadDocument(EmbeddedText.Of(text), text, _ => program) is { } problem)
        {
            finder.AddError(EmbeddedText.Of(text), problem);
        }

        error = finder._error;
        return
        [
            .. finder._found.DistinctBy(found => found.Text.SourceOf(found.Root.Start)).OrderByDescending(HasSettings)
                .ThenBy(found => found.Syntax == ConfigurationSyntax.Flags),
        ];
    }

    private static bool HasSettings(FoundConfiguration found) => found.Program switch
    {
        GossipProgram.Consul => found.Root.Entries.Any(entry => Blocks.Contains(entry.Key)),
        GossipProgram.Loki or GossipProgram.Tempo => found.Root.Entries.Any(entry => entry.Key == "memberlist"),
        _ => true,
    };

    private void Search(EmbeddedText text, GossipProgram hint, int depth)
    {
        _searched += text.Text.Length;
        var masked = TemplateMask.Apply(text.Text);
        var before = _found.Count;
        var error = ReadDocument(text, masked, root => root.Entries.Count == 0 ? hint
            : ProgramKeys.Recognize(root, isYaml: false));
        if (error is not null && (IsForAgent(masked) || hint != GossipProgram.Unknown))
        {
            AddError(text, error);
        }

        if (_found.Count > before || (error is not null && IsForAgent(masked)))
        {
            return;
        }

        // JSON with an error is not YAML, although most of it could be read as such.
        var yaml = masked.AsSpan().TrimStart().StartsWith("{") ? null : ReadYaml(text, masked);
        if (_found.Count == before && depth < MaxDepth)
        {
            var maxSearched = MaxSearchedFactor * text.Whole.Length;
            foreach (var (part, program) in Wrapper.PartsOf(text).TakeWhile(_ => _searched < maxSearched))
            {
                Search(part, program, depth + 1);
            }
        }

        if (_found.Count == before && AgentCommandLine.Find(text, masked) is { } command)
        {
            _found.Add(command);
        }

        if (_found.Count == before && yaml is not null
            && ProgramKeys.Recognize(yaml, isYaml: true) is var known and not GossipProgram.Unknown)
        {
            _found.Add(new FoundConfiguration(text, ConfigurationSyntax.Yaml, yaml, known));
        }

        if (_found.Count == before && error is not null && _error is null)
        {
            ReadCode(text, masked);
        }
    }

    private void AddError(EmbeddedText text, ConfigurationError error)
    {
        if (_error is null)
        {
            var (line, column) = text.PlaceOf(error.At);
            _error = new ConfigurationNote(line, column, ConfigurationNoteKind.Error, "", error.Message);
        }
    }

    // A file of an agent with a syntax error must not be mistaken for another language. Nix ends lines with semicolons.
    private static bool IsForAgent(string text) =>
        ProgramKeys.BeginsWithKnownKey(text) && !text.Contains(";\n", StringComparison.Ordinal);

    private ConfigurationError? ReadDocument(
        EmbeddedText text, string masked, Func<ConfigurationEntry, GossipProgram> recognize)
    {
        try
        {
            var root = ConfigurationParser.Read(masked, out var syntax);
            if (recognize(root) is var program and not GossipProgram.Unknown)
            {
                _found.Add(new FoundConfiguration(text, syntax, root, program));
            }

            return null;
        }
        catch (ConfigurationError error)
        {
            return error;
        }
    }

    // Returns the structure of the text, if it is YAML.
    private ConfigurationEntry? ReadYaml(EmbeddedText text, string masked)
    {
        ConfigurationEntry root;
        try
        {
            root = YamlReader.Read(masked);
        }
        catch (ConfigurationError)
        {
            return null;
        }

        if (root.FindParent("memberlist") is { } parent)
        {
            Add(parent, ProgramKeys.WhichDskit(parent.Entries));
        }
        else if (root.FindParent(Blocks) is { } agent)
        {
            Add(agent, GossipProgram.Consul);
        }

        else if (root.Entries.Any(entry => entry is { Key: "kind", Value: "Alertmanager" }))
        {
            Add(root, GossipProgram.Alertmanager);
        }

        return root;

        void Add(ConfigurationEntry block, GossipProgram program) =>
            _found.Add(new FoundConfiguration(text, ConfigurationSyntax.Yaml, block, program));
    }

    // Blocks in braces within Terraform, Nix and other languages: the rest of the text is not parsed.
    private void ReadCode(EmbeddedText text, string masked)
    {
        try
        {
            if (CodeBlock.Find(CommentMask.Apply(masked)) is { } root)
            {
                _found.Add(new FoundConfiguration(text, ConfigurationSyntax.Code, root, GossipProgram.Consul));
            }
        }
        catch (ConfigurationError error)
        {
            AddError(text, error);
        }
    }
}

/// <summary>A configuration and its place in a text.</summary>
/// <param name="Text">The text of the configuration.</param>
/// <param name="Syntax">The language of the configuration.</param>
/// <param name="Root">The block with the top-level keys of the program.</param>
/// <param name="Program">The program that the configuration belongs to.</param>
internal sealed record FoundConfiguration(
    EmbeddedText Text, ConfigurationSyntax Syntax, ConfigurationEntry Root, GossipProgram Program);
