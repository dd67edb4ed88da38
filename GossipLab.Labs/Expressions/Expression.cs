using Acornima;
using Acornima.Ast;
using GossipLab.Core.Primitives;
using Jint;

namespace GossipLab.Labs.Expressions;

/// <summary>A validated expression over the observations of a run.</summary>
public sealed class Expression
{
    internal Expression(string text, ExpressionType type, Prepared<Script> script)
    {
        Text = text;
        Type = type;
        Script = script;
    }

    /// <summary>The text of the expression.</summary>
    public string Text { get; }

    /// <summary>The type of the result.</summary>
    public ExpressionType Type { get; }

    internal Prepared<Script> Script { get; }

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

    private static (Expression? Expression, ExpressionError? Error) Check(string text, ExpressionType? type)
    {
        if (ExpressionSyntax.Read(text, out var root) is { } unreadable)
        {
            return (null, unreadable);
        }

        try
        {
            var translation = new ExpressionTranslation(text);
            var gives = translation.Translate(root!);
            if (type is { } wanted && wanted != gives)
            {
                return (null,
                    new ExpressionError(1, $"this is {TypeText.Of(gives)}, but {TypeText.Of(wanted)} is needed"));
            }

            return (new Expression(text, gives, Engine.PrepareScript(translation.Script, strict: true)), null);
        }
        catch (ExpressionTranslation.ExpressionErrorException refused)
        {
            return (null, refused.Error);
        }
    }
}

/// <summary>
/// Limits for the cost of one expression. The language has no loops and no function definitions, so valid expressions
/// stay far below them. The limits are a second line of defense.
/// </summary>
public sealed record ExpressionLimits
{
    /// <summary>Maximum number of characters.</summary>
    public const int MaxCharacters = 500;

    /// <summary>Maximum number of names, numbers, operators and calls.</summary>
    public const int MaxParts = 120;

    /// <summary>Maximum nesting depth of the parts.</summary>
    public const int MaxDepth = 24;

    /// <summary>Maximum duration of one evaluation. Default 250 ms.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>Maximum memory of one evaluation, in bytes. Default 2 MB.</summary>
    public long MemoryBytes { get; init; } = 2_000_000;

    /// <summary>Maximum number of statements in one evaluation. Default 64.</summary>
    public int Statements { get; init; } = 64;

    /// <summary>Maximum nesting depth of calls. Default 32.</summary>
    public int Recursion { get; init; } = 32;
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
