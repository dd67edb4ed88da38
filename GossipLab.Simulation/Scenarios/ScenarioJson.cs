using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Values;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Topology;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// Reads and writes scenario files (<c>*.gossiplab.json</c>): a complete run as text that people can read and edit. A
/// file that was written and read again gives the same run, event for event.
/// </summary>
public static class ScenarioJson
{
    /// <summary>Version of the file format. Files of other versions are rejected.</summary>
    public const int FileVersion = 1;

    /// <summary>Maximum size of a file, in bytes.</summary>
    public const int MaxBytes = 1 << 20;

    /// <summary>Maximum number of errors reported for one file.</summary>
    public const int MaxErrors = 5;

    private const int MaxDepth = 8;
    private const int MaxEngineLength = 32;

    private static readonly Scenario Defaults = new();

    // Not a field, so that reading does not create the encoder.
    private static JsonWriterOptions Indented => new()
    {
        Indented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>
    /// Writes a scenario as a file. The file contains the essential settings and every setting that is not at its
    /// default, always in the same order.
    /// </summary>
    /// <param name="scenario">The scenario; it must be valid.</param>
    public static string Write(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return Encoding.UTF8.GetString(Object(json => WriteMembers(json, scenario))) + "\n";
    }

    /// <summary>Reads a scenario file. The scenario is used only if the whole file is valid.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="scenario">The scenario; null if the file has an error.</param>
    /// <param name="errors">The first <see cref="MaxErrors"/> errors with their paths; empty for a valid file.</param>
    /// <returns>Whether the file is valid.</returns>
    public static bool TryRead(
        string text, [NotNullWhen(true)] out Scenario? scenario, out IReadOnlyList<ScenarioError> errors)
    {
        ArgumentNullException.ThrowIfNull(text);
        var found = new List<ScenarioError>();
        Scenario? read = null;
        if (ParserGuard.FindError(() => read = Parse(text, found)) is { } error)
        {
            found.Add(new ScenarioError("$", error));
        }

        scenario = read;
        errors = found;
        if (found.Count > 0)
        {
            scenario = null;
        }

        return scenario is not null;
    }

    /// <summary>
    /// Reads a file whose nodes may be unable to find each other. An editor keeps such a drawing, which cannot run yet.
    /// </summary>
    /// <param name="text">The text of the file.</param>
    /// <returns>The scenario; null if the file has any other error.</returns>
    public static Scenario? FindDrawing(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var found = new List<ScenarioError>();
        Scenario? read = null;
        return ParserGuard.FindError(() => read = Parse(text, found)) is null
            && found.TrueForAll(TopologyValidator.IsAboutReach)
            && read is { Overlay.Edges.Count: <= OverlayOptions.MaxEdges, Contacts.Count: <= OverlayOptions.MaxEdges }
                ? read : null;
    }

    /// <summary>
    /// Returns a warning about a valid scenario that was made with another version of the engine, or null.
    /// </summary>
    /// <param name="scenario">The scenario to check.</param>
    public static string? FindVersionWarning(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return scenario.Engine == Scenario.EngineVersion ? null
            : $"made with engine {scenario.Engine}, opened with {Scenario.EngineVersion}: events may differ";
    }

    private static void WriteMembers(Utf8JsonWriter json, Scenario scenario)
    {
        var fields = new ScenarioJsonFields(json);
        fields.Put("gossiplab", FileVersion);
        fields.Put("engine", scenario.Engine);
        fields.Put("name", scenario.Name);
        fields.Put("seed", scenario.Seed);
        fields.Put("nodes", scenario.Nodes);
        if (ValueSettings.All.Any(setting => setting.Differs(scenario.Node.Value, Defaults.Node.Value)))
        {
            fields.PutSection("value", ValueSettings.All, scenario.Node.Value, Defaults.Node.Value);
        }

        fields.PutSection(
            "dissemination", DisseminationSettings.All, scenario.Node.Dissemination, Defaults.Node.Dissemination);
        if (scenario.UserCode is { } program)
        {
            UserNodes.ScenarioJsonUserCode.Write(fields, program);
        }
        else
        {
            ScenarioJsonMembership.Write(fields, scenario.Node);
        }

        ScenarioJsonPayload.Write(fields, scenario.Node);
        fields.PutObject("network", part =>
        {
            part.PutSection("latency", NetworkSettings.Latency, scenario.Network.Latency, Defaults.Network.Latency);
            part.PutAll(NetworkSettings.All, scenario.Network, Defaults.Network);
            ScenarioJsonTopology.WriteNetwork(json, scenario.Network);
        });
        ScenarioJsonTopology.Write(fields, scenario, Defaults);
        ScenarioJsonCommands.WriteAll(json, scenario.Commands, indent: 4);
        ScenarioJsonBranches.Write(json, scenario.Branches);
    }

    /// <summary>Writes one object as indented JSON.</summary>
    internal static byte[] Object(Action<Utf8JsonWriter> fill)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, Indented))
        {
            json.WriteStartObject();
            fill(json);
            json.WriteEndObject();
        }

        return buffer.ToArray();
    }

    private static Scenario? Parse(string text, List<ScenarioError> errors)
    {
        // Some editors put a byte order mark at the start of a file.
        var json = text.AsMemory(text.StartsWith('\uFEFF') ? 1 : 0);
        if (json.Length > MaxBytes || Encoding.UTF8.GetByteCount(json.Span) > MaxBytes)
        {
            errors.Add(new ScenarioError("$", $"the file is longer than {MaxBytes} bytes"));
            return null;
        }

        try
        {
            // Half a surrogate pair cannot be encoded; it becomes the replacement character.
            var bytes = Encoding.UTF8.GetBytes(json.ToArray());
            using var document = JsonDocument.Parse(bytes, new JsonDocumentOptions { MaxDepth = MaxDepth });
            return Read(document.RootElement, errors);
        }
        catch (JsonException exception)
        {
            var place = FormattableString.Invariant(
                $"line {exception.LineNumber + 1}, byte {exception.BytePositionInLine + 1}");
            errors.Add(new ScenarioError("$", $"is not valid JSON, or nested deeper than {MaxDepth} levels: {place}"));
            return null;
        }
    }

    private static Scenario? Read(JsonElement element, List<ScenarioError> errors)
    {
        var root = new ScenarioJsonObject(element, "$", errors);
        if (element.ValueKind != JsonValueKind.Object || !IsOfThisVersion(root, errors))
        {
            return null;
        }

        var scenario = new Scenario
        {
            Engine = root.Text("engine", Scenario.EngineVersion),
            Name = root.Text("name", "custom"),
            Seed = root.Unsigned("seed", 1),
            Nodes = root.Count("nodes", 16),
            NodeNames = ScenarioJsonTopology.ReadNames(root, "nodeNames"),
            Node = ScenarioJsonMembership.Read(root.Child("membership")) with
            {
                Value = root.Section("value", ValueSettings.All, Defaults.Node.Value) ?? Defaults.Node.Value,
                Dissemination = root.Section("dissemination", DisseminationSettings.All, Defaults.Node.Dissemination)
                    ?? Defaults.Node.Dissemination,
            },
            Network = ReadNetwork(root.Child("network")),
            Overlay = ScenarioJsonTopology.ReadOverlay(root.Child("overlay")),
            Contacts = ScenarioJsonTopology.ReadContacts(root),
            Layout = ScenarioJsonTopology.ReadLayout(root.Child("layout")),
            Commands = ScenarioJsonCommands.Read(root),
            Branches = ScenarioJsonBranches.Read(root),
        };
        scenario = scenario with { Node = ScenarioJsonPayload.Read(root.Child("payload"), scenario.Node) };
        scenario = UserNodes.ScenarioJsonUserCode.Read(root, scenario);
        root.Finish();
        CheckEngine(root, scenario.Engine);
        CheckRanges(root, scenario, errors);
        return scenario;
    }

    private static NetworkOptions ReadNetwork(ScenarioJsonObject? json)
    {
        if (json is null)
        {
            return Defaults.Network;
        }

        var latency = json.Section("latency", NetworkSettings.Latency, Defaults.Network.Latency);
        var network = ScenarioJsonTopology.ReadNetwork(json, json.All(NetworkSettings.All, Defaults.Network));
        json.Finish();
        return network with { Latency = latency ?? network.Latency };
    }

    private static bool IsOfThisVersion(ScenarioJsonObject root, List<ScenarioError> errors)
    {
        var version = root.Count("gossiplab", 0);
        if (version == FileVersion || errors.Any(error => error.Path == "$.gossiplab"))
        {
            return version == FileVersion;
        }

        root.AddError("gossiplab", version == 0
            ? $"a scenario file must have the version {FileVersion}"
            : $"the file has version {version}; this program reads version {FileVersion}");
        return false;
    }

    private static void CheckEngine(ScenarioJsonObject root, string engine)
    {
        if (engine.Length is 0 or > MaxEngineLength
            || !engine.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-'))
        {
            root.AddError("engine", $"a version has 1 to {MaxEngineLength} letters, digits, dots or dashes");
        }
    }

    // A value that could not be read was replaced by its fallback. No further errors are reported for it, nor for
    // values that depend on it.
    private static void CheckRanges(ScenarioJsonObject root, Scenario scenario, List<ScenarioError> errors)
    {
        var unread = errors.Select(error => error.Path).ToArray();
        var isShapeRead = !unread.Any(path =>
            path is "$.nodes" or "$.membership" or "$.membership.kind" || IsPartOf("$.payload", path));
        foreach (var error in ScenarioValidator.Validate(scenario))
        {
            var rests = error.Path == "$.nodes" || error.Path.Contains(".commands", StringComparison.Ordinal);
            if ((isShapeRead || !rests)
                && !unread.Any(path => IsPartOf(path, error.Path) || IsPartOf(error.Path, path)))
            {
                root.AddErrorAt(error.Path, error.Problem);
            }
        }
    }

    private static bool IsPartOf(string whole, string part) => part.StartsWith(whole, StringComparison.Ordinal)
        && (part.Length == whole.Length || part[whole.Length] is '.' or '[');
}
