using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// Checks that two texts differ only in some settings. It parses both in the language of the first: JSON, HCL, YAML or
/// the words of a shell. A string that differs is a wrapper, and is compared in the same way.
/// </summary>
/// <param name="reading">The configuration in the first text.</param>
/// <param name="names">The keys or flags of the settings that may differ.</param>
internal sealed class TextComparison(SettingReading reading, IReadOnlyCollection<string> names)
{
    private const int MaxDepth = 8;
    private const string HclFlag = "-hcl=";

    // The strictest language comes first.
    private static readonly Func<string, ConfigurationEntry>[] Languages =
        [ReadDocument, ReadJsonList, YamlReader.ReadExactly, IniReader.Read, WordReader.Read];

    /// <summary>Returns whether another configuration, and all text around it, is the same apart from the
    /// settings.</summary>
    public bool IsSame(SettingReading other) =>
        IsSame(TemplateMask.Apply(reading.Found.Text.Whole), TemplateMask.Apply(other.Found.Text.Whole), 0)
        && (reading.Syntax != ConfigurationSyntax.Code || HaveSameEntries(reading.Root, other.Root, 0));

    private bool IsSame(string before, string after, int depth)
    {
        var (read, root) = Languages.Where(language => language != IniReader.Read
            || reading.Syntax == ConfigurationSyntax.Ini)
            .Select(language => (language, Root: TryRead(language, before)))
            .FirstOrDefault(one => one.Root is not null);
        if (root is null)
        {
            return false;
        }

        // Of a program, only the gossip blocks can be parsed. They are compared on their own.
        return (reading.Syntax == ConfigurationSyntax.Code && read == Languages[^1] && !HasQuotedBlock(root))
            || (TryRead(read, after) is { } other && HaveSameEntries(root, other, depth));
    }

    private bool HaveSameEntries(ConfigurationEntry before, ConfigurationEntry after, int depth)
    {
        var left = OthersIn(before);
        var right = OthersIn(after);
        return left.Count == right.Count && left.Zip(right).All(pair => pair.First.Key == pair.Second.Key
            && HaveSameValue(pair.First, pair.Second, depth) && HaveSameEntries(pair.First, pair.Second, depth));
    }

    private bool HaveSameValue(ConfigurationEntry before, ConfigurationEntry after, int depth)
    {
        if (before.Value == after.Value)
        {
            return true;
        }

        // A program receives a word or an item of a list as one argument: more words in it are not more arguments.
        var isArgument = before.Key.Length == 0 && !before.Value.Any(letter => letter is ' ' or '\n' or '=' or '{');
        var prefix = before.Value.StartsWith(HclFlag, StringComparison.Ordinal) ? HclFlag.Length : 0;
        return depth < MaxDepth && !isArgument && !(before.Key.Length == 0 && prefix == 0 && IsOneFlag(before.Value))
            && after.Value.AsSpan().StartsWith(before.Value.AsSpan(0, prefix))
            && IsSame(before.Value[prefix..], after.Value[prefix..], depth + 1);
    }

    // Returns the entries of a block that are not among the settings.
    private List<ConfigurationEntry> OthersIn(ConfigurationEntry block)
    {
        var others = new List<ConfigurationEntry>();
        for (var index = 0; index < block.Entries.Count; index++)
        {
            var entry = block.Entries[index];
            if (entry.Key.Length == 0 && IsFlag(entry.Value))
            {
                if (!entry.Value.Contains('=', StringComparison.Ordinal))
                {
                    index++;
                } // The next word is its value.
            }
            else if (!IsSetting(entry))
            {
                others.Add(entry);
            }
        }

        return others;
    }

    private bool IsFlag(string word) => IsOneFlag(word) && names.Contains(word.TrimStart('-').Split('=')[0]);

    private bool IsSetting(ConfigurationEntry entry) => entry switch
    {
        { Key: "", Entries: [] } => reading.Syntax == ConfigurationSyntax.Flags
            && entry.Value.StartsWith(HclFlag, StringComparison.Ordinal)
            && TryRead(ReadDocument, entry.Value[HclFlag.Length..]) is { } piece && OthersIn(piece) is [],

        // A line with nothing but flags, or an item of a list that is not in a YAML document.
        { Key: "", Kind: ConfigurationKind.Block } => entry.Entries.Take(2).Any(word => IsFlag(word.Value))
            && OthersIn(entry) is [] or [{ Value: "-" }],
        _ => names.Contains(entry.Key, StringComparer.OrdinalIgnoreCase)
            || (entry.Key.Equals(reading.SectionName, StringComparison.OrdinalIgnoreCase) && entry.Value.Length == 0
                && entry.Settings.All(inner => names.Contains(inner.Key, StringComparer.OrdinalIgnoreCase))),
    };

    private static bool IsOneFlag(string word) => word.StartsWith('-') && !word.Any(char.IsWhiteSpace);

    private static bool HasQuotedBlock(ConfigurationEntry words) => words.Entries.Any(HasQuotedBlock)
        || (words.Value.Contains('{', StringComparison.Ordinal)
            && words.Value.Contains("gossip_", StringComparison.Ordinal));

    private static ConfigurationEntry? TryRead(Func<string, ConfigurationEntry> read, string text)
    {
        try
        {
            return read(text);
        }
        catch (ConfigurationError)
        {
            return null;
        }
    }

    private static ConfigurationEntry ReadDocument(string text) => Whole(text, ConfigurationParser.Read(text, out _));

    private static ConfigurationEntry ReadJsonList(string text)
    {
        var root = new ConfigurationEntry("", 0) { Start = text.Length - text.AsSpan().TrimStart().Length };
        ConfigurationParser.ReadValueAt(text, ConfigurationSyntax.Json, root);
        return root.Kind == ConfigurationKind.List ? Whole(text, root) : throw new ConfigurationError(0, "no list");
    }

    private static ConfigurationEntry Whole(string text, ConfigurationEntry root) =>
        text.AsSpan(root.End).IsWhiteSpace() ? root : throw new ConfigurationError(root.End, "text after the end");
}
