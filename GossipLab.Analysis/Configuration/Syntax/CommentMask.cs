using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// Hides the comments of a text whose language is not known: <c>#</c> and <c>//</c> at the start of a word and outside
/// of quotes, <c>;</c> at the start of a line, and <c>/* … */</c>. The copy that kubectl keeps of a manifest in an
/// annotation has no effect either, nor has a command that a later part of a unit of systemd clears.
/// Both are hidden too, and so is text that only mentions a command: a title, a message, a pattern for processes.
/// </summary>
internal static partial class CommentMask
{
    /// <summary>The name of the annotation in which kubectl keeps its copy.</summary>
    public const string LastApplied = "kubectl.kubernetes.io/last-applied-configuration";

    /// <summary>Returns a text of the same length in which comments are blank.</summary>
    public static string Apply(string text)
    {
        var masked = text.ToCharArray();
        var lastClosing = text.LastIndexOf("*/", StringComparison.Ordinal);
        var quote = '\0';
        var isLineStart = true;
        for (var at = 0; at < text.Length; at++)
        {
            var letter = text[at];
            var isWordStart = at == 0 || char.IsWhiteSpace(text[at - 1]);
            if (quote == '\0' && isWordStart && LengthOfComment(text, at, isLineStart, lastClosing) is > 0 and var size)
            {
                Blank(masked.AsSpan(at, size));
                at += size - 1;
            }
            else if (letter == '\\' && quote != '\'' && at + 1 < text.Length && text[at + 1] != '\n')
            {
                at++;
            }
            else if (letter == '\n' || letter == quote)
            {
                quote = '\0'; // A quote that is still open must not hide the comments of later lines.
            }
            else if (quote == '\0' && (letter == '"' || (letter == '\'' && !IsApostrophe(text, at))))
            {
                quote = letter;
            }

            isLineStart = letter == '\n' || (isLineStart && char.IsWhiteSpace(letter));
        }

        if (text.Contains(LastApplied, StringComparison.Ordinal))
        {
            foreach (var copy in Copy().Matches(text).Select(found => found.Groups["copy"]))
            {
                Blank(masked.AsSpan(copy.Index, copy.Length));
            }
        }

        if (text.Contains("ExecStart=", StringComparison.Ordinal))
        {
            BlankClearedCommands(text, masked);
        }

        Regex[] mentions = [Description(), TaskName(), Message(), ProcessPattern()];
        foreach (var mention in mentions.SelectMany(pattern => pattern.Matches(text)))
        {
            Blank(masked.AsSpan(mention.Groups["text"].Index, mention.Groups["text"].Length));
        }

        return new string(masked);
    }

    /// <summary>Returns the patterns in quotes with which a text looks for processes, as pgrep does.</summary>
    public static IEnumerable<string> ProcessPatternsIn(string text) =>
        ProcessPattern().Matches(text).Select(found => found.Groups["text"].Value);

    // Source: systemd.service(5). "systemctl cat" prints a unit and then its overrides.
    private static void BlankClearedCommands(string text, char[] masked)
    {
        var commands = new List<Match>();
        foreach (Match line in UnitLine().Matches(text))
        {
            if (line.Groups["command"].Success)
            {
                commands.Add(line);
                continue;
            }

            if (line.Groups["reset"].Success)
            {
                commands.ForEach(command => Blank(masked.AsSpan(command.Index, command.Length)));
            }

            commands.Clear();
        }
    }

    private static bool IsApostrophe(string text, int at) => at > 0 && char.IsLetter(text[at - 1]);

    private static int LengthOfComment(string text, int at, bool isLineStart, int lastClosing)
    {
        var rest = text.AsSpan(at);
        if (rest is ['#', ..] or ['/', '/', ..] || (isLineStart && rest[0] == ';'))
        {
            return rest.IndexOf('\n') is >= 0 and var end ? end : rest.Length;
        }

        return rest is ['/', '*', ..] && lastClosing >= at + 2 ? rest[2..].IndexOf("*/") + 4 : 0;
    }

    private static void Blank(Span<char> comment)
    {
        for (var at = 0; at < comment.Length; at++)
        {
            if (comment[at] is not ('\n' or '\r'))
            {
                comment[at] = ' ';
            }
        }
    }

    [GeneratedRegex(@"^((?<reset>ExecStart=\r?$)|(?<command>ExecStart=(.*\\\r?\n)*.*)|# /\S*\.service\r?$)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex UnitLine();

    // kubectl writes it as one line of JSON.
    [GeneratedRegex(LastApplied + @": *\|[-+]?\r?\n +(?<copy>\{.*)", RegexOptions.NonBacktracking)]
    private static partial Regex Copy();

    [GeneratedRegex("""^(?:Description=|[ \t]*description: +["']?)(?<text>[^"'\s|>][^"'\n]*)""",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Description();

    // The names of containers and variables are one word.
    [GeneratedRegex("""^ *- name: +["']?(?<text>[A-Za-z]+ +[A-Za-z][^"'\n]*)""",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex TaskName();

    // A line that goes into a file has more after its quotes, or no flag.
    [GeneratedRegex("""^[ \t]*echo +["'](?<text>[A-Za-z][^"'\n]* -[^"'\n]*)["'][ \t\r]*$""",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Message();

    // The words are those of a shell, or the items of a list.
    [GeneratedRegex(
        """\b(?:pgrep|pkill|ps [^|\n]*\| *e?grep)["',]*(?: +["']?-[\w-]+["',]*)* +\\?["'](?<text>[^"'\\\n]*)""",
        RegexOptions.NonBacktracking)]
    private static partial Regex ProcessPattern();
}
