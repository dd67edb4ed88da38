using System.Runtime.CompilerServices;
using System.Text;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Reads logs of one or more members and collects what they report about the cluster. Text is passed in pieces of any
/// size, so that a caller can read files of any size with bounded memory. Unknown lines are skipped. A file without
/// times can be the configuration of the cluster.
/// </summary>
public sealed class ClusterLogReader
{
    /// <summary>Maximum number of members. Lines about further members are skipped.</summary>
    public const int MaxMembers = 2_000;

    /// <summary>Maximum number of events. At this limit, the older half is dropped.</summary>
    public const int MaxEvents = 500_000;

    /// <summary>Maximum number of lines whose text is stored. Old repetitions are dropped first.</summary>
    public const int MaxTexts = 50_000;

    /// <summary>Maximum length of a line. The rest of a longer line is skipped.</summary>
    public const int MaxLine = 4_000;

    /// <summary>Maximum number of files without times that are tried as a configuration.</summary>
    public const int MaxConfigurations = 8;

    private const int MaxFiles = 2 * MaxMembers;

    // Another program is recognized by the start of its log.
    private const int LinesOfStart = 100;

    // Most lines of a real log have none of these phrases, and only their time is read.
    private static readonly PhraseSearch OfCluster = new(
    [
        .. KnownPhrases.All.Select(phrase => phrase.Text), .. MessageGuide.All.Select(note => note.Parts[0]),
        .. LogProgram.All.SelectMany(program => program.Marks), .. LogName.BeforeOwnName, .. MessageCounter.Libraries,
        .. RepeatedWarnings.Marks, .. OtherPorts.Marks, LogName.BeforeOwnId,
    ]);

    private static readonly PhraseSearch Debug = new(["[DEBUG]", "level=debug", "level\":\"debug"]);

    private readonly char[] _line = new char[MaxLine];
    private readonly char[] _second = new char[MaxLine]; // The latest line up to the seconds of its time.
    private readonly NameTable _paths = new(MaxMembers);
    private readonly List<LogSource> _latest = []; // By path: a text can have the logs of several members.
    private readonly List<LogSource> _sources = [];
    private readonly HashSet<string> _files = [];
    private readonly List<string> _unused = [];
    private readonly ClusterLogBuilder _found = new();
    private readonly MessageCounter _messages = new();
    private readonly ProgramMarks _marks = new();
    private readonly FilteredLogs _filter = new();
    private readonly SystemLog _system;
    private StringBuilder? _untimed = new(); // The file so far; null if it is no configuration.
    private GossipConfiguration? _configuration;
    private int _configurations;
    private string? _otherProgram;
    private int _secondLength;
    private long _unread;
    private long _accusations; // The lines about probes that have failed, and about their results.
    private int _length;
    private int? _file;
    private bool _hasText = true; // Whether the file so far has more than blank lines.
    private bool _hasTime; // Whether a line of the file has a time.
    private bool _isConverted;
    private string? _name;
    private TimeSpan? _saved;
    private bool _isWithinFile; // Whether the file was begun by a line of another one.

    /// <summary>Creates a reader that has read nothing.</summary>
    public ClusterLogReader() => _system = new SystemLog(ReadOfMember);

    /// <summary>Number of lines read so far.</summary>
    public long Lines { get; private set; }

    /// <summary>Number of lines with a known message so far.</summary>
    public long KnownLines { get; private set; }

    /// <summary>Starts a new file. Its name is used until a line tells the name of the member.</summary>
    /// <param name="name">Name or path of the file, or name of the member.</param>
    /// <param name="saved">When the file was last written, in UTC since the start of year 1. Default: unknown.</param>
    public void BeginFile(string name, TimeSpan? saved = null)
    {
        ArgumentNullException.ThrowIfNull(name);
        EndFile();
        _name = name;
        _saved = saved;
        _hasTime = false;
        _hasText = false;
        _isWithinFile = false;
        _file = PathOf(LogPaths.StemOf(name));
        var isNew = _files.Count < MaxFiles && _files.Add(name);
        if (_file >= 0)
        {
            var source = _latest[_file.Value];
            source.BeginFile();
            if (isNew && source.HasTimes && _sources.Count < MaxMembers)
            {
                BeginSource(_file.Value); // Its times will tell whether it is a rotated part of that log.
            }
        }
    }

