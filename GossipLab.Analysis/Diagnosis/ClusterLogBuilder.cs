using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Collects the known messages of logs, and finds out which member wrote them and which they are
/// about.</summary>
internal sealed partial class ClusterLogBuilder
{
    private const int Itself = int.MinValue;
    private const int MaxTextLength = 300;
    private static readonly TimeSpan TextInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(1);

    private readonly NameTable _names = new(ClusterLogReader.MaxMembers);
    private readonly NameTable _addresses = new(ClusterLogReader.MaxMembers);
    private readonly Dictionary<int, int> _memberAt = []; // By address; -1 if several members share it.
    private readonly List<LogEvent> _events = [];
    private readonly List<string> _texts = [];
    private readonly Dictionary<(LogEventKind, int, int), TimeSpan> _lastTexts = [];
    private readonly NameSearch _search;
    private long _skipped;
    private long _untimed;

    public ClusterLogBuilder() => _search = new NameSearch(_names.Names);

    /// <summary>Adds a message. Until all lines are read, its author is the number of the source.</summary>
    public void Add(LogSource source, LogMessage message, ReadOnlySpan<char> line)
    {
        if (source.Now is not { } at)
        {
            _untimed++;
            return;
        }

        var subject = SubjectOf(message, line);
        if (_events.Count == ClusterLogReader.MaxEvents || subject is null)
        {
            _skipped++;
            return;
        }

        Learn(source, message, subject.Value);
        var text = TextOf((message.Kind, source.Index, subject.Value), at, line);
        _events.Add(new LogEvent(at, message.Kind, source.Index, subject.Value, text) { Number = message.Number });
    }

    /// <summary>Returns the collected events with the members that wrote them.</summary>
    public ClusterLog Build(IReadOnlyList<LogSource> sources)
    {
        _names.Limit += sources.Count; // So that every author has a name.
        var authors = sources.Select(source => source.First <= source.Last ? _names.Add(NameOf(source)) : -1).ToArray();
        NameRefusedAddresses();
        var places = Places(out var names);
        authors = [.. authors.Select(author => author < 0 ? -1 : places[author])];
        var events = from one in _events
                     let author = authors[one.Author]
                     let subject = one.Subject == Itself ? author : PlaceOf(one.Subject, places)
                     where author >= 0 && subject >= 0
                     orderby one.At
                     select one with { Author = author, Subject = subject };
        var written = sources.ToLookup(source => authors[source.Index]);
        return new ClusterLog
        {
            Members = [.. names.Select((name, place) => Describe(name, [.. written[place]]))],
            Events = [.. events],
            Texts = _texts,
            SkippedEvents = _skipped,
            UntimedEvents = _untimed,
        };
    }

    // A member with a wrong key cannot join, so the logs may know only its address.
    private void NameRefusedAddresses()
    {
        _names.Limit += _addresses.Names.Count;
        for (var index = 0; index < _events.Count; index++)
        {
            if (_events[index] is { Kind: LogEventKind.KeyMismatch, Subject: < 0 } found
                && _memberAt.GetValueOrDefault(~found.Subject, -1) < 0)
            {
                _events[index] = found with { Subject = _names.Add(_addresses.Names[~found.Subject]) };
            }
        }
    }

    // Returns the place of each known name in the list of members.
    private int[] Places(out string[] members)
    {
        var own = _names.Names.Select(WithoutDataCenter).ToArray();
        members = [.. own.Distinct().OrderBy(Padded, StringComparer.Ordinal)];
        var places = members.Index().ToDictionary(member => member.Item, member => member.Index);
        return [.. own.Select(name => places[name])];
    }

    // Old versions of Consul do not name the pool, only the member with its data center.
    private string WithoutDataCenter(string name) =>
        name.LastIndexOf('.') is > 0 and var dot && _names.Find(name[..dot]) >= 0 ? name[..dot] : name;

    private static LogMember Describe(string name, LogSource[] sources) => sources.Length == 0 ? new(name) : new(name)
    {
        First = sources.Min(source => source.First),
        Last = sources.Max(source => source.Last),
        Silences = [.. sources.SelectMany(source => source.Silences).OrderBy(silence => silence.From)],
    };

