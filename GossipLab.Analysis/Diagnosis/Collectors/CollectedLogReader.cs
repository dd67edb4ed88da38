using System.Globalization;
using System.Text;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>
/// Reads logs as collectors deliver them: wrapped in JSON or CSV, behind a prefix, or with the newest line first. The
/// start of each file decides. An ordinary log goes to <see cref="ClusterLogReader"/> as it is.
/// </summary>
public sealed class CollectedLogReader
{
    /// <summary>Maximum number of characters of a file with the newest line first. Older lines are skipped.</summary>
    public const int MaxReversed = 16_000_000;

    private const int StartLength = 1 << 19;
    private const int MaxWrappedLine = 1 << 16;
    private const int LinesOfOrder = 2_000;
    private const int StepsOfOrder = 30;
    private const int MaxNotes = 8;
    private const int CostOfLine = 16; // What a string needs beyond its characters.

    private readonly ClusterLogReader _reader = new();
    private readonly StringBuilder _pending = new(); // The start of the file; later the incomplete line.
    private readonly Stack<string> _reversed = new();
    private readonly List<string> _notes = [];
    private readonly List<string> _packed = [];
    private string? _name;
    private TimeSpan? _saved;
    private LogLayout? _layout;
    private bool _isDecided;
    private bool _isPacked;
    private bool _isNewestFirst;
    private bool _hasColors;
    private long _reversedLength;
    private long _skipped;

    /// <summary>Number of lines with a known message so far.</summary>
    public long KnownLines => _reader.KnownLines;

    /// <summary>Starts a new file.</summary>
    /// <param name="name">Name or path of the file, or name of the member.</param>
    /// <param name="saved">When the file was last written, in UTC since the start of year 1. Default: unknown.</param>
    public void BeginFile(string name, TimeSpan? saved = null)
    {
        ArgumentNullException.ThrowIfNull(name);
        EndFile();
        _name = name;
        _saved = saved;
    }

    /// <summary>Reads the next piece of the text. A piece may end within a line.</summary>
    /// <param name="text">The piece.</param>
    public void Append(ReadOnlySpan<char> text)
    {
        if (!_isDecided)
        {
            var length = Math.Min(text.Length, StartLength - _pending.Length);
            _pending.Append(text[..length]);
            text = text[length..];
            if (_pending.Length < StartLength)
            {
                return;
            }

            Decide();
        }

        Pass(text);
    }

    /// <summary>Records that a part of the input was not read. Such logs are never called healthy.</summary>
    /// <param name="sentence">What was left out, and why.</param>
    public void AddOmission(string sentence)
    {
        if (_notes.Count < MaxNotes && !_notes.Contains(sentence))
        {
            _notes.Add(sentence);
        }
    }

    /// <summary>Ends the last file and returns what was found.</summary>
    public ClusterLog Finish()
    {
        EndFile();
        string[] packed = _packed.Count == 0 ? [] :
        [
            $"Not read, because the format is not supported: {LogFacts.List(_packed)}. A failure that is reported only "
                + "there is missing in this answer. Unpack such files, or use .gz, .tgz or .zip.",
        ];
        var log = _reader.Finish();
        return log with { Omissions = [.. packed, .. _notes, .. log.Omissions] };
    }

    private static IEnumerable<string> LinesOf(string text)
    {
        using var lines = new StringReader(text);
        while (lines.ReadLine() is { } line)
        {
            yield return WithoutColors(line);
        }
    }

    private static string WithoutColors(string line)
    {
        if (!line.Contains('\e', StringComparison.Ordinal))
        {
            return line;
        }

        var parts = line.Split("\e[");
        return parts[0] + string.Concat(parts.Skip(1).Select(part => part[(part.AsSpan().IndexOf('m') + 1)..]));
    }

    private static bool IsHeading(string line) => line.StartsWith("==> ", StringComparison.Ordinal)
        && line.EndsWith(" <==", StringComparison.Ordinal);

