using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The command line of a program that is started with its name and the word "agent".</summary>
/// <param name="name">The name of the executable and of its image.</param>
internal sealed partial class AgentCommandLine(string name)
{
    private const string CommandPattern = """\b(?:command|args):[\s"'\[>|-]*agent\b""";

    private string ImagePattern => $"""\bimage: *["']?(?:[\w.-]+/)*{name}(?:[:"'\s]|$)""";

    private Regex Command =>
        field ??= new($"""\b{name}(?::[\w.-]+)?["',\s]+agent\b""", RegexOptions.NonBacktracking);

    // In a compose file or a manifest, only the image names the program.
    private Regex Image => field ??= new($@"{ImagePattern}[\s\S]*?{CommandPattern}", RegexOptions.NonBacktracking);

    private Regex ImageAlone => field ??= new(ImagePattern, RegexOptions.NonBacktracking);

    /// <summary>Returns the position after the name and the command; 0 if a text does not have them.</summary>
    /// <param name="text">A text without comments.</param>
    public int EndIn(string text)
    {
        if (!text.Contains(name, StringComparison.Ordinal))
        {
            return 0;
        }

        var found = Command.Match(text) is { Success: true } command ? command : Image.Match(text);
        if (!found.Success && ImageAlone.IsMatch(text))
        {
            found = CommandAlone().Match(text); // It can stand before the image.
        }

        return found.Success ? found.Index + found.Length : 0;
    }

    /// <summary>Returns whether a flag with quotes can follow the command without breaking anything.</summary>
    /// <remarks>
    /// A variable and ssh split it into words again. A pattern for the process that has the next word would no longer
    /// match.
    /// </remarks>
    /// <param name="text">The text with the command.</param>
    /// <param name="end">The position after the command.</param>
    public bool TakesQuotedFlag(EmbeddedText text, int end)
    {
        var line = text.Text.AsSpan(0, end);
        line = line[(line.LastIndexOf('\n') + 1)..];
        return !SplitAgain().IsMatch(line) && !CommentMask.ProcessPatternsIn(text.Whole)
            .Any(pattern => EndIn(pattern) is > 0 and var after && after < pattern.Length);
    }

    [GeneratedRegex("""\bssh |\w=["'][^"']*$|\b[A-Z][A-Z0-9_]*(?:=|: +["']?)\S+ +agent$""",
        RegexOptions.NonBacktracking)]
    private static partial Regex SplitAgain();

    [GeneratedRegex(CommandPattern, RegexOptions.NonBacktracking)]
    private static partial Regex CommandAlone();
}
