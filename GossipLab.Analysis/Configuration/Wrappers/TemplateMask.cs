using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Hides the directives of Helm, Jinja (Ansible) and Terraform templates, so that the text around them can be parsed.
/// </summary>
internal static partial class TemplateMask
{
    /// <summary>Returns a text of the same length in which directives are blank and expressions are unknown.</summary>
    public static string Apply(string text) => text.Contains("{{", StringComparison.Ordinal)
        || text.Contains("{%", StringComparison.Ordinal) || text.Contains("${", StringComparison.Ordinal)
        || text.Contains("%{", StringComparison.Ordinal)
            ? Expression().Replace(Directive().Replace(text, found => Fill(found.Value, ' ')),
                found => Fill(found.Value, ConfigurationScanner.Unknown))
            : text;

    /// <summary>Returns how to render a text with directives; null if the text has none.</summary>
    /// <param name="text">The text that the mask was applied to.</param>
    public static string? FindRendering(string text)
    {
        if (!Directive().IsMatch(text) && !Expression().IsMatch(text))
        {
            return null;
        }

        if (text.Contains(".Values", StringComparison.Ordinal) || text.Contains("{{-", StringComparison.Ordinal))
        {
            return "\"helm template\"";
        }

        return text.Contains("{%", StringComparison.Ordinal) || text.Contains("{{", StringComparison.Ordinal)
            ? "Ansible's module template"
            : "the value of the variable, or with \"terraform console\" and templatefile()";
    }

    /// <summary>Returns whether a template chooses between the lines of a text.</summary>
    public static bool HasDirectives(string text) => Directive().IsMatch(text);

    /// <summary>Returns the first of some lines that a template can leave out of its file; null for none.</summary>
    /// <param name="text">A text without comments.</param>
    /// <param name="lines">Numbers of lines, from 1.</param>
    public static int? FindConditional(string text, IReadOnlySet<int> lines)
    {
        var blocks = new Stack<bool>(); // Whether each open block lies within a condition.
        foreach (var (index, line) in text.Split('\n').Index())
        {
            // A condition around a whole object of Kubernetes decides whether there are members at all.
            if (line.StartsWith("kind:", StringComparison.Ordinal))
            {
                blocks.Clear();
            }

            var isConditional = blocks.FirstOrDefault();
            foreach (var word in Block().Matches(line).Select(found => found.Groups["word"].Value))
            {
                if (word.StartsWith("end", StringComparison.Ordinal))
                {
                    blocks.TryPop(out _);
                }
                else
                {
                    blocks.Push(blocks.FirstOrDefault() || word is "if" or "with");
                    isConditional |= blocks.Peek();
                }
            }

            if (isConditional && lines.Contains(index + 1))
            {
                return index + 1;
            }
        }

        return null;
    }

    private static string Fill(string found, char letter) =>
        string.Create(found.Length, (found, letter), static (span, source) =>
        {
            for (var at = 0; at < span.Length; at++)
            {
                span[at] = source.found[at] == '\n' ? '\n' : source.letter;
            }
        });

    [GeneratedRegex(@"\{%[^%]*%\}|\{#[^#]*#\}|%\{[^}]*\}"
        + @"|\{\{-?\s*(?:/\*|if\b|else\b|end\b|range\b|with\b|define\b|template\b|include\b|toYaml\b)[^}]*\}\}",
        RegexOptions.NonBacktracking)]
    private static partial Regex Directive();

    [GeneratedRegex(@"(?:\{[{%]|%\{)[-~]?\s*(?<word>if|with|range|define|for|end|endif|endfor)\b",
        RegexOptions.NonBacktracking)]
    private static partial Regex Block();

    [GeneratedRegex(@"\{\{[^}]*\}\}|\$\{[^}\n]*\}", RegexOptions.NonBacktracking)]
    private static partial Regex Expression();
}
