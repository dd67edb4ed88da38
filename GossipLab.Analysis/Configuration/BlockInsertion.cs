using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>Adds keys to a block, or the block itself, in the form of the text around it.</summary>
internal static class BlockInsertion
{
    private const string Indent = "  ";

    /// <summary>Returns the edit that adds keys to the block with the gossip settings.</summary>
    /// <param name="reading">The configuration.</param>
    /// <param name="missing">Names and values of the new keys.</param>
    public static TextEdit Of(SettingReading reading, IReadOnlyList<(string Name, string Value)> missing)
    {
        if (reading.Section is { } section)
        {
            return Into(reading, section, missing);
        }

        var text = reading.Found.Text.Text;
        var root = reading.Root;
        var style = EntryStyle.Of(text, root, reading.Syntax);
        var margin = Margin(text, root);
        var lines = missing.Select(one => $"\n{margin}{Indent}{style.Line(one.Name, one.Value)}").ToList();
        if (reading.Syntax == ConfigurationSyntax.Yaml)
        {
            return Into(reading, root, [(reading.SectionName, string.Concat(lines))]);
        }

        var block = $"{{{string.Join(style.End, lines)}{(style.End == ";" ? ";" : "")}\n{margin}}}";
        if (reading.Syntax != ConfigurationSyntax.Hcl)
        {
            return Into(reading, root, [(reading.SectionName, block)]);
        }

        var end = text.AsSpan().TrimEnd().Length;
        return new TextEdit(end, 0, $"{(end > 0 ? "\n" : "")}{reading.SectionName} {block}");
    }

    /// <summary>Returns the edit that adds keys to a block, before its first one.</summary>
    public static TextEdit Into(
        SettingReading reading, ConfigurationEntry block, IReadOnlyList<(string Name, string Value)> missing)
    {
        var text = reading.Found.Text.Text;
        var style = EntryStyle.Of(text, block, reading.Syntax);
        var lines = missing.Select(one => style.Line(block.PathOfEntries + one.Name, one.Value) + style.End).ToList();
        var brace = block.Start < text.Length && text[block.Start] is '{' or '[' ? text.IndexOf('{', block.Start) : -1;
        var margin = Margin(text, block);
        if (block.Settings.FirstOrDefault() is not { } first)
        {
            var added = string.Concat(lines.Select(line => $"\n{margin}{line}"));
            if (style.End == ",")
            {
                added = added[..^1];
            }

            return brace < 0 ? new TextEdit(EndOfLine(text, block.End), 0, added)
                : new TextEdit(brace + 1, 0, $"{added}\n{OuterMargin(text, brace)}");
        }

        var gap = text.AsSpan(brace + 1, first.KeyAt - brace - 1);
        return brace >= 0 && gap.Trim(" \t").Length == 0
            // The first key stands on the line of the brace: it moves to a line of its own.
            ? new TextEdit(brace + 1, gap.Length,
                string.Concat(lines.Select(line => $"\n{margin}{line}")) + $"\n{margin}")
            : new TextEdit(StartWithComment(text, first, margin), 0,
                string.Concat(lines.Select(line => $"{line}\n{margin}")));
    }

    // A comment belongs to the key below it. But one at the top of a file can be for a tool, and has to stay there.
    private static int StartWithComment(string text, ConfigurationEntry entry, string margin)
    {
        var start = entry.KeyAt;
        while (margin.Length > 0 && StartOfLine(text, start) is > 0 and var line && line + margin.Length == start)
        {
            var above = StartOfLine(text, line - 1);
            if (!text.AsSpan(above).StartsWith($"{margin}#", StringComparison.Ordinal))
            {
                break;
            }

            start = above + margin.Length;
        }

        return start;
    }

    // Returns the indentation of the keys of a block.
    private static string Margin(string text, ConfigurationEntry block)
    {
        if (block.Settings.FirstOrDefault() is not { } first)
        {
            var isFile = block.Key.Length == 0 && (block.Start >= text.Length || text[block.Start] != '{');
            return OuterMargin(text, block.KeyAt) + (isFile || text[block.KeyAt] == '[' ? "" : Indent);
        }

        var margin = OuterMargin(text, first.KeyAt);
        return StartOfLine(text, first.KeyAt) + margin.Length == first.KeyAt ? margin : margin + Indent;
    }

    // Returns the indentation of the line of a character.
    private static string OuterMargin(string text, int at)
    {
        var start = StartOfLine(text, at);
        var end = start;
        while (end < text.Length && text[end] is ' ' or '\t')
        {
            end++;
        }

        return text[start..end];
    }

    private static int StartOfLine(string text, int at) => at > 0 ? text.LastIndexOf('\n', at - 1) + 1 : 0;

    private static int EndOfLine(string text, int at)
    {
        var end = text.IndexOf('\n', at);
        return end < 0 ? text.Length : end;
    }
}

/// <summary>Characters around the keys and values of a block.</summary>
/// <param name="Quote">Quote around keys; empty for none.</param>
/// <param name="Assignment">Text between a key and its value.</param>
/// <param name="End">Text after a value: a comma, a semicolon or nothing.</param>
internal sealed record EntryStyle(string Quote, string Assignment, string End)
{
    /// <summary>Returns the style of a block: that of its first key, or the usual one of the language.</summary>
    public static EntryStyle Of(string text, ConfigurationEntry block, ConfigurationSyntax syntax) => syntax switch
    {
        ConfigurationSyntax.Json => new("\"", ": ", ","),
        ConfigurationSyntax.Hcl or ConfigurationSyntax.Ini => new("", " = ", ""),
        ConfigurationSyntax.Yaml => new("", ": ", block.Start < text.Length && text[block.Start] == '{' ? "," : ""),
        _ => OfCode(text, block.Settings.FirstOrDefault() ?? block),
    };

    /// <summary>Returns a key with its value.</summary>
    public string Line(string key, string value) => value.StartsWith('\n')
        ? $"{Quote}{key}{Quote}:{value}" : $"{Quote}{key}{Quote}{Assignment}{value}";

    private static EntryStyle OfCode(string text, ConfigurationEntry model)
    {
        var quote = text[model.KeyAt] is '"' or '\'' ? text[model.KeyAt].ToString() : "";
        var between = text[model.KeyAt..model.Start];
        var after = text.AsSpan(Math.Min(model.End, text.Length)).TrimStart(" \t");
        return new(quote, AssignmentIn(between), after is [',' or ';', ..] ? after[0].ToString() : "");
    }

    private static string AssignmentIn(string between)
    {
        if (between.Contains("=>", StringComparison.Ordinal))
        {
            return " => ";
        }

        return between.Contains(':', StringComparison.Ordinal) ? ": " : " = ";
    }
}
