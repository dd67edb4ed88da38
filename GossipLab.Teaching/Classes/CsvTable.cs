using System.Globalization;
using System.Text.RegularExpressions;

namespace GossipLab.Teaching.Classes;

/// <summary>Writes tables with texts of students as CSV (RFC 4180), in which no cell is a formula.</summary>
internal static partial class CsvTable
{
    /// <summary>Returns a line for each row.</summary>
    public static string Write(IEnumerable<object[]> rows) =>
        string.Concat(rows.Select(row => string.Join(',', row.Select(CellOf)) + "\r\n"));

    // A spreadsheet takes a cell that begins with one of these signs for a formula. In many countries it separates
    // cells at semicolons, and then ignores our quotes.
    [GeneratedRegex("""(^|;)([\s"]*[=+\-@])""", RegexOptions.NonBacktracking)]
    private static partial Regex FormulaStart();

    private static string CellOf(object value)
    {
        var text = FormulaStart().Replace(Convert.ToString(value, CultureInfo.InvariantCulture) ?? "", "$1'$2");
        return text.AsSpan().ContainsAny(",;\"\r\n")
            ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : text;
    }
}
