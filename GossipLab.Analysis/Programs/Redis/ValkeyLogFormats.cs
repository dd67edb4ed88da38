using System.Text.Json;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>Writes the lines that Valkey logs with the log-format "logfmt" or "json" in its default format.</summary>
internal static class ValkeyLogFormats
{
    private const string BeforeTime = " timestamp=\"";
    private const string BeforeLevel = "\" level=";
    private const string BeforeMessage = " message=\"";

    /// <summary>Returns a line in the default format; null if it has neither of the others.</summary>
    public static string? ToText(ReadOnlySpan<char> line) => line switch
    {
        [.., '}'] when line.Contains("\"role\":", StringComparison.Ordinal) => JsonLine.Replace(line, Write),
        [.., '"'] => FromLogfmt(line[..^1]),
        _ => null,
    };

    private static string? FromLogfmt(ReadOnlySpan<char> line)
    {
        var header = line[..Math.Max(0, line.IndexOf(BeforeMessage))];
        var start = header.LastIndexOf("pid=");
        var time = header.LastIndexOf(BeforeTime);
        var level = header.LastIndexOf(BeforeLevel);
        if (start < 0 || time < start || level < time + BeforeTime.Length)
        {
            return null;
        }

        var text = Write(
            process: LogName.FindField(header[start..], "pid"),
            role: LogName.FindField(header[start..], "role"),
            time: header[(time + BeforeTime.Length)..level],
            level: header[(level + BeforeLevel.Length)..],
            message: line[(header.Length + BeforeMessage.Length)..]);
        return $"{line[..start]}{text}";
    }

    private static string Write(JsonElement entry)
    {
        return Write(Field("pid"), Field("role"), Field("timestamp"), Field("level"), Field("message"));

        string Field(string name) => $"{entry.GetProperty(name)}";
    }

    private static string Write(ReadOnlySpan<char> process, ReadOnlySpan<char> role, ReadOnlySpan<char> time,
        ReadOnlySpan<char> level, ReadOnlySpan<char> message)
    {
        var letter = role switch
        {
            "primary" => 'M',
            "replica" => 'S',
            "RDB/AOF" => 'C',
            _ => 'X',
        };
        var mark = level switch
        {
            "warning" => '#',
            "notice" => '*',
            "verbose" => '-',
            _ => '.',
        };
        return $"{process}:{letter} {time} {mark} {message}";
    }
}
