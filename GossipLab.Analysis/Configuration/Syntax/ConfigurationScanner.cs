using System.Globalization;
using System.Text;

namespace GossipLab.Analysis.Configuration.Syntax;

/// <summary>Reads a configuration character by character.</summary>
internal sealed class ConfigurationScanner(string text, ConfigurationSyntax syntax, int start = 0)
{
    /// <summary>Stands for one character of an expression that a template fills in.</summary>
    public const char Unknown = '\uE000';

    private readonly bool _isJson = syntax == ConfigurationSyntax.Json;

    public int At { get; private set; } = start;

    public bool IsAtEnd => At >= text.Length;

    // Configurations never contain a zero character, so it marks the end of the text.
    public char Next => IsAtEnd ? '\0' : text[At];

    public ConfigurationError Error(string problem) => new(Math.Min(At, text.Length), problem);

    public void SkipBlank()
    {
        while (!IsAtEnd)
        {
            if (char.IsWhiteSpace(Next) || Next == '\uFEFF')
            {
                Step();
            }
            else if (Next == '#' || Sees("//"))
            {
                RefuseCommentInJson();
                while (!IsAtEnd && Next != '\n')
                {
                    Step();
                }
            }
            else if (Sees("/*"))
            {
                RefuseCommentInJson();
                SkipComment();
            }
            else
            {
                return;
            }
        }
    }

    public bool TryTake(char mark)
    {
        if (Next != mark || IsAtEnd)
        {
            return false;
        }

        Step();
        return true;
    }

    public void Take(char mark, string what)
    {
        if (!TryTake(mark))
        {
            throw Error(IsAtEnd ? $"expected {what}, but the text ends" : $"expected {what}, not \"{Next}\"");
        }
    }

    public string TakeText()
    {
        var began = At;
        var quote = Next == '\'' && !_isJson ? '\'' : '"';
        Take(quote, "a quote");
        var value = new StringBuilder();
        while (Next != quote || IsAtEnd)
        {
            if (IsAtEnd || Next == '\n')
            {
                throw new ConfigurationError(began, "the closing quote is missing");
            }

            value.Append(Next == '\\' ? TakeEscape() : TakeAny());
        }

        Take(quote, "a quote");
        return value.ToString();
    }

    public string TakeIdentifier() => TakeWhile(
        static letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-' or '.', "a key");

    public string TakeWord()
    {
        var word = TakeWhile(static letter => char.IsAsciiLetter(letter), "a value");
        return word is "true" or "false" or "null"
            ? word : throw Error($"\"{word}\" is not a valid value; strings need quotes");
    }

    public string TakeNumber()
    {
        var number = TakeWhile(
            static letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '+' or '.', "a number");
        return IsNumber(number)
            ? number : throw Error($"\"{number}\" is not a number; durations need quotes, for example \"500ms\"");
    }

    /// <summary>Takes the mark of an expression that a template fills in.</summary>
    public string TakeUnknown() => TakeWhile(static letter => letter == Unknown, "a value");

    public static bool IsNumber(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);

    /// <summary>
    /// Takes an expression: everything up to the end of the line or to a comma, semicolon or bracket outside of the
    /// brackets of the expression.
    /// </summary>
    public string TakeRaw()
    {
        var start = At;
        var depth = 0;
        while (!IsAtEnd && !(depth == 0 && Next is ',' or ';' or '}' or ']' or '\n'))
        {
            if (Next is '(' or '[' or '{')
            {
                depth++;
            }
            else if (Next is ')' or ']' or '}')
            {
                depth--;
            }

            Step();
        }

        while (At > start && char.IsWhiteSpace(text[At - 1]))
        {
            At--;
        }

        return text[start..At];
    }

    public string TakeHeredoc()
    {
        var began = At;
        Take('<', "\"<<\"");
        Take('<', "\"<<\"");
        TryTake('-');
        var end = TakeIdentifier();
        var value = new StringBuilder();
        TakeLine();
        while (!IsAtEnd)
        {
            var line = TakeLine();
            if (line.Trim() == end)
            {
                return value.ToString();
            }

            value.Append(line).Append('\n');
        }

        throw new ConfigurationError(began, $"the end marker {end} of the heredoc is missing");
    }

    private string TakeLine()
    {
        var start = At;
        while (!IsAtEnd && Next != '\n')
        {
            Step();
        }

        var line = text[start..At];
        TryTake('\n');
        return line;
    }

    private string TakeWhile(Func<char, bool> belongs, string what)
    {
        var start = At;
        while (!IsAtEnd && belongs(Next))
        {
            Step();
        }

        if (At > start)
        {
            return text[start..At];
        }

        throw Error(IsAtEnd ? $"expected {what}, but the text ends" : $"expected {what}, not \"{Next}\"");
    }

    private char TakeEscape()
    {
        Step();
        var letter = TakeAny();
        if (letter != 'u')
        {
            return letter switch { 'n' => '\n', 't' => '\t', 'r' => '\r', 'b' => '\b', 'f' => '\f', _ => letter };
        }

        var digits = At + 4 <= text.Length ? text.AsSpan(At, 4) : default;
        if (!ushort.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var code))
        {
            throw Error("\"\\u\" must be followed by four hexadecimal digits");
        }

        At += 4;
        return (char)code;
    }

    private char TakeAny()
    {
        if (IsAtEnd)
        {
            throw Error("the text ends unexpectedly");
        }

        var letter = Next;
        Step();
        return letter;
    }

    private void SkipComment()
    {
        var began = At;
        while (!Sees("*/"))
        {
            if (IsAtEnd)
            {
                throw new ConfigurationError(began, "the end of the comment is missing");
            }

            Step();
        }

        At += 2;
    }

    private void RefuseCommentInJson()
    {
        if (_isJson)
        {
            throw Error("JSON does not allow comments: remove it, or use HCL");
        }
    }

    private bool Sees(string mark) => string.CompareOrdinal(text, At, mark, 0, mark.Length) == 0;

    private void Step() => At++;
}

/// <summary>Syntax error in a configuration. Caught by the reader of the text.</summary>
#pragma warning disable CA1064 // The exception never leaves this assembly.
internal sealed class ConfigurationError(int at, string problem) : Exception(problem)
#pragma warning restore CA1064
{
    /// <summary>Position of the error in the text, counted from 0.</summary>
    public int At => at;
}
