using System.Buffers;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Reads logs of one or more members and collects what they report about the cluster. Text is passed in pieces of any
/// size, so that a caller can read files of any size with bounded memory. Unknown lines are skipped.
/// </summary>
public sealed class ClusterLogReader
{
    /// <summary>Maximum number of members. Lines about further members are skipped.</summary>
    public const int MaxMembers = 2_000;

    /// <summary>Maximum number of events. Later events are skipped.</summary>
    public const int MaxEvents = 500_000;

    /// <summary>Maximum number of lines whose text is stored.</summary>
    public const int MaxTexts = 50_000;

    /// <summary>Maximum length of a line. The rest of a longer line is skipped.</summary>
    public const int MaxLine = 4_000;

    // Lines with metrics have the time of their measurement, not that of their writing.
    private static readonly SearchValues<string> Metrics =
        SearchValues.Create(["][G] '", "][C] '", "][S] '", "][P] '"], StringComparison.Ordinal);

    private readonly char[] _line = new char[MaxLine];
    private readonly NameTable _sourceNames = new(MaxMembers);
    private readonly List<LogSource> _sources = [];
    private readonly ClusterLogBuilder _found = new();
    private readonly LogWarnings _warnings = new();
    private readonly ProgramMarks _marks = new();
    private int _length;
    private int _file = -1;

    /// <summary>Number of lines read so far.</summary>
    public long Lines { get; private set; }

    /// <summary>Number of lines with a known message so far.</summary>
    public long KnownLines { get; private set; }

    /// <summary>Starts a new file. Its name is used until a line tells the name of the member.</summary>
    /// <param name="name">Name or path of the file, or name of the member.</param>
    public void BeginFile(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        EndLine();
        var file = name.AsSpan(name.LastIndexOfAny(['/', '\\']) + 1);
        _file = SourceOf(file.IndexOf(".log") is > 0 and var end ? file[..end] : file);
        if (_file >= 0)
        {
            _sources[_file].BeginFile();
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
        EndLine();
        return _found.Build(_sources) with
        {
            Lines = Lines,
            KnownLines = KnownLines,
            KnownWarnings = _warnings.KnownCount,
            UnknownWarnings = _warnings.Unknown,
            Program = _marks.Choose(),
        };
    }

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

    private void ReadLine(ReadOnlySpan<char> line)
    {
        line = line.TrimEnd('\r');
        if (line.Length >= 8 && line.StartsWith("==> ") && line.EndsWith(" <=="))
        {
            BeginFile(line[4..^4].ToString()); // The programs tail and head separate files so.
            return;
        }

        Lines++;
        var prefix = LogName.FindPrefix(line);
        var index = prefix.Length > 0 ? SourceOf(prefix) : _file >= 0 ? _file : _file = SourceOf("log");
        if (index < 0)
        {
            return;
        }

        var source = _sources[index];
        if (!line.ContainsAny(Metrics) && LogTime.TryFind(line, out var time))
        {
            source.Advance(time);
        }

        var isKnown = LogPhrase.TryFind(line, out var message);
        _warnings.Add(line, isKnown);
        _marks.Add(line, isKnown && message.Kind is LogEventKind.FailedPing or LogEventKind.Suspicion);
        if (isKnown)
        {
            KnownLines++;
            _found.Add(source, message, line);
        }
        else if (LogName.FindOwn(line) is { Length: > 0 and <= LogName.MaxLength } own)
        {
            source.OwnName = own.ToString();
        }
    }

    private int SourceOf(ReadOnlySpan<char> name)
    {
        var index = _sourceNames.Add(name[..Math.Min(name.Length, LogName.MaxLength)]);
        if (index == _sources.Count)
        {
            _sources.Add(new LogSource(index, _sourceNames.Names[index]));
        }

        return index;
    }
}

/// <summary>Counts the warnings and errors of memberlist, and keeps examples of those that are not known.</summary>
internal sealed class LogWarnings
{
    private const int MaxExamples = 3;
    private const int MaxLength = 300;

    private static readonly SearchValues<string> Levels = SearchValues.Create(
        ["[WARN]", "[ERR]", "[ERROR]", "level=warn", "level=error", "level\":\"warn", "level\":\"error"],
        StringComparison.OrdinalIgnoreCase);

    private readonly List<string> _examples = [];
    private int _unknownCount;

    /// <summary>Number of warnings and errors with a known message.</summary>
    public int KnownCount { get; private set; }

    /// <summary>The number of the others as a sentence, with the first lines; null if there are none.</summary>
    public LogEvidence? Unknown => _unknownCount == 0 ? null : new LogEvidence(
        $"The diagnosis does not use {LogFacts.Count(_unknownCount, "line")} with a warning or error of memberlist: "
            + "the message is unknown or names no member.",
        _examples);

    /// <summary>Counts a line if it is a warning or an error of memberlist.</summary>
    public void Add(ReadOnlySpan<char> line, bool isKnown)
    {
        if (!line.ContainsAny(Levels) || !line.Contains("memberlist", StringComparison.OrdinalIgnoreCase))
        {
            return;
        }

        if (isKnown)
        {
            KnownCount++;
        }
        else if (++_unknownCount <= MaxExamples)
        {
            _examples.Add(line[..Math.Min(line.Length, MaxLength)].Trim().ToString());
        }
    }
}
