using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes;

/// <summary>Collects what a user node writes into lines, within the limits of a turn.</summary>
public sealed class TurnWriter
{
    /// <summary>Maximum output of one turn, in characters.</summary>
    public const int MaxCharacters = 4_000_000;

    /// <summary>Maximum number of lines of the log that one turn keeps.</summary>
    public const int MaxLogLines = 40;

    private const int MaxLogLineLength = 400;
    private const int QuotedLines = 12;

    private readonly StringBuilder _output = new();
    private readonly StringBuilder _logLine = new();
    private readonly Queue<string> _log = [];

    // In real time, the last words of a process can come some turns before its end.
    private readonly Queue<string> _lastLines = [];
    private bool _isLogCut;
    private string? _cutState;
    private string? _cutAssertion;
    private bool _hasWritten;
    private string? _unflushed;

    /// <summary>Whether the node may keep output in a buffer that nobody can see. Default false.</summary>
    public bool MayBuffer { get; init; }

    /// <summary>Whether the output has exceeded its limit. The turn then ends with an error.</summary>
    public bool IsFull { get; private set; }

    /// <summary>Adds text of standard output.</summary>
    /// <param name="text">Any part of the output, with its line breaks.</param>
    public void Write(ReadOnlySpan<char> text)
    {
        IsFull |= _output.Length + text.Length > MaxCharacters;
        _output.Append(IsFull ? [] : text);
        _hasWritten |= !text.IsEmpty;
    }

    /// <summary>Notes that output is still in a buffer of the node at the end of this turn.</summary>
    /// <param name="text">The beginning of that output.</param>
    public void NoteUnflushed(string text) => _unflushed = text;

    /// <summary>Adds text of standard error. The last lines are kept.</summary>
    /// <param name="text">Any part of the log, with its line breaks.</param>
    public void Log(ReadOnlySpan<char> text)
    {
        for (var end = text.IndexOf('\n'); !text.IsEmpty; end = text.IndexOf('\n'))
        {
            var part = end < 0 ? text : text[..end];
            _logLine.Append(part[..Math.Min(part.Length, MaxLogLineLength - _logLine.Length)]);
            text = end < 0 ? [] : text[(end + 1)..];
            if (end >= 0)
            {
                AddLogLine(_logLine.ToString().TrimEnd('\r'));
                _logLine.Clear();
            }
        }
    }

    /// <summary>Ends a turn. An unfinished line stays for the next one.</summary>
    /// <param name="wake">Time of the node's next timer; <see cref="Instant.Max"/> for none.</param>
    /// <param name="error">Why the node ended; null if it continues.</param>
    public TurnOutput Take(Instant wake, UserCodeError? error = null)
    {
        var log = TakeLog();
        var lines = IsFull || _output.Length == 0 ? [""] : _output.ToString().Split('\n');
        _output.Clear().Append(lines[^1]);
        var unsent = DescribeUnsent(lines[^1]);
        _unflushed = null;
        return new TurnOutput(lines[..^1], log, wake, IsFull
            ? new UserCodeError("The node writes more than 4,000,000 characters at once.", error?.Line) : error)
        {
            Unsent = unsent,
        };
    }

    /// <summary>Ends the last turn of a user node that has ended itself. The error quotes the end of its log.</summary>
    /// <param name="how">What happened, as a sentence.</param>
    public TurnOutput End(string how)
    {
        Log(_logLine.Length > 0 ? "\n" : "");
        var last = string.Join('\n', _lastLines);
        if (last.Contains("bufio.Scanner: token too long", StringComparison.Ordinal))
        {
            how += " It got a message of more than 65,536 bytes, which Maelstrom's library for Go cannot read.";
        }

        return Take(Instant.Max, new UserCodeError(last.Length == 0 ? how : $"{how} Its log ends with:\n{last}"));
    }

    private void AddLogLine(string line)
    {
        _log.Enqueue(line);
        CutLog();
        if (line.Length > 0)
        {
            _lastLines.Enqueue(line);
        }

        if (_lastLines.Count > QuotedLines)
        {
            _lastLines.Dequeue();
        }
    }

    // The first broken assertion and the last state count however long the log is.
    private void CutLog()
    {
        if (_log.Count <= MaxLogLines)
        {
            return;
        }

        var line = _log.Dequeue();
        _isLogCut = true;
        if (LogMarks.FindBroken(line) is not null)
        {
            _cutAssertion ??= line;
        }
        else if (LogMarks.FindState(line) is not null)
        {
            _cutState = line;
        }
    }

    private string[] TakeLog()
    {
        string?[] earlier = _isLogCut ? [_cutState, _cutAssertion, "(earlier lines of this moment are not kept)"] : [];
        string[] log = [.. earlier.OfType<string>(), .. _log];
        _log.Clear();
        _isLogCut = false;
        _cutState = null;
        _cutAssertion = null;
        return log;
    }

    private string? DescribeUnsent(string unfinished)
    {
        if (_unflushed is not null)
        {
            return "It has not flushed standard output, so what it wrote was never sent. Flush after each message, as "
                + $"in print(text, flush=True). The buffer holds: {NodeLine.Shorten(_unflushed.Trim())}";
        }

        if (!string.IsNullOrWhiteSpace(unfinished))
        {
            return "Its output ends without a line break, so that line was never sent. End each message with \\n, and "
                + $"flush. The line is: {NodeLine.Shorten(unfinished)}";
        }

        return MayBuffer && !_hasWritten
            ? "Nothing has arrived on its standard output. If it has written a reply, it must also flush it." : null;
    }
}
