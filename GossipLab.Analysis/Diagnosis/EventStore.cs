using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps the events of logs and the texts of their lines in bounded memory. At a limit it drops old ones: files come in
/// any order, and the answer is first of all about their end.
/// </summary>
internal sealed class EventStore
{
    /// <summary>The time within which a repeated line gets no further text.</summary>
    public static readonly TimeSpan TextInterval = TimeSpan.FromSeconds(5);

    /// <summary>The length to which the text of a line is cut.</summary>
    public const int MaxTextLength = 300;

    private const int FirstTexts = 3; // Evidence quotes the start of a fault.

    // Making room reads all events, so it is given up once it frees less than this.
    private const double MinFreedShare = 0.1;

    private static readonly TimeSpan LoopInterval = TimeSpan.FromSeconds(0.1);

    private readonly Dictionary<(LogEventKind, int Author, int Subject), Series> _series = [];
    private readonly Dictionary<int, TimeSpan> _lastOfLoop = []; // By author.
    private List<StoredText> _texts = [];
    private bool _canDropEvents = true;
    private bool _canDropTexts = true;

    /// <summary>The events, in the order in which they were added.</summary>
    public List<LogEvent> Events { get; } = [];

    /// <summary>The time before which events were dropped; null if none was.</summary>
    public TimeSpan? KeptFrom { get; private set; }

    /// <summary>Number of events that were dropped or had no room.</summary>
    public long Skipped { get; private set; }

    /// <summary>Returns the texts. Events refer to them by index.</summary>
    public List<string> CopyTexts() => _texts.ConvertAll(text => text.Line);

    /// <summary>Returns the name or address that a line has beside an id, by the index of its text.</summary>
    public Dictionary<int, string> CopyLabels() => _texts.Index().Where(text => text.Item.Label.Length > 0)
        .ToDictionary(text => text.Index, text => text.Item.Label);

    /// <summary>Adds an event, with its line unless that repeats a recent one.</summary>
    public void Add(LogEvent found, ReadOnlySpan<char> line, ReadOnlySpan<char> label)
    {
        if (IsOfBusyLoop(found))
        {
            return;
        }

        if (Events.Count == ClusterLogReader.MaxEvents && _canDropEvents)
        {
            DropOldestEvents();
        }

        if (Events.Count == ClusterLogReader.MaxEvents || found.At < KeptFrom)
        {
            Skipped++;
            return;
        }

        if (_texts.Count == ClusterLogReader.MaxTexts && _canDropTexts)
        {
            DropRepeatedTexts();
        }

        var text = _texts.Count < ClusterLogReader.MaxTexts ? AddText(found, line, label) : -1;
        Events.Add(found with { Line = text });
    }

    // Consul 1.7.3 reports a failed accept 100,000 times a second, which would displace all other events.
    private bool IsOfBusyLoop(LogEvent found)
    {
        if (found.Kind != LogEventKind.OutOfFiles)
        {
            return false;
        }

        ref var last = ref CollectionsMarshal.GetValueRefOrAddDefault(_lastOfLoop, found.Author, out var exists);
        if (exists && (found.At - last).Duration() < LoopInterval)
        {
            return true;
        }

        last = found.At;
        return false;
    }

    private int AddText(LogEvent found, ReadOnlySpan<char> line, ReadOnlySpan<char> label)
    {
        ref var series = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _series, (found.Kind, found.Author, found.Subject), out _);

        // Only its text tells the winner of an election, the voters after a removal, or the age of a snapshot.
        if (found.Kind is not (LogEventKind.LeaderElected or LogEventKind.VoterRemoved or LogEventKind.Loading)
            && (found.At - series?.Last)?.Duration() < TextInterval)
        {
            return -1;
        }

        // Evidence is pasted into bug reports, and the settings with which a member starts can have secrets.
        if (line.IndexOf(" with config:") is >= 0 and var settings)
        {
            line = line[..settings];
        }

        series ??= new Series();
        series.Last = found.At;
        series.Count++;

        // Go writes the reason of an error last, and Raft the list of its voters.
        var isLong = found.Kind is LogEventKind.StartFailed or LogEventKind.VoterRemoved;
        var length = isLong ? 3 * MaxTextLength : MaxTextLength;
        var text = line[..Math.Min(line.Length, length)].Trim().ToString();
        _texts.Add(new StoredText(text, label.ToString(), series, series.Count));
        return _texts.Count - 1;
    }

    private void DropOldestEvents()
    {
        var times = Events.ConvertAll(found => found.At.Ticks);
        times.Sort();
        var from = TimeSpan.FromTicks(times[times.Count / 2]);
        var count = Events.RemoveAll(found => found.At < from);
        Skipped += count;
        _canDropEvents = count >= MinFreedShare * ClusterLogReader.MaxEvents;
        if (count > 0)
        {
            KeptFrom = from;
        }
    }

    // The longest series lose their middle, so that a line which repeats for days displaces no rare one.
    private void DropRepeatedTexts()
    {
        var ages = _texts.ConvertAll(text => text.Age);
        ages.Sort();
        var maxAge = ages[ages.Count / 4];
        var kept = new List<StoredText>(ClusterLogReader.MaxTexts);
        foreach (ref var found in CollectionsMarshal.AsSpan(Events))
        {
            if (found.Line < 0)
            {
                continue;
            }

            var text = _texts[found.Line];
            found = found with { Line = text.Age <= maxAge ? kept.Count : -1 };
            if (found.Line >= 0)
            {
                kept.Add(text);
            }
        }

        _canDropTexts = _texts.Count - kept.Count >= MinFreedShare * ClusterLogReader.MaxTexts
            && _series.Count < ClusterLogReader.MaxTexts;
        _texts = kept;
    }

    // The texts of one kind, author and subject.
    private sealed class Series
    {
        public TimeSpan Last { get; set; }

        public int Count { get; set; }
    }

    private readonly record struct StoredText(string Line, string Label, Series Series, int Number)
    {
        // The number of later texts of its series. The first ones never age.
        public int Age => Number <= FirstTexts ? 0 : Series.Count - Number;
    }
}
