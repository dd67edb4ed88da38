namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>A line of syslog or of journalctl: "time host tag[process]: message".</summary>
internal readonly ref struct SyslogLine
{
    /// <summary>The tag of the kernel.</summary>
    public const string Kernel = "kernel";

    private const int MaxHeader = 400;

    /// <summary>The line with its header.</summary>
    public ReadOnlySpan<char> Text { get; private init; }

    /// <summary>The time in the header. By default it is local time in whole seconds, without a year.</summary>
    public TimeSpan At { get; private init; }

    /// <summary>The name of the machine; empty if the header has none.</summary>
    public ReadOnlySpan<char> Host { get; private init; }

    /// <summary>The name of the program.</summary>
    public ReadOnlySpan<char> Tag { get; private init; }

    /// <summary>The id of its process; empty if the header has none.</summary>
    public ReadOnlySpan<char> Process { get; private init; }

    /// <summary>What the program wrote.</summary>
    public ReadOnlySpan<char> Message { get; private init; }

    /// <summary>Returns whether a line is a remark of journalctl, such as "-- No entries --".</summary>
    public static bool IsRemark(ReadOnlySpan<char> line) => line is ['-', '-', ' ', .., ' ', '-', '-'];

    /// <summary>Returns whether a message without a time can be the copy that a program has sent to syslog.</summary>
    /// <remarks>Greetings and panics have no time either, but are written only once.</remarks>
    public static bool CanBeCopy(ReadOnlySpan<char> message) =>
        message is [' ', >= 'a' and <= 'z', ..] or [>= 'A' and <= 'z', ..]
        && LogLine.TryRead(message)?.Kind != LogEventKind.Panic;

    /// <summary>Divides a line into its header and its message.</summary>
    /// <param name="text">The line.</param>
    /// <param name="hosts">The hosts of earlier lines. Only they tell a header without a process from a level.</param>
    /// <param name="line">Its parts.</param>
    /// <returns>Whether it has such a header.</returns>
    public static bool TryRead(ReadOnlySpan<char> text, NameTable hosts, out SyslogLine line)
    {
        line = default;
        var end = text[..Math.Min(text.Length, MaxHeader)].IndexOf(": ");
        var header = text[..Math.Max(0, end)];
        if (header is not [.., ']'] && hosts.Names.Count == 0 && !header.EndsWith(Kernel))
        {
            return false;
        }

        var writer = LastWord(header);
        var before = header[..^writer.Length].TrimEnd();
        var host = LastWord(before) is var word && word.Contains(':') ? [] : word;
        var bracket = writer is [.., ']'] ? writer.IndexOf('[') : -1;
        var process = bracket > 0 ? writer[(bracket + 1)..^1] : [];
        var isHeader = process.IsEmpty
            ? writer is Kernel || hosts.Contains(host) : !process.ContainsAnyExceptInRange('0', '9');
        if (!isHeader || before.Contains(" [", StringComparison.Ordinal) || !LogTime.TryFind(before, out var at, out _))
        {
            return false;
        }

        line = new SyslogLine
        {
            Text = text,
            At = at,
            Host = host,
            Tag = process.IsEmpty ? writer : writer[..bracket],
            Process = process,
            Message = text[(end + 2)..],
        };
        return true;
    }

    private static ReadOnlySpan<char> LastWord(ReadOnlySpan<char> text) => text[(text.LastIndexOf(' ') + 1)..];
}
