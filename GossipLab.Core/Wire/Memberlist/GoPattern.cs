using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>Translates a regular expression of Go (RE2), as in Serf's tag filters, to the syntax of .NET.</summary>
internal static class GoPattern
{
    private static readonly Dictionary<string, string> Classes = new(StringComparer.Ordinal)
    {
        // Pairs of the first and the last character of each range.
        ["alnum"] = "09AZaz", ["alpha"] = "AZaz", ["ascii"] = "\0\u007F", ["blank"] = "\t\t  ",
        ["cntrl"] = "\0\u001F\u007F\u007F", ["digit"] = "09", ["graph"] = "!~", ["lower"] = "az", ["print"] = " ~",
        ["punct"] = "!/:@[`{~", ["space"] = "\t\r  ", ["upper"] = "AZ", ["word"] = "09AZ__az", ["xdigit"] = "09AFaf",
        ["d"] = "09", ["s"] = "\t\n\f\r  ", ["w"] = "09AZ__az",
    };

    /// <summary>Returns the pattern for .NET. What is invalid in Go may be invalid there too.</summary>
    public static string Translate(string pattern)
    {
        var result = new StringBuilder();
        var classStart = -1; // The position of the first character of the open class.
        for (var at = 0; at < pattern.Length;)
        {
            var rest = pattern.AsSpan(at);
            var (text, length) = rest switch
            {
                ['\\', _, ..] => ReadEscape(rest, isInClass: classStart >= 0),
                _ when classStart >= 0 => ReadInClass(rest, isFirst: at == classStart),
                _ => ReadPlain(rest),
            };
            if (classStart < 0 && rest[0] == '[')
            {
                classStart = at + length;
            }
            else if (rest[0] == ']' && at != classStart)
            {
                classStart = -1;
            }

            result.Append(text);
            at += length;
        }

        return result.ToString();
    }

    private static (string Text, int Length) ReadPlain(ReadOnlySpan<char> rest)
    {
        if ((rest.StartsWith("(?P<") || rest.StartsWith("(?<")) && rest.IndexOf('>') is > 0 and var end)
        {
            return ("(", end + 1); // Only whether the pattern matches is needed.
        }

        if (rest.StartsWith("(?") && rest[2..].IndexOfAnyExcept("imsU-") is > 0 and var count)
        {
            // The flag U prefers short matches.
            var flags = rest.Slice(2, count).ToString().Replace("U", "", StringComparison.Ordinal).TrimEnd('-');
            return (flags.Length == 0 && rest[2 + count] == ')' ? "(?:" : $"(?{flags}", 2 + count);
        }

        return rest.StartsWith("[^") ? ("[^", 2) : (rest[..1].ToString(), 1);
    }

    private static (string Text, int Length) ReadInClass(ReadOnlySpan<char> rest, bool isFirst)
    {
        if (rest.StartsWith("[:") && rest.IndexOf(":]") is > 2 and var end
            && Classes.TryGetValue(rest[2..end].TrimStart('^').ToString(), out var ranges))
        {
            return (RangesOf(ranges, isNegated: rest[2] == '^'), end + 2);
        }

        return (rest[0] == '[' || (rest[0] == ']' && isFirst) ? $"\\{rest[0]}" : rest[..1].ToString(), 1);
    }

    private static (string Text, int Length) ReadEscape(ReadOnlySpan<char> rest, bool isInClass)
    {
        var close = rest is [_, _, '{', ..] ? rest.IndexOf('}') : -1;
        switch (rest[1])
        {
            case 'd' or 's' or 'w' or 'D' or 'S' or 'W': // In Go, they match only ASCII.
                var ranges = RangesOf(Classes[$"{char.ToLowerInvariant(rest[1])}"], char.IsUpper(rest[1]));
                return (isInClass ? ranges : $"[{ranges}]", 2);
            case 'p' or 'P' when rest.Length > 2:
                var name = close > 0 ? rest[3..close] : rest.Slice(2, 1);
                var letter = (rest[1] == 'P') == name.StartsWith("^") ? 'p' : 'P';
                name = name.TrimStart('^');
                return ($"\\{letter}{{{(name.Length > 2 ? "Is" : "")}{name}}}", Math.Max(close + 1, 3));
            case 'x' when close > 0 && int.TryParse(rest[3..close], NumberStyles.AllowHexSpecifier, null, out var code)
                && Rune.IsValid(code):
                return (string.Concat(new Rune(code).ToString().Select(Escape)), close + 1);
            case 'Q':
                var end = rest.IndexOf("\\E");
                return end < 0 ? (Regex.Escape(rest[2..].ToString()), rest.Length)
                    : (Regex.Escape(rest[2..end].ToString()), end + 2);
            default:
                return (rest[1] == '_' ? "_" : rest[..2].ToString(), 2);
        }
    }

    private static string RangesOf(string pairs, bool isNegated)
    {
        var bounds = !isNegated ? pairs.Select(bound => (int)bound)
            : [0, .. pairs.Select((bound, place) => place % 2 == 0 ? bound - 1 : bound + 1), char.MaxValue];
        return string.Concat(bounds.Chunk(2).Where(range => range[0] <= range[1])
            .Select(range => $"{Escape((char)range[0])}-{Escape((char)range[1])}"));
    }

    private static string Escape(char letter) => $"\\u{(int)letter:X4}";
}
