using System.Globalization;
using System.Text.RegularExpressions;

namespace GossipLab.Web.Resources;

/// <summary>Reads the numbers that visitors type.</summary>
public static partial class TypedNumber
{
    /// <summary>
    /// Reads a number. Commas separate thousands where the pages would write them so, as in 10,000. Any other comma is
    /// a decimal separator, as in 0,5: in many countries the keypad of a phone has no point.
    /// </summary>
    /// <param name="text">The text; white space around it is ignored.</param>
    /// <param name="number">The number; 0 if the text is none.</param>
    public static bool TryRead(string text, out decimal number)
    {
        ArgumentNullException.ThrowIfNull(text);
        text = text.Trim();
        return decimal.TryParse(
            text.Replace(",", Thousands.IsMatch(text) ? "" : ".", StringComparison.Ordinal),
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out number);
    }

    [GeneratedRegex(@"^[+-]?[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]*)?$", RegexOptions.NonBacktracking)]
    private static partial Regex Thousands { get; }
}
