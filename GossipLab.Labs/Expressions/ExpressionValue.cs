namespace GossipLab.Labs.Expressions;

/// <summary>The value of an expression: a number, a condition (1 or 0), a node (its index) or a text.</summary>
/// <param name="Number">The number; 0 for a text.</param>
/// <param name="Text">The text, or null.</param>
public readonly record struct ExpressionValue(double Number, string? Text = null)
{
    /// <summary>Returns the value of a condition.</summary>
    public static ExpressionValue Of(bool truth) => new(truth ? 1 : 0);

    /// <summary>Returns the value of a text.</summary>
    public static ExpressionValue Of(string text) => new(0, text);
}

/// <summary>The types of expressions and their parts.</summary>
public enum ExpressionType
{
    /// <summary>A number.</summary>
    Number,

    /// <summary>A condition: true or false.</summary>
    Truth,

    /// <summary>A text in quotes.</summary>
    Text,

    /// <summary>A node, written n0, n1 and so on.</summary>
    Node,
}

/// <summary>The names of the expression types in messages.</summary>
internal static class TypeText
{
    public static string Of(ExpressionType type) => type switch
    {
        ExpressionType.Number => "a number",
        ExpressionType.Truth => "a condition (true or false)",
        ExpressionType.Text => "a text in quotes",
        _ => "a node such as n3",
    };
}
