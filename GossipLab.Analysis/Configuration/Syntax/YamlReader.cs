using System.Text;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// Reads the structure of a YAML text: mappings, lists, block texts and values in braces, each with its position. It
/// reads more than YAML allows, because the text is only searched for gossip settings and never converted to data.
/// </summary>
internal sealed class YamlReader
{
    private const int MaxDepth = 64;

    private readonly string _text;
    private readonly bool _isExact;
    private readonly Dictionary<ConfigurationEntry, StringBuilder> _continued = [];
    private readonly List<(int Indent, ConfigurationEntry Entry)> _open = [];
    private int _entries;
    private int _at;

    private YamlReader(string text, bool isExact)
    {
        _text = text;
        _isExact = isExact;
    }

    /// <summary>Reads the structure of a whole text.</summary>
    /// <returns>The whole text as a block without a key.</returns>
    /// <exception cref="ConfigurationError">A line is neither a key with a value nor an item of a list.</exception>
    public static ConfigurationEntry Read(string text) => Read(text, isExact: false);

    /// <summary>
    /// Reads a text so that no part of it is skipped: a value contains all its lines, and a block text has no header.
    /// </summary>
    /// <exception cref="ConfigurationError">The text is not YAML that this class can read completely.</exception>
    public static ConfigurationEntry ReadExactly(string text) => Read(text, isExact: true);

    /// <summary>Returns the end of the last line with text in the first document; 0 if a text is blank.</summary>
    public static int EndOfFirstDocument(string text)
    {
        var hasContent = false;
        foreach (var range in text.AsSpan().Split('\n'))
        {
            var line = text.AsSpan(range).TrimEnd();
            var isMark = line is "---" or "..." or ['-', '-', '-', ' ', ..] or ['.', '.', '.', ' ', ..];
            if (isMark && hasContent)
            {
                return text.AsSpan(..range.Start).TrimEnd().Length;
            }

            hasContent |= !isMark && line.TrimStart() is [not ('#' or '%'), ..];
        }

        return text.AsSpan().TrimEnd().Length;
    }

    private static ConfigurationEntry Read(string text, bool isExact)
    {
        var root = new ConfigurationEntry("", 0) { Kind = ConfigurationKind.Block, Length = text.Length };
        var reader = new YamlReader(text, isExact);
        reader._open.Add((-1, root));
        while (reader._at < text.Length)
        {
            reader.ReadLine();
        }

        foreach (var (entry, lines) in reader._continued)
        {
            entry.Value = lines.ToString();
        }

        return root;
    }

    private void ReadLine()
    {
        var line = _at;
        var end = EndOfLine(_at);
        _at = end + 1;
        var start = SkipSpaces(line, end);
        while (start + 1 < end && _text[start] == '-' && _text[start + 1] == ' ')
        {
            Open(start - line, "", start);
            start = SkipSpaces(start + 1, end);
        }

        var content = _text.AsSpan(start, end - start).TrimEnd();
        if (content.Length > 0 && content[0] != '#' && content is not "---" and not "..." and not "-")
        {
            ReadContent(start, start + content.Length, start - line);
        }
    }

    private void ReadContent(int start, int end, int indent)
    {
        var keyEnd = EndOfKey(start, end);
        if (keyEnd < 0)
        {
            if (_open.Count == 1)
            {
                throw new ConfigurationError(start, "expected a key with a colon");
            }

            SetValue(_open[^1].Entry, start, end, _open[^1].Indent);
            return;
        }

        var entry = Open(indent, _text[start..keyEnd].Trim('"', '\'', ' '), start);
        var value = SkipSpaces(keyEnd + 1, end);
        entry.Start = value;
        if (value < end && _text[value] != '#')
        {
            SetValue(entry, value, end, indent);
        }
    }

