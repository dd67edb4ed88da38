using System.Buffers;
using System.Globalization;
using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Reads lines before which a collector wrote words without names, as stern and grep -H do.</summary>
internal static partial class PrefixedLines
{
    private const int MaxNames = 6;
    private const int MaxWords = 16;

    private static readonly SearchValues<char> Separators = SearchValues.Create(" \t,;|[]()<>\"'");
    private static readonly SearchValues<char> NotInPath = SearchValues.Create(" \t,;|[]{\"=");

    /// <summary>Reads <c>path:line</c> and <c>path:17:line</c>; null if the line has another form.</summary>
    public static CollectedLine? TryReadPath(string line)
    {
        var colon = line.IndexOf(':', line is [_, ':', '\\', ..] ? 2 : 0);
        var path = line.AsSpan(0, Math.Max(0, colon));
        if (path.ContainsAny(NotInPath) || !path.ContainsAnyExceptInRange('0', '9') || Level().IsMatch(path)
            || LogTime.HasFullDate(line.AsSpan(0, Math.Min(line.Length, colon + 6))))
        {
            return null;
        }

        var text = line.AsSpan(colon + 1);
        if (text.IndexOfAnyExceptInRange('0', '9') is > 0 and var digits && text[digits] == ':'
            && !Process().IsMatch(text))
        {
            text = text[(digits + 1)..];
        }

        return new CollectedLine(text.ToString(), [new LineField("0", path.ToString())]);
    }

    /// <summary>Reads the words before the time or the level of the program; null if there are none.</summary>
    /// <param name="line">The line.</param>
    /// <param name="count">The number of words that other lines have; null to find it.</param>
    public static CollectedLine? TryReadWords(string line, int? count)
    {
        var fields = new List<LineField>();
        var start = 0;
        var hasTime = false;
        for (var words = 0; words < MaxWords && fields.Count != count; words++)
        {
            var gap = line.AsSpan(start).IndexOfAnyExcept(Separators);
            if (gap < 0)
            {
                return null;
            }

            var rest = line.AsSpan(start + gap);
            var word = rest.IndexOfAny(Separators) is >= 0 and var end ? rest[..end] : rest;
            var isTime = Time().IsMatch(word);
            var name = NameIn(word);
            if (fields.Count > 0 && (isTime || name.IsEmpty))
            {
                break;
            }

            if (!isTime && (name.IsEmpty || fields.Count == MaxNames))
            {
                return null;
            }

            hasTime |= isTime;
            start += gap + word.Length;
            if (!isTime)
            {
                fields.Add(new LineField(fields.Count.ToString(CultureInfo.InvariantCulture), name.ToString()));
            }
        }

        // Words between the only time and the level belong to the program.
        var text = line.AsSpan(start).TrimStart(" \t,;|])>\"'");
        var isOwn = count is null && hasTime && !LogTime.TryFind(text, out _, out _);
        return fields.Count == 0 || isOwn ? null : new CollectedLine(text.ToString(), fields);
    }

    // Empty if the word begins the line of the program.
    private static ReadOnlySpan<char> NameIn(ReadOnlySpan<char> word)
    {
        if (word.IndexOf('=') is >= 0 and var equals)
        {
            var field = new LineField(LineField.KeyOf(word[..equals].ToString()), "");
            return field.Rank == 0 ? word[(equals + 1)..] : default;
        }

        word = word.TrimEnd(':');
        return word is ['{', ..] || Level().IsMatch(word) || Process().IsMatch(word) ? default : word;
    }

    // A date, a time of day, a part of "Jan 02", or a number since 1970.
    [GeneratedRegex(@"^(\d{4}[-/]\d\d[-/]\d\d.*|\d\d:\d\d:\d\d.*|\d\d-\d\d|\d{1,4}|\d{10,19}|[+-]\d\d:?\d\d|"
        + "UTC|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)$", RegexOptions.NonBacktracking)]
    private static partial Regex Time();

    [GeneratedRegex(@"^(trace|debug|info|notice|warn|warning|err|error|fatal|[IWEF]\d{4})$",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Level();

    // The id and the role of a process, as in "7:M".
    [GeneratedRegex(@"^\d+:([A-Z]|signal-handler)( |$)", RegexOptions.NonBacktracking)]
    private static partial Regex Process();
}
