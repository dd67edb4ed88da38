using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds configurations that another text contains as a string: block texts of YAML (Helm values, ConfigMaps),
/// here-documents, the variable CONSUL_LOCAL_CONFIG and the flag -hcl.
/// </summary>
internal static partial class Wrapper
{
    private const int MaxParts = 200;

    /// <summary>Returns the texts within a text, each with the program that its surroundings name.</summary>
    public static IEnumerable<(EmbeddedText Part, GossipProgram Hint)> PartsOf(EmbeddedText text) =>
        Strings(text).Concat(BlockTexts(text)).Concat(HereDocuments(text)).Take(MaxParts);

    private static IEnumerable<(EmbeddedText Part, GossipProgram Hint)> Strings(EmbeddedText text)
    {
        foreach (Match found in Variable().Matches(CommentMask.Apply(text.Text)))
        {
            var opening = found.Groups["quote"].Success ? found.Groups["quote"] : found.Groups["open"];
            var quote = opening.Success ? opening.Value[0] : '\n';
            var part = text.Quoted(found.Index + found.Length - found.Groups["first"].Length, quote);
            part.IsJsonOnly = found.ValueSpan.Contains("CONSUL_LOCAL_CONFIG", StringComparison.Ordinal);
            yield return (part, GossipProgram.Consul);
        }
    }

    private static IEnumerable<(EmbeddedText Part, GossipProgram Hint)> BlockTexts(EmbeddedText text)
    {
        for (var found = BlockText().Match(text.Text); found.Success;)
        {
            var start = found.Index + found.Length;
            var end = start;
            while (end < text.Text.Length && IndentOf(text.Text, end) > found.Groups["indent"].Length)
            {
                end = NextLine(text.Text, end);
            }

            if (end > start)
            {
                yield return (text.Lines(start, end), ProgramNamedIn(found.Value));
            }

            found = BlockText().Match(text.Text, end);
        }
    }

    private static IEnumerable<(EmbeddedText Part, GossipProgram Hint)> HereDocuments(EmbeddedText text)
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
                yield return (text.Lines(start, end), ProgramNamedIn(found.Value));
            }

            found = HereDocument().Match(plain, end);
        }
    }

    private static GossipProgram ProgramNamedIn(string line)
    {
        if (line.Contains("consul", StringComparison.OrdinalIgnoreCase)
            || line.Contains("extraConfig", StringComparison.Ordinal))
        {
            return GossipProgram.Consul;
        }

        if (line.Contains("serf", StringComparison.OrdinalIgnoreCase))
        {
            return GossipProgram.Serf;
        }

        return line.Contains("nomad", StringComparison.OrdinalIgnoreCase) ? GossipProgram.Nomad : GossipProgram.Unknown;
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

    [GeneratedRegex("""
        (?<open>["'])?CONSUL_LOCAL_CONFIG(?:["']?[ \t]*[=:][ \t]*|["']?,?\s*["']?[vV]alue["']?[ \t]*[=:][ \t]*)
            (?<quote>["'])?(?<first>\s*[{a-z])
        |(?:^|[^\w-])--?hcl(?:=|[ \t]+)(?<quote>["'])
        |(?<open>["'])--?hcl=
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.NonBacktracking)]
    private static partial Regex Variable();

    [GeneratedRegex(@"^(?<indent> *(?:- +)*)[^\s#:][^:\n]*:[ \t]*[|>][-+0-9]*[ \t]*(?:#[^\n]*)?\r?\n",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex BlockText();

    [GeneratedRegex(@"^[^\n]*<<[-~]?[ \t]*[""'\\]?(?<end>[A-Za-z_]\w*)[^\n]*\n",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex HereDocument();
}
