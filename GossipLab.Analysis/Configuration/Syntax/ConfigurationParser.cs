using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// Parses JSON, the subset of HCL that agents accept (no expressions), and blocks in braces within programs and
/// templates. The parser keeps the position of every entry, so that a value can be replaced without changing the rest
/// of the text.
/// </summary>
internal sealed class ConfigurationParser
{
    /// <summary>Maximum nesting depth of objects and lists.</summary>
    public const int MaxDepth = 16;

    /// <summary>Maximum number of keys and values.</summary>
    public const int MaxEntries = 40_000;

    private readonly ConfigurationScanner _scan;
    private readonly ConfigurationSyntax _syntax;
    private int _entries;

    private ConfigurationParser(string text, ConfigurationSyntax syntax, int start)
    {
        _scan = new ConfigurationScanner(text, syntax, start);
        _syntax = syntax;
    }

    private bool IsJson => _syntax == ConfigurationSyntax.Json;

    private bool IsStrict => _syntax is ConfigurationSyntax.Json or ConfigurationSyntax.Hcl;

    /// <summary>Parses a whole text: as JSON if its first character is a brace, otherwise as HCL.</summary>
    /// <param name="text">The text.</param>
    /// <param name="syntax">The language of the text.</param>
    /// <returns>The whole file as a block without a key.</returns>
    /// <exception cref="ConfigurationError">The text has a syntax error.</exception>
    public static ConfigurationEntry Read(string text, out ConfigurationSyntax syntax)
    {
        var blank = new ConfigurationScanner(text, ConfigurationSyntax.Hcl);
        blank.SkipBlank();
        syntax = blank.Next == '{' ? ConfigurationSyntax.Json : ConfigurationSyntax.Hcl;
        var parser = new ConfigurationParser(text, syntax, 0);
        parser._scan.SkipBlank();
        var root = new ConfigurationEntry("", parser._scan.At)
        {
            Start = parser._scan.At,
            Kind = ConfigurationKind.Block,
        };
        if (syntax == ConfigurationSyntax.Json)
        {
            parser.ReadObject(root, 0);
            return root;
        }

        parser.ReadEntries(root, 0, '\0');
        root.Length = text.Length - root.Start;
        return root;
    }

    /// <summary>Parses one value that begins at a position, for example a block in a program.</summary>
    /// <param name="text">The text around the value.</param>
    /// <param name="syntax">The language of the value.</param>
    /// <param name="entry">Receives the value, which begins at its <see cref="ConfigurationEntry.Start"/>.</param>
    /// <exception cref="ConfigurationError">The value has a syntax error.</exception>
    public static void ReadValueAt(string text, ConfigurationSyntax syntax, ConfigurationEntry entry) =>
        new ConfigurationParser(text, syntax, entry.Start).ReadValue(entry, 0);

    /// <summary>Parses a block in a program.</summary>
    /// <param name="text">The program.</param>
    /// <param name="start">The beginning of the block up to its brace, with its name as the group "key".</param>
    /// <exception cref="ConfigurationError">The block has a syntax error.</exception>
    public static ConfigurationEntry ReadBlockAt(string text, Match start)
    {
        var entry = new ConfigurationEntry(start.Groups["key"].Value, start.Index)
        {
            Start = start.Index + start.Length - 1,
        };
        ReadValueAt(text, ConfigurationSyntax.Code, entry);
        return entry;
    }

    private void ReadObject(ConfigurationEntry entry, int depth)
    {
        if (depth > MaxDepth)
        {
            throw _scan.Error($"objects are nested more than {MaxDepth} levels deep");
        }

        entry.Kind = ConfigurationKind.Block;
        _scan.Take('{', "an opening brace");
        ReadEntries(entry, depth, '}');
        _scan.Take('}', "a closing brace");
        entry.Length = _scan.At - entry.Start;
    }

    private void ReadEntries(ConfigurationEntry parent, int depth, char end)
    {
        _scan.SkipBlank();
        while (!_scan.IsAtEnd && _scan.Next != end)
        {
            ReadEntry(parent, depth);
            _scan.SkipBlank();
            if (_scan.TryTake(',') || (!IsStrict && _scan.TryTake(';')))
            {
                _scan.SkipBlank();
                if (IsJson && _scan.Next == end)
                {
                    throw _scan.Error("JSON does not allow a comma after the last entry");
                }
            }
            else if (IsJson && _scan.Next != end)
            {
                throw _scan.Error("a comma is missing between two entries");
            }
        }
    }

