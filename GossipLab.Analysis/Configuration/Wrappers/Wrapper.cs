using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds configurations that another text contains as a string: block texts of YAML (Helm values, ConfigMaps),
/// here-documents, and the variables and flags that programs read.
/// </summary>
internal static partial class Wrapper
{
    private const int MaxParts = 200;

    /// <summary>Returns the texts within a text, each with the program that its surroundings name.</summary>
    /// <param name="text">The text.</param>
    /// <param name="formats">The programs that are looked for.</param>
    public static IEnumerable<(EmbeddedText Part, ConfigurationFormat? Hint)> PartsOf(
        EmbeddedText text, IReadOnlyList<ConfigurationFormat> formats)
    {
        var strings = from format in formats
                      from part in format.StringsIn(text)
                      select (part, (ConfigurationFormat?)format);
        var blocks = from block in BlockTexts(text).Concat(QuotedFiles(text)).Concat(HereDocuments(text))
                     select (block.Part, formats.FirstOrDefault(format => format.IsNamedIn(block.Heading)));
        return strings.Concat(blocks).Take(MaxParts);
    }

    private static IEnumerable<(EmbeddedText Part, string Heading)> BlockTexts(EmbeddedText text)
    {
        for (var found = BlockText().Match(text.Text); found.Success;)
        {
            var start = found.Index + found.Length;
            var end = start;
            while (end < text.Text.Length && IndentOf(text.Text, end) > found.Groups["indent"].Length)
            {
                end = NextLine(text.Text, end);
            }

            if (end > start && !found.ValueSpan.Contains(CommentMask.LastApplied, StringComparison.Ordinal))
            {
                yield return (text.Lines(start, end), found.Value);
            }

            found = BlockText().Match(text.Text, end);
        }
    }

    // kubectl prints a file of a ConfigMap in this form if it has a tab, or a space at the end of a line.
    private static IEnumerable<(EmbeddedText Part, string Heading)> QuotedFiles(EmbeddedText text) =>
        from found in QuotedFile().Matches(text.Text)
        let content = found.Groups["content"]
        select (text.Folded(content.Index, content.Index + content.Length), found.Groups["name"].Value);

    private static IEnumerable<(EmbeddedText Part, string Heading)> HereDocuments(EmbeddedText text)
    {
        var plain = CommentMask.Apply(text.Text);
        for (var found = HereDocument().Match(plain); found.Success;)
        {
            var start = found.Index + found.Length;
            var end = start;
            while (end < text.Text.Length && !text.Text.AsSpan(end, NextLine(text.Text, end) - end).Trim()
                .SequenceEqual(found.Groups["end"].ValueSpan))
            {
                end = NextLine(text.Text, end);
            }

            if (end > start)
            {
                yield return (text.Lines(start, end), found.Value);
            }

            found = HereDocument().Match(plain, end);
        }
    }

    // Blank lines belong to the text around them.
    private static int IndentOf(string text, int line)
    {
        var blank = text.AsSpan(line).IndexOfAnyExcept(' ');
        return blank < 0 || text[line + blank] is '\n' or '\r' ? int.MaxValue : blank;
    }

    private static int NextLine(string text, int at)
    {
        var end = text.IndexOf('\n', at);
        return end < 0 ? text.Length : end + 1;
    }

    [GeneratedRegex(@"^(?<indent> *(?:- +)*)[^\s#:][^:\n]*:[ \t]*[|>][-+0-9]*[ \t]*(?:#[^\n]*)?\r?\n",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex BlockText();

    [GeneratedRegex(@"^ +(?<name>[\w.-]+\.(?:conf|hcl|json|ya?ml)): +""(?<content>(?:[^""\\]|\\.)+)""",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedFile();

    [GeneratedRegex(@"^[^\n]*<<[-~]?[ \t]*[""'\\]?(?<end>[A-Za-z_](?:[\w.-]*\w)?)[^\n]*\n",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex HereDocument();
}
