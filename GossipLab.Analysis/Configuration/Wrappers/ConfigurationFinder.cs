using System.Buffers;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds the configurations of all programs in a text: the text itself, or parts of a Helm chart, a manifest, a compose
/// file, a script, a program or a command line.
/// </summary>
internal sealed class ConfigurationFinder
{
    private const int MaxDepth = 4;

    // Length of all parts together, as a multiple of the whole text. Parts can overlap, so their number grows quickly
    // with the length of some texts.
    private const int MaxSearchedFactor = 8;

    private static readonly SearchValues<char> Letters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_");

    private readonly IReadOnlyList<ConfigurationFormat> _formats;
    private readonly List<FoundConfiguration> _found = [];
    private ConfigurationNote? _error;
    private int _searched;

    private ConfigurationFinder(IEnumerable<ConfigurationFormat> formats) => _formats = [.. formats];

    /// <summary>Returns the configurations of a text in the order of preference; empty if it has none.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="choice">What is known about the text.</param>
    /// <param name="error">The first syntax error in a text that must be a configuration; null without any.</param>
    public static IReadOnlyList<FoundConfiguration> Find(string text, ProgramChoice choice,
        out ConfigurationNote? error)
    {
        error = null;
        foreach (var formats in PassesOf(text, choice).Where(formats => formats.Any()))
        {
            var finder = new ConfigurationFinder(formats);
            if (!choice.IsOwnFile)
            {
                finder.Search(EmbeddedText.Of(text), null, 0);
            }

            if (choice.Format is { } format)
            {
                finder.Restrict(EmbeddedText.Of(text), format);
            }

            error ??= finder._error;
            if (finder._found.Count > 0)
            {
                return [.. Ordered(finder._found).Select(found => found with { Choice = choice })];
            }
        }

        return [];
    }

    /// <summary>Returns the configurations of one program, also those that the settings of another hide.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="format">The format of the program.</param>
    public static IEnumerable<FoundConfiguration> FindAlone(string text, ConfigurationFormat format)
    {
        var finder = new ConfigurationFinder([format]);
        finder.Search(EmbeddedText.Of(text), null, 0);
        return Ordered(finder._found);
    }

    // A text can start programs of both kinds. Their searches differ, so the caller says which one comes first.
    private static IEnumerable<ConfigurationFormat>[] PassesOf(string text, ProgramChoice choice)
    {
        var gossip = ProgramCatalog.Formats.OfType<GossipFormat>();
        var timeouts = ProgramCatalog.Formats.OfType<TimeoutFormat>()
            .Where(format => format.Marks.Any(mark => text.Contains(mark, StringComparison.OrdinalIgnoreCase)));
        return choice switch
        {
            { Format: TimeoutFormat format } => [[format]],
            { Format: not null } => [gossip],
            { PrefersTimeout: true } => [timeouts, gossip],
            _ => [gossip, timeouts],
        };
    }

    private static IEnumerable<FoundConfiguration> Ordered(IEnumerable<FoundConfiguration> all) => all
        .DistinctBy(found => (found.Place, found.Section, found.Format))
        .OrderByDescending(HasSettings).ThenBy(found => found.Syntax == ConfigurationSyntax.Flags);

    private static bool HasSettings(FoundConfiguration found) => found.Format.HasSettings(found);

    // Keeps the configurations of one program. If there is none, the whole text is its file.
    private void Restrict(EmbeddedText text, ConfigurationFormat format)
    {
        var own = _found.FindAll(found => format.Reads(found.Format));
        if (own.Count < _found.Count && !own.Exists(HasSettings))
        {
            List<FoundConfiguration> hidden = [.. FindAlone(text.Text, format)];
            if (own is [] || hidden.Exists(HasSettings))
            {
                own = hidden;
            }
        }

        _found.Clear();
        _found.AddRange(own.Select(found => found with { Format = format }));
        if (own.Count == 0)
        {
            TryAdd(text, () => format.ReadWhole(text) is { } whole
                ? whole with { IsAssumed = !format.HasOwnKey(whole.Root) && !HasSettings(whole) } : null);
        }
    }

