using System.Text;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Resolves the aliases of a compose file. Settings are read and written where they stand, which does not show the
/// services that get them. So such a file counts only if it reads the same with each service written out.
/// </summary>
internal sealed partial class ComposeAliases
{
    /// <summary>What to say about the line of the first alias if the two forms differ.</summary>
    /// <remarks>Docker Compose 5.5.1 resolves the aliases, but also prints the extensions.</remarks>
    private const string Warning = "with its aliases resolved, a service may run with other settings. Give the output "
        + "of docker compose config, without its keys that begin with x-";

    private const int MaxDepth = 8;
    private const string Merge = "<<";

    // Aliases can repeat a part of the text any number of times. This limits the characters and entries that are read.
    private const int MaxRead = 4 * GossipConfiguration.MaxLength;

    private readonly string _text;
    private readonly Dictionary<string, ConfigurationEntry> _anchors = [];
    private readonly StringBuilder _resolved = new();
    private int _read;

    private ComposeAliases(string text) => _text = text;

    private bool IsTooLarge => _read > MaxRead || _resolved.Length > GossipConfiguration.MaxLength;

    /// <summary>Returns a doubt if a text reads differently without its aliases, or has a doubt then.</summary>
    /// <param name="first">A configuration in any text.</param>
    /// <param name="read">Reads a text without aliases.</param>
    /// <param name="isSame">Says whether that has the settings that were read, and can be checked.</param>
    /// <returns>Null if it reads the same, or is no compose file with aliases.</returns>
    public static Doubt? FindDifference(
        FoundConfiguration first, Func<string, GossipConfiguration> read, Func<GossipConfiguration, bool> isSame)
    {
        var whole = first.Text.Whole;
        var plain = CommentMask.Apply(whole);
        if (!Services().IsMatch(plain) || FindFirst(plain) is not { } at)
        {
            return null;
        }

        var resolved = FindResolved(whole);
        var difference = new Doubt(EmbeddedText.Of(whole).PlaceOf(at).Line, Warning);
        if (resolved is null)
        {
            return difference;
        }

        var other = read(resolved);
        if (isSame(other))
        {
            return InServices(other.FileDoubt);
        }

        var cause = ProgramArguments.FindLost(resolved, first.Format) is { } lost
            ? new Doubt(lost.Line, lost.Warning) : other.FileDoubt;
        return InServices(cause is { IsCertain: true } ? cause : FindCause(other)) ?? difference;

        // The resolved text has other line numbers.
        Doubt? InServices(Doubt? doubt) => doubt is null ? null : doubt with
        {
            Line = EmbeddedText.Of(whole).PlaceOf(Services().Match(plain).Index).Line,
            Warning = $"in one of these services, {doubt.Warning}",
        };
    }

    /// <summary>Returns a compose file without its aliases and extensions; null if they cannot be resolved.</summary>
    public static string? FindResolved(string whole)
    {
        var text = PlainMerge().Replace(whole, ": *${name}");
        var root = ConfigurationFinder.ReadYaml(TemplateMask.Apply(text));
        return root is null ? null : new ComposeAliases(text).Resolve(root);
    }

    /// <summary>Returns whether a text without comments has an alias of YAML.</summary>
    public static bool AreIn(string plain) => Alias().IsMatch(plain);

    /// <summary>Returns whether a text has aliases, and <see cref="FindDifference"/> reads it without them.</summary>
    public static bool AreResolved(string whole) =>
        CommentMask.Apply(whole) is var plain && Services().IsMatch(plain) && AreIn(plain);

    // Returns what is wrong with the resolved text itself. The numbers of its lines mean nothing to the user.
    private static Doubt? FindCause(GossipConfiguration resolved)
    {
        var cause = resolved switch
        {
            { CanBeChecked: false, Unread: [var note, ..] } => $"{note.Key} {note.Text}".TrimStart(),
            { CanBeChecked: false, Detector: { } detector } => AsClause(detector.Caveats.First()),
            { Groups.Count: > 1 } => "the settings differ from those of the others. Give all members the same ones",
            _ => null,
        };
        return cause is null || LineNumber().IsMatch(cause) ? null : new Doubt(Line: 0, cause);

        static string AsClause(string sentence) => $"{char.ToLowerInvariant(sentence[0])}{sentence[1..].TrimEnd('.')}";
    }

    // Settings can also stand in an extension that no service uses.
    private static int? FindFirst(string plain) =>
        new[] { Alias().Match(plain), Extension().Match(plain) }.FirstOrDefault(found => found.Success)?.Index;

    // Returns null if the result is too large, or if an alias is left.
    private string? Resolve(ConfigurationEntry root)
    {
        AddAnchors(root);
        foreach (var entry in root.Entries.Where(entry => !Extension().IsMatch(entry.Key)))
        {
            Write(entry, depth: 0);
        }

        var resolved = Alias().Replace(_resolved.ToString(), ResolveItem);
        if (!_text.EndsWith('\n') && root.Entries is [.., { Key: "configs" }])
        {
            resolved = resolved.TrimEnd('\n'); // The file in the last block has no final line break either.
        }

        return IsTooLarge || FindFirst(CommentMask.Apply(resolved)) is not null ? null : resolved;
    }

