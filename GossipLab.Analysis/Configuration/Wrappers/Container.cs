using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The keys of a compose file or a manifest that decide what one container starts.</summary>
/// <param name="isCompose">Whether the text is a whole compose file.</param>
/// <param name="isManifest">Whether it has a pod of Kubernetes. A fragment is neither.</param>
internal sealed partial class Container(bool isCompose, bool isManifest)
{
    private const string Keys = """["']?(?<key>image|entrypoint|command|args)["']?:""";

    private static readonly string Unknown = $"{ConfigurationScanner.Unknown}";

    private readonly Dictionary<string, YamlValue> _values = [];
    private readonly List<string> _startTexts = [];

    /// <summary>The indexes of the lines with its command line, and their text after the key.</summary>
    public List<(int Index, string Text)> Lines { get; } = [];

    /// <summary>The values as they are written, without an image whose name is fixed.</summary>
    public IReadOnlyList<string> StartTexts => _startTexts;

    /// <summary>The image; empty if the text does not show that its entrypoint is used.</summary>
    public string Image => (isCompose || isManifest) && !HasEntrypoint ? string.Concat(WordsOf("image")) : "";

    /// <summary>The image without its tag and the default registry; empty in a fragment.</summary>
    public string ImageName =>
        isCompose || isManifest ? ImageAffix().Replace(string.Concat(WordsOf("image")), "") : "";

    /// <summary>Whether the entrypoint of the image is replaced.</summary>
    public bool HasEntrypoint => _values.ContainsKey("entrypoint") || (isManifest && WordsOf("command").Any());

    /// <summary>The argument vector, without the entrypoint of the image.</summary>
    public List<string> Words => [.. WordsOf("entrypoint"), .. WordsOf("command"), .. WordsOf("args")];

    /// <summary>Returns the containers in the lines of any text.</summary>
    public static List<Container> FindAll(string[] lines)
    {
        var isCompose = lines.Any(line => line.StartsWith("services:", StringComparison.Ordinal));
        var isManifest = !isCompose && lines.Any(line => line.Trim() is "containers:" or "\"containers\": [");
        var all = new List<Container>();
        var open = new Stack<(int Column, Container Container)>();
        for (var index = 0; index < lines.Length; index++)
        {
            var line = lines[index];
            if (IsBlank(line))
            {
                continue;
            }

            var margin = line.StartsWith("---", StringComparison.Ordinal) ? -1 : YamlValue.MarginOf(line);
            while (open.TryPeek(out var inner) && inner.Column > margin)
            {
                open.Pop();
            }

            var column = line.Length - line.TrimStart(' ', '-').Length;
            if (Key().Match(line) is { Success: true } key)
            {
                var further = new ArraySegment<string>(lines)[(index + 1)..].TakeWhile(next => Continues(next, column));
                string[] value = [line[key.Length..], .. further];
                At(column).Add(key.Groups["key"].Value, index, value);
                index += value.Length - 1;
                continue;
            }

            foreach (Match pair in KeyInBraces().Matches(line))
            {
                At(column + 1).Add(pair.Groups["key"].Value, index, [pair.Groups["value"].Value]);
            }
        }

        return all;

        Container At(int column)
        {
            if (!open.TryPeek(out var inner) || inner.Column != column)
            {
                all.Add(new Container(isCompose, isManifest));
                open.Push((column, all[^1]));
            }

            return open.Peek().Container;
        }
    }

    private static bool IsBlank(string line) =>
        line.AsSpan().Trim() is [] or ['#', ..] || ContinuedCommands.IsOfTemplate(line);

    // A list need not be indented.
    private static bool Continues(string line, int column) => IsBlank(line) || YamlValue.MarginOf(line) > column
        || (YamlValue.MarginOf(line) == column && line.AsSpan(column) is ['-', ' ', ..] or ['-']);

