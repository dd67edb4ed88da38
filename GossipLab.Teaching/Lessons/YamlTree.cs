using GossipLab.Core.Primitives;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// Parses YAML with limits on its length and depth. Aliases are rejected because a small file can use them to exhaust
/// the memory.
/// </summary>
internal sealed class YamlTree
{
    /// <summary>Maximum length of a file in characters.</summary>
    public const int MaxCharacters = 200_000;

    private const int MaxParts = 5_000;
    private const int MaxDepth = 12;

    // The parser's own messages speak of block mappings, scalars and tokens.
    private const string Invalid = "invalid YAML at or near this line: indent with spaces, close all quotes and "
        + "brackets, and put a text in quotes if it has \": \" or begins with \"{\"";

    private readonly IParser _events;
    private int _parts;

    private YamlTree(IParser events) => _events = events;

    /// <summary>Parses a file.</summary>
    /// <returns>The error, or null.</returns>
    public static LessonError? Read(string text, out YamlPart? root)
    {
        root = null;
        if (text.Length > MaxCharacters)
        {
            return new LessonError(1,
                $"a lesson can have at most {MaxCharacters:N0} characters; this one has {text.Length:N0}");
        }

        if (text.Contains('\0', StringComparison.Ordinal))
        {
            return new LessonError(1, "this is not a text file; save the lesson as UTF-8 text");
        }

        return Read(new Parser(new StringReader(text)), out root);
    }

    /// <summary>Builds the tree from the events of a parser, which may throw any exception.</summary>
    /// <returns>The error, at the line where it was detected; null if there is none.</returns>
    internal static LessonError? Read(IParser events, out YamlPart? root)
    {
        var tree = new YamlTree(events);
        (YamlPart? Root, LessonError? Error) read = default;
        var error = ParserGuard.FindError(() => read = tree.ReadDocument());
        root = read.Root;
        return error is null ? read.Error : new LessonError(Math.Max(1, LineOf(events.Current)), Invalid);
    }

    private (YamlPart? Root, LessonError? Error) ReadDocument()
    {
        try
        {
            _events.Consume<StreamStart>();
            Expect<DocumentStart>("the file is empty");
            var root = Part(0);
            _events.Consume<DocumentEnd>();
            Expect<StreamEnd>("a file must contain one lesson, but a second document starts here");
            return (root, null);
        }
        catch (YamlException fault)
        {
            var reason = fault is SyntaxErrorException or SemanticErrorException ? Invalid : fault.Message;
            return (null, new LessonError(Math.Max(1, (int)fault.Start.Line), reason));
        }
    }

    private void Expect<T>(string otherwise)
        where T : ParsingEvent
    {
        if (!_events.TryConsume<T>(out _))
        {
            throw At(LineOf(_events.Current), otherwise);
        }
    }

    private YamlPart Part(int depth)
    {
        var line = LineOf(_events.Current);
        if (++_parts > MaxParts || depth > MaxDepth)
        {
            throw At(line, depth > MaxDepth ? $"parts can be nested at most {MaxDepth} levels deep"
                : $"a lesson can have at most {MaxParts} parts");
        }

        if (_events.TryConsume<Scalar>(out var text))
        {
            return new YamlPart(line) { Text = text.Value, IsQuoted = text.Style != ScalarStyle.Plain };
        }

        if (_events.TryConsume<SequenceStart>(out _))
        {
            var items = new List<YamlPart>();
            while (!_events.TryConsume<SequenceEnd>(out _))
            {
                items.Add(Part(depth + 1));
            }

            return new YamlPart(line) { List = items };
        }

        return _events.TryConsume<MappingStart>(out _)
            ? Map(line, depth) : throw At(line, "aliases (* and &) are not allowed");
    }

    private YamlPart Map(int line, int depth)
    {
        var members = new List<(string Key, YamlPart Value)>();
        while (!_events.TryConsume<MappingEnd>(out _))
        {
            var at = LineOf(_events.Current);
            if (!_events.TryConsume<Scalar>(out var key))
            {
                throw At(at, "a key must be plain text");
            }

            if (members.Exists(member => member.Key == key.Value))
            {
                throw At(at, $"duplicate key \"{key.Value}\"");
            }

            members.Add((key.Value, Part(depth + 1)));
        }

        return new YamlPart(line) { Map = members };
    }

    private static int LineOf(ParsingEvent? what) => (int)(what?.Start.Line ?? 1);

    private static YamlException At(int line, string reason) => new(new Mark(0, line, 1), new Mark(0, line, 1), reason);
}

/// <summary>A part of a YAML file with its line number: a text, a list, or a map whose keys keep their order.</summary>
internal sealed class YamlPart(int line)
{
    public int Line => line;

    /// <summary>The text; null for a list or a map.</summary>
    public string? Text { get; init; }

    /// <summary>
    /// Whether the text was written in quotes, so that it is never read as a number or a Boolean value.
    /// </summary>
    public bool IsQuoted { get; init; }

    /// <summary>The members of a map; null for other parts.</summary>
    public List<(string Key, YamlPart Value)>? Map { get; init; }

    /// <summary>The items of a list; null for other parts.</summary>
    public List<YamlPart>? List { get; init; }

    /// <summary>The member of a map with a key; null if there is none.</summary>
    public YamlPart? this[string key] => Map?.Find(member => member.Key == key).Value;

    /// <summary>Returns whether a word occurs anywhere in the part.</summary>
    public bool ContainsWord(string word) => Text?.Contains(word, StringComparison.Ordinal) == true
        || List?.Exists(item => item.ContainsWord(word)) == true
        || Map?.Exists(member => member.Value.ContainsWord(word)) == true;
}
