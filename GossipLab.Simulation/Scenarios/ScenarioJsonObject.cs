using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// Reads the members of one object of a scenario file by name, and records every error with its path. A member that is
/// absent or invalid gives its fallback, so that reading continues and finds further errors.
/// </summary>
internal sealed class ScenarioJsonObject
{
    private const string SpanWords = "a number of milliseconds with at most 4 decimals";
    private const string MomentWords = "a number of milliseconds with at most 3 decimals";
    private const string ChanceWords = "a chance: 0 to 1 with at most 6 decimals, or a fraction such as \"1/3\"";

    private readonly List<ScenarioError> _errors;
    private readonly Dictionary<string, JsonElement> _members = new(StringComparer.Ordinal);
    private readonly List<string> _names = [];
    private readonly List<string> _known = [];
    private readonly bool _isComplete;

    /// <summary>Starts to read an object.</summary>
    /// <param name="element">The object; any other kind of element is recorded as an error.</param>
    /// <param name="path">The path of the object, for example <c>$.network</c>.</param>
    /// <param name="errors">The list to which errors are added.</param>
    /// <param name="isComplete">Whether it is an error if a member is absent when it is read.</param>
    public ScenarioJsonObject(JsonElement element, string path, List<ScenarioError> errors, bool isComplete = false)
    {
        _errors = errors;
        _isComplete = isComplete && element.ValueKind == JsonValueKind.Object;
        Path = path;
        if (element.ValueKind != JsonValueKind.Object)
        {
            AddErrorAt(path, $"{ScenarioJsonScalar.Quote(element)} is not an object");
            return;
        }

        foreach (var member in element.EnumerateObject())
        {
            Add(member);
        }
    }

    /// <summary>Path of the object in the file.</summary>
    public string Path { get; }

    /// <summary>Reads a field with a string.</summary>
    public string Text(string name, string fallback)
    {
        if (Require(name) is not { } member)
        {
            return fallback;
        }

        if (ScenarioJsonScalar.Text(member) is { } text)
        {
            return text;
        }

        AddError(name, $"{ScenarioJsonScalar.Quote(member)} is not a string");
        return fallback;
    }

    /// <summary>Returns whether an optional member is present.</summary>
    public bool Has(string name) => Find(name) is not null;

    /// <summary>Reads true or false.</summary>
    public bool Flag(string name, bool fallback) =>
        Read(name, Require(name), ScenarioJsonScalar.Flag, "true or false") ?? fallback;

    /// <summary>Reads a 32-bit integer.</summary>
    public int Count(string name, int fallback) =>
        Read(name, Require(name), ScenarioJsonScalar.Count, "a 32-bit integer") ?? fallback;

    /// <summary>Reads a 64-bit integer.</summary>
    public long Whole(string name, long fallback) =>
        Read(name, Require(name), ScenarioJsonScalar.Whole, "a 64-bit integer") ?? fallback;

    /// <summary>Reads an unsigned 64-bit integer.</summary>
    public ulong Unsigned(string name, ulong fallback) =>
        Read(name, Require(name), ScenarioJsonScalar.Unsigned, "an unsigned 64-bit integer") ?? fallback;

    /// <summary>Reads a duration in milliseconds.</summary>
    public TimeSpan Span(string name, TimeSpan fallback) =>
        Read(name, Require(name), ScenarioJsonScalar.Span, SpanWords) ?? fallback;

    /// <summary>Reads an optional duration.</summary>
    public TimeSpan? SpanOrNull(string name) => Read(name, Find(name), ScenarioJsonScalar.Span, SpanWords);

    /// <summary>Reads a list of values; empty if the list is absent.</summary>
    /// <param name="name">The name of the list.</param>
    /// <param name="read">Reads one item; null if it is invalid.</param>
    /// <param name="expected">Description of a valid item, for error messages.</param>
    public IReadOnlyList<T> Values<T>(string name, Func<JsonElement, T?> read, string expected)
        where T : struct
    {
        var values = new List<T>();
        foreach (var (item, path) in Items(name))
        {
            var value = read(item);
            values.Add(value.GetValueOrDefault());
            if (value is null)
            {
                AddErrorAt(path, $"{ScenarioJsonScalar.Quote(item)} is not {expected}");
            }
        }

        return values.Count == 0 ? Array.Empty<T>() : values.ToArray(); // All empty lists are one, and so equal.
    }

    /// <summary>Reads a time in milliseconds.</summary>
    public Instant Moment(string name) =>
        Read(name, Require(name), ScenarioJsonScalar.Moment, MomentWords) ?? Instant.Zero;

    /// <summary>Reads a probability from 0 to 1.</summary>
    public Ratio Chance(string name, Ratio fallback) =>
        Read(name, Require(name), ScenarioJsonScalar.Chance, ChanceWords) ?? fallback;

    /// <summary>Reads an optional probability.</summary>
    public Ratio? ChanceOrNull(string name) => Read(name, Find(name), ScenarioJsonScalar.Chance, ChanceWords);

    /// <summary>Reads a member of an enumeration by its word in the file.</summary>
    public T Member<T>(string name, T fallback)
        where T : struct, Enum => (T)(object)Member(name, (Enum)(object)fallback);

