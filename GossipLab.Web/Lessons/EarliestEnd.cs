using System.Text.RegularExpressions;
using GossipLab.Core.Primitives;
using GossipLab.Web.Expressions;

namespace GossipLab.Web.Lessons;

/// <summary>
/// Finds the earliest moment at which a condition such as "now >= 20 &amp;&amp; share == 1" can hold. Evaluating the
/// condition at every moment of a run would cost more than the run itself.
/// </summary>
internal static partial class EarliestEnd
{
    /// <summary>Returns the earliest moment; the start of the run if the condition has no such bound.</summary>
    public static Instant Of(Expression until, Func<Expression, ExpressionValue> answer)
    {
        var found = TimeFirst().Match(until.Text);
        return found.Success && !until.Text.Contains("||", StringComparison.Ordinal)
            && Expression.Parse(found.Groups["end"].Value, ExpressionType.Number, out var end) is null
            && answer(end!).Number is > 0 and < 1_000_000 and var seconds
            ? new Instant((long)(seconds * 1_000_000)) : Instant.Zero;
    }

    /// <summary>Returns whether a condition may become true between two events, because it depends on time.</summary>
    public static bool AsksTime(Expression until) =>
        until.Text.Contains("now", StringComparison.Ordinal) || until.Text.Contains("round", StringComparison.Ordinal);

    // Only numbers and the interval are allowed: a value that changes during the run is not a bound.
    [GeneratedRegex(@"^\s*now\s*>=?(?<end>(?:[\d\s.*+/-]|interval)+)(?:&&|$)", RegexOptions.ExplicitCapture)]
    private static partial Regex TimeFirst();
}
