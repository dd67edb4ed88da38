namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>Language in which a configuration is written.</summary>
internal enum ConfigurationSyntax : byte
{
    /// <summary>JSON, with quotes around keys and commas between entries.</summary>
    Json,

    /// <summary>HCL, as Consul and Nomad read it: blocks and <c>key = value</c>.</summary>
    Hcl,

    /// <summary>A block in braces within a program or a template: Terraform, Nix, Jinja and others.</summary>
    Code,

    /// <summary>YAML, where indentation shows what belongs together.</summary>
    Yaml,

    /// <summary>Flags of a command line: <c>--name=value</c>.</summary>
    Flags,

    /// <summary>Sections in brackets with <c>key = value</c>, as in grafana.ini.</summary>
    Ini,

    /// <summary>A file in which a further line can set any key, as in redis.conf and HOCON.</summary>
    Lines,

    /// <summary>What a running program prints about its settings. It is no file that could be changed.</summary>
    Reply,
}

/// <summary>Kind of a value in a configuration.</summary>
internal enum ConfigurationKind : byte
{
    /// <summary>A string in quotes, or a here-document.</summary>
    Text,

    /// <summary>A number, written without quotes.</summary>
    Number,

    /// <summary>One of the words <c>true</c>, <c>false</c> and <c>null</c>.</summary>
    Word,

    /// <summary>Text without quotes: a string in YAML, an expression in other languages.</summary>
    Bare,

    /// <summary>A block: entries in braces.</summary>
    Block,

    /// <summary>A list: values in brackets.</summary>
    List,
}

/// <summary>A key of a configuration with its value, and the positions of both in the text.</summary>
/// <param name="key">The key, without quotes; empty for an item of a list.</param>
/// <param name="keyAt">Position of the first character of the key, counted from 0.</param>
internal sealed class ConfigurationEntry(string key, int keyAt)
{
    private readonly List<ConfigurationEntry> _entries = [];
    private ILookup<string, ConfigurationEntry>? _byKey;
    private ILookup<string, ConfigurationEntry>? _byKeyInAnyCase;

    public string Key => key;

    public int KeyAt => keyAt;

    /// <summary>Position of the first character of the value: its quote or brace, if it has one.</summary>
    public int Start { get; set; }

    /// <summary>Length of the value in characters, including quotes and braces.</summary>
    public int Length { get; set; }

    public int End => Start + Length;

    public ConfigurationKind Kind { get; set; }

    /// <summary>
    /// Text before the key of each entry, if the block has no braces and its entries are named with their whole path,
    /// as in Nix; otherwise empty.
    /// </summary>
    public string PathOfEntries { get; init; } = "";

    /// <summary>Content of a text, number or word; empty for blocks and lists.</summary>
    public string Value { get; set; } = "";

    /// <summary>Entries of a block or items of a list, in the order of the text.</summary>
    public IReadOnlyList<ConfigurationEntry> Entries => _entries;

    /// <summary>Entries of a block, or of all blocks in a list.</summary>
    public IEnumerable<ConfigurationEntry> Settings =>
        Kind == ConfigurationKind.List ? _entries.SelectMany(item => item.Entries) : _entries;

    /// <summary>Whether the value is <c>null</c>, which leaves the default.</summary>
    public bool IsNull => this is { Kind: ConfigurationKind.Word, Value: "null" };

    public void Add(ConfigurationEntry entry)
    {
        _entries.Add(entry);
        _byKey = null;
        _byKeyInAnyCase = null;
    }

    /// <summary>Returns the entries with a key. Counting them and taking the last one need no search.</summary>
    public IEnumerable<ConfigurationEntry> Named(string name)
    {
        _byKey ??= _entries.ToLookup(entry => entry.Key);
        return _byKey[name];
    }

    /// <summary>Returns the value of the last entry with a key; null if there is none.</summary>
    public string? ValueOf(string name) => Named(name).LastOrDefault()?.Value;

    /// <summary>Returns the items of the list, or the entries of the block, with a key.</summary>
    public IEnumerable<ConfigurationEntry> ItemsOf(string name) => Named(name).SelectMany(list => list.Entries);

    /// <summary>
    /// Returns whether a key appears in upper and in lower case. Go decoders take the exact one, and agents refuse the
    /// other as unknown.
    /// </summary>
    public bool HasInTwoCases(string name)
    {
        _byKeyInAnyCase ??= _entries.ToLookup(entry => entry.Key, StringComparer.OrdinalIgnoreCase);
        return Named(name).Count() < _byKeyInAnyCase[name].Count();
    }

    /// <summary>
    /// Returns the first block that contains a block with one of the keys: this entry or one below it; null if there is
    /// none.
    /// </summary>
    public ConfigurationEntry? FindParent(params string[] keys) =>
        FindParent(entry => entry.Kind is ConfigurationKind.Block or ConfigurationKind.List
            && keys.Contains(entry.Key));

    /// <summary>Returns the keys that lead from this block to a position in the text, without items of lists.</summary>
    public List<string> PathTo(int position)
    {
        var path = new List<string>();
        var block = this;
        while (block._entries.FindLast(entry => entry.KeyAt <= position) is { Key.Length: > 0 } inner)
        {
            path.Add(inner.Key);
            block = inner;
        }

        return path;
    }

    /// <summary>Returns the first block with an entry that meets a condition; null if there is none.</summary>
    public ConfigurationEntry? FindParent(Func<ConfigurationEntry, bool> isChild) => _entries.Any(isChild)
        ? this : _entries.Select(entry => entry.FindParent(isChild)).FirstOrDefault(found => found is not null);
}
