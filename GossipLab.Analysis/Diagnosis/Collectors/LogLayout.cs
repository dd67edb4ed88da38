namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>How a collector has wrapped the lines of a file, and which of its fields tells their author.</summary>
internal sealed class LogLayout
{
    private const int LinesOfForm = 100;
    private const int MaxPlain = 8;

    // The fields that tell the instances on one host apart.
    private static readonly string[] UnitKeys = ["systemdunit", "unit", "containername", "filename", "source"];

    private readonly Func<string, CollectedLine?> _read;
    private readonly HashSet<string> _authors = [];
    private readonly string? _key;
    private readonly string? _unitKey;
    private readonly HashSet<string> _units = [];
    private readonly LineField[] _usual = [];
    private readonly bool _addsTime;

    private LogLayout(Func<string, CollectedLine?> read, IEnumerable<string> start)
    {
        _read = read;
        var lines = start.Select(read).OfType<CollectedLine>().ToList();
        var timed = lines.FindAll(line => line.Time is not null || LogTime.TryFind(line.Text, out _, out _));
        var known = timed.FindAll(line => KnownPhrases.TryFind(line.Text, out _));
        var telling = known.Count > 0 ? known : timed;
        _addsTime = 2 * telling.Count(line => LogTime.HasFullDate(line.Text)) < telling.Count;
        _key = ChooseKey(telling);
        if (_key is not null)
        {
            _authors.UnionWith(timed.Select(line => line.Find(_key)).OfType<string>().Take(short.MaxValue));
            _unitKey = Array.Find(UnitKeys, key => known.GroupBy(line => line.Find(_key))
                .Any(host => host.Select(line => UnitOf(line, key)).OfType<string>().Distinct().Count() > 1));
            _units.UnionWith(known.Select(line => UnitOf(line, _unitKey)).OfType<string>());
        }
        else if (telling is [var first, ..])
        {
            _usual = [.. first.Fields.Where(one => one.Rank == 0)];
        }
    }

    /// <summary>The author that all lines at the start name; null if they name several, or none.</summary>
    public string? OnlyAuthor => _usual is [var first, ..] ? NameOf(first.Value) : null;

    /// <summary>Number of lines about the cluster that were left out, because they do not tell their author.</summary>
    public long Unassigned { get; private set; }

    /// <summary>Finds the layout of a file; null if the lines can be read as they are.</summary>
    /// <param name="start">The lines at the start of the file. They are enumerated several times.</param>
    public static LogLayout? Find(IEnumerable<string> start)
    {
        var first = start.Where(line => line.Length > 0).Take(LinesOfForm).ToList();
        if (first is [var header, ..] && LabeledLines.TryReadHeader(header) is { } readRow
            && first.Exists(row => readRow(row) is { } line && (line.Time is not null || LogTime.HasFullDate(row))))
        {
            return new LogLayout(readRow, start.Skip(1));
        }

        var timed = first.FindAll(line => line.StartsWith('{') || LogTime.TryFind(line, out _, out _));
        if (timed.Count == 0 || timed.Take(MaxPlain).All(IsPlain))
        {
            return null;
        }

        var read = FindForm(timed);
        return read is null ? null : new LogLayout(read, start);
    }

    /// <summary>Returns a line in the form "author | line"; null if it is left out.</summary>
    public string? Convert(string line)
    {
        var read = _read(line);
        if (_key is null)
        {
            // An author that the start of the file did not have.
            var other = _usual.Select(one => read?.Find(one.Key) is { } value && value != one.Value ? value : null)
                .FirstOrDefault(value => value is not null);
            if (read is null || other is null)
            {
                return read is null ? line : TextOf(read);
            }

            return IsTimed(read) ? $"{NameOf(other)} | {TextOf(read)}" : null;
        }

        if (read?.Find(_key) is { } author && (_authors.Contains(author) || IsTimed(read)))
        {
            return WithUnit(author, read) is { } name ? $"{NameOf(name)} | {TextOf(read)}" : null;
        }

        if (KnownPhrases.TryFind(line, out _))
        {
            Unassigned++;
        }

        return null;
    }

