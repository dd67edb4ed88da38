using System.Text;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>A replacement of a part of a text.</summary>
/// <param name="At">Position of the first replaced character, counted from 0.</param>
/// <param name="Length">Number of replaced characters; 0 to insert.</param>
/// <param name="Text">The new text.</param>
internal readonly record struct TextEdit(int At, int Length, string Text);

/// <summary>
/// A text that is part of another one, for example a configuration in a block text of a YAML file. It knows where each
/// of its characters stands in the whole text and how new characters are written there.
/// </summary>
internal sealed class EmbeddedText
{
    private readonly int[]? _places; // Null for the whole text.
    private readonly Func<string, string> _encode;
    private EmbeddedText? _outermost; // Null for the whole text.
    private int[]? _lineStarts;

    private EmbeddedText(string whole, string text, int[]? places, Func<string, string> encode)
    {
        Whole = whole;
        Text = text;
        _places = places;
        _encode = encode;
    }

    /// <summary>The text that contains this one.</summary>
    public string Whole { get; }

    /// <summary>Whether this is the whole text, and not a part of another one.</summary>
    public bool IsWhole => _places is null;

    /// <summary>Whether the program reads this text only as JSON, and not as HCL.</summary>
    public bool IsJsonOnly { get; set; }

    /// <summary>The text as its program reads it: without indentation and escapes of the text around it.</summary>
    public string Text { get; }

    /// <summary>Returns a text that is not part of another one.</summary>
    public static EmbeddedText Of(string text) => new(text, text, null, static inserted => inserted);

    /// <summary>Returns lines without their common indentation, which new lines get, too.</summary>
    /// <param name="start">Position of the first line.</param>
    /// <param name="end">Position after the last line.</param>
    public EmbeddedText Lines(int start, int end)
    {
        var indent = IndentOf(start, end);
        var text = new StringBuilder();
        var places = new List<int>();
        for (var at = start; at < end; at++)
        {
            var isStart = at == start || Text[at - 1] == '\n';
            for (var skip = isStart ? indent : 0; skip > 0 && at < end && Text[at] is ' ' or '\t'; skip--)
            {
                at++;
            }

            if (at < end)
            {
                text.Append(Text[at]);
                places.Add(at);
            }
        }

        var margin = Text.Substring(FirstLineWithText(start, end), indent);
        return Part(text, places, end,
            inserted => inserted.Replace("\n", "\n" + margin, StringComparison.Ordinal));
    }

    /// <summary>Returns the content of a string in quotes, without its escapes.</summary>
    /// <param name="start">Position after the opening quote.</param>
    /// <param name="quote">The quote; a line break for text without quotes.</param>
    public EmbeddedText Quoted(int start, char quote)
    {
        var text = new StringBuilder();
        var places = new List<int>();
        var at = start;
        for (; at < Text.Length && Text[at] != quote; at++)
        {
            places.Add(at);
            if (quote == '"' && Text[at] == '\\' && at + 1 < Text.Length)
            {
                at++;
                text.Append(Text[at] == 'n' ? '\n' : Text[at]);
            }
            else
            {
                text.Append(Text[at]);
            }
        }

        // A string on one line stays on it: not every language allows line breaks in strings.
        Func<string, string> lines = Text.AsSpan(start, at - start).Contains('\n') ? static inserted => inserted
            : static inserted => string.Join(' ', inserted.Split('\n').Select(line => line.TrimStart()));
        return Part(text, places, at, quote switch
        {
            '"' => inserted => Escape(lines(inserted)),

            // Without quotes, a space ends the word in a shell, and one after a colon begins a mapping in YAML.
            '\n' => inserted => lines(inserted).Replace(" ", "", StringComparison.Ordinal),
            _ => lines,
        });
    }

