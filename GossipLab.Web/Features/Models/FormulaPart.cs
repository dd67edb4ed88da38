namespace GossipLab.Web.Features.Models;

/// <summary>The vertical position of a part of a formula.</summary>
public enum FormulaPlace
{
    /// <summary>On the baseline.</summary>
    Line,

    /// <summary>Superscript, as in an exponent.</summary>
    Raised,

    /// <summary>Subscript, as in the base of a logarithm.</summary>
    Lowered,
}

/// <summary>
/// A part of a formula with its position. Formulas are written as plain text, for example <c>e^(-x)</c> and <c>log_2
/// n</c>.
/// </summary>
/// <param name="Text">The text of the part.</param>
/// <param name="Place">The position of the part.</param>
public sealed record FormulaPart(string Text, FormulaPlace Place)
{
    /// <summary>
    /// Splits a formula into parts. A letter, a number or an expression in parentheses must follow ^ or _.
    /// </summary>
    public static IEnumerable<FormulaPart> Split(string formula)
    {
        ArgumentNullException.ThrowIfNull(formula);
        var begin = 0;
        for (var at = 0; at < formula.Length; at++)
        {
            if (formula[at] is not ('^' or '_'))
            {
                continue;
            }

            var end = EndOf(formula, at + 1);
            yield return Of(formula[begin..at], FormulaPlace.Line);
            yield return Of(formula[(at + 1)..end], formula[at] == '^' ? FormulaPlace.Raised : FormulaPlace.Lowered);
            begin = end;
            at = end - 1;
        }

        yield return Of(formula[begin..], FormulaPlace.Line);
    }

    private static FormulaPart Of(string text, FormulaPlace place)
    {
        var bare = place != FormulaPlace.Line && text is ['(', .. var inner, ')'] ? inner : text;
        return new FormulaPart(string.Concat(bare.Select((letter, at) => IsMinus(bare, at) ? '−' : letter)), place);
    }

    // Excludes the hyphen in words such as "log-normal".
    private static bool IsMinus(string text, int at) => text[at] == '-'
        && !(at > 0 && char.IsLetter(text[at - 1]) && at + 1 < text.Length && char.IsLetter(text[at + 1]));

    private static int EndOf(string formula, int start)
    {
        var depth = 0;
        for (var at = start; at < formula.Length; at++)
        {
            depth += formula[at] switch { '(' => 1, ')' => -1, _ => 0 };
            var goesOn = depth > 0
                || (char.IsDigit(formula[at]) && at + 1 < formula.Length && char.IsDigit(formula[at + 1]));
            if (!goesOn)
            {
                return at + 1;
            }
        }

        return formula.Length;
    }
}
