using System.Globalization;
using GossipLab.Labs.Expressions;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// A text with expressions in braces, which are replaced by their values in a run: "{informed} of {nodes} know it".
/// </summary>
public sealed class Phrase
{
    private readonly List<(string Text, Expression? Asks)> _pieces;

    private Phrase(string written, List<(string, Expression?)> pieces)
    {
        Source = written;
        _pieces = pieces;
    }

    /// <summary>An empty text.</summary>
    public static Phrase Empty { get; } = new("", []);

    /// <summary>The text as written in the file, with its expressions.</summary>
    public string Source { get; }

    /// <summary>Number of words; an expression counts as one word.</summary>
    public int WordCount => _pieces.Sum(piece => piece.Asks is not null ? 1
        : piece.Text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length);

    /// <summary>Parses a text.</summary>
    /// <returns>The error, or null.</returns>
    public static string? Parse(string text, out Phrase phrase)
    {
        phrase = Empty;
        var pieces = new List<(string, Expression?)>();
        for (var at = 0; at < text.Length;)
        {
            var open = text.IndexOf('{', at);
            if (open < 0)
            {
                pieces.Add((text[at..], null));
                break;
            }

            var close = text.IndexOf('}', open);
            if (close < 0)
            {
                return "a brace is not closed";
            }

            var asked = text[(open + 1)..close];
            if (Expression.Parse(asked, null, out var expression) is { } error)
            {
                return $"in \"{{{asked}}}\", {error}";
            }

            pieces.Add((text[at..open], null));
            pieces.Add((asked, expression));
            at = close + 1;
        }

        phrase = new Phrase(text, pieces);
        return null;
    }

    /// <summary>Returns the text with the values of its expressions.</summary>
    /// <param name="run">The run.</param>
    /// <param name="otherwise">
    /// The replacement for expressions that cannot be evaluated; null to throw an exception instead.
    /// </param>
    /// <exception cref="ExpressionException">
    /// An expression cannot be evaluated, and there is no replacement.
    /// </exception>
    public string Format(RunObservations run, string? otherwise = null)
    {
        return Fill(Told);

        string Told(Expression asks)
        {
            try
            {
                return FormatValue(asks.ValueIn(run), asks.Type);
            }
            catch (ExpressionException) when (otherwise is not null)
            {
                return otherwise;
            }
        }
    }

    /// <summary>Returns the text with each expression replaced by the result of a function.</summary>
    internal string Fill(Func<Expression, string> answer) =>
        string.Concat(_pieces.Select(piece => piece.Asks is { } asks ? answer(asks) : piece.Text));

    /// <summary>Formats the value of an expression.</summary>
    public static string FormatValue(ExpressionValue value, ExpressionType type) => type switch
    {
        ExpressionType.Text => value.Text ?? "",
        ExpressionType.Node => $"n{value.Number.ToString("0", CultureInfo.InvariantCulture)}",
        ExpressionType.Truth => value.Number != 0 ? "yes" : "no",
        _ => FormatNumber(value.Number),
    };

    /// <summary>Formats a number for lesson texts.</summary>
    public static string FormatNumber(double number) => number.ToString(
        Math.Abs(number) >= 100 || number == Math.Round(number) ? "#,0" : "0.##", CultureInfo.InvariantCulture);
}
