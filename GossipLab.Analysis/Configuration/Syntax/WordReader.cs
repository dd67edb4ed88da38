using System.Text;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// Splits a text into commands and words as a shell does. It also reads lists in brackets, so that it understands
/// service files, Dockerfiles and the lists of arguments in programs.
/// </summary>
internal sealed class WordReader
{
    private const int MaxDepth = 16;

    private readonly string _text;
    private readonly string _plain; // Without comments.
    private int _at;
    private bool _hasHereDocument;
    private string _endMarker = "";

    private WordReader(string text)
    {
        _text = text;
        _plain = CommentMask.Apply(text);
    }

    private char Next => _at < _text.Length ? _plain[_at] : '\n';

    /// <summary>Reads a whole text.</summary>
    /// <returns>
    /// A block with one block per command. Words have no key, except for assignments. A list with commas has one block
    /// per item.
    /// </returns>
    /// <exception cref="ConfigurationError">Lists are nested too deeply.</exception>
    public static ConfigurationEntry Read(string text)
    {
        var reader = new WordReader(text);
        var root = Block(ConfigurationKind.Block, []);
        while (reader._at < text.Length)
        {
            var words = reader.ReadWords('\n', 0);
            reader._at++;
            if (reader._hasHereDocument)
            {
                words.Add(reader.ReadHereDocument());
            }

            if (words.Count > 0)
            {
                root.Add(Block(ConfigurationKind.Block, words));
            }
        }

        return root;
    }

    private static ConfigurationEntry Block(ConfigurationKind kind, List<ConfigurationEntry> entries)
    {
        var block = new ConfigurationEntry("", 0) { Kind = kind };
        entries.ForEach(block.Add);
        return block;
    }

    private static ConfigurationEntry Word(string key, string value) =>
        new(key, 0) { Kind = ConfigurationKind.Bare, Value = value };

    private List<ConfigurationEntry> ReadWords(char end, int depth)
    {
        var words = new List<ConfigurationEntry>();
        while (_at < _text.Length && Next != end && !(Next == ',' && end == ']'))
        {
            if (char.IsWhiteSpace(Next))
            {
                _at++;
            }
            else if (_text.AsSpan(_at) is ['\\', '\n', ..] or ['\\', '\r', '\n', ..])
            {
                _at = _text.IndexOf('\n', _at) + 1;
            }
            else
            {
                words.Add(Next is '[' or '(' ? ReadList(depth + 1) : ReadWord(end));
            }
        }

        return words;
    }

    private ConfigurationEntry ReadList(int depth)
    {
        if (depth > MaxDepth)
        {
            throw new ConfigurationError(_at, $"lists are nested more than {MaxDepth} levels deep");
        }

        var end = Next == '[' ? ']' : ')';
        var items = new List<List<ConfigurationEntry>>();
        do
        {
            _at++;
            items.Add(ReadWords(end, depth));
        }
        while (Next == ',');

        _at++;
        return Block(ConfigurationKind.List, items is [var words] ? words
            : [.. items.Where(item => item.Count > 0)
                .Select(item => item is [var only] ? only : Block(ConfigurationKind.Block, item))]);
    }

    private ConfigurationEntry ReadWord(char end)
    {
        var start = _at;
        var key = "";
        var value = new StringBuilder();
        while (!char.IsWhiteSpace(Next) && Next != end && !(Next == ',' && end == ']')
            && !(_at > start && (Next is '[' or '(' or ';' || _text.AsSpan(_at) is ['\\', '\n' or '\r', ..])))
        {
            var letter = _text[_at++];
            if (letter is '"' or '\'')
            {
                ReadQuoted(letter, value);
            }
            else if (letter == '=' && key.Length == 0 && value.Length > 0 && char.IsAsciiLetter(_text[start]))
            {
                key = value.ToString();
                value.Clear().Append(Next == '{' ? ReadRestOfLine() : ""); // Files of variables have no quotes.
            }
            else
            {
                value.Append(letter == '\\' && _at < _text.Length ? _text[_at++] : letter);
            }
        }

        var word = Word(key, value.ToString());
        NoteHereDocument(word.Value);
        return word;
    }

    private void ReadQuoted(char quote, StringBuilder value)
    {
        for (; _at < _text.Length && _text[_at] != quote; _at++)
        {
            var isEscape = quote == '"' && _text.AsSpan(_at) is ['\\', '"' or '\\' or '\n', ..];
            if (isEscape)
            {
                _at++;
            }

            value.Append(isEscape && _text[_at] == '\n' ? ' ' : _text[_at]);
        }

        _at = Math.Min(_at + 1, _text.Length);
    }

    // The end marker follows "<<", with or without a space.
    private void NoteHereDocument(string word)
    {
        if (word.StartsWith("<<", StringComparison.Ordinal) && !word.StartsWith("<<<", StringComparison.Ordinal))
        {
            _hasHereDocument = true;
            _endMarker = word[2..].TrimStart('-', '~');
        }
        else if (_hasHereDocument && _endMarker.Length == 0)
        {
            _endMarker = word;
        }
    }

    private ConfigurationEntry ReadHereDocument()
    {
        var lines = new StringBuilder();
        for (; _at < _text.Length; _at++)
        {
            var line = ReadRestOfLine();
            if (line.AsSpan().Trim().SequenceEqual(_endMarker))
            {
                break;
            }

            lines.Append(line).Append('\n');
        }

        _hasHereDocument = false;
        return Word(_endMarker, lines.ToString());
    }

    private string ReadRestOfLine()
    {
        var start = _at;
        _at = _text.IndexOf('\n', start) is >= 0 and var end ? end : _text.Length;
        return _text[start.._at];
    }
}
