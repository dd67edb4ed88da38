using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>
/// Finds Consul's settings as blocks in braces within a program or a template: Terraform's <c>jsonencode</c>, attribute
/// sets of Nix and others. Only these blocks are parsed.
/// </summary>
internal static partial class ConsulCode
{
    /// <summary>Returns a block that contains the gossip blocks; null if the text has none.</summary>
    /// <exception cref="ConfigurationError">A gossip block has a syntax error.</exception>
    public static ConfigurationEntry? Find(string text)
    {
        var root = new ConfigurationEntry("", 0) { Kind = ConfigurationKind.Block };
        for (var found = Gossip().Match(text); found.Success; found = Gossip().Match(text, root.Entries[^1].End))
        {
            root.Add(ConfigurationParser.ReadBlockAt(text, found));
        }

        foreach (var paths in ReadPaths(text).GroupBy(path => path.Block))
        {
            root.Add(Join(paths.Key, [.. paths]));
        }

        if (root.Entries.Count > 0)
        {
            return root;
        }

        return Settings().Match(text) is { Success: true } settings
            && text.Contains("consul", StringComparison.OrdinalIgnoreCase)
            ? ConfigurationParser.ReadBlockAt(text, settings)
            : null;
    }

    // Nix names a value with its whole path: services.consul.extraConfig.gossip_lan.probe_interval = "1s".
    private static IEnumerable<(string Block, string Path, ConfigurationEntry Entry)> ReadPaths(string text)
    {
        for (var found = Path().Match(text); found.Success;)
        {
            var entry = new ConfigurationEntry(found.Groups["key"].Value, found.Groups["path"].Index)
            {
                Start = found.Index + found.Length,
            };
            ConfigurationParser.ReadValueAt(text, ConfigurationSyntax.Code, entry);
            yield return (found.Groups["block"].Value, found.Groups["path"].Value, entry);
            found = Path().Match(text, entry.End);
        }
    }

    private static ConfigurationEntry Join(
        string key, List<(string Block, string Path, ConfigurationEntry Entry)> paths)
    {
        var start = paths[0].Entry.KeyAt;
        var block = new ConfigurationEntry(key, start)
        {
            Kind = ConfigurationKind.Block,
            Start = start,
            Length = paths[^1].Entry.End - start,
            PathOfEntries = paths[0].Path,
        };
        paths.ForEach(path => block.Add(path.Entry));
        return block;
    }

    [GeneratedRegex("""(?:^|[^\w.-])(?<path>(?:[\w-]+\.)*(?<block>gossip_lan|gossip_wan)\.)(?<key>\w+)\s*=\s*""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Path();

    [GeneratedRegex("""["']?\b(?<key>gossip_lan|gossip_wan)\b["']?\s*(?:=>|[=:])?\s*\{""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Gossip();

    [GeneratedRegex("""\b(?<key>extraConfig|consul_config)\s*=\s*\{""", RegexOptions.NonBacktracking)]
    private static partial Regex Settings();
}