    private void AddAnchors(ConfigurationEntry block)
    {
        foreach (var entry in block.Entries)
        {
            if (Anchor().Match(entry.Value) is { Success: true } anchor)
            {
                _anchors[anchor.Groups["name"].Value] = entry;
            }

            AddAnchors(entry);
        }
    }

    // An item of a list is a word, or a mapping such as a volume, which has no settings. All others stay.
    private string ResolveItem(Match alias)
    {
        var lead = alias.Groups["lead"].Value;
        if (lead[0] != '-' || IsTooLarge || !_anchors.TryGetValue(alias.Groups["name"].Value, out var anchor))
        {
            return alias.Value;
        }

        _read += anchor.Value.Length;
        return Anchor().Replace(anchor.Value, "") switch
        {
            "" => $"{lead}mapping",
            ['|' or '>', ..] => alias.Value,
            var word => $"{lead}{word}",
        };
    }

    private void Write(ConfigurationEntry entry, int depth)
    {
        if (IsTooLarge)
        {
            return;
        }

        var source = entry.Value is ['*', .. var name] ? _anchors.GetValueOrDefault(name, entry) : entry;
        var value = Anchor().Replace(ValueOf(source), "");
        var margin = new string(' ', 2 * depth);
        _resolved.Append(margin).Append(entry.Key).Append(':');
        var isMapping = value.AsSpan().TrimStart(" \r") is ['\n' or '#', ..]
            && source.Entries is [{ Key.Length: > 0 }, ..];
        if (!isMapping || depth == MaxDepth)
        {
            _resolved.Append(' ').Append(value.Replace("\n", $"\n{margin}", StringComparison.Ordinal)).Append('\n');
            return;
        }

        _resolved.Append('\n');
        foreach (var inner in Merged(source, depth).DistinctBy(inner => inner.Key))
        {
            Write(inner, depth + 1);
        }
    }

    // The own entries come first, since they override the merged ones.
    private IEnumerable<ConfigurationEntry> Merged(ConfigurationEntry block, int depth)
    {
        _read += 1 + block.Entries.Count;
        var merged =
            from merge in block.Named(Merge)
            from alias in Name().Matches(ValueOf(merge))
            where depth < MaxDepth && !IsTooLarge && _anchors.ContainsKey(alias.Groups["name"].Value)
            from entry in Merged(_anchors[alias.Groups["name"].Value], depth + 1)
            select entry;
        return block.Entries.Where(entry => entry.Key != Merge).Concat(merged);
    }

    // Returns all after the colon of a key, with the lines that belong to it. A list need not be indented.
    private string ValueOf(ConfigurationEntry entry)
    {
        var column = entry.KeyAt - (_text.AsSpan(0, entry.KeyAt).LastIndexOf('\n') + 1);
        var start = Math.Min(_text.IndexOf(':', entry.KeyAt + entry.Key.Length) + 1, _text.Length);
        var end = EndOfLine(start);
        while (end < _text.Length)
        {
            var line = _text.AsSpan((end + 1)..EndOfLine(end + 1));
            var indent = line.IndexOfAnyExcept(" \r");
            if (indent >= 0 && line[indent] != '#' && (indent < column || (indent == column && line[indent] != '-')))
            {
                break;
            }

            end += line.Length + 1;
        }

        _read += end - start;
        return _text[start..end].TrimStart(' ');
    }

    private int EndOfLine(int at) => _text.IndexOf('\n', at) is >= 0 and var end ? end : _text.Length;

    [GeneratedRegex("^services:", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Services();

    [GeneratedRegex(@"\bline [0-9]", RegexOptions.NonBacktracking)]
    private static partial Regex LineNumber();

    [GeneratedRegex("^x-", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Extension();

    [GeneratedRegex(@"(?<lead>[:,-] +|\[ *)\*(?<name>\w[\w.-]*)", RegexOptions.NonBacktracking)]
    private static partial Regex Alias();

    [GeneratedRegex(@"\*(?<name>[\w.-]+)", RegexOptions.NonBacktracking)]
    private static partial Regex Name();

    // Braces with a merge count as its alias if their other keys cannot change a setting.
    [GeneratedRegex(@": +\{ *<<: *\*(?<name>[\w.-]+)( *, *(hostname|container_name|ports|networks|depends_on): *"
        + @"(\[[^\]*\n]*\]|[\w.-]+))* *\}", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex PlainMerge();

    [GeneratedRegex(@"^&(?<name>[\w.-]+) *", RegexOptions.NonBacktracking)]
    private static partial Regex Anchor();
}
