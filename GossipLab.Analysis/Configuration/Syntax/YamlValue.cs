using System.Text;
using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// A string or a list of strings in YAML, with the line breaks that a program gets. The text around it need not be
/// valid: it can be a template. Source: YAML 1.2.2, chapters 7 and 8.
/// </summary>
/// <param name="Items">The items of the list, or the string.</param>
/// <param name="IsList">Whether it is a list.</param>
internal sealed partial record YamlValue(List<string> Items, bool IsList)
{
    private const string Quoted = """
        "(?:[^"\\]|\\[\s\S])*"|'(?:[^']|'')*'
        """;

    /// <summary>A pattern for a list in brackets.</summary>
    public const string FlowList = $@"\[(?:{Quoted}|\s#.*\n|[^\[\]""'])*\]";

    /// <summary>A pattern for a value within braces.</summary>
    public const string FlowValue = $@"{FlowList}|{Quoted}|[^,\x7d]*";

    /// <summary>Reads all that follows the colon of a key.</summary>
    public static YamlValue Read(string text)
    {
        var start = Lead().Match(text).Length;
        if (text.AsSpan(start) is ['[', ..])
        {
            var items = FlowItem().Matches(text, start + 1).Select(item => item.Value).TakeWhile(item => item != "]");
            return new([.. items.Where(item => item[0] != '#').Select(ReadString)], IsList: true);
        }

        if (text.AsSpan(start) is ['-', ' ' or '\n', ..])
        {
            var dash = text[Math.Max(0, text.LastIndexOf('\n', start))..(start + 1)];
            return new([.. text.Split(dash).Skip(1).Select(ReadString)], IsList: true);
        }

        return new([ReadString(text)], IsList: false);
    }

    /// <summary>Returns the indentation of a line in characters.</summary>
    public static int MarginOf(string line) => line.Length - line.AsSpan().TrimStart().Length;

    private static string ReadString(string text)
    {
        text = text[Lead().Match(text).Length..];
        return text switch
        {
            ['|' or '>', ..] => ReadBlock(text.Split('\n')),
            ['*', ..] => $"{ConfigurationScanner.Unknown}",
            ['"', ..] => Escape().Replace(Content(), found => Unescape(found.Value)),
            ['\'', ..] => Fold(Content()).Replace("''", "'", StringComparison.Ordinal),
            _ => Fold(text.Split([" #", "\n#"], StringSplitOptions.None)[0].Trim()),
        };

        string Content() => FlowItem().Match(text).Value is [_, .. var content, _] ? content : "";
    }

    private static string Unescape(string escape) => escape switch
    {
        ['\\', '\n', ..] => "",
        @"\n" => "\n",
        @"\t" => "\t",
        ['\\', 'u', _, ..] => $"{(char)Convert.ToUInt16(escape[2..], 16)}",
        ['\\', ..] => escape[1..],
        _ => Fold(escape),
    };

    private static string Fold(string text) =>
        Break().Replace(text, found => found.ValueSpan.Count('\n') > 1 ? "\n" : " ");

    // A folded text keeps the breaks around a line that is indented further.
    private static string ReadBlock(string[] all)
    {
        var body = all.Skip(1).SkipWhile(string.IsNullOrWhiteSpace).ToList();
        var margin = MarginOf(body.FirstOrDefault(""));
        var lines = body.TakeWhile(line => MarginOf(line) >= Math.Min(margin, line.Length))
            .Select(line => line[Math.Min(margin, line.Length)..]).ToList();
        var text = new StringBuilder();
        foreach (var (line, next) in lines.Zip(lines.Skip(1).Append("")))
        {
            var folds = all[0][0] == '>' && line is [not ' ', ..] && next is not [' ', ..];
            text.Append(line);
            if (!folds || next.Length > 0)
            {
                text.Append(folds ? ' ' : '\n');
            }
        }

        var dropsLastBreak = all[0] is [_, '-', ..] or [_, >= '1' and <= '9', '-', ..];
        return text.ToString().TrimEnd('\n') + (dropsLastBreak ? "" : "\n");
    }

    // Comments, anchors and tags.
    [GeneratedRegex(@"\A(?:\s|#.*|[&!][\w!.-]+)*", RegexOptions.NonBacktracking)]
    private static partial Regex Lead();

    [GeneratedRegex($@"{Quoted}|#.*|\]|[^\s,\]][^,\]]*", RegexOptions.NonBacktracking)]
    private static partial Regex FlowItem();

    [GeneratedRegex(@"\\\n *|\\u[0-9a-fA-F]{4}|\\.| *\n\s*", RegexOptions.NonBacktracking)]
    private static partial Regex Escape();

    [GeneratedRegex(@" *\n\s*", RegexOptions.NonBacktracking)]
    private static partial Regex Break();
}
