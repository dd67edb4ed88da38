using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>The lines that one member wrote: their times, and what they tell about their author.</summary>
/// <param name="index">Number of the source.</param>
/// <param name="path">Path of the file without its ending, or the name that a collector wrote before the lines.</param>
internal sealed class LogSource(int index, string path)
{
    private const int MaxSilences = 10_000;
    private const int MaxOwnNames = 1_000;

    // Threads write their lines slightly out of order.
    private static readonly TimeSpan MaxDisorder = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MinSilence = TimeSpan.FromSeconds(2);

    private readonly List<(LogSilence Time, bool EndsWithEvent)> _silences = [];
    private readonly List<string> _ownNames = [];
    private readonly Dictionary<string, TimeSpan?> _firstStarts = []; // By own name.
    private readonly HashSet<LogProgram> _programs = new(ReferenceEqualityComparer.Instance);
    private TimeSpan? _lastEvent;
    private bool _hasAdvanced;
    private bool _hasYear;

    public int Index => index;

    /// <summary>The path. The parts of a rotated log have the same one.</summary>
    public string Path { get; set; } = path;

    /// <summary>The path without its folders.</summary>
    public string Name => LogPaths.NameOf(Path);

    /// <summary>The names under which the member started. Some programs draw a new one at each start.</summary>
    public IReadOnlyList<string> OwnNames => _ownNames;

    /// <summary>
    /// The first member that it listed before a late report of its start; null if there is none. That is another
    /// member if the line with its own name was cut off.
    /// </summary>
    public string? LikelyName { get; set; }

    /// <summary>The log before it in the same file, with the time of its last line; null if there is none.</summary>
    public (LogSource Source, TimeSpan Last)? Follows { get; init; }

    /// <summary>Its start, if that was under the name of another agent; otherwise null.</summary>
    public Namesake? Namesake { get; private set; }

    /// <summary>Its start with the id of another node that ran; otherwise null.</summary>
    public CopiedId? CopiedId { get; set; }

    /// <summary>What notices a line that a filter for trouble would have dropped.</summary>
    public FilteredLogs Filter { get; } = new();

    /// <summary>The program of the latest line with a mark; null if no line has one.</summary>
    public LogProgram? LatestProgram { get; set; }

    /// <summary>The programs that have written its known messages, as far as their marks tell.</summary>
    public IReadOnlySet<LogProgram> Programs => _programs;

    /// <summary>What shows that the lines have more than one author.</summary>
    public AuthorTrail Trail { get; } = new();

    /// <summary>What notices that its lines arrive twice.</summary>
    public DoubledLines Doubles { get; } = new();

    /// <summary>The warnings and errors that no rule reads.</summary>
    public RepeatedWarnings Warnings { get; } = new();

    /// <summary>The errors and warnings that no rule reads.</summary>
    public UnexplainedLines Unexplained { get; } = new();

    /// <summary>The address of the member's machine, from an error of a connection; null if there is none.</summary>
    public string? OwnHost { get; set; }

    /// <summary>Whether one of its files has no text. The member then wrote nothing in that time.</summary>
    public bool HasEmptyFile { get; set; }

    /// <summary>Whether the log has lines of level DEBUG about the cluster.</summary>
    public bool IsVerbose { get; set; }

    /// <summary>The error in a configuration with which a log without times ends; null if there is none.</summary>
    public string? Rejection { get; set; }

    /// <summary>The gossip port in the last greeting; null if there is none.</summary>
    public string? GossipPort { get; set; }

    /// <summary>The id in its last greeting; null if it has none.</summary>
    public string? NodeId { get; set; }

    /// <summary>The id in a greeting that has yet to tell the name, which can begin another log.</summary>
    public string? NextNodeId { get; set; }

    /// <summary>The host in its last greeting; null if it has none. A start that fails announces no other.</summary>
    public string? GreetedHost { get; set; }

    /// <summary>Time of the start after which the member has yet to list itself; null if there is none.</summary>
    public TimeSpan? StartingSince { get; set; }

    /// <summary>The first of the members that were listed in quick succession, and the time of the last.</summary>
    public (string? First, TimeSpan Last) Joins { get; set; }

