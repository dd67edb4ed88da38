using Acornima;
using GossipLab.Core.Primitives;

namespace GossipLab.Labs.Expressions;

/// <summary>A validated expression over the observations of a run.</summary>
public sealed class Expression
{
    private readonly Term _term;

    private Expression(string text, Term term)
    {
        Text = text;
        _term = term;
    }

    /// <summary>The text of the expression.</summary>
    public string Text { get; }

    /// <summary>The type of the result.</summary>
    public ExpressionType Type => _term.Type;

    /// <summary>Parses and validates an expression.</summary>
    /// <param name="text">The text of the expression.</param>
    /// <param name="type">The required type of the result; null for any type.</param>
    /// <param name="expression">The expression; null if there is an error.</param>
    /// <returns>The error; null if there is none.</returns>
    public static ExpressionError? Parse(string text, ExpressionType? type, out Expression? expression)
    {
        ArgumentNullException.ThrowIfNull(text);
        expression = null;
        if (text.Length > ExpressionLimits.MaxCharacters)
        {
            return new ExpressionError(ExpressionLimits.MaxCharacters + 1,
                $"an expression has at most {ExpressionLimits.MaxCharacters} characters; this one has {text.Length}");
        }

        (Expression? Expression, ExpressionError? Error) read = default;
        var error = ParserGuard.FindError(() => read = Check(text, type));
        expression = read.Expression;
        return error is null ? read.Error : new ExpressionError(1, error);
    }

    /// <summary>Returns the value in a run: a number, a node index, 1 or 0 for a condition, or a text.</summary>
    /// <exception cref="ExpressionException">The expression cannot be evaluated in this run.</exception>
    public ExpressionValue ValueIn(RunObservations run)
    {
        var value = _term.Evaluate(new Evaluation(run, Calls: null));
        return double.IsFinite(value.Number) ? value
            : throw new ExpressionException("the result is not a finite number (division by 0, or too large)");
    }

    /// <summary>Returns whether a condition holds in a run.</summary>
    /// <exception cref="ExpressionException">The condition cannot be evaluated in this run.</exception>
    public bool HoldsIn(RunObservations run) => _term.Holds(new Evaluation(run, Calls: null));

    /// <summary>Returns whether a condition holds, and adds the calls that it made to a list.</summary>
    internal bool HoldsIn(RunObservations run, List<FunctionCall> calls) => _term.Holds(new Evaluation(run, calls));

    private static (Expression? Expression, ExpressionError? Error) Check(string text, ExpressionType? type)
    {
        if (ExpressionSyntax.Read(text, out var root) is { } unreadable)
        {
            return (null, unreadable);
        }

        try
        {
            var term = new ExpressionTranslation(text).Translate(root!);
            if (type is { } wanted && wanted != term.Type)
            {
                return (null,
                    new ExpressionError(1, $"this is {TypeText.Of(term.Type)}, but {TypeText.Of(wanted)} is needed"));
            }

            return (new Expression(text, term), null);
        }
        catch (ExpressionTranslation.ExpressionErrorException refused)
        {
            return (null, refused.Error);
        }
    }
}

/// <summary>Parses text to a syntax tree, or returns the position of the syntax error.</summary>
internal static class ExpressionSyntax
{
    public static ExpressionError? Read(string text, out Acornima.Ast.Expression? root)
    {
        root = null;
        if (string.IsNullOrWhiteSpace(text))
        {
            return new ExpressionError(1, "the expression is empty; enter for example informed == running");
        }

        if (FindForeign(text) is { } foreign)
        {
            return foreign;
        }

        try
        {
            root = new Parser().ParseExpression(text, strict: true);
            return null;
        }
        catch (ParseErrorException unreadable)
        {
            return new ExpressionError(unreadable.Column + 1, MessageOf(unreadable, text));
        }
    }

    // Line breaks and comments are rejected because they would shift the columns in error messages.
    private static ExpressionError? FindForeign(string text)
    {
        var line = text.AsSpan().IndexOfAny('\n', '\r');
        if (line >= 0)
        {
            return new ExpressionError(line + 1, "an expression must be on one line");
        }

        var comment = text.IndexOf("//", StringComparison.Ordinal);
        if (comment < 0)
        {
            comment = text.IndexOf("/*", StringComparison.Ordinal);
        }

        return comment >= 0 ? new ExpressionError(comment + 1, "comments are not allowed in an expression") : null;
    }

    private static string MessageOf(ParseErrorException unreadable, string text)
    {
        var column = unreadable.Column;
        if (column >= text.TrimEnd().Length)
        {
            return "the expression is incomplete";
        }

        return text[column] == '=' ? "write == to compare" : $"unexpected \"{text[column]}\"";
    }
}
