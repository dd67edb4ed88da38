using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Sweeps;

/// <summary>
/// Reads and writes sweep files (<c>*.gossipsweep.json</c>), a readable and editable form of a <see cref="SweepPlan"/>.
/// Each plan has exactly one text, so equal texts give equal measurements.
/// </summary>
public static class SweepJson
{
    /// <summary>Version of the file format. Files with another version are rejected.</summary>
    public const int FileVersion = 1;

    /// <summary>Maximum length of a file, in characters.</summary>
    public const int MaxLength = 2 * ScenarioJson.MaxBytes;

    private static readonly JsonWriterOptions Indented = new()
    {
        Indented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 16 };

    /// <summary>Writes a plan as text, with every field in a fixed order.</summary>
    /// <param name="plan">A valid plan.</param>
    public static string Write(SweepPlan plan)
    {
        ArgumentNullException.ThrowIfNull(plan);
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream, Indented))
        {
            json.WriteStartObject();
            WriteMembers(json, plan);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.ToArray()) + "\n";
    }

    /// <summary>
    /// Returns the name of a parameter or metric in files, for example <c>fanOut</c> or <c>secondsToAll</c>.
    /// </summary>
    /// <param name="value">The parameter or metric.</param>
    public static string NameOf(object value) => JsonNamingPolicy.CamelCase.ConvertName($"{value}");

    /// <summary>Reads a plan from text. A file with any error is rejected as a whole.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="error">The first error, with the name and range of the field; null for a valid file.</param>
    /// <returns>The plan, or null if the file has an error.</returns>
    public static SweepPlan? Read(string text, out string? error)
    {
        ArgumentNullException.ThrowIfNull(text);
        (SweepPlan? Plan, string? Error) read = default;
        error = ParserGuard.FindError(() => read = Check(text)) ?? read.Error;
        return error is null ? read.Plan : null;
    }

    private static (SweepPlan? Plan, string? Error) Check(string text)
    {
        try
        {
            var plan = text.Length <= MaxLength
                ? Read(text) : throw new FormatException($"the file is longer than {MaxLength} characters");
            return (plan, plan.FindError());
        }
        catch (JsonException broken)
        {
            return (null, string.Create(CultureInfo.InvariantCulture,
                $"line {broken.LineNumber + 1}: invalid JSON"));
        }
        catch (FormatException wrong)
        {
            return (null, wrong.Message);
        }
    }

    internal static void WriteMembers(Utf8JsonWriter json, SweepPlan plan)
    {
        json.WriteNumber("gossiplabSweep", FileVersion);
        json.WriteString("metric", NameOf(plan.Metric));
        Write(json, "x", plan.X);
        if (plan.Y is { } second)
        {
            Write(json, "y", second);
        }

        json.WriteNumber("seeds", plan.Seeds);
        json.WriteNumber("limitMs", (long)plan.Limit.TotalMilliseconds);
        json.WriteNumber("atLeastMs", (long)plan.MinDuration.TotalMilliseconds);
        if (plan.MaxBandWidth is { } width)
        {
            json.WriteNumber("narrowEnough", width);
        }

        json.WritePropertyName("scenario");
        using var scenario = JsonDocument.Parse(ScenarioJson.Write(plan.Scenario));
        scenario.WriteTo(json);
    }

    private static void Write(Utf8JsonWriter json, string name, SweepAxis axis)
    {
        json.WriteStartObject(name);
        json.WriteString("parameter", NameOf(axis.Parameter));
        json.WriteStartArray("values");
        for (var index = 0; index < axis.Values.Count; index++)
        {
            if (axis.HasWords)
            {
                json.WriteStringValue(axis.WordOf(index));
            }
            else
            {
                json.WriteNumberValue(axis.Values[index]);
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static SweepPlan Read(string text)
    {
        using var document = JsonDocument.Parse(text, Strict);
        var root = new SweepJsonFields(document.RootElement, "$");
        root.Allow("gossiplabSweep", "metric", "x", "y", "seeds", "limitMs", "atLeastMs", "narrowEnough", "scenario");
        if (root.Whole("gossiplabSweep", 0, 1, FileVersion) != FileVersion)
        {
            throw new FormatException($"$.gossiplabSweep: must be {FileVersion}");
        }

        const long Day = 86_400_000;
        return new SweepPlan
        {
            Scenario = ReadScenario(root),
            X = ReadAxis(root.Part("x") ?? throw new FormatException("$.x: is missing")),
            Y = root.Part("y") is { } second ? ReadAxis(second) : null,
            Seeds = (int)root.Whole("seeds", 100, SweepPlan.MinSeeds, SweepPlan.MaxSeeds),
            Metric = root.Choice("metric", Enum.GetValues<RunMetric>(), RunMetric.SecondsToAll),
            Limit = TimeSpan.FromMilliseconds(root.Whole("limitMs", 600_000, 1, Day)),
            MinDuration = TimeSpan.FromMilliseconds(root.Whole("atLeastMs", 0, 0, Day)),
            MaxBandWidth = root.Number("narrowEnough"),
        };
    }

    private static Scenario ReadScenario(SweepJsonFields root)
    {
        var text = root.Part("scenario")?.Text ?? throw new FormatException("$.scenario: is missing");
        return ScenarioJson.TryRead(text, out var scenario, out var errors)
            ? scenario : throw new FormatException($"scenario: {errors[0]}");
    }

    private static SweepAxis ReadAxis(SweepJsonFields fields)
    {
        fields.Allow("parameter", "values");
        var parameter = fields.Choice("parameter", SweepAxis.Parameters, null);
        string[] words = [.. parameter.Choices.Select(choice => SettingText.WordOf(choice.Value))];
        return new SweepAxis(parameter, words.Length == 0 ? fields.Wholes("values") : fields.Words("values", words));
    }
}
