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
    /// <param name="choice">What is known about the text.</param>
    /// <param name="error">The first syntax error in a text that must be a configuration; null without any.</param>
    public static IReadOnlyList<FoundConfiguration> Find(string text, ProgramChoice choice,
        out ConfigurationNote? error)
    {
        var finder = new ConfigurationFinder();
        if (!choice.IsOwnFile)
        {
            finder.Search(EmbeddedText.Of(text), GossipProgram.Unknown, 0);
        }

        if (choice.Program != GossipProgram.Unknown)
        {
            finder.Restrict(EmbeddedText.Of(text), choice.Program);
        }

        error = finder._error;
        return
        [
            .. finder._found.DistinctBy(found => (found.Text.SourceOf(found.Root.Start), found.Section))
                .OrderByDescending(HasSettings).ThenBy(found => found.Syntax == ConfigurationSyntax.Flags)
                .Select(found => found with { Choice = choice }),
        ];
    }

    private static bool HasSettings(FoundConfiguration found) => found.Program switch
    {
        GossipProgram.Consul => found.Root.Entries.Any(entry => Blocks.Contains(entry.Key)),
        GossipProgram.Loki or GossipProgram.Tempo => found.Root.Named(found.Section ?? "memberlist").Any(),
        _ => true,
    };

    private static bool IsOnDskit(GossipProgram program) => program is GossipProgram.Loki or GossipProgram.Tempo;

    // Keeps the configurations of one program. If there is none, the whole text is its file.
    private void Restrict(EmbeddedText text, GossipProgram program)
    {
        var own = _found.Where(found => found.Program == program || (IsOnDskit(found.Program) && IsOnDskit(program)))
            .Select(found => found with { Program = program }).ToList();
        _found.Clear();
        _found.AddRange(own);
        if (own.Count > 0 || program == GossipProgram.Alertmanager) // Its own file has no gossip settings.
        {
            return;
        }

        try
        {
            var syntax = ConfigurationSyntax.Yaml;
            var root = IsOnDskit(program)
                ? YamlReader.Read(text.Text) : ConfigurationParser.Read(text.Text, out syntax);
            _found.Add(new FoundConfiguration(text, syntax, root, program));
        }
        catch (ConfigurationError error)
        {
            AddError(text, error);
        }
    }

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

        if (ReadIni(text, masked))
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

        _found.AddRange(ChartValues.Find(text, root));
        return root;
    }

    // Returns whether the text is a grafana.ini with a section about alerting.
    private bool ReadIni(EmbeddedText text, string masked)
    {
        try
        {
            if (masked.Contains($"[{ChartValues.GrafanaSection}]", StringComparison.Ordinal)
                && IniReader.Read(masked) is var root && root.Named(ChartValues.GrafanaSection).Any())
            {
                _found.Add(new FoundConfiguration(text, ConfigurationSyntax.Ini, root, GossipProgram.Alertmanager)
                {
                    Section = ChartValues.GrafanaSection,
                });
                return true;
            }

            return false;
        }
        catch (ConfigurationError)
        {
            return false; // It may be a part of the text.
        }
    }

    // Blocks in braces within Terraform, Nix and other languages: the rest of the text is not parsed.
    private void ReadCode(EmbeddedText text, string masked)
    {
        try
        {
            var plain = CommentMask.Apply(masked);
            if (CodeBlock.Find(plain) is { } root)
            {
                _found.Add(new FoundConfiguration(text, ConfigurationSyntax.Code, root, GossipProgram.Consul));
            }
            else if (CodeBlock.FindInJsonnet(plain) is { } jsonnet)
            {
                var isTempo = plain.Contains("tempo.libsonnet", StringComparison.Ordinal)
                    || plain.Contains("tempo_config", StringComparison.Ordinal);
                _found.Add(new FoundConfiguration(
                    text, ConfigurationSyntax.Code, jsonnet, isTempo ? GossipProgram.Tempo : GossipProgram.Loki));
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
    EmbeddedText Text, ConfigurationSyntax Syntax, ConfigurationEntry Root, GossipProgram Program)
{
    /// <summary>Key of the block with the gossip settings; null for the usual one of the program.</summary>
    public string? Section { get; init; }

    /// <summary>The language whose names the keys have: a chart can list flags as a map in YAML.</summary>
    public ConfigurationSyntax Names { get; init; } = Syntax;

    /// <summary>What was known about the text before it was read.</summary>
    public ProgramChoice Choice { get; init; }
}

/// <summary>What is known about a text before it is read.</summary>
/// <param name="Program">The program that it is for; unknown to recognize it.</param>
/// <param name="IsOwnFile">Whether the program reads the text as it is, so that it cannot be a wrapper.</param>
internal readonly record struct ProgramChoice(GossipProgram Program, bool IsOwnFile = false);
