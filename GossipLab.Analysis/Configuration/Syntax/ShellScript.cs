using System.Text;
using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>
/// Computes the simple commands of a script, with their words expanded. Each branch and loop counts once. A value from
/// outside becomes <see cref="ConfigurationScanner.Unknown"/>. Source: POSIX, "Shell Command Language".
/// </summary>
internal sealed partial class ShellScript
{
    private const int MaxGrowthFactor = 8;

    private static readonly string Unknown = $"{ConfigurationScanner.Unknown}";

    private readonly string _text;
    private readonly Dictionary<string, List<string>> _variables = [];
    private readonly List<ShellCommand> _commands = [];
    private ShellCommand _command = new();
    private ShellCommand? _documentReader;
    private List<string> _words = [];
    private StringBuilder? _word;
    private string? _array; // The assignment before an open parenthesis.
    private string? _redirection; // The operator that takes the next word.
    private string? _endMarker;
    private bool _isQuoted;
    private bool _isAssignment;
    private bool _hasBranches;
    private int _budget;
    private int _at;

    private ShellScript(string script, List<string> parameters)
    {
        _text = script + "\n\n";
        _budget = MaxGrowthFactor * (script.Length + parameters.Sum(word => word.Length + 1));
        _variables["@"] = [.. parameters.Skip(1)];
        foreach (var (index, parameter) in parameters.Index())
        {
            _variables[$"{index}"] = [parameter];
        }
    }

    /// <summary>Returns the commands; empty if variables make the script too long.</summary>
    /// <param name="script">The script.</param>
    /// <param name="parameters">The words after it, from <c>$0</c>.</param>
    public static List<ShellCommand> CommandsOf(string script, List<string> parameters)
    {
        var shell = new ShellScript(script, parameters);
        while (shell._at < shell._text.Length && shell._budget >= 0)
        {
            shell.Read(shell._text[shell._at++]);
        }

        return shell._budget >= 0 ? shell._commands : [];
    }

    private void Read(char letter)
    {
        switch (letter)
        {
            case '\\' when _text[_at] == '\n':
                _at++;
                break;
            case '\\' when !_isQuoted || _text[_at] is '"' or '\\' or '$' or '`':
                Append($"{_text[_at++]}");
                break;
            case '"' when _text.AsSpan(_at).StartsWith("$@\"") && _variables["@"] is []:
                _at += 3;
                break;
            case '"':
                _isQuoted = !_isQuoted;
                Append("");
                break;
            case '`':
                TakeUntil('`');
                Append(Unknown);
                break;
            case '$':
                Expand();
                break;
            case var _ when _isQuoted:
                Append($"{letter}");
                break;
            case '\'':
                Append(TakeUntil('\''));
                break;
            case '#' when _word is null:
                _at = _text.IndexOf('\n', _at);
                break;
            case ' ' or '\t':
            case '\n' when _array is not null:
                EndWord();
                break;
            case '2' when _word is null && _text[_at] == '>':
                _redirection = letter + TakeWhile(next => next is '>' or '&');
                break;
            case >= '0' and <= '9' when _word is null && _text[_at] is '<' or '>':
                break;
            case '<' or '>':
                EndWord();
                _redirection = letter + TakeWhile(next => next is '<' or '>' or '&');
                break;
            case '(' when _isAssignment:
                EndWord();
                _array = _words.LastOrDefault();
                _words = [];
                break;
            case '\n' or ';' or '&' or '|' or '(' or ')':
                _hasBranches |= letter is not ('\n' or ';');
                EndCommand();
                _command.IsPiped = letter == '|' && _text.AsSpan(0, _at) is not [.., '|', '|'];
                ReadHereDocument(letter);
                break;
            default:
                _isAssignment |= letter == '=' && _array is null && _words is [] or ["declare", ..];
                Append($"{letter}");
                break;
        }
    }

    private void Append(string text)
    {
        _word ??= new StringBuilder();
        _word.Append(text);
    }