    /// <summary>Reads one of several values by its word in the file.</summary>
    public T OneOf<T>(string name, IReadOnlyList<T> values, T fallback)
        where T : class
    {
        if (Require(name) is not { } member)
        {
            return fallback;
        }

        var text = ScenarioJsonScalar.Text(member);
        if (values.FirstOrDefault(value => ScenarioJsonScalar.Word($"{value}") == text) is { } found)
        {
            return found;
        }

        var words = string.Join(", ", values.Select(value => ScenarioJsonScalar.Word($"{value}")));
        AddError(name, $"{ScenarioJsonScalar.Quote(member)} is not one of {words}");
        return fallback;
    }

    /// <summary>Reads an object with settings; null if it is absent.</summary>
    public TOptions? Section<TOptions>(string name, IEnumerable<RunSetting<TOptions>> settings, TOptions usual)
        where TOptions : class
    {
        if (Child(name) is not { } section)
        {
            return null;
        }

        var options = section.All(settings, usual);
        section.Finish();
        return options;
    }

    /// <summary>Reads settings. Those that are absent keep the values of the given options.</summary>
    public TOptions All<TOptions>(IEnumerable<RunSetting<TOptions>> settings, TOptions options) => settings.Aggregate(
        options, (read, setting) => setting.With(read, Value(setting.Key, setting.Get(read))));

    /// <summary>Reads a node by its number.</summary>
    public NodeId Node(string name) => new(Count(name, 0));

    /// <summary>Reads a key by its name or its number.</summary>
    public int Key(string name) => Read(name, Require(name), KeyOf, "a key: a letter, or a number from 0") ?? 0;

    /// <summary>Returns an object inside this one, or null if it is absent.</summary>
    public ScenarioJsonObject? Child(string name) =>
        Find(name) is { } member ? new ScenarioJsonObject(member, PathOf(name), _errors) : null;

    /// <summary>Returns an object of a list inside this one. All its members that are read must be present.</summary>
    public ScenarioJsonObject At(JsonElement item, string path) => new(item, path, _errors, isComplete: true);

    /// <summary>Returns the items of a list with their paths; none if the list is absent.</summary>
    public IEnumerable<(JsonElement Item, string Path)> Items(string name)
    {
        if (Require(name) is not { } member)
        {
            yield break;
        }

        if (member.ValueKind != JsonValueKind.Array)
        {
            AddError(name, $"{ScenarioJsonScalar.Quote(member)} is not a list");
            yield break;
        }

        var index = 0;
        foreach (var item in member.EnumerateArray())
        {
            yield return (item, FormattableString.Invariant($"{PathOf(name)}[{index++}]"));
        }
    }

    /// <summary>Records an error for each member that was never read.</summary>
    public void Finish()
    {
        foreach (var name in _names)
        {
            if (!_known.Contains(name))
            {
                AddError(name, $"is unknown; allowed are {string.Join(", ", _known)}");
            }
        }
    }

    /// <summary>Records an error of a member.</summary>
    public void AddError(string name, string problem) => AddErrorAt(PathOf(name), problem);

    /// <summary>Records an error at a path. Errors beyond <see cref="ScenarioJson.MaxErrors"/> are ignored.</summary>
    public void AddErrorAt(string path, string problem)
    {
        if (_errors.Count < ScenarioJson.MaxErrors)
        {
            _errors.Add(new ScenarioError(path, problem));
        }
    }

    private static int? KeyOf(JsonElement element) =>
        ItemNames.Find(ScenarioJsonScalar.Text(element) ?? element.GetRawText());

    private object Value(string name, object fallback) => fallback switch
    {
        bool flag => Flag(name, flag),
        int count => Count(name, count),
        long number => Whole(name, number),
        TimeSpan span => Span(name, span),
        Ratio chance => Chance(name, chance),
        IReadOnlyList<TimeSpan> => Values(name, ScenarioJsonScalar.Span, SpanWords),
        IReadOnlyList<Ratio> => Values(name, ScenarioJsonScalar.Chance, ChanceWords),
        _ => Member(name, (Enum)fallback),
    };

    private Enum Member(string name, Enum fallback) =>
        OneOf(name, [.. Enum.GetValues(fallback.GetType()).Cast<Enum>()], fallback);

    private T? Read<T>(string name, JsonElement? member, Func<JsonElement, T?> read, string expected)
        where T : struct
    {
        if (member is not { } element)
        {
            return null;
        }

        var value = read(element);
        if (value is null)
        {
            AddError(name, $"{ScenarioJsonScalar.Quote(element)} is not {expected}");
        }

        return value;
    }

    private JsonElement? Require(string name)
    {
        var member = Find(name);
        if (member is null && _isComplete)
        {
            AddError(name, "is missing");
        }

        return member;
    }

    private JsonElement? Find(string name)
    {
        _known.Add(name);
        return _members.TryGetValue(name, out var member) ? member : null;
    }

    private void Add(JsonProperty member)
    {
        var name = NameOf(member);
        if (_members.TryAdd(name, member.Value))
        {
            _names.Add(name);
        }
        else
        {
            AddError(name, "occurs twice");
        }
    }

    private static string NameOf(JsonProperty member)
    {
        try
        {
            return member.Name;
        }
        catch (InvalidOperationException)
        {
            return "\uFFFD"; // half a surrogate pair: valid JSON, but no string
        }
    }

    private string PathOf(string name) => name.Length > 0 && name.All(char.IsAsciiLetterOrDigit)
        ? $"{Path}.{ScenarioJsonScalar.Shorten(name)}"
        : $"{Path}['{ScenarioJsonScalar.Shorten(string.Concat(name.Where(letter => !char.IsControl(letter))))}']";
}
