using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// Reads the flags of a command line, wherever they stand: in a shell, in a service file, in the <c>args</c> of a
/// container. A value follows its flag after an equals sign, a space, or as the next item of a list.
/// </summary>
internal static partial class FlagReader
{
    /// <summary>Reads the flags of a text, at most <see cref="ConfigurationParser.MaxEntries"/>.</summary>
    /// <returns>A block with one entry per flag. The key is the name without the leading dashes.</returns>
    public static ConfigurationEntry Read(string text)
    {
        var root = new ConfigurationEntry("", 0) { Kind = ConfigurationKind.Block, Length = text.Length };
        var found = Flag().Match(text);
        for (var count = 0; found.Success && count < ConfigurationParser.MaxEntries; count++)
        {
            var value = found.Groups["value"];
            root.Add(new ConfigurationEntry(found.Groups["key"].Value, found.Groups["dashes"].Index)
            {
                Kind = ConfigurationKind.Bare,
                Start = value.Success ? value.Index : found.Index + found.Length,
                Length = value.Length,
                Value = value.Value,
            });
            found = found.NextMatch();
        }

        return root;
    }

    // The value must not begin with a dash, or "-dev -node=a" would have the value "-node=a". In a quoted string, an
    // escaped line break separates words too.
    [GeneratedRegex("""
        (?:^|[^\w./=-]|\\[nt])(?<dashes>--?)(?<key>[a-zA-Z][\w.-]*)
        (?:(?:=|["']?[ \t]*,?[ \t]*|["']?\s*(?:,|\n[ ]*-[ ])\s*|[ ]+\\\r?\n\s*|(?:[ ]*\\[nt])+[ ]*)["']?
            (?<value>[^\s"',;)\]\\-][^\s"',;)\]\\]*))?
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.NonBacktracking)]
    private static partial Regex Flag();
}