    private void ReadEntry(ConfigurationEntry parent, int depth)
    {
        var keyAt = _scan.At;
        var key = _scan.Next == '"' || (_scan.Next == '\'' && !IsStrict) ? _scan.TakeText() : TakeBareKey();
        _scan.SkipBlank();
        if (!TryTakeAssignment(key))
        {
            _scan.TakeRaw(); // A statement such as Nix's "inherit name;".
            return;
        }

        _scan.SkipBlank();
        var entry = new ConfigurationEntry(key, keyAt) { Start = _scan.At };
        if (_syntax == ConfigurationSyntax.Yaml && (_scan.Next is '}' or ','))
        {
            (entry.Kind, entry.Value) = Classify("null"); // YAML allows a key without a value.
        }
        else
        {
            ReadValue(entry, depth);
        }

        parent.Add(entry);
    }

    private string TakeBareKey() => IsJson ? throw _scan.Error("expected a key in quotes") : _scan.TakeIdentifier();

    private bool TryTakeAssignment(string key)
    {
        if (IsJson)
        {
            _scan.Take(':', $"a colon after \"{key}\"");
            return true;
        }

        // The labels of a block name a service or a check, which is irrelevant for gossip.
        while (_scan.Next == '"')
        {
            _scan.TakeText();
            _scan.SkipBlank();
        }

        if (_scan.TryTake('='))
        {
            _ = !IsStrict && _scan.TryTake('>');
            return true;
        }

        return _scan.Next == '{' || (IsStrict
            ? throw _scan.Error($"\"{key}\" must be followed by \"=\" and a value, or by a block in braces")
            : _scan.TryTake(':'));
    }

    private void ReadValue(ConfigurationEntry entry, int depth)
    {
        if (++_entries > MaxEntries)
        {
            throw _scan.Error($"more than {MaxEntries} keys and values");
        }

        switch (_scan.Next)
        {
            case '{':
                ReadObject(entry, depth + 1);
                return;
            case '[':
                ReadList(entry, depth + 1);
                return;
            case '"' or '\'' when _scan.Next == '"' || !IsStrict:
                entry.Value = _scan.TakeText();
                entry.Kind = ConfigurationKind.Text;
                break;
            case '<' when !IsJson:
                entry.Value = _scan.TakeHeredoc();
                entry.Kind = ConfigurationKind.Text;
                break;
            case not '\0' when !IsStrict:
                (entry.Kind, entry.Value) = Classify(TakeExpression());
                break;
            case ConfigurationScanner.Unknown:
                entry.Value = _scan.TakeUnknown();
                entry.Kind = ConfigurationKind.Bare;
                break;
            case '-' or (>= '0' and <= '9'):
                entry.Value = _scan.TakeNumber();
                entry.Kind = ConfigurationKind.Number;
                break;
            default:
                entry.Value = _scan.TakeWord();
                entry.Kind = ConfigurationKind.Word;
                break;
        }

        entry.Length = _scan.At - entry.Start;
    }

    private string TakeExpression() => _scan.TakeRaw() is { Length: > 0 } raw
        ? raw : throw _scan.Error("expected a value");

    private void ReadList(ConfigurationEntry entry, int depth)
    {
        if (depth > MaxDepth)
        {
            throw _scan.Error($"lists are nested more than {MaxDepth} levels deep");
        }

        entry.Kind = ConfigurationKind.List;
        _scan.Take('[', "an opening bracket");
        _scan.SkipBlank();
        while (_scan.Next != ']')
        {
            var item = new ConfigurationEntry("", _scan.At) { Start = _scan.At };
            ReadValue(item, depth);
            entry.Add(item);
            _scan.SkipBlank();
            var hasComma = _scan.TryTake(',');
            if (!hasComma && _scan.Next != ']' && (IsStrict || _scan.IsAtEnd))
            {
                throw _scan.Error("a comma or a closing bracket is missing");
            }

            _scan.SkipBlank();
            if (IsJson && hasComma && _scan.Next == ']')
            {
                throw _scan.Error("JSON does not allow a comma after the last value");
            }
        }

        _scan.Take(']', "a closing bracket");
        entry.Length = _scan.At - entry.Start;
    }

    /// <summary>Returns the kind of a value without quotes.</summary>
    public static (ConfigurationKind Kind, string Value) Classify(string raw) => raw switch
    {
        "true" or "false" or "null" => (ConfigurationKind.Word, raw),
        _ when ConfigurationScanner.IsNumber(raw) => (ConfigurationKind.Number, raw),
        _ => (ConfigurationKind.Bare, raw),
    };
}