    private void Search(EmbeddedText text, ConfigurationFormat? hint, int depth)
    {
        _searched += text.Text.Length;
        var masked = TemplateMask.Apply(text.Text);
        var before = _found.Count;
        var error = ReadDocument(text, masked, hint);
        if (error is not null && (IsForAgent(masked) || hint is not null))
        {
            AddError(text, error);
        }

        if (_found.Count > before || (error is not null && IsForAgent(masked))
            || TryAdd(text, () => First(format => format.FindOwnFile(text, masked))))
        {
            return;
        }

        // JSON with an error is not YAML, although most of it could be read as such.
        var yaml = masked.AsSpan().TrimStart().StartsWith("{") ? null : ReadYaml(masked);
        if (yaml is not null && (ReadValues(text, yaml) || (depth == 0 && ReadServices(text, yaml))))
        {
            return;
        }

        if (depth < MaxDepth)
        {
            var maxSearched = MaxSearchedFactor * text.Whole.Length;
            foreach (var (part, format) in Wrapper.PartsOf(text, _formats).TakeWhile(_ => _searched < maxSearched))
            {
                Search(part, format, depth + 1);
            }
        }

        ReadCommands(text, masked, _found[before..]);
        if (_found.Count == before)
        {
            TryAdd(text, () => First(format => format.FindByKeys(text, yaml)));
        }

        // Blocks in braces within Terraform, Nix and other languages: the rest of the text is not parsed.
        if (_found.Count == before && error is not null && _error is null)
        {
            var plain = CommentMask.Apply(masked);
            TryAdd(text, () => First(format => format.FindInCode(text, plain)));
        }
    }

    private FoundConfiguration? First(Func<ConfigurationFormat, FoundConfiguration?> find) =>
        _formats.Select(find).FirstOrDefault(found => found is not null);