    /// <summary>Time of the latest stored join and of the latest stored failure.</summary>
    public TimeSpan[] LastStored { get; } = new TimeSpan[2];

    /// <summary>Time of the latest line that has a time; null at the start of a file.</summary>
    public TimeSpan? Now { get; private set; }

    /// <summary>Time of the first line.</summary>
    public TimeSpan First { get; private set; } = TimeSpan.MaxValue;

    /// <summary>Time of the last line.</summary>
    public TimeSpan Last { get; private set; } = TimeSpan.MinValue;

    /// <summary>When the file with its latest line was last written, in UTC; null if that is not known.</summary>
    public TimeSpan? Saved { get; set; }

    /// <summary>Whether a line has a time.</summary>
    public bool HasTimes => First <= Last;

    /// <summary>Whether it has lines, but no known message, no warning, and no sign of a known program.</summary>
    public bool SeemsForeign => HasTimes && !HasLineOfCluster;

    /// <summary>Whether a line has a phrase or the form of a known program, or is a warning.</summary>
    public bool HasLineOfCluster { get; set; }

    /// <summary>Whether a line has the form in which a known program writes.</summary>
    public bool HasKnownForm { get; set; }

    /// <summary>Whether it has lines, but neither a known message nor that form. Any program writes warnings.</summary>
    public bool HasOnlyOtherForms => HasTimes && !HasKnownForm && _lastEvent is null;

    /// <summary>The times without a line, from 2 s on. Of very many, old and short ones are left out.</summary>
    public IEnumerable<LogSilence> Silences =>
        _silences.Select(silence => new LogSilence(silence.Time.From + Shift, silence.Time.To + Shift));

    /// <summary>What brings the times in its lines to the time zone of the other logs.</summary>
    public TimeSpan Shift { get; private set; }

    /// <summary>Number of its known messages.</summary>
    public long Lines { get; private set; }

    /// <summary>Of the joins since its last complete start: whether one is its own, and the time of the last.</summary>
    public (bool HasOwnName, TimeSpan? Last) Listed { get; set; }

    /// <summary>Moves its first and last line and its silences to another time zone, once all lines are read.</summary>
    public void ShiftBy(TimeSpan shift)
    {
        if (HasTimes)
        {
            Shift += shift;
            First += shift;
            Last += shift;
        }
    }

    /// <summary>Forgets the time that another copy covers. If that is all, it is no log any more.</summary>
    public void DropUntil(TimeSpan time)
    {
        _silences.RemoveAll(silence => silence.Time.From < time);
        if (Last <= time)
        {
            First = TimeSpan.MaxValue;
            Last = TimeSpan.MinValue;
        }
        else if (First < time)
        {
            First = time;
        }
    }

    /// <summary>Starts a new file, which may be older than the previous one.</summary>
    public void BeginFile() => Now = null;

    public void AddOwnName(string name) => AddOwnName(name, Now);

    /// <summary>Returns when the member first started under a name; null if no line with a time shows that.</summary>
    public TimeSpan? FindFirstStartAs(string name) => _firstStarts.GetValueOrDefault(name) + Shift;

    /// <summary>Records the name under which the member ran before the log begins.</summary>
    public void AddFormerName(string name) => _ownNames.Insert(0, name);

    /// <summary>Replaces the only name under which the member started, because it belongs to another.</summary>
    /// <param name="name">The new name.</param>
    /// <param name="label">What the answer calls its log.</param>
    /// <param name="restart">When its file goes on under another name; null if it does not.</param>
    public void Rename(string name, string label, TimeSpan? restart)
    {
        Namesake = new Namesake(_ownNames[0], label, restart);
        _ownNames.Clear();
        _ownNames.Add(name);
    }

    /// <summary>Records when the others accepted it under the name that belongs to another.</summary>
    public void MarkTakeover(TimeSpan at) => Namesake = Namesake is null ? null : Namesake with { TookOver = at };

