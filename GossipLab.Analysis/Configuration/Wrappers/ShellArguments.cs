using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds flags that follow the script of <c>sh -c</c>. They become its parameters, so the program that the script
/// starts does not get them unless the script passes them on. Source: POSIX, "sh", option -c.
/// </summary>
internal static partial class ShellArguments
{
    /// <summary>What to say about such a line, after its number.</summary>
    public const string Warning = "flags after the script of sh -c go to the shell, so the program does not get them. "
        + "Put them into the script";

    private const int MaxShells = 200;

    // Between two words of a command line, or two items of a list in either style of YAML.
    private const string Gap = @"([ \t]+(\\\s+)?|\s*,\s*|\s*\n *- +)";
    private const string Quote = @"[""']?";

    /// <summary>Returns the number of the line with the first such flag; null if there is none.</summary>
    public static int? FindUnpassed(string whole)
    {
        var plain = CommentMask.Apply(whole);
        var keys = Key().Matches(plain).Take(MaxShells).ToList();
        foreach (var shell in Shell().Matches(plain).Take(MaxShells))
        {
            // The script is the next word, or else the first of the further arguments of the same container.
            var after = shell.Index + shell.Length;
            var word = Word().Match(plain, after, plain.Length - after);
            var further = FindFurther(plain, keys, shell);
            if ((word.Success ? word.Index + word.Length - 1 : further) is not { } start)
            {
                continue;
            }

            var end = EndOfScript(plain, start);
            var flag = Flag().Match(plain, end, plain.Length - end);
            if (!flag.Success && word.Success && further is { } first && !Word().IsMatch(plain.AsSpan(end)))
            {
                flag = FirstFlag().Match(plain, first, plain.Length - first);
            }

            if (flag.Success && !Parameter().IsMatch(plain.AsSpan(start..end)))
            {
                return EmbeddedText.Of(whole).PlaceOf(flag.Index + flag.Length - 1).Line;
            }
        }

        return null;
    }

    /// <summary>Returns whether a text without comments gives a script to a shell.</summary>
    public static bool HasShell(string plain) => Shell().IsMatch(plain);

    // Returns where the arguments begin that a container appends to the command with a shell; null if it has none.
    private static int? FindFurther(string plain, List<Match> keys, Match shell)
    {
        if (keys.FindLast(key => key.Index + key.Length <= shell.Index) is not { } own
            || own.Groups["name"].Value == "args" || plain.AsSpan((own.Index + own.Length)..shell.Index).Contains(':'))
        {
            return null;
        }

        var name = own.Groups["name"].Value == "entrypoint" ? "command" : "args";
        var arguments = keys.Find(key => key.Groups["name"].Value == name && AreSiblings(plain, own, key));
        return arguments?.Index + arguments?.Length;
    }

    private static bool AreSiblings(string plain, Match one, Match other)
    {
        var column = one.Groups["margin"].Length;
        var from = Math.Min(one.Index, other.Index);
        var to = Math.Max(one.Index, other.Index) + column + 1;
        return other.Groups["margin"].Length == column && plain[from..to].Split('\n').Skip(1)
            .All(line => string.IsNullOrWhiteSpace(line) || MarginOf(line) >= column);
    }

    private static int EndOfScript(string plain, int start)
    {
        var before = plain.AsSpan((plain.AsSpan(0, start).LastIndexOf('\n') + 1)..start);
        var isItem = before.Trim() is "-";
        if (!isItem || plain.AsSpan(start) is ['"' or '\'', ..])
        {
            return start + Script().Match(plain, start, plain.Length - start).Length;
        }

        // An item of a list goes on in the lines that are indented further than its dash.
        var margin = MarginOf(before);
        var end = plain.IndexOf('\n', start);
        while (end >= 0 && (MarginOf(plain.AsSpan(end + 1)) > margin || plain.AsSpan(end + 1) is ['\n' or '\r', ..]))
        {
            end = plain.IndexOf('\n', end + 1);
        }

        return end < 0 ? plain.Length : end;
    }

    private static int MarginOf(ReadOnlySpan<char> line) => line.Length - line.TrimStart(' ').Length;

    [GeneratedRegex(@"\b(ba)?sh" + Quote + Gap + Quote + @"-[a-z]*c\b" + Quote,
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Shell();

    [GeneratedRegex($@"\A{Gap}[^\s\]\\]", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Word();

    // Up to the first item of its list.
    [GeneratedRegex(@"^(?<margin> *(- +)?)(?<name>command|entrypoint|args):(\s*\[\s*|\s*\n *- +| +)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Key();

    [GeneratedRegex(@"\A(""([^""\\]|\\.)*""|'[^']*'|[\w/.-]+)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Singleline)]
    private static partial Regex Script();

    [GeneratedRegex($@"\A{Gap}{Quote}--?[a-z]", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Flag();

    [GeneratedRegex($@"\A([|>]-?\s+)?{Quote}--?[a-z]", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex FirstFlag();

    [GeneratedRegex(@"\$\{?[@*0-9]", RegexOptions.NonBacktracking)]
    private static partial Regex Parameter();
}
