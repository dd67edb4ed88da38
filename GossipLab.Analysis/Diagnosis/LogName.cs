using System.Buffers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds names and addresses of members in a log line, and the name of the member that wrote it.</summary>
internal static class LogName
{
    /// <summary>Maximum length of a name or address.</summary>
    public const int MaxLength = 128;

    private static readonly SearchValues<char> Ends = SearchValues.Create(" \t\"',;\\)]|");

    // Logs in JSON escape the arrow.
    private static readonly string[] BeforeAddress = ["->", "-\\u003e", "from=", "dial tcp ", "dial udp "];

    private static readonly string[] BeforeOwnName = ["Node name: '", "Node name: \"", "Node name: "];

    /// <summary>Returns the text up to the first character that no name contains.</summary>
    public static ReadOnlySpan<char> At(ReadOnlySpan<char> text) =>
        text.IndexOfAny(Ends) is >= 0 and var end ? text[..end] : text;

    /// <summary>Finds the address, without port, of the other end of a connection; empty if there is none.</summary>
    public static ReadOnlySpan<char> FindAddress(ReadOnlySpan<char> text)
    {
        foreach (var before in BeforeAddress)
        {
            if (text.IndexOf(before) is >= 0 and var start)
            {
                return WithoutPort(text[(start + before.Length)..]);
            }
        }

        return default;
    }

    /// <summary>Returns the address at the start of a text, without port.</summary>
    public static ReadOnlySpan<char> WithoutPort(ReadOnlySpan<char> text)
    {
        if (text.StartsWith("["))
        {
            return text.IndexOf(']') is > 0 and var end ? text[1..end] : default;
        }

        return text.IndexOfAny(": \"") is >= 0 and var colon ? text[..colon] : text;
    }

    /// <summary>Finds the author's own name in the text that an agent prints when it starts.</summary>
    public static ReadOnlySpan<char> FindOwn(ReadOnlySpan<char> line)
    {
        foreach (var before in BeforeOwnName)
        {
            if (line.IndexOf(before) is >= 0 and var start)
            {
                return At(line[(start + before.Length)..]);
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

    // "Jan  2 15:04:05 host program[1234]: " or "2006-01-02T15:04:05+00:00 host program[1234]: ".
    private static ReadOnlySpan<char> HostOfSyslog(ReadOnlySpan<char> line)
    {
        var process = line.IndexOf("]: ");
        if (process is < 0 or > 200 || line[..process].LastIndexOf('[') is not (> 0 and var bracket)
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
