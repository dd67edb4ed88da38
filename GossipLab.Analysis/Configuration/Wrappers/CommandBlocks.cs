using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;
using static GossipLab.Analysis.Configuration.Wrappers.ContinuedCommands;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds mistakes in a block text of YAML that holds the command of a container. YAML keeps its comments, and the
/// breaks of a literal text or before a line that is indented further. Source: YAML 1.2.2, 8.1.
/// </summary>
internal static partial class CommandBlocks
{
    private const string Comment = "this comment is part of the command, so the program gets it as arguments, or a "
        + "shell drops the rest. Move it out of the text";

    private const string Joined = "an item of this list is one argument, so the program does not get the flags in it. "
        + "Make each an item of its own";

    private const int MaxBlocks = 200;

    /// <summary>Returns the first line with such a mistake, and what to say about it; null if there is none.</summary>
    public static (int Line, string Warning)? FindMistake(string whole)
    {
        var lines = whole.ReplaceLineEndings("\n").Split('\n');
        foreach (var (index, heading) in lines.Index().Where(line => Heading().IsMatch(line.Item)).Take(MaxBlocks))
        {
            var parts = Heading().Match(heading).Groups;
            var block = lines.Skip(index + 1)
                .TakeWhile(line => line.Trim().Length == 0 || MarginOf(line) > MarginOf(heading)).ToList();
            var isFolded = parts["style"].Value == ">";

            // An item of a list is one argument, so only a script has several words there.
            var isScript = !parts["key"].Success;
            var allowsComments = !isFolded && (isScript || block.Exists(ShellArguments.HasShell));
            if (!allowsComments && FindComment(block, isScript) is { } comment)
            {
                return (index + comment + 2, Comment);
            }

            if (isScript && FindBreak(block, isFolded) is { } flag)
            {
                return (index + flag + 2, Warning);
            }
        }

        return FindJoinedFlags(whole) is { } item ? (item, Joined) : null;
    }

    // Only a shell divides an item of a list into words.
    private static int? FindJoinedFlags(string whole)
    {
        var plain = CommentMask.Apply(whole);
        if (ShellArguments.HasShell(plain) || JoinedItem().Match(plain) is not { Success: true } item)
        {
            return null;
        }

        return EmbeddedText.Of(whole).PlaceOf(item.Index + item.Length - 1).Line;
    }

    // In a script, the comment has to share a folded line with flags that follow it.
    private static int? FindComment(List<string> block, bool isScript)
    {
        var comment = block.FindIndex(line => line.TrimStart().StartsWith('#'));
        var affected = isScript ? block.Skip(comment).TakeWhile(line => MarginOf(line) == MarginOf(block[0])) : block;
        return comment >= 0 && affected.Any(line => line.Contains(" -", StringComparison.Ordinal)) ? comment : null;
    }

    // Flags can also be the lines of an array, of a string, or of a file that the script writes.
    private static int? FindBreak(List<string> block, bool isFolded)
    {
        var depth = 0;
        var quotes = 0;
        for (var index = 1; index < block.Count && !block[index - 1].Contains("<<", StringComparison.Ordinal); index++)
        {
            var previous = block[index - 1];
            depth += previous.Count('(') - previous.Count(')');
            if (!previous.TrimStart().StartsWith('#'))
            {
                quotes += previous.Count('"') + previous.Count('\'');
            }

            var isLevel = MarginOf(previous) == MarginOf(block[0]) && MarginOf(block[index]) == MarginOf(block[0]);
            var isJoined = previous.EndsWith('\\') || previous.TrimStart().StartsWith("{{", StringComparison.Ordinal)
                || (isFolded && isLevel);
            if (Flag().IsMatch(block[index]) && !isJoined && depth <= 0 && quotes % 2 == 0)
            {
                return index;
            }
        }

        return null;
    }

    [GeneratedRegex(@"^ *(-|(?<key>command|entrypoint):) +(?<style>[|>])[-+]? *$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Heading();

    [GeneratedRegex(@"^\s*--?[a-z][\w.-]*([\s=]|$)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Flag();

    [GeneratedRegex(@"\b(command|args):( *\r?\n *- [^ \n]+\r?| *\r?\n *- +[""']?--.*)* *\r?\n *- +[""']?[\w/-][^ \n]*"
        + @"[^ \n:]( +[^ \n]+)* +--[a-z]", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex JoinedItem();
}