    /// <summary>Reads the next piece of the text. A piece may end within a line.</summary>
    /// <param name="text">The piece.</param>
    public void Append(ReadOnlySpan<char> text)
    {
        while (text.IndexOf('\n') is >= 0 and var end)
        {
            if (_length == 0)
            {
                ReadLine(text[..Math.Min(end, MaxLine)]);
            }
            else
            {
                Store(text[..end]);
                EndLine();
            }

            text = text[(end + 1)..];
        }

        Store(text);
    }

    /// <summary>Ends the last line and returns what was found.</summary>
    public ClusterLog Finish()
    {
        EndFile();
        var exits = _system.Finish();
        foreach (var exit in exits.Where(exit => exit.IsOfMember && !_latest[exit.Path].HasTimes))
        {
            _latest[exit.Path].HasEmptyFile = true;
        }

        var program = _marks.Choose();
        var log = _found.Build(_sources, program);
        log = log with
        {
            Lines = Lines,
            KnownLines = KnownLines,
            SkippedEvents = log.SkippedEvents + _unread + _system.Skipped,
            Messages = _messages.Seen,
            UnknownWarnings = _messages.Unknown,
            Program = _configuration is { IsValid: true } ? program with { Options = _configuration.Options } : program,
            Configuration = _configuration,
            OtherProgram = _otherProgram,
            SeveralPrograms = SeparateClusters.DescribePrograms(_sources),
            HasGaps = _filter.HasGaps,
            IsFiltered = _filter.AreFiltered(_sources.Count, _accusations),
            UnusedFiles = [.. _unused],
            IsConverted = _isConverted,
            LacksLevels = _system.LacksLevels,
            OtherServices = _system.DescribeOthers(),
        };
        var hasStarts = !log.IsFiltered || (_system.HasStarts && !log.HasGaps);
        log = Reboots.AddTo(log, _system.Resets.ToLookup(reset => _paths.Names[reset.Path], reset => reset.At));
        return ServiceExit.AddTo(log, exits, _paths.Names, hasStarts);
    }

    /// <summary>Adds the rows of a list of members.</summary>
    internal void AddList(IEnumerable<MemberListRow> rows) =>
        _found.Listed.AddRange([.. rows.Except(_found.Listed).Take(MaxMembers - _found.Listed.Count)]);

    private void Store(ReadOnlySpan<char> text)
    {
        text = text[..Math.Min(text.Length, MaxLine - _length)];
        text.CopyTo(_line.AsSpan(_length));
        _length += text.Length;
    }

    private void EndLine()
    {
        var line = _line.AsSpan(0, _length);
        _length = 0;
        if (line.Length > 0)
        {
            ReadLine(line);
        }
    }