    /// <summary>Returns the content of a double-quoted string of YAML, which can be folded over many lines.</summary>
    /// <param name="start">Position after the opening quote.</param>
    /// <param name="end">Position of the closing quote.</param>
    public EmbeddedText Folded(int start, int end)
    {
        var text = new StringBuilder();
        var places = new List<int>();
        for (var at = start; at < end;)
        {
            (char? Letter, int Next) read = Text.AsSpan(at..end) switch
            {
                ['\\', '\r' or '\n', ..] => (null, SkipBlanks(at + 1)),
                ['\\', 'n', ..] => ('\n', at + 2),
                ['\\', 'r', ..] => ('\r', at + 2),
                ['\\', 't', ..] => ('\t', at + 2),
                ['\\', var escaped, ..] => (escaped, at + 2),
                ['\r' or '\n', ..] => (Text.AsSpan(at..SkipBlanks(at)).Count('\n') > 1 ? '\n' : ' ', SkipBlanks(at)),
                _ => (Text[at], at + 1),
            };
            if (read.Letter is { } letter)
            {
                text.Append(letter);
                places.Add(at);
            }

            at = read.Next;
        }

        return Part(text, places, end, static inserted => Escape(inserted).ReplaceLineEndings(@"\n"));

        int SkipBlanks(int at) => end - Text.AsSpan(at..end).TrimStart().Length;
    }

    /// <summary>Returns the line and the column of a character in the whole text; the first are 1.</summary>
    /// <param name="at">Position of the character in this text.</param>
    public (int Line, int Column) PlaceOf(int at)
    {
        if (_outermost is not null)
        {
            return _outermost.PlaceOf(SourceOf(at));
        }

        _lineStarts ??= [0, .. Enumerable.Range(1, Whole.Length).Where(place => Whole[place - 1] == '\n')];
        var place = Math.Min(SourceOf(at), Whole.Length);
        var found = Array.BinarySearch(_lineStarts, place);
        var line = found >= 0 ? found : ~found - 1;
        return (line + 1, place - _lineStarts[line] + 1);
    }

    /// <summary>Returns the position of a character in the whole text, counted from 0.</summary>
    /// <param name="at">Position of the character in this text.</param>
    public int SourceOf(int at) => _places is null ? at : _places[Math.Min(at, _places.Length - 1)];

    /// <summary>Returns the whole text with changes in this part.</summary>
    /// <param name="edits">The changes. They must not overlap.</param>
    public string With(IEnumerable<TextEdit> edits)
    {
        var text = new StringBuilder(Whole);
        foreach (var edit in edits.OrderByDescending(edit => edit.At).Select(InWhole))
        {
            text.Remove(edit.At, edit.Length).Insert(edit.At, edit.Text);
        }

        return text.ToString();
    }

    /// <summary>Returns a change of this part as a change of the whole text.</summary>
    public TextEdit InWhole(TextEdit edit)
    {
        var start = SourceOf(edit.At);
        return new TextEdit(start, SourceOf(edit.At + edit.Length) - start, _encode(edit.Text));
    }

    private static string Escape(string text) =>
        text.Replace("\\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);

    private EmbeddedText Part(StringBuilder text, List<int> places, int end, Func<string, string> encode) => new(
        Whole, text.ToString(), [.. places.Append(end).Select(SourceOf)], inserted => _encode(encode(inserted)))
    {
        _outermost = _outermost ?? this,
    };

    private int FirstLineWithText(int start, int end)
    {
        var line = start;
        for (var at = start; at < end && char.IsWhiteSpace(Text[at]); at++)
        {
            if (Text[at] == '\n')
            {
                line = at + 1;
            }
        }

        return line;
    }

    private int IndentOf(int start, int end)
    {
        var least = int.MaxValue;
        for (var line = start; line < end;)
        {
            var next = Text.IndexOf('\n', line, end - line);
            next = next < 0 ? end : next + 1;
            var blank = Text.AsSpan(line, next - line).IndexOfAnyExcept(" \t\r\n");
            if (blank >= 0)
            {
                least = Math.Min(least, blank);
            }

            line = next;
        }

        return least == int.MaxValue ? 0 : least;
    }
}
