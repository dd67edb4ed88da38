namespace GossipLab.Labs.Expressions;

/// <summary>
/// Limits for the size of one expression. The language has no loops and no function definitions, so they also limit the
/// cost of an evaluation.
/// </summary>
public static class ExpressionLimits
{
    /// <summary>Maximum number of characters.</summary>
    public const int MaxCharacters = 500;

    /// <summary>Maximum number of names, numbers, operators and calls.</summary>
    public const int MaxParts = 120;

    /// <summary>Maximum nesting depth of the parts.</summary>
    public const int MaxDepth = 24;
}