    private void EndFile()
    {
        EndLine();
        _system.Flush();
        if (_file >= 0 && (!_hasText || _latest[_file.Value] is { HasTimes: false, Rejection: not null }))
        {
            _latest[_file.Value].HasEmptyFile = true;
            _hasText = false;
        }

        if (_untimed is { Length: > 0 } && _configuration is null && ++_configurations <= MaxConfigurations
            && GossipConfiguration.Read(_untimed.ToString()) is { Program: not null, Detector: null } read)
        {
            _configuration = read;
        }
        else if (_hasText && !_hasTime && _name is not null && _unused.Count < MaxFiles)
        {
            _unused.Add(_name[Math.Max(0, _name.Length - LogName.MaxLength)..]);
        }

        _name = null;
        _untimed = new StringBuilder();
        _secondLength = 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Called for each line.
    private void ReadLine(ReadOnlySpan<char> line)
    {
        line = line.TrimEnd('\r');
        if (line.Length >= 8 && line.StartsWith("==> ") && line.EndsWith(" <=="))
        {
            _hasText |= !_isWithinFile;
            _hasTime |= !_isWithinFile;
            BeginFile(line[4..^4].ToString()); // The programs tail and head separate files so.
            _isWithinFile = true;
            return;
        }

        if (SyslogLine.IsRemark(line))
        {
            _system.AddRemark(line);
            return;
        }

        _hasText = _hasText || !line.IsWhiteSpace();
        if (++Lines <= LinesOfStart)
        {
            _otherProgram ??= ProgramMarks.FindOther(line.ToString());
        }

        if (LogForms.ToText(line) is { } text)
        {
            _isConverted = true;
            line = text.AsSpan(0, Math.Min(text.Length, MaxLine));
        }

        if (SyslogLine.TryRead(line, _system.Hosts, out var entry))
        {
            _hasTime = true;
            _untimed = null;
            var host = LogName.FindPrefix(line) is { IsEmpty: false } author ? author : entry.Host;
            _system.Add(host.IsEmpty ? PathOfFile() : PathOf(host), entry);
            return;
        }

        // A further line of the same second that is about something else tells only that no filter has dropped it.
        var isOfCluster = IsOfCluster(line);
        if (!isOfCluster && _secondLength > 0 && line.StartsWith(_second.AsSpan(0, _secondLength)))
        {
            _filter.Add(line);
            return;
        }

        var prefix = LogName.FindPrefix(line);
        var path = prefix.Length > 0 ? PathOf(prefix) : PathOfFile();
        TimeSpan? time = LogTime.TryFind(line, out var found, out var end) && !IsMetric(line) ? found : null;
        _hasTime |= time is not null;
        _secondLength = prefix.IsEmpty || line[..end].Overlaps(prefix) ? end : 0; // The author's name can follow.
        line[.._secondLength].CopyTo(_second);
        _untimed = time is null && _untimed?.Length + line.Length < GossipConfiguration.MaxLength
            ? _untimed?.Append(line).Append('\n') : null;
        Read(path, time, line, isOfCluster);
    }

    private void ReadOfMember(int path, TimeSpan at, ReadOnlySpan<char> line)
    {
        Read(path, at, line, IsOfCluster(line));
        if (path >= 0)
        {
            _latest[path].HasLineOfCluster = true;
        }
    }

    private void Read(int path, TimeSpan? time, ReadOnlySpan<char> line, bool isOfCluster)
    {
        if (time is not null)
        {
            _filter.Add(line);
        }

        if (path < 0)
        {
            if (isOfCluster && KnownPhrases.TryFind(line, out _))
            {
                _unread++;
            }
        }
        else if (isOfCluster)
        {
            ReadMessage(path, time, line);
        }
        else if (time is { } now)
        {
            Advance(path, now, line, isNewRole: false);
        }
    }

    /// <summary>Records that a file marks places at which lines were left out.</summary>
    internal void AddGap() => _filter.HasGaps = true;

    private LogSource BeginSource(int path)
    {
        var before = _latest[path];
        var source = new LogSource(_sources.Count, before.Path)
        {
            Follows = before.Now is { } last ? (before, last) : null,
        };
        _latest[path] = source;
        _sources.Add(source);
        return source;
    }

    // Another process that goes back in time begins another log in the same text. Its first lines need not tell the
    // process, but their form shows that the time is their own. Returns the log of the line.
    private LogSource Advance(int path, TimeSpan now, ReadOnlySpan<char> line, bool isNewRole)
    {
        var source = _latest[path];
        var process = AuthorTrail.FindProcess(line);
        var isFarBack = source.IsBefore(now + ClockStep.MinStep) && (_system.LacksLevels || LogForms.IsKnown(line));
        if (now < source.Now && (isFarBack || source.Trail.IsNew(process)) && _sources.Count < MaxMembers)
        {
            source = BeginSource(path);
        }

        source.Advance(now);
        source.Saved = _saved;
        source.Filter.Add(line);
        source.HasKnownForm = source.HasKnownForm || LogForms.IsKnown(line);
        source.HasLineOfCluster |= source.HasKnownForm;
        source.Trail.AddLine(process, now, isNewRole);
        return source;
    }

    private int PathOfFile() => _file ??= PathOf("log");

    private void ReadMessage(int path, TimeSpan? time, ReadOnlySpan<char> line)
    {
        if (_latest[path].Doubles.IsCopy(line, time))
        {
            return;
        }

        var isKnown = KnownPhrases.TryFind(line, out var message);
        var own = isKnown ? message.OwnName : LogName.FindOwn(line);
        var source = _latest[path];
        var id = source.NextNodeId;
        if (((isKnown && time is { } at && source.IsBefore(at)) || source.IsOfAnother(own))
            && _sources.Count < MaxMembers)
        {
            source = BeginSource(path);
        }

        if (time is { } now)
        {
            var isNewRole = isKnown && message.Kind is LogEventKind.Started or LogEventKind.Promoted;
            source = Advance(path, now, line, isNewRole);
        }

        if (own.Length is > 0 and <= LogName.MaxLength)
        {
            source.AddOwnName(own.ToString());
            source.NodeId = id;
        }

        source.NextNodeId = isKnown ? null : LogName.FindOwnId(line);

        if (time is null && OtherPorts.ReadOwn(line) is { } port)
        {
            source.GossipPort = port;
            source.GreetedHost = OtherPorts.ReadOwnHost(line);
        }

        source.HasLineOfCluster = true;
        source.IsVerbose = source.IsVerbose || Debug.IsIn(line);
        var isExplained = _messages.Add(line, isKnown);
        var isUnread = isKnown ? IsOnlyHint(message.Kind) : !isExplained;
        if (isUnread && time is { } written)
        {
            source.Warnings.Add(line, written);
        }

        // The rules for Raft need several such lines.
        if (isUnread || (isKnown && message.Kind == LogEventKind.RaftRefused))
        {
            source.Unexplained.Add(line, time);
        }

        var isProblem = isKnown
            && message.Kind is LogEventKind.FailedPing or LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered;
        source.LatestProgram = _marks.Add(line, isProblem) ?? source.LatestProgram;
        if (isKnown)
        {
            _untimed = null;
            KnownLines++;
            if (message.Kind is LogEventKind.FailedPing or LogEventKind.Suspicion or LogEventKind.DeclaredFailed
                or LogEventKind.Failed or LogEventKind.ConnectionSilent)
            {
                _accusations++;
            }

            source.OnEvent();
            _found.Add(source, message, line);
        }
    }

    private static bool IsOfCluster(ReadOnlySpan<char> line) =>
        OfCluster.IsIn(line) || MessageCounter.IsOwnWarning(line);

    // No cause may account for such a line, so it is also counted as a warning.
    private static bool IsOnlyHint(LogEventKind kind) =>
        kind is LogEventKind.RaftExcluded or LogEventKind.RaftStalled or LogEventKind.VoteRejected
            or LogEventKind.FollowerEmpty
        || FailedRequests.IsSign(kind);

    // "[time][G] 'name': value" has the time of the measurement, not that of its writing.
    private static bool IsMetric(ReadOnlySpan<char> line) => line.IndexOf('\'') is >= 0 and var quote
        && line[..quote] is [.., ']', '[', 'G' or 'C' or 'S' or 'P', ']', ' '];

    private int PathOf(ReadOnlySpan<char> path)
    {
        var index = _paths.Add(path[Math.Max(0, path.Length - LogName.MaxLength)..]);
        if (index == _latest.Count)
        {
            _latest.Add(new LogSource(_sources.Count, _paths.Names[index]));
            _sources.Add(_latest[index]);
        }

        return index;
    }
}
