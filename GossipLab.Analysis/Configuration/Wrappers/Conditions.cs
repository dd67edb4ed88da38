using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>Finds lines that a script or a playbook runs only under a condition. Neither is evaluated.</summary>
internal static partial class Conditions
{
    /// <summary>What to say about such a line.</summary>
    public const string Warning = "this depends on a condition, so members can start without it. Give the file or the "
        + "command line that results";

    /// <summary>Returns the first of some lines that depends on a condition; null for none.</summary>
    /// <param name="plain">A text without comments.</param>
    /// <param name="lines">Numbers of lines, from 1.</param>
    public static int? Find(string plain, IReadOnlySet<int> lines) =>
        FindInScript(plain, lines) ?? FindInPlaybook(plain, lines);

    // Only a block that is closed counts, since other texts have these words too. A condition around a whole command
    // decides whether there is a member at all, so the block must keep something in a variable or a file.
    private static int? FindInScript(string plain, IReadOnlySet<int> lines)
    {
        var depth = 0;
        var isStoring = false;
        int? first = null;
        foreach (var (index, line) in plain.Split('\n').Index())
        {
            var isWanted = lines.Contains(index + 1);
            if (isWanted && Shortcut().IsMatch(line) && Storing().IsMatch(line))
            {
                return index + 1;
            }

            depth += Opening().Count(line);
            isStoring = depth > 0 && (isStoring || Storing().IsMatch(line));
            if (isWanted && isStoring)
            {
                first ??= index + 1;
            }

            var closed = Closing().Count(line);
            if (closed > 0 && first is not null)
            {
                return first;
            }

            depth = Math.Max(0, depth - closed);
        }

        return null;
    }

    // Ansible skips a task, a block or a role whose key "when" is false.
    private static int? FindInPlaybook(string plain, IReadOnlySet<int> lines)
    {
        if (!plain.Contains("when:", StringComparison.Ordinal)
            || ConfigurationFinder.ReadYaml(TemplateMask.Apply(plain)) is not { } root)
        {
            return null;
        }

        var end = 0;
        foreach (var (index, line) in plain.Split('\n').Index())
        {
            end += line.Length + 1;
            if (lines.Contains(index + 1) && IsInTaskWithCondition(root, end - 1))
            {
                return index + 1;
            }
        }

        return null;
    }

    private static bool IsInTaskWithCondition(ConfigurationEntry block, int at) =>
        block.Entries.LastOrDefault(entry => entry.KeyAt <= at) is { } inner
        && (inner.Named("when").Any() || IsInTaskWithCondition(inner, at));

    [GeneratedRegex(@"(?:^|;)\s*(?:if\s.*;\s*then\b|if\s+[\[!]|if\s+test\s|case\s.*\sin\b)",
        RegexOptions.NonBacktracking)]
    private static partial Regex Opening();

    [GeneratedRegex(@"(?:^|[\s;)&|])\w+\+?=|\bset\s+--|>|<<|\bsed\s", RegexOptions.NonBacktracking)]
    private static partial Regex Storing();

    [GeneratedRegex(@"(?:^|;)\s*(?:fi|esac)\b", RegexOptions.NonBacktracking)]
    private static partial Regex Closing();

    [GeneratedRegex(@"(?:\s\]\]?|^\s*test\s.*)\s*(?:&&|\|\|)", RegexOptions.NonBacktracking)]
    private static partial Regex Shortcut();
}