    private void Expand()
    {
        var name = _text[_at] switch
        {
            '{' => TakeNested('{', '}').Trim('{', '}'),
            '(' => TakeNested('(', ')'),
            '@' or '*' or '$' or '#' => $"{_text[_at++]}",
            _ => TakeWhile(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_'),
        };

        // A variable from outside counts as not set where it only adds a text, or where the script appends to it.
        var isOptional = name.Contains(":+", StringComparison.Ordinal) || _word?.Equals($"{name}=".AsSpan()) == true;
        var values = _variables.GetValueOrDefault(name.Replace('*', '@'), isOptional ? [] : [Unknown]);
        var joined = string.Join(' ', values);
        _budget -= joined.Length;
        if (!_isQuoted && !_isAssignment)
        {
            values = [.. joined.Split(' ', '\t', '\n')];
        }
        else if (_isAssignment || !name.Contains('@'))
        {
            values = [joined];
        }

        foreach (var (index, value) in values.Index())
        {
            if (index > 0)
            {
                EndWord();
            }

            if (_isQuoted || value.Length > 0)
            {
                Append(value);
            }
        }
    }

    private void EndWord()
    {
        if (_word?.ToString() is not { } word)
        {
            return;
        }

        if (_redirection == "<<")
        {
            _endMarker = word.TrimStart('-');
            _documentReader = _command;
        }
        else if (_redirection == "<")
        {
            _command.Input = word;
        }
        else if (_redirection is ">" or ">>")
        {
            _command.Output = word;
            _command.Appends = _redirection == ">>";
        }
        else if (_words is [] && word is "if" or "then" or "elif" or "else" or "while" or "until" or "do" or "{")
        {
            _hasBranches = true;
        }
        else if (_redirection is null && !(_words is [] && word is "export" or "local" or "readonly"))
        {
            _words.Add(word);
        }

        _word = null;
        _isAssignment = false;
        _redirection = _endMarker is "" ? "<<" : null; // A space can follow "<<-".
    }

    private void EndCommand()
    {
        EndWord();
        List<string> command = [.. _words.SkipWhile(word => Assignment().IsMatch(word))];
        if (_array is not null)
        {
            Assign(_array.TrimEnd('='), _words, suffix: "[@]");
        }
        else if (command is [])
        {
            _words.ConvertAll(word => word.Split('=', 2)).ForEach(parts => Assign(parts[0], [parts[1]]));
        }
        else if (command is ["set", "--", .. var parameters])
        {
            Assign("@", parameters);
        }
        else if (command is ["shift" or "unset", ..])
        {
            Assign(command[0] == "shift" ? "@" : command[^1], [Unknown]);
        }
        else
        {
            _command.Words = command;
            _command.FollowsBranch = _hasBranches;
            _commands.Add(_command);
        }

        if (!_hasBranches && command is ["exit", ..] or ["exec", _, ..])
        {
            _at = _text.Length;
        }

        _array = null;
        _words = [];
        _command = new ShellCommand();
    }

    private void Assign(string name, List<string> values, string suffix = "")
    {
        var key = name.TrimEnd('+') + suffix;
        if (name.EndsWith('+') && _variables.TryGetValue(key, out var earlier))
        {
            earlier.AddRange(values);
            return;
        }

        _variables[key] = values;
    }

    private void ReadHereDocument(char separator)
    {
        if (separator != '\n' || _endMarker is null)
        {
            return;
        }

        var document = new StringBuilder();
        while (_at < _text.Length && TakeUntil('\n').TrimStart('\t') is var line && line != _endMarker)
        {
            document.Append(line).Append('\n');
        }

        _documentReader?.Document = document.ToString();
        _endMarker = null;
    }

    private string TakeNested(char opening, char closing)
    {
        var start = _at++;
        for (var depth = 1; depth > 0 && _at < _text.Length; _at++)
        {
            depth += _text.AsSpan(_at, 1).Count(opening) - _text.AsSpan(_at, 1).Count(closing);
        }

        return _text[start.._at];
    }

    private string TakeUntil(char end)
    {
        var text = TakeWhile(letter => letter != end);
        _at++;
        return text;
    }

    private string TakeWhile(Func<char, bool> belongs)
    {
        var start = _at;
        while (_at < _text.Length && belongs(_text[_at]))
        {
            _at++;
        }

        return _text[start.._at];
    }

    [GeneratedRegex(@"^\w+\+?=", RegexOptions.NonBacktracking)]
    private static partial Regex Assignment();
}

/// <summary>A simple command of a script, with its redirections.</summary>
internal sealed record ShellCommand
{
    /// <summary>The name of the command and its arguments.</summary>
    public List<string> Words { get; set; } = [];

    /// <summary>Whether a branch or a loop of the script begins before its end.</summary>
    public bool FollowsBranch { get; set; }

    /// <summary>The file that is its standard input; null for none.</summary>
    public string? Input { get; set; }

    /// <summary>The here-document that is its standard input; null for none.</summary>
    public string? Document { get; set; }

    /// <summary>Whether its standard input is the output of the command before it.</summary>
    public bool IsPiped { get; set; }

    /// <summary>The file that gets its standard output; null for none.</summary>
    public string? Output { get; set; }

    /// <summary>Whether the output is added to the end of that file.</summary>
    public bool Appends { get; set; }

    /// <summary>Returns the last part of a path.</summary>
    public static string NameOf(string path) => path[(path.LastIndexOf('/') + 1)..];
}
