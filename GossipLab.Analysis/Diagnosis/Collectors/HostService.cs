namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Follows one program in the journal of one host: its clock, and the ends of its processes.</summary>
/// <param name="path">The number of the path that stands for the host.</param>
/// <param name="program">The name of the program.</param>
internal sealed class HostService(int path, string program)
{
    /// <summary>Maximum number of exits. Starts that fail at once are dropped first, then the earliest.</summary>
    public const int MaxExits = 20;

    private static readonly TimeSpan MaxFailedStart = TimeSpan.FromSeconds(5);

    // The kernel needs seconds to free the memory of a large process. A shutdown can take any time.
    private static readonly TimeSpan MaxTeardown = TimeSpan.FromSeconds(10);

    private readonly List<(ServiceExit Exit, HeaderClock? Clock)> _exits = [];
    private readonly List<TimeSpan> _resets = [];
    private bool _isRunning;
    private SupervisorReport? _reason;
    private string? _unit;
    private TimeSpan? _startedAt; // By the time in a header, like those of the exits.

    public int Path => path;

    public string Program => program;

    /// <summary>Whether its name or one of its lines is that of a program with a cluster.</summary>
    public bool MayBeMember { get; set; }

    /// <summary>Whether it has written a line.</summary>
    public bool HasLines { get; private set; }

    /// <summary>False if the host runs it as several services. Their lines do not tell which one wrote them.</summary>
    public bool HasOneUnit { get; private set; } = true;

    /// <summary>Its latest line with a time of its own; null if it has none.</summary>
    public HeaderClock? Clock { get; private set; }

    /// <summary>Its latest message with a time of its own.</summary>
    public string LastMessage { get; private set; } = "";

    /// <summary>Whether it logs to syslog too. The journal then has each message again, without a time.</summary>
    public bool HasCopies { get; set; }

    /// <summary>The process that last wrote about the cluster; null once systemd has reported a change.</summary>
    public string? MemberProcess { get; set; }

    /// <summary>The boots before which it ran. Without systemd's lines about it, its end would not show.</summary>
    public IReadOnlyList<TimeSpan> Resets => _unit is null ? [] : _resets;

    /// <summary>Records a boot of its host, at the time in a header.</summary>
    public void AddBoot(TimeSpan at)
    {
        if (_isRunning && _reason is null && _resets.Count < MaxExits)
        {
            _resets.Add(Clock?.TimeOf(at) ?? at);
        }

        _isRunning = false;
        _reason = null;
    }

    /// <summary>Records a line of the program. Returns its time; null if only its header has one.</summary>
    public TimeSpan? Add(SyslogLine line)
    {
        HasLines = true;
        _isRunning = true;
        if (!LogTime.TryFind(line.Message, out var own, out _) || !LogTime.HasYear(own))
        {
            return null;
        }

        LastMessage = line.Message.ToString();
        Clock = HeaderClock.Of(line.At, own);
        return Clock.Value.Time;
    }

    /// <summary>Records a line about the program.</summary>
    public void Add(SupervisorReport report)
    {
        MemberProcess = null;
        if (report.Kind != SupervisorEvent.OutOfMemory)
        {
            _unit ??= report.Unit;
            HasOneUnit &= _unit == report.Unit;
        }

        switch (report.Kind)
        {
            case SupervisorEvent.Started:
                AddStart(report.At);
                break;
            case SupervisorEvent.Exited:
            case SupervisorEvent.Deactivated when _reason is not null || _startedAt is not null:
                AddExit(report);
                break;
            case not SupervisorEvent.Deactivated:
                _reason = report;
                break;
        }
    }

    /// <summary>Returns the ends of its processes, on the clock of its lines.</summary>
    /// <param name="other">The clock of another host, for a program that has written nothing.</param>
    public IEnumerable<ServiceExit> FindExits(HeaderClock? other) => _exits.Select(one =>
        one.Exit with { At = (one.Clock ?? Clock ?? other)?.TimeOf(one.Exit.At) ?? one.Exit.At });

    private void AddStart(TimeSpan at)
    {
        _startedAt = at;
        if (_exits is [.., ({ Downtime: null } exit, var clock)] && exit.At <= at)
        {
            _exits[^1] = (exit with { Downtime = at - exit.At }, clock);
        }
    }

    private void AddExit(SupervisorReport report)
    {
        if (_exits.Count == MaxExits)
        {
            _exits.Sort((one, other) => one.Exit.At.CompareTo(other.Exit.At));
            var repetition = _exits.FindIndex(1, one => !(one.Exit.Uptime > MaxFailedStart));
            _exits.RemoveAt(Math.Max(0, repetition));
        }

        var isStale = _reason?.At < _startedAt
            || (_reason?.Kind == SupervisorEvent.OutOfMemory && report.At - _reason.At > MaxTeardown);
        var exit = new ServiceExit(path, program, report.At, report, isStale ? null : _reason)
        {
            Uptime = _startedAt <= report.At ? report.At - _startedAt : null,
        };
        _exits.Add((exit, Clock));
        _isRunning = false;
        _reason = null;
        _startedAt = null;
    }
}
