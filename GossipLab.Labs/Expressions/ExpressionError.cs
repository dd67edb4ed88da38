namespace GossipLab.Labs.Expressions;

/// <summary>An error in an expression.</summary>
/// <param name="Column">The column of the first character of the error, counted from 1.</param>
/// <param name="Reason">The description of the error and of the correct form, for users.</param>
public sealed record ExpressionError(int Column, string Reason)
{
    /// <summary>Returns the column and the reason.</summary>
    public override string ToString() => FormattableString.Invariant($"column {Column}: {Reason}");
}

/// <summary>
/// A valid expression cannot be evaluated in this run, or not within its limits. The message is for users.
/// </summary>
public sealed class ExpressionException(string message) : Exception(message);
