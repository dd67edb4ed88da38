using System.Buffers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds names of members in a log line, and the name of the member that wrote it.</summary>
internal static class LogName
{
    /// <summary>Maximum length of a name or address.</summary>
    public const int MaxLength = 128;

    /// <summary>Number of letters that stand for the long id of a node.</summary>
    public const int NodeIdLength = 8;

    /// <summary>What agents write before their own id.</summary>
    public const string BeforeOwnId = "Node ID: '";

    private static readonly SearchValues<char> Ends = SearchValues.Create(" \t\"',;\\)]|");

    private static readonly PhraseSearch OwnNameSearch = new(BeforeOwnName);

    private static readonly SearchValues<char> Hexadecimal = SearchValues.Create("0123456789abcdef");

    /// <summary>What agents write before their own name. Docker's statistics have "host(id)".</summary>
    public static string[] BeforeOwnName => ["Node name: ", "NetworkDB stats "];

    /// <summary>Returns the id in the greeting of an agent, just before its name; null for another line.</summary>
    public static string? FindOwnId(ReadOnlySpan<char> line) => line.IndexOf(BeforeOwnId) is >= 0 and var start
        && At(line[(start + BeforeOwnId.Length)..]) is { Length: > 0 and <= MaxLength } id ? id.ToString() : null;

    /// <summary>Returns the text up to the first character that no name contains.</summary>
    public static ReadOnlySpan<char> At(ReadOnlySpan<char> text) =>
        text.IndexOfAny(Ends) is >= 0 and var end ? text[..end] : text;

    /// <summary>Finds the value of a field in logfmt or JSON; empty if the line does not have it.</summary>
    public static ReadOnlySpan<char> FindField(ReadOnlySpan<char> line, string key)
    {
        while (line.IndexOf(key) is >= 0 and var start)
        {
            var isWord = start == 0 || line[start - 1] is ' ' or '"';
            line = line[(start + key.Length)..];
            if (isWord && line is ['=', ..] or ['"', ':', ..])
            {
                var value = line[(line[0] == '=' ? 1 : 2)..].TrimStart('"');
                return value.IndexOfAny(" \",}") is >= 0 and var end ? value[..end] : value;
            }
        }

        return default;
    }

    /// <summary>Returns a name without the random suffix that Docker (12 digits) and dskit (8 digits) add.</summary>
    public static string WithoutSuffix(string name) => name.LastIndexOf('-') is > 0 and var dash
        && name.Length - dash - 1 is 8 or 12 && !name.AsSpan(dash + 1).ContainsAnyExcept(Hexadecimal)
            ? name[..dash] : name;

    /// <summary>Returns whether a name is drawn at a start: a ULID, or an id in hexadecimal.</summary>
    public static bool IsRandom(string name) => (name is ['0', '1', ..] && name.Length == 26 && !name.Contains('-'))
        || (name.Length is 12 or NodeIdLength && !name.AsSpan().ContainsAnyExcept(Hexadecimal));

    /// <summary>Returns whether a name is the id of a node, which the node writes only when it starts.</summary>
    public static bool IsNodeId(string name) => name.Length == NodeIdLength && IsRandom(name);

    /// <summary>Finds the author's own name in the text that an agent prints when it starts.</summary>
    public static ReadOnlySpan<char> FindOwn(ReadOnlySpan<char> line)
    {
        foreach (var (phrase, start) in OwnNameSearch.In(line))
        {
            var text = line[(start + BeforeOwnName[phrase].Length)..];
            if (line[start] == 'N')
            {
                if (phrase == 0)
                {
                    return At(text.TrimStart("'\""));
                }

                return At(text.IndexOf('(') is >= 0 and var open ? text[(open + 1)..] : default);
            }
        }

        return default;
    }

    /// <summary>
    /// Returns the name of the source that a log collector wrote before the line; empty if there is none. Supports
    /// kubectl's --prefix, Docker Compose and syslog.
    /// </summary>
    public static ReadOnlySpan<char> FindPrefix(ReadOnlySpan<char> line)
    {
        if (line.StartsWith("[pod/"))
        {
            var pod = line["[pod/".Length..];
            return pod.IndexOfAny("/]") is > 0 and var end ? pod[..end] : default;
        }

        var word = line.IndexOf(' ') is > 0 and var space ? line[..space] : default;
        if (word.Length is > 0 and <= MaxLength && line[word.Length..].TrimStart(' ').StartsWith("| "))
        {
            return word;
        }

        return HostOfSyslog(line);
    }

    // "Jan  2 15:04:05 host program: " or "2006-01-02T15:04:05+00:00 host program[1234]: ".
    private static ReadOnlySpan<char> HostOfSyslog(ReadOnlySpan<char> line)
    {
        if (line.Length > 16 && line[9] == ':' && line[12] == ':' && line[15] == ' ' && char.IsAsciiLetter(line[0]))
        {
            var name = At(line[16..]);
            return name.Length <= MaxLength && At(line[(16 + name.Length)..].TrimStart(' ')) is [.., ':']
                && !name.Contains(':') ? name : HostBeforeProcess(line);
        }

        return HostBeforeProcess(line);
    }

    private static ReadOnlySpan<char> HostBeforeProcess(ReadOnlySpan<char> line)
    {
        var process = line[..Math.Min(line.Length, 203)].IndexOf("]: ");
        if (process < 0 || line[..process].LastIndexOf('[') is not (> 0 and var bracket)
            || line[(bracket + 1)..process].IndexOfAnyExceptInRange('0', '9') >= 0)
        {
            return default;
        }

        var before = line[..bracket];
        before = before[..Math.Max(0, before.LastIndexOf(' '))];
        return before[(before.LastIndexOf(' ') + 1)..] is { Length: <= MaxLength } host && !host.Contains(':')
            ? host : default;
    }
}
