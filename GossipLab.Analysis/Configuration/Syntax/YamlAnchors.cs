namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>Follows the aliases and merges of a YAML text to the entries that they stand for.</summary>
/// <param name="root">The structure of the text.</param>
internal sealed class YamlAnchors(ConfigurationEntry root)
{
    private const string Merge = "<<";
    private const int MaxDepth = 8;

    // Aliases can repeat a part of the text any number of times.
    private const int MaxSteps = 4 * ConfigurationParser.MaxEntries;
    private const int MaxValueLength = 256;

    private readonly ILookup<string, ConfigurationEntry> _anchors = AllIn(root)
        .Where(entry => entry.Value is ['&', ..]).ToLookup(entry => entry.Value[1..].Split(' ')[0]);

    private int _steps;

    /// <summary>The blocks that were asked for, and whose entries are not all known.</summary>
    public List<ConfigurationEntry> Unresolved { get; } = [];

    /// <summary>Returns the entries of a block, with the merged ones that it does not override.</summary>
    public List<ConfigurationEntry> EntriesOf(ConfigurationEntry block) => EntriesOf(block, depth: 0);

    /// <summary>Returns a single value without its anchor. An alias that is not known stays.</summary>
    public string ValueOf(ConfigurationEntry entry)
    {
        var value = SourceOf(entry).Value;
        return value.Length <= MaxValueLength && value.Split(' ', 2) is [['&', ..], var rest]
            ? rest.Trim(' ', '"', '\'') : value;
    }

    private static IEnumerable<ConfigurationEntry> AllIn(ConfigurationEntry entry) =>
        entry.Entries.SelectMany(AllIn).Prepend(entry);

    private ConfigurationEntry SourceOf(ConfigurationEntry entry) =>
        entry.Value is ['*', .. var name] && _anchors[name].Count() == 1 ? _anchors[name].First() : entry;

    private List<ConfigurationEntry> EntriesOf(ConfigurationEntry block, int depth)
    {
        // Braces after an anchor are read as a text.
        var source = SourceOf(block);
        if (source.Value is ['*', ..] or ['&', .., '}' or '{' or ','] || depth > MaxDepth || _steps > MaxSteps)
        {
            Unresolved.Add(block);
            return [];
        }

        _steps += source.Entries.Count + source.ItemsOf(Merge).Count();
        var merged =
            from merge in source.Named(Merge)
            from alias in merge.Entries.Where(item => item.Key.Length == 0).DefaultIfEmpty(merge)
            from entry in EntriesOf(alias, depth + 1)
            where !source.Named(entry.Key).Any()
            select entry;
        return [.. merged.DistinctBy(entry => entry.Key), .. source.Entries.Where(entry => entry.Key != Merge)];
    }
}