    private static bool IsNewestFirst(IEnumerable<string> lines)
    {
        var forward = 0;
        var back = 0;
        TimeSpan? before = null;
        foreach (var line in lines.Take(LinesOfOrder).TakeWhile(_ => forward + back < StepsOfOrder))
        {
            if (IsHeading(line))
            {
                before = null;
            }
            else if (LogTime.TryFind(line, out var time, out _))
            {
                if (time > before)
                {
                    forward++;
                }
                else if (time < before)
                {
                    back++;
                }

                before = time;
            }
        }

        return back > 1 && back > 3 * forward;
    }

    private void Decide()
    {
        var start = _pending.ToString();
        var lines = LinesOf(start);
        _pending.Clear();
        _isDecided = true;
        if (PackedFiles.FindFormat(start) is { } format)
        {
            Skip(format);
            return;
        }

        if (start.Length < StartLength && MemberLists.Read(lines) is [_, ..] rows)
        {
            _layout = null;
            _reader.AddList(rows);
            return;
        }

        if (lines.Contains(FilteredLogs.Separator))
        {
            _reader.AddGap();
        }

        _hasColors = start.Contains('\e', StringComparison.Ordinal);
        _layout = LogLayout.Find(lines);
        _isNewestFirst = IsNewestFirst(_layout is null ? lines : lines.Select(_layout.Unwrap));

        // Several files can have the same prefix, so it only helps to find the member.
        if (_layout?.OnlyAuthor is { } author)
        {
            _reader.BeginFile($"{author}/{_name ?? "log"}", _saved);
        }
        else if (_name is not null)
        {
            _reader.BeginFile(_name, _saved);
        }

        Pass(start);
    }

    private void Skip(string format)
    {
        _isPacked = true;
        _layout = null;
        if (_packed.Count < ClusterLogReader.MaxMembers)
        {
            var name = _name ?? "log";
            _packed.Add($"{name[Math.Max(0, name.Length - LogName.MaxLength)..]} ({format})");
        }
    }

    private void Pass(ReadOnlySpan<char> text)
    {
        if (_isPacked)
        {
            return;
        }

        if (_layout is null && !_isNewestFirst && !_hasColors)
        {
            _reader.Append(text);
            return;
        }

        while (text.IndexOf('\n') is >= 0 and var end)
        {
            Store(text[..end]);
            EndLine();
            text = text[(end + 1)..];
        }

        Store(text);
    }

    private void Store(ReadOnlySpan<char> text) =>
        _pending.Append(text[..Math.Min(text.Length, MaxWrappedLine - _pending.Length)]);

    private void EndLine()
    {
        var line = WithoutColors(_pending.ToString().TrimEnd('\r'));
        _pending.Clear();
        if (IsHeading(line))
        {
            WriteReversed();
            Write(line);
        }
        else if ((_layout is null ? line : _layout.Convert(line)) is { } converted)
        {
            Add(converted);
        }
    }

    private void Add(string line)
    {
        if (!_isNewestFirst)
        {
            Write(line);
        }
        else if (_reversedLength < MaxReversed)
        {
            _reversedLength += line.Length + CostOfLine;
            _reversed.Push(line);
        }
        else
        {
            _skipped++;
        }
    }

    private void Write(string line)
    {
        _reader.Append(line);
        _reader.Append("\n");
    }

    private void WriteReversed()
    {
        while (_reversed.TryPop(out var line))
        {
            Write(line);
        }

        _reversedLength = 0;
    }

    private void EndFile()
    {
        if (!_isDecided)
        {
            Decide();
        }

        if (_pending.Length > 0)
        {
            EndLine();
        }

        WriteReversed();
        if (_layout is { Unassigned: > 0 and var lines })
        {
            AddOmission(string.Create(CultureInfo.InvariantCulture,
                $"Lines about the cluster that do not tell their author and were not used: {lines:N0}."));
        }

        if (_skipped > 0)
        {
            AddOmission(string.Create(CultureInfo.InvariantCulture,
                $"A long text has its newest line first. Its oldest lines were not used: {_skipped:N0}."));
        }

        _skipped = 0;
        _name = null;
        _saved = null;
        _isDecided = false;
        _isPacked = false;
    }
}