    /// <summary>Returns whether the name under which a member starts cannot be that of this author.</summary>
    public bool IsOfAnother(ReadOnlySpan<char> own)
    {
        if (own.Length == 0 || (_ownNames is [] && own.SequenceEqual(Name)))
        {
            return false;
        }

        return (_ownNames.FirstOrDefault() ?? LikelyName) is { } first && !LogName.IsRandom(first)
            && LogName.WithoutSuffix(first) != LogName.WithoutSuffix(own.ToString());
    }

    /// <summary>Takes over a log that continues this one, as after a rotation. That one is then empty.</summary>
    /// <returns>Whether it can have the same author.</returns>
    public bool TryAppend(LogSource later)
    {
        if (later._hasYear != _hasYear || later._ownNames.Exists(own => IsOfAnother(own)))
        {
            return false;
        }

        Now = Last;
        Advance(later.First);
        Last = later.Last;
        Saved = later.Saved;
        _silences.AddRange(later._silences);
        LimitSilences();
        later._ownNames.ForEach(name => AddOwnName(name, later._firstStarts.GetValueOrDefault(name)));
        LikelyName ??= later.LikelyName;
        OwnHost ??= later.OwnHost;
        GossipPort = later.GossipPort ?? GossipPort;
        NodeId = later.NodeId ?? NodeId;
        GreetedHost = later.GreetedHost ?? GreetedHost;
        Trail.Append(later.Trail);
        Warnings.Append(later.Warnings);
        Unexplained.Append(later.Unexplained);
        HasLineOfCluster |= !later.SeemsForeign;
        HasKnownForm |= later.HasKnownForm;
        _lastEvent ??= later._lastEvent;
        IsVerbose |= later.IsVerbose;
        Filter.HasOtherLine |= later.Filter.HasOtherLine;
        later.First = TimeSpan.MaxValue;
        later.Last = TimeSpan.MinValue;
        later.HasEmptyFile = false;
        return true;
    }

    /// <summary>Returns whether an event goes back in time, so that it begins another log in the same text.</summary>
    public bool IsBefore(TimeSpan time) =>
        _hasAdvanced && time < _lastEvent - MaxDisorder && LogTime.HasYear(time) == _hasYear;

    /// <summary>Records that the latest line has a known message.</summary>
    public void OnEvent()
    {
        if (LatestProgram is { } program)
        {
            _programs.Add(program);
        }

        Lines++;
        _hasAdvanced |= Now > _lastEvent; // A log with the newest line first never advances.
        _lastEvent = Now ?? _lastEvent;
        if (_silences is [.., var (latest, _)] && Now - latest.To <= MinSilence)
        {
            _silences[^1] = (latest, true);
        }
    }

    /// <summary>Records the time of a line.</summary>
    public void Advance(TimeSpan time)
    {
        // A journal mixes lines of the program, which have a year, with lines of systemd, which have none.
        if (LogTime.HasYear(time) != _hasYear)
        {
            if (_hasYear)
            {
                return;
            }

            _hasYear = true;
            First = TimeSpan.MaxValue;
            Last = TimeSpan.MinValue;
            Now = null;
            _silences.Clear();
        }

        if (Now is { } before && time - before >= MinSilence)
        {
            _silences.Add((new LogSilence(before, time), false));
            LimitSilences();
        }

        Now = time;
        if (time < First)
        {
            First = time;
        }

        if (time > Last)
        {
            Last = time;
        }
    }

    private void AddOwnName(string name, TimeSpan? at)
    {
        if (_ownNames.Count < MaxOwnNames && !_ownNames.Contains(name))
        {
            _ownNames.Add(name);
            _firstStarts[name] = at;
        }
    }

    // A freeze can be shorter than the usual pause of a log, but it ends with an event.
    private void LimitSilences()
    {
        if (_silences.Count < MaxSilences)
        {
            return;
        }

        const int Kept = MaxSilences / 4;
        var telling = _silences[..^Kept].OrderByDescending(silence => silence.EndsWithEvent)
            .ThenByDescending(silence => silence.Time.Duration.Ticks).Take(Kept);
        _silences.RemoveRange(0, _silences.Count - Kept);
        _silences.InsertRange(0, telling.OrderBy(silence => silence.Time.From.Ticks));
    }
}
