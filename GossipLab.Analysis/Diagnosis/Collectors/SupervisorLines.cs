namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>What systemd or the kernel reports about a service.</summary>
internal enum SupervisorEvent
{
    /// <summary>Its main process has ended by a signal or with an error.</summary>
    Exited,

    /// <summary>All its processes have ended. An exit without an error has no other line.</summary>
    Deactivated,

    /// <summary>Somebody has told systemd to stop or restart it.</summary>
    Stopping,

    /// <summary>It has not told systemd in time that it is ready.</summary>
    StartTimedOut,

    /// <summary>Its program could not be started, for example because the file is missing.</summary>
    NotExecuted,

    /// <summary>One of its processes was killed for lack of memory.</summary>
    OutOfMemory,

    /// <summary>It was told to stop, and has not done so in time.</summary>
    StopTimedOut,

    /// <summary>A new process is started for it.</summary>
    Started,
}

/// <summary>A line of systemd or of the kernel about a service.</summary>
/// <param name="Kind">What it reports.</param>
/// <param name="Unit">The name of the unit. The kernel names the program.</param>
/// <param name="At">The time in its header.</param>
/// <param name="Text">The line.</param>
internal sealed record SupervisorReport(SupervisorEvent Kind, string Unit, TimeSpan At, string Text)
{
    /// <summary>How the process has ended, as in "n1 ended with exit code 1".</summary>
    public string Outcome { get; init; } = "";
}

/// <summary>Reads such lines, as systemd 252 and Linux write them.</summary>
internal static class SupervisorLines
{
    /// <summary>The tag of systemd.</summary>
    public const string Tag = "systemd";

    private const int MaxLength = 300;
    private const string Service = ".service";

    /// <summary>Returns whether they write under a tag. A process has its name in parentheses until it runs.</summary>
    public static bool HaveTag(ReadOnlySpan<char> tag) =>
        tag is Tag or "init.scope" or SyslogLine.Kernel or ['(', .., ')'];

    /// <summary>Returns what a line reports; null if that is none of the known events.</summary>
    public static SupervisorReport? Read(SyslogLine line)
    {
        var message = line.Message;
        var unit = line.Tag is SyslogLine.Kernel ? LogName.At(message[(message.IndexOf('(') + 1)..])
            : FindUnit(message);
        if (unit.IsEmpty || KindOf(message) is not { } kind)
        {
            return null;
        }

        var text = line.Text[..Math.Min(line.Text.Length, MaxLength)].ToString();
        return new SupervisorReport(kind, unit.ToString(), line.At, text)
        {
            Outcome = kind == SupervisorEvent.Exited ? DescribeOutcome(message) : "ended",
        };
    }

    private static ReadOnlySpan<char> FindUnit(ReadOnlySpan<char> message)
    {
        var before = message[..Math.Max(0, message.IndexOf(Service))];
        return before[(before.LastIndexOf(' ') + 1)..];
    }

    private static SupervisorEvent? KindOf(ReadOnlySpan<char> message) => message switch
    {
        _ when Has(message, "main process exited, code=") => SupervisorEvent.Exited,
        _ when Has(message, "out of memory: killed process") => SupervisorEvent.OutOfMemory,
        _ when Has(message, "has been killed by the OOM killer") => SupervisorEvent.OutOfMemory,
        _ when Has(message, "'stop-sigterm' timed out") => SupervisorEvent.StopTimedOut,
        _ when Has(message, "start operation timed out") => SupervisorEvent.StartTimedOut,
        _ when Has(message, ": Failed at step ") => SupervisorEvent.NotExecuted,
        _ when Has(message, ": Failed with result ") || Has(message, ": Deactivated ") => SupervisorEvent.Deactivated,
        _ when Has(message, ": Scheduled restart job") => SupervisorEvent.Started,
        _ when message.StartsWith("Stopping ") => SupervisorEvent.Stopping,
        _ when message.StartsWith("Started ") || message.StartsWith("Starting ") => SupervisorEvent.Started,
        _ => null,
    };

    // "code=killed, status=9/KILL" or "code=exited, status=1/FAILURE".
    private static string DescribeOutcome(ReadOnlySpan<char> message)
    {
        var status = LogName.FindField(message, "status").ToString().Split('/');
        return LogName.FindField(message, "code") is "exited"
            ? $"ended with exit code {status[0]}" : $"ended with the signal {status[^1]}";
    }

    private static bool Has(ReadOnlySpan<char> message, string text) =>
        message.Contains(text, StringComparison.OrdinalIgnoreCase);
}
