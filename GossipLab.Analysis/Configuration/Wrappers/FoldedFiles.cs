using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Finds files in a folded text of YAML, which begins with "&gt;". They are read and written line by line, but the
/// program gets their lines joined. Source: YAML 1.2.2, 8.1.3.
/// </summary>
internal static partial class FoldedFiles
{
    /// <summary>What to say about the line that <see cref="Find"/> returns.</summary>
    public const string Warning = "YAML joins the lines of a text that begins with >, so the program may get another "
        + "file. Begin it with |";

    /// <summary>Returns the line that begins such a text with a configuration whose lines matter; or null.</summary>
    public static int? Find(IEnumerable<FoundConfiguration> members) => members
        .Where(found => !found.Text.IsWhole && NeedsLines(found)).Select(FindHeading)
        .FirstOrDefault(line => line is not null);

    // In the other languages, only a comment ends with its line.
    private static bool NeedsLines(FoundConfiguration found) =>
        found.Syntax is ConfigurationSyntax.Lines or ConfigurationSyntax.Yaml or ConfigurationSyntax.Ini
        || (found.Syntax != ConfigurationSyntax.Flags && CommentMask.Apply(found.Text.Text) != found.Text.Text);

    private static int? FindHeading(FoundConfiguration found)
    {
        var whole = found.Text.Whole;
        var before = whole.AsSpan(0, found.Text.SourceOf(0)).TrimEnd();
        var heading = before[(before.LastIndexOf('\n') + 1)..];
        return Heading().IsMatch(heading) ? EmbeddedText.Of(whole).PlaceOf(before.Length - 1).Line : null;
    }

    [GeneratedRegex(@": +>[-+0-9]*( +#.*)?$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Heading();
}
