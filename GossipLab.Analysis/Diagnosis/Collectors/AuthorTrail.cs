using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Follows the lines of one log, and notices what a single member cannot have written.</summary>
internal sealed class AuthorTrail
{
    private const int MaxKept = 8;

    // A replica that gets another primary changes its role twice. Only more turns than that show two processes.
    private const int MinTurnsOfRole = 6;

    // A verdict reaches all members within this time.
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(2);

    // The role of one process changes with a failover, which takes longer.
    private static readonly TimeSpan MaxTurn = TimeSpan.FromSeconds(10);

    private static readonly ProcessReader[] Readers =
        [.. ProgramCatalog.Logs.Select(log => log.ReadProcess).OfType<ProcessReader>()];

    private readonly List<(LogEvent Change, string Name)> _changes = [];
    private readonly List<string> _processes = []; // The one that wrote last is at the end.
    private (string Process, TimeSpan At)? _lastReturn;
    private (string Process, TimeSpan At)? _first; // Unless a start or a new role comes before it.
    private bool _hasNewRole;
    private int _turns; // The returns in quick succession.

    /// <summary>The first sign of a second author, as part of a sentence; null if there is none.</summary>
    public string? Sign { get; private set; }

    /// <summary>The latest times at which the id of the process changed without a line about a start.</summary>
    public List<TimeSpan> NewProcesses { get; } = [];

    /// <summary>Returns what a line tells about the process that wrote it; empty if it tells nothing.</summary>
    public static ReadOnlySpan<char> FindProcess(ReadOnlySpan<char> line)
    {
        foreach (var read in Readers)
        {
            if (read(line) is { IsEmpty: false } process)
            {
                return process;
            }
        }

        return default;
    }

    /// <summary>Returns whether a process differs from those that have written so far.</summary>
    public bool IsNew(ReadOnlySpan<char> process) =>
        !process.IsEmpty && _processes.Count > 0 && !_processes.Contains(process.ToString());

    /// <summary>Returns whether two logs begin at the same time with lines of different processes.</summary>
    public bool DiffersFrom(AuthorTrail other) => _first?.At == other._first?.At && _first != other._first;

    /// <summary>Returns whether two logs begin at one time with the same process, outside a container.</summary>
    public bool BeginsLike(AuthorTrail other) =>
        _first is var (process, _) && IdOf(process) == process && _first == other._first;

    /// <summary>Records that a process has started, and has listed members, but not the author's name.</summary>
    public void AddStartOfAnother(TimeSpan at) =>
        Sign ??= $"at {TimeFormat.Dated.Write(at)} an agent starts under another name";

    /// <summary>Records the process that wrote a line. One may follow another, but two do not take turns.</summary>
    /// <param name="written">The result of <see cref="FindProcess"/>.</param>
    /// <param name="at">Time of the line.</param>
    /// <param name="isNewRole">Whether the line tells that the author starts, or changes its role.</param>
    public void AddLine(ReadOnlySpan<char> written, TimeSpan at, bool isNewRole)
    {
        if (isNewRole)
        {
            _hasNewRole = true;
            _processes.Clear();
            _lastReturn = null;
        }

        if (written.IsEmpty || (_processes is [.., var latest] && written.SequenceEqual(latest)))
        {
            return;
        }

        var process = written.ToString();
        if (!_hasNewRole)
        {
            _first ??= (process, at);
        }

        if (_processes is [.., var before] && IdOf(before) != IdOf(process))
        {
            Keep(NewProcesses, at);
        }

        if (_processes.Remove(process))
        {
            if (_lastReturn is var (other, since) && other != process && at - since <= MaxTurn)
            {
                _turns++;
                if (_turns >= MinTurnsOfRole || IdOf(other) != IdOf(process))
                {
                    Sign ??= $"at {TimeFormat.Dated.Write(at)} lines of \"{other}\" and of \"{process}\" take turns";
                }
            }
            else
            {
                _turns = 1;
            }

            _lastReturn = (process, at);
        }

        Keep(_processes, process);
    }

    /// <summary>Takes over what was noticed in a log that continues this one.</summary>
    public void Append(AuthorTrail later)
    {
        Sign ??= later.Sign;
        if (_processes is [.., var last] && later._first is var (process, since) && IdOf(last) != IdOf(process))
        {
            Keep(NewProcesses, since);
        }

        later.NewProcesses.ForEach(at => Keep(NewProcesses, at));
        later._processes.ForEach(one => Keep(_processes, one));
    }

    /// <summary>Records a change that each member reports once, a leave, or the start of a process.</summary>
    /// <param name="change">The event.</param>
    /// <param name="written">Its subject as it is written. A server that has changed its data center has two.</param>
    public void AddChange(LogEvent change, ReadOnlySpan<char> written)
    {
        if (change.Kind == LogEventKind.Started)
        {
            _changes.Clear();
            return;
        }

        // A collector can deliver the same line twice, but not with another time.
        var name = change.IsSecondPool ? written.ToString() : "";
        var (before, _) = _changes.FindLast(one => one.Change.Subject == change.Subject && one.Name == name);
        var distance = (change.At - before.At).Duration();
        var isSame = before.Kind == change.Kind && change.Kind != LogEventKind.Left;
        if (isSame && distance > TimeSpan.Zero && distance <= Spreading)
        {
            Sign ??= $"at {TimeFormat.Dated.Write(change.At)} it reports the same change twice";
        }

        Keep(_changes, (change, name));
    }

    // A role can follow the id of a process, after a colon.
    private static string IdOf(string process) => process.Split(':')[0];

    private static void Keep<T>(List<T> latest, T item)
    {
        if (latest.Count == MaxKept)
        {
            latest.RemoveAt(0);
        }

        latest.Add(item);
    }
}
