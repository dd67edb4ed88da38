using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds flags that a shell does not pass, because their command has ended on the line before. The program starts
/// without them, and the shell reports them only when that has ended.
/// </summary>
internal static partial class ContinuedCommands
{
    /// <summary>What to say about such a line, after its number.</summary>
    public const string Warning = "a shell ends the command before this line, so the program does not get these "
        + "flags. End each line before it with a backslash, and put no comment in between";

    /// <summary>Returns the first line with such flags or with others that get lost; null for none.</summary>
    /// <returns>The number of the line, and what to say about it after that.</returns>
    public static (int Line, string Warning)? FindDetached(string whole)
    {
        if (FindAfterEnd(whole) is { } line)
        {
            return (line, Warning);
        }

        return ShellArguments.FindUnpassed(whole) is { } unpassed
            ? (unpassed, ShellArguments.Warning) : CommandBlocks.FindMistake(whole);
    }

    private static int? FindAfterEnd(string whole)
    {
        var skipsComments = UnitOrDockerfile().IsMatch(whole);
        var lines = whole.Split('\n').Select((text, index) => (Text: text.TrimEnd('\r'), Number: index + 1))
            .Where(line => !(skipsComments && IsComment(line.Text)) && !IsOfTemplate(line.Text)).ToList();
        int? breakingMargin = null;
        foreach (var (index, (text, number)) in lines.Index())
        {
            var isFlag = Flag().IsMatch(text);
            var isJoined = index > 0 && Continues(lines[index - 1].Text);
            if (isFlag && !isJoined && MarginOf(text) >= breakingMargin)
            {
                return number;
            }

            if (!isFlag && !isJoined && !IsComment(text))
            {
                breakingMargin = FindBreakingMargin(index > 0 ? lines[index - 1].Text : "", text);
            }
        }

        return null;
    }

    // Returns the least indentation at which a further line of a command needs a backslash; null if none does. A folded
    // text of YAML keeps the break before a line that is indented further.
    private static int? FindBreakingMargin(string previous, string command) => previous.TrimEnd('-', ' ') switch
    {
        _ when Continues(command.TrimEnd()) => 0,
        [.., '|'] when Shell().IsMatch(command) => 0,
        [.., '>'] when Shell().IsMatch(command) => MarginOf(command) + 1,
        _ => null,
    };

    private static bool Continues(string line) => line.EndsWith('\\') && !IsComment(line);

    private static bool IsComment(string line) => line.AsSpan().TrimStart() is ['#' or ';', ..];

    private static bool IsOfTemplate(string line) =>
        line.AsSpan().Trim() is ['{', '{' or '%' or '#', .., '}'] or ['%', '{', .., '}'] or ['<', '%', .., '>'];

    /// <summary>Returns the indentation of a line in characters.</summary>
    public static int MarginOf(string line) => line.Length - line.AsSpan().TrimStart().Length;

    [GeneratedRegex(@"^\s*--?[a-z]", RegexOptions.NonBacktracking)]
    private static partial Regex Flag();

    [GeneratedRegex("""sh -\w*c ["']""", RegexOptions.NonBacktracking)]
    private static partial Regex Shell();

    [GeneratedRegex(@"^\s*(?:ExecStart=|FROM )", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex UnitOrDockerfile();
}