    private void SetValue(ConfigurationEntry entry, int start, int end, int indent)
    {
        if (entry.Length > 0)
        {
            Continue(entry, start, end);
            return;
        }

        entry.Start = start;
        if (_text[start] is '|' or '>')
        {
            entry.Kind = ConfigurationKind.Text;
            entry.Length = SkipBlockText(indent) - start;
            var lines = _isExact ? _text[Math.Min(end, entry.End)..entry.End] : _text[start..entry.End];
            entry.Value = _isExact && _text[start] == '>' ? lines.ReplaceLineEndings(" ") : lines;
        }
        else if (_text[start] is '{' or '[' or '"' or '\'')
        {
            ConfigurationParser.ReadValueAt(_text, ConfigurationSyntax.Yaml, entry);
            _at = Math.Max(_at, EndOfLine(entry.End) + 1);
            Require(_text.AsSpan(entry.End..EndOfLine(entry.End)).Trim() is [] or ['#', ..], entry.End);
        }
        else
        {
            var raw = PlainText(start, end);
            (entry.Kind, entry.Value) = ConfigurationParser.Classify(raw);
            entry.Length = raw.Length;
        }
    }

    // A text continues on the next line.
    private void Continue(ConfigurationEntry entry, int start, int end)
    {
        if (_isExact)
        {
            Require(entry.Kind == ConfigurationKind.Bare, start);
            if (!_continued.TryGetValue(entry, out var lines))
            {
                lines = new StringBuilder(entry.Value);
                _continued[entry] = lines;
            }

            lines.Append(' ').Append(PlainText(start, end));
        }
    }

    private string PlainText(int start, int end)
    {
        var comment = _text.IndexOf(" #", start, end - start, StringComparison.Ordinal);
        var raw = _text[start..(comment < 0 ? end : comment)].TrimEnd();
        Require(!raw.Contains(": ", StringComparison.Ordinal), start); // This would begin a mapping.
        return raw;
    }

    private void Require(bool isValid, int at)
    {
        if (_isExact && !isValid)
        {
            throw new ConfigurationError(at, "unexpected text in a value");
        }
    }

    // Returns the position after the lines that are indented more than the key of a block text.
    private int SkipBlockText(int indent)
    {
        var end = _at;
        while (_at < _text.Length)
        {
            var line = _text.AsSpan(_at, EndOfLine(_at) - _at);
            var blank = line.IndexOfAnyExcept(" \t\r");
            if (blank >= 0 && blank <= indent)
            {
                break;
            }

            _at += line.Length + 1;
            if (blank >= 0)
            {
                end = _at;
            }
        }

        return Math.Min(end, _text.Length);
    }

    private ConfigurationEntry Open(int indent, string key, int keyAt)
    {
        while (_open[^1].Indent >= indent && !(_open[^1].Indent == indent && key.Length == 0 && IsKeyOfList(indent)))
        {
            _open.RemoveAt(_open.Count - 1);
        }

        if (_open.Count > MaxDepth || ++_entries > ConfigurationParser.MaxEntries)
        {
            throw new ConfigurationError(keyAt, _open.Count > MaxDepth
                ? $"entries are nested more than {MaxDepth} levels deep"
                : $"more than {ConfigurationParser.MaxEntries} keys and values");
        }

        var entry = new ConfigurationEntry(key, keyAt) { Start = keyAt, Kind = ConfigurationKind.Block };
        _open[^1].Entry.Add(entry);
        _open.Add((indent, entry));
        return entry;
    }

    // The items of a list may have the same indentation as the key of the list.
    private bool IsKeyOfList(int indent) =>
        _open[^1] is { Entry: { Key.Length: > 0, Value.Length: 0 } } && _open[^1].Indent == indent;

    private int SkipSpaces(int at, int end)
    {
        while (at < end && _text[at] == ' ')
        {
            at++;
        }

        return at;
    }

    private int EndOfLine(int at)
    {
        var end = at < _text.Length ? _text.IndexOf('\n', at) : -1;
        return end < 0 ? _text.Length : end;
    }

    private int EndOfKey(int start, int end)
    {
        if (_text[start] is '"' or '\'')
        {
            var quote = _text.IndexOf(_text[start], start + 1, end - start - 1);
            return quote > 0 && quote + 1 < end && _text[quote + 1] == ':' ? quote + 1 : -1;
        }

        for (var at = start; at < end && _text[at] is not ('{' or '[' or '#' or '"' or '\''); at++)
        {
            if (_text[at] == ':' && (at + 1 == end || _text[at + 1] == ' '))
            {
                return at;
            }
        }

        return -1;
    }
}