    /// <summary>Returns the line of the program with a time, if it has one.</summary>
    public string Unwrap(string line) => _read(line) is { } read ? TextOf(read) : line;

    private static bool IsTimed(CollectedLine line) => line.Time is not null || LogTime.HasFullDate(line.Text);

    // Most logs begin each line with its time and its level.
    private static bool IsPlain(string line) => line.Length > 40 && char.IsAsciiDigit(line[0])
        && line.AsSpan(0, 40).IndexOf(" [") is > 0 and var level && !line.AsSpan(0, level).ContainsAnyInRange('a', 'z')
        && line.AsSpan(level + 2) is ['I', 'N', 'F', ..] or ['D', 'E', 'B', ..] or ['W', 'A', 'R', ..]
            or ['E', 'R', 'R', ..];

    private static Func<string, CollectedLine?>? FindForm(List<string> lines)
    {
        bool AreMost(Func<string, bool> fits) => 4 * lines.Count(fits) >= 3 * lines.Count;
        if (AreMost(line => LabeledLines.TryReadJson(line) is { } read && (read.Text != line || read.Fields.Count > 0)))
        {
            return LabeledLines.TryReadJson;
        }

        if (AreMost(line => LabeledLines.TryReadLabels(line) is not null))
        {
            return LabeledLines.TryReadLabels;
        }

        if (2 * lines.Count(line => !LogName.FindPrefix(line).IsEmpty) > lines.Count)
        {
            return null;
        }

        if (AreMost(line => PrefixedLines.TryReadPath(line) is not null))
        {
            return PrefixedLines.TryReadPath;
        }

        var (count, same) = lines.CountBy(line => PrefixedLines.TryReadWords(line, count: null)?.Fields.Count ?? 0)
            .MaxBy(words => (words.Value, words.Key));
        return count > 0 && 4 * same >= 3 * lines.Count ? line => PrefixedLines.TryReadWords(line, count) : null;
    }

    // A field with an unknown name tells the author only if its values are the names of members.
    private static string? ChooseKey(List<CollectedLine> lines)
    {
        var members = lines.Select(line => LogLine.TryRead(line.Text)?.Subject).OfType<string>().ToHashSet();
        return (
            from one in lines.SelectMany(line => line.Fields)
            where one.Value.Length > 0
            group one by one.Key into same
            let values = same.Select(one => one.Value).Distinct().ToList()
            let rank = same.First().Rank
            let named = values.Count(members.Contains)
            where values.Count > 1 && (rank < 2 || 2 * named >= values.Count)
            orderby rank, values.Count descending, named descending
            select same.Key).FirstOrDefault();
    }

    // The files oak.log and oak.log.1 have one author.
    private static string NameOf(string value)
    {
        var folder = value.LastIndexOfAny(['/', '\\']) + 1;
        var name = value.IndexOf(".log", folder, StringComparison.Ordinal) is var end && end > folder
            ? PodPaths.Shorten(value[..end]) : value;
        return string.Concat(name.TakeLast(LogName.MaxLength).Select(letter => letter <= ' ' ? '_' : letter));
    }

    private static string? UnitOf(CollectedLine line, string? key) =>
        key is not null && line.Find(key) is { } unit and not ("stdout" or "stderr") ? NameOf(unit) : null;

    // Returns null for the line of another service on that host.
    private string? WithUnit(string host, CollectedLine line)
    {
        if (_unitKey is null)
        {
            return host;
        }

        var unit = UnitOf(line, _unitKey) ?? "";
        if (_units.Count < short.MaxValue && KnownPhrases.TryFind(line.Text, out _))
        {
            _units.Add(unit);
        }

        return _units.Contains(unit) ? $"{host}-{unit.Replace(".service", "", StringComparison.Ordinal)}" : null;
    }

    private string TextOf(CollectedLine line)
    {
        var text = line.Text.TrimEnd().ReplaceLineEndings(" ");
        return _addsTime && line.Time is not null ? $"{line.Time} {text}" : text;
    }
}
