using System.Globalization;

namespace GossipLab.Benchmarks;

/// <summary>Reads the figures of a process and its children from /proc. Linux only.</summary>
internal static class ProcessFamily
{
    // Fields of /proc/PID/stat after the name.
    private const int State = 0, Parent = 1, FirstTime = 11, OwnTimes = 2, Times = 4;

    private const double TicksPerSecond = 100;
    private const string Written = "write_bytes:";

    /// <summary>Returns the ids of the children of a process.</summary>
    public static List<int> ChildrenOf(int process) =>
    [
        .. from folder in Directory.EnumerateDirectories("/proc")
           let id = int.TryParse(Path.GetFileName(folder), out var number) ? number : 0
           where id > 0 && ReadFields(id) is { } fields && Parse(fields[Parent]) == process
           select id,
    ];

    /// <summary>Returns whether a process exists, and is more than an exit code that nobody has fetched.</summary>
    public static bool IsRunning(int process) => ReadFields(process) is { } fields && fields[State] is not ("Z" or "X");

    /// <summary>Returns the processor time of a process and its children, also of those that have ended.</summary>
    public static TimeSpan ProcessorTimeOf(int process)
    {
        var ticks = ChildrenOf(process).Append(process)
            .Sum(id => ReadFields(id)?.Skip(FirstTime).Take(Times).Sum(Parse) ?? 0);
        return TimeSpan.FromSeconds(ticks / TicksPerSecond);
    }

    /// <summary>Returns the time of the thread that optimizes the code of a .NET process, while it exists.</summary>
    public static TimeSpan CompilerTimeOf(int process)
    {
        var ticks = Directory.EnumerateDirectories(FormattableString.Invariant($"/proc/{process}/task"))
            .Select(folder => $"task/{Path.GetFileName(folder)}/stat")
            .Where(stat => Read(process, stat)?.Contains("(.NET Tiered", StringComparison.Ordinal) == true)
            .Sum(stat => ReadFields(process, stat)?.Skip(FirstTime).Take(OwnTimes).Sum(Parse) ?? 0);
        return TimeSpan.FromSeconds(ticks / TicksPerSecond);
    }

    /// <summary>Returns the bytes that a process has sent to disks; null if the system does not say.</summary>
    public static long? FindWrittenBytes(int process)
    {
        var line = Read(process, "io")?.Split('\n')
            .FirstOrDefault(line => line.StartsWith(Written, StringComparison.Ordinal));
        return line is null ? null : Parse(line[Written.Length..]);
    }

    private static long Parse(string number) => long.Parse(number, CultureInfo.InvariantCulture);

    // The name is in parentheses, and can contain spaces.
    private static string[]? ReadFields(int process, string file = "stat") =>
        Read(process, file) is [_, ..] stat ? stat[(stat.LastIndexOf(')') + 2)..].Split(' ') : null;

    private static string? Read(int process, string file)
    {
        try
        {
            return File.ReadAllText(FormattableString.Invariant($"/proc/{process}/{file}"));
        }
        catch (Exception missing) when (missing is IOException or UnauthorizedAccessException)
        {
            return null; // For example, the process has ended in the meantime.
        }
    }
}