    private bool TryAdd(EmbeddedText text, Func<FoundConfiguration?> find)
    {
        try
        {
            if (find() is { } found)
            {
                _found.Add(found);
                return true;
            }
        }
        catch (ConfigurationError error)
        {
            AddError(text, error);
        }

        return false;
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
    private bool IsForAgent(string text) =>
        BeginsWithKnownKey(text) && !text.Contains(";\n", StringComparison.Ordinal);

    private bool BeginsWithKnownKey(string text)
    {
        var rest = text.AsSpan().TrimStart(" \t\r\n{\"");
        while (rest.StartsWith("#") || rest.StartsWith("//"))
        {
            rest = rest[(rest.IndexOf('\n') + 1 is var next and > 0 ? next : rest.Length)..].TrimStart(" \t\r\n{\"");
        }

        var end = rest.IndexOfAnyExcept(Letters);
        var key = (end < 0 ? rest : rest[..end]).ToString();
        return end > 0 && (rest[end] == '"' || rest[end..].TrimStart(" \t") is ['=' or '{', ..])
            && _formats.Any(format => format.KnowsKey(key));
    }

    private ConfigurationError? ReadDocument(EmbeddedText text, string masked, ConfigurationFormat? hint)
    {
        try
        {
            var root = ConfigurationParser.Read(masked, out var syntax);
            if ((root.Entries.Count == 0 ? hint : Recognize(root)) is { } format)
            {
                _found.Add(new FoundConfiguration(text, syntax, root, format));
            }

            return null;
        }
        catch (ConfigurationError error)
        {
            return error;
        }
    }

    // Returns the program that knows most of the keys, if it knows at least half of them.
    private ConfigurationFormat? Recognize(ConfigurationEntry root)
    {
        var best = _formats.Select(format => (Format: format, Count: format.CountKeys(root))).MaxBy(one => one.Count);
        return 2 * best.Count >= root.Entries.Count ? best.Format : null;
    }

    /// <summary>Returns the structure of a text without template expressions; null if it is not YAML.</summary>
    public static ConfigurationEntry? ReadYaml(string masked)
    {
        try
        {
            return YamlReader.Read(masked);
        }
        catch (ConfigurationError)
        {
            return null;
        }
    }

    private bool ReadValues(EmbeddedText text, ConfigurationEntry yaml)
    {
        var found = _formats.Select(format => format.FindInYaml(text, yaml).ToList())
            .FirstOrDefault(list => list.Count > 0);
        _found.AddRange(found ?? []);
        return found is not null;
    }

    // Each service of a compose file is a member, unless settings stand outside of the services.
    private bool ReadServices(EmbeddedText text, ConfigurationEntry yaml)
    {
        var services = MemberParts.Services(text, yaml, out var rest);
        if (rest.Any(part => SearchAlone(part).Count > 0))
        {
            return false;
        }

        var members = new List<FoundConfiguration>();
        foreach (var service in services)
        {
            var name = MemberParts.NameOf(service);
            foreach (var found in SearchAlone(service).GroupBy(one => one.Format))
            {
                var chosen = found.First().IsMember ? found.Where(one => one.IsMember) : found.Take(1);
                members.AddRange(chosen.Select(one => one with { IsMember = true, Service = name }));
            }
        }

        var hasSeveral = HasSeveral(members);
        _found.AddRange(hasSeveral ? members : []);
        return hasSeveral;
    }

    private List<FoundConfiguration> SearchAlone(EmbeddedText part)
    {
        var finder = new ConfigurationFinder(_formats) { _searched = _searched };
        finder.Search(part, null, 1);
        _searched = finder._searched;
        return [.. Ordered(finder._found)];
    }

    // A command line counts if the text has no file, or if it has the settings that the files lack.
    private void ReadCommands(EmbeddedText text, string masked, List<FoundConfiguration> files)
    {
        if (files.Exists(HasSettings))
        {
            return;
        }

        var plain = CommentMask.Apply(masked);
        var flags = FlagReader.Read(plain);
        var found = FindInCommand(text, plain, flags);
        if (found.Count > 0)
        {
            var members = MemberParts.Commands(text, plain, flags).SelectMany(FindInCommand).ToList();
            if (HasSeveral(members))
            {
                found = members.ConvertAll(one => one with { IsMember = true });
            }
        }

        _found.AddRange(found.Where(one =>
            files.Count == 0 || (HasSettings(one) && files.Exists(file => file.Format == one.Format))));
    }

    private List<FoundConfiguration> FindInCommand(EmbeddedText text)
    {
        var plain = CommentMask.Apply(TemplateMask.Apply(text.Text));
        return FindInCommand(text, plain, FlagReader.Read(plain));
    }

    private List<FoundConfiguration> FindInCommand(EmbeddedText text, string plain, ConfigurationEntry flags) =>
        [.. _formats.SelectMany(format => format.FindInCommand(text, plain, flags))];

    private static bool HasSeveral(List<FoundConfiguration> members) =>
        Ordered(members).CountBy(member => member.Format).Any(count => count.Value > 1);
}

/// <summary>A configuration and its place in a text.</summary>
/// <param name="Text">The text of the configuration.</param>
/// <param name="Syntax">The language of the configuration.</param>
/// <param name="Root">The block with the top-level keys of the program.</param>
/// <param name="Format">The format of the program that the configuration belongs to.</param>
internal sealed record FoundConfiguration(
    EmbeddedText Text, ConfigurationSyntax Syntax, ConfigurationEntry Root, ConfigurationFormat Format)
{
    /// <summary>Key of the block with the settings; null for the usual one of the program.</summary>
    public string? Section { get; init; }

    /// <summary>The language whose names the keys have: a chart can list flags as a map in YAML.</summary>
    public ConfigurationSyntax Names { get; init; } = Syntax;

    /// <summary>What was known about the text before it was read.</summary>
    public ProgramChoice Choice { get; init; }

    /// <summary>Whether it is known to be that of one member among several, and not one of its files.</summary>
    public bool IsMember { get; init; } = Text.IsJsonOnly;

    /// <summary>Whether only the caller has named the program, and the text has none of its keys.</summary>
    public bool IsAssumed { get; init; }

    /// <summary>Name of its service in a compose file; null if it is not one of several services.</summary>
    public string? Service { get; init; }

    /// <summary>The member in words, for example "the service redis-2".</summary>
    public string Label => Service is null ? $"the member at line {Line}" : $"the service {Service}";

    /// <summary>Position of its start in the whole text.</summary>
    public int Place => Text.SourceOf(Root.Start);

    /// <summary>Number of the line with its first key in the whole text.</summary>
    public int Line => Text.PlaceOf(Root.Entries.Count > 0 ? Root.Entries[0].KeyAt : Root.Start).Line;
}

/// <summary>What is known about a text before it is read.</summary>
/// <param name="Format">The format of the program that it is for; null to recognize it.</param>
/// <param name="IsOwnFile">Whether the program reads the text as it is, so that it cannot be a wrapper.</param>
/// <param name="PrefersTimeout">Whether programs with one timeout are looked for before those on memberlist.</param>
/// <param name="Key">The key by which the program was named, since several can share a format; or null.</param>
internal readonly record struct ProgramChoice(
    ConfigurationFormat? Format, bool IsOwnFile = false, bool PrefersTimeout = false, string? Key = null);
