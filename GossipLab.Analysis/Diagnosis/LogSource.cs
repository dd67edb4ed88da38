namespace GossipLab.Analysis.Diagnosis;

/// <summary>The lines that one member wrote: their times and the longest times without a line.</summary>
internal sealed class LogSource(int index, string name)
{
    private const int MaxSilences = 10_000;
    private readonly List<LogSilence> _silences = [];
    private TimeSpan _minSilence = TimeSpan.FromSeconds(2);

    /// <summary>Number of the source.</summary>
    public int Index { get; } = index;

    /// <summary>Name of the file or name that a log collector wrote before the lines.</summary>
    public string Name { get; } = name;

    /// <summary>The member's own name, which it wrote when it started; null if the log does not contain it.</summary>
    public string? OwnName { get; set; }

    /// <summary>Whether the member has just started, so that it lists itself as the first member.</summary>
    public bool IsStarting { get; set; }

    /// <summary>The member that the latest line about a join names, and the time of the line.</summary>
    public (TimeSpan At, string? Name) LastJoin { get; set; }

    /// <summary>Time of the latest line that has a time; null at the start of a file.</summary>
    public TimeSpan? Now { get; private set; }

    /// <summary>Time of the first line.</summary>
    public TimeSpan First { get; private set; } = TimeSpan.MaxValue;

    /// <summary>Time of the last line.</summary>
    public TimeSpan Last { get; private set; } = TimeSpan.MinValue;

    /// <summary>The times without a line, from 2 s on. If there are too many, only the longer ones.</summary>
    public IReadOnlyList<LogSilence> Silences => _silences;

    /// <summary>Starts a new file, which may be older than the previous one.</summary>
    public void BeginFile() => Now = null;

    /// <summary>Records the time of a line.</summary>
    public void Advance(TimeSpan time)
    {
        if (Now is { } before && time - before >= _minSilence)
        {
            _silences.Add(new LogSilence(before, time));
            while (_silences.Count >= MaxSilences)
            {
                _minSilence *= 2;
                _silences.RemoveAll(silence => silence.Duration < _minSilence);
            }
        }

        Now = time;
        First = time < First ? time : First;
        Last = time > Last ? time : Last;
    }
}
