namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>Finds the settings of a HOCON file with their positions. It resolves no substitution.</summary>
internal sealed class HoconReader(string text)
{
    private const int MaxKeyLength = 256;

    private int _at;

    /// <summary>Returns the settings in the order of the text. The value of a block or a list is its bracket.</summary>
    public IEnumerable<ConfigurationEntry> Read()
    {
        var blocks = new Stack<string>([""]);
        while (SkipBlanks())
        {
            if (text[_at] is '}' or ']' or ',')
            {
                if (text[_at] != ',' && blocks.Count > 1)
                {
                    blocks.Pop();
                }

                _at++;
                continue;
            }

            var name = Unquote(ReadUntil("=:{[}],\n")).TrimEnd('+', ' ');
            var key = blocks.Peek().Length + name.Length > MaxKeyLength ? "?" : blocks.Peek() + name;
            var isAssigned = _at < text.Length && text[_at] is '=' or ':';
            if (isAssigned)
            {
                _at++;
            }

            if (SkipBlanks() && text[_at] is '{' or '[')
            {
                yield return Entry(key, _at, text[_at..(_at + 1)]);
                var prefix = name.Length == 0 ? key : $"{key}.";
                blocks.Push(text[_at] == '[' ? "[]." : prefix);
                _at++;
            }
            else if (isAssigned)
            {
                yield return Entry(key, _at, ReadUntil("}],\n"));
            }
        }
    }

    /// <summary>Returns the first bracket without a partner, or a comment as in C; null if there is neither.</summary>
    public (int At, string Text)? FindError()
    {
        var open = new Stack<int>();
        while (SkipBlanks())
        {
            if (IsAt("/*"))
            {
                return (_at, "/* begins no comment. Write # before each line");
            }

            if (text[_at] is '{' or '[')
            {
                open.Push(_at);
            }
            else if (text[_at] is not ('}' or ']'))
            {
                ReadUntil("{[}] \t\n");
                continue;
            }
            else if (!open.TryPop(out var start) || (text[start], text[_at]) is not (('{', '}') or ('[', ']')))
            {
                return (_at, $"{text[_at]} has no opening bracket");
            }

            _at++;
        }

        return open.TryPeek(out var last) ? (last, $"{text[last]} is not closed") : null;
    }

    // A dot within quotes does not separate names. Such a name keeps its quotes, so it equals no path.
    private static string Unquote(string name) => string.Concat(
        name.Split('"').Select((part, index) => index % 2 == 1 && part.Contains('.') ? $"\"{part}\"" : part));

    // The key has the names of the blocks around it, joined by dots. The value is as it is written.
    private static ConfigurationEntry Entry(string key, int start, string value) =>
        new(key, start) { Start = start, Length = value.Length, Value = value };

    private bool IsAt(string part) => text.AsSpan(_at).StartsWith(part, StringComparison.Ordinal);

    private bool SkipBlanks()
    {
        while (_at < text.Length && (char.IsWhiteSpace(text[_at]) || text[_at] == '\uFEFF' || IsAt("#") || IsAt("//")))
        {
            SkipPast(IsAt("#") || IsAt("//") ? "\n" : "", skipped: 1);
        }

        return _at < text.Length;
    }

    private string ReadUntil(string ends)
    {
        var start = _at;
        while (_at < text.Length && !ends.Contains(text[_at], StringComparison.Ordinal) && !IsAt("#") && !IsAt("//"))
        {
            if (IsAt("\"\"\"") || IsAt("${"))
            {
                SkipPast(IsAt("${") ? "}" : "\"\"\"", skipped: IsAt("${") ? 2 : 3);
            }
            else if (text[_at++] == '"')
            {
                while (_at < text.Length && text[_at++] is not ('"' or '\n') and var letter)
                {
                    _at = Math.Min(text.Length, _at + (letter == '\\' ? 1 : 0));
                }
            }
        }

        return text[start.._at].TrimEnd();
    }

    private void SkipPast(string end, int skipped) =>
        _at = text.IndexOf(end, _at + skipped, StringComparison.Ordinal) is >= 0 and var found
            ? found + end.Length : text.Length;
}