    private void Add(string key, int index, string[] lines)
    {
        var text = string.Join('\n', lines.Where(line => !ContinuedCommands.IsOfTemplate(line)));
        if ((isCompose && key == "args") || OtherValue().IsMatch(text))
        {
            return;
        }

        _values[key] = YamlValue.Read(Template().Replace(text, Unknown));
        Lines.AddRange(lines.Select((line, offset) => (index + offset, line)));
        if (key != "image" || !TaggedImage().IsMatch(text))
        {
            _startTexts.AddRange(lines);
        }
    }

    private IEnumerable<string> WordsOf(string key)
    {
        var value = _values.GetValueOrDefault(key, new YamlValue([], IsList: true));
        var items = value.Items.Select(item => (isCompose ? ComposeVariable() : PodVariable()).Replace(item, ValueOf));
        return value.IsList ? items : items.SelectMany(Split);
    }

    private static string ValueOf(Match variable) => variable switch
    {
        { Value: "$$" } => "$",
        _ when variable.Groups["default"].Success => variable.Groups["default"].Value,
        _ => Unknown,
    };

    // Docker Compose 5.5.1 knows neither comments nor continued lines, and drops all from the first operator.
    private static IEnumerable<string> Split(string command) => Word().Matches(command)
        .TakeWhile(word => !word.Groups["operator"].Success)
        .Select(word => Quoting().Replace(word.Value, part => Unquote(part.Value)));

    private static string Unquote(string part) => part[0] == '\'' ? part.Trim('\'')
        : Escape().Replace(part, Unescape);

    private static string Unescape(Match found) => found.Value switch
    {
        @"\n" => "\n",
        @"\t" => "\t",
        var other => other[1..],
    };

    [GeneratedRegex($"^ *(?:- +)?{Keys}", RegexOptions.NonBacktracking)]
    private static partial Regex Key();

    [GeneratedRegex("[{,] *" + Keys + $" *(?<value>{YamlValue.FlowValue})", RegexOptions.NonBacktracking)]
    private static partial Regex KeyInBraces();

    [GeneratedRegex(@"^(?:(?:registry-1\.)?docker\.io/)?(?:library/)?|[:@][^/]*$", RegexOptions.NonBacktracking)]
    private static partial Regex ImageAffix();

    [GeneratedRegex("""^\s*["']?[\w./-]+:[^/\s]*(?:\s+#.*)*\s*$""", RegexOptions.NonBacktracking)]
    private static partial Regex TaggedImage();

    // No value, a mapping, or a task of a playbook that starts a container.
    [GeneratedRegex(@"\A\s*(?:(?:null|~)?\s*\z|[\w.-]+:\s|\{[^{]|[>|""'\s-]*(?:docker|podman|kubectl|helm) )",
        RegexOptions.NonBacktracking)]
    private static partial Regex OtherValue();

    [GeneratedRegex(@"\{\{[^{}]*\}\}|\{%[^%]*%\}", RegexOptions.NonBacktracking)]
    private static partial Regex Template();

    [GeneratedRegex(@"\$(?:\$|[A-Za-z_]\w*|\{\w+(?::?-(?<default>[^{}]*)|:?\+(?<default>)(?:[^{}]|\{\w+\})*"
        + @"|(?:[^{}]|\{[^{}]*\})*)\})", RegexOptions.NonBacktracking)]
    private static partial Regex ComposeVariable();

    [GeneratedRegex(@"\$\$|\$\(\w+\)", RegexOptions.NonBacktracking)]
    private static partial Regex PodVariable();

    [GeneratedRegex("""(?<operator>[;&|<]|\d?>)|(?:[^\s"'\\;&|<>]|\\.|"(?:[^"\\]|\\.)*"?|'[^']*'?)+""",
        RegexOptions.NonBacktracking | RegexOptions.Singleline)]
    private static partial Regex Word();

    [GeneratedRegex("""\\.|"(?:[^"\\]|\\.)*"?|'[^']*'?""", RegexOptions.NonBacktracking | RegexOptions.Singleline)]
    private static partial Regex Quoting();

    [GeneratedRegex(@"\\.|""", RegexOptions.NonBacktracking | RegexOptions.Singleline)]
    private static partial Regex Escape();
}