    // So that n10 follows n9.
    private static string Padded(string name) => Digits().Replace(name, number => number.Value.PadLeft(12, '0'));

    private int PlaceOf(int subject, int[] places) =>
        (subject < 0 ? _memberAt.GetValueOrDefault(~subject, -1) : subject) is >= 0 and var name ? places[name] : -1;

    // Returns the number of a member, the complement of the number of an address, or Itself; null if a table is full.
    private int? SubjectOf(LogMessage message, ReadOnlySpan<char> line)
    {
        if (message.Form == SubjectForm.Author)
        {
            return Itself;
        }

        var name = message.Subject;
        if (message.Form == SubjectForm.Name && (line.Contains(".wan: ", StringComparison.Ordinal)
            || line.Contains(".wan\"", StringComparison.Ordinal)))
        {
            name = name.LastIndexOf('.') is > 0 and var dot ? name[..dot] : name; // Consul adds the data center.
        }

        var table = message.Form == SubjectForm.Name ? _names : _addresses;
        var index = table.Add(name);
        return index < 0 ? null : message.Form == SubjectForm.Name ? index : ~index;
    }

    // The first member that an agent lists after its start is the agent itself. Clients of Consul list it just before
    // they report their start.
    private void Learn(LogSource source, LogMessage message, int subject)
    {
        if (message.Kind == LogEventKind.Started)
        {
            source.IsStarting = source.Now - source.LastJoin.At > StartDuration;
            source.OwnName ??= source.IsStarting ? null : source.LastJoin.Name;
        }

        if (message.Kind != LogEventKind.Joined)
        {
            return;
        }

        source.LastJoin = (source.Now ?? TimeSpan.Zero, _names.Names[subject]);
        if (source.IsStarting)
        {
            source.OwnName ??= _names.Names[subject];
            source.IsStarting = false;
        }

        if (_addresses.Add(LogName.At(message.Rest.TrimStart(' '))) is >= 0 and var address
            && !_memberAt.TryAdd(address, subject) && _memberAt[address] != subject)
        {
            _memberAt[address] = -1;
        }
    }

    private int TextOf((LogEventKind, int, int) key, TimeSpan at, ReadOnlySpan<char> line)
    {
        if (_texts.Count == ClusterLogReader.MaxTexts
            || (_lastTexts.TryGetValue(key, out var last) && (at - last).Duration() < TextInterval))
        {
            return -1;
        }

        _lastTexts[key] = at;
        _texts.Add(line[..Math.Min(line.Length, MaxTextLength)].Trim().ToString());
        return _texts.Count - 1;
    }

    // A file n1.log, or one whose name contains a single known name, is the log of that member.
    private string NameOf(LogSource source)
    {
        if (source.OwnName is { } own)
        {
            return own;
        }

        if (_names.Find(source.Name) >= 0)
        {
            return source.Name;
        }

        var contained = _search.FindIn(source.Name).OrderByDescending(name => name.Length).Take(2).ToArray();
        return contained is [var only] || (contained is [var longest, var next] && longest.Contains(next))
            ? contained[0] : source.Name;
    }

    [GeneratedRegex("[0-9]+", RegexOptions.NonBacktracking)]
    private static partial Regex Digits();
}

/// <summary>Gives each name a number, and finds it without creating a string.</summary>
internal sealed class NameTable(int limit)
{
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly List<string> _names = [];

    /// <summary>Maximum number of names. Further names are not stored.</summary>
    public int Limit { get; set; } = limit;

    /// <summary>The names, by number.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>Returns the number of a name, and adds the name if it is new; -1 if the table is full.</summary>
    public int Add(ReadOnlySpan<char> name)
    {
        var indexes = _indexes.GetAlternateLookup<ReadOnlySpan<char>>();
        if (indexes.TryGetValue(name, out var index))
        {
            return index;
        }

        if (_names.Count >= Limit)
        {
            return -1;
        }

        _names.Add(name.ToString());
        return indexes[name] = _names.Count - 1;
    }

    /// <summary>Returns the number of a name; -1 if it is not in the table.</summary>
    public int Find(string name) => _indexes.GetValueOrDefault(name, -1);
}
