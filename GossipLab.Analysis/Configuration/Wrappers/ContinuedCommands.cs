using System.Text.RegularExpressions;
using static GossipLab.Analysis.Configuration.Syntax.YamlValue;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds flags that a shell does not pass, because their command has ended on the line before. The program starts
/// without them, and the shell reports them only when that has ended. This is for the text outside of containers.
/// </summary>
internal static partial class ContinuedCommands
{
    private const string Warning = "a shell ends the command before this line, so the program does not get these "
        + "flags. End each line before it with a backslash, and put no comment in between";

    /// <summary>Returns the first line with such flags; null for none.</summary>
    /// <returns>The number of the line, and what to say about it after that.</returns>
    public static (int Line, string Warning)? FindDetached(string whole)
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
                return (number, Warning);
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
        [.., '|'] when Shell().IsMatch(command) || previous.Trim() is "- |" or "- |-" => 0,
        [.., '>'] when Shell().IsMatch(command) => MarginOf(command) + 1,
        _ => null,
    };

    private static bool Continues(string line) => line.EndsWith('\\') && !IsComment(line);

    private static bool IsComment(string line) => line.AsSpan().TrimStart() is ['#' or ';', ..];

    /// <summary>Returns whether a whole line is a directive or an expression of a template.</summary>
    public static bool IsOfTemplate(string line) =>
        line.AsSpan().Trim() is ['{', '{' or '%' or '#', .., '}'] or ['%', '{', .., '}'] or ['<', '%', .., '>'];

    [GeneratedRegex(@"^\s*--?[a-z]", RegexOptions.NonBacktracking)]
    private static partial Regex Flag();

    [GeneratedRegex("""sh -\w*c ["']""", RegexOptions.NonBacktracking)]
    private static partial Regex Shell();

    [GeneratedRegex(@"^\s*(?:ExecStart=|FROM )", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex UnitOrDockerfile();
}
