using System.Text.Json.Nodes;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// A scenario change for a separate run beside the run of a step. It is a part of a scenario file that is merged into
/// the scenario being played, so it also works with other seeds and with variations.
/// </summary>
public sealed class ScenarioChange
{
    private readonly JsonObject _change;

    internal ScenarioChange(YamlPart change)
    {
        Part = change;
        _change = JsonNode.Parse(ScenarioPatch.ToBareJson(change)) as JsonObject ?? [];
    }

    /// <summary>The part of the lesson file that contains the change.</summary>
    internal YamlPart Part { get; }

    /// <summary>Returns a scenario with the change.</summary>
    /// <exception cref="InvalidOperationException">
    /// The result is invalid. This cannot happen in a lesson that was parsed without errors.
    /// </exception>
    public Scenario ApplyTo(Scenario scenario) => TryApplyTo(scenario, out var changed, out var errors) ? changed!
        : throw new InvalidOperationException(errors[0].ToString());

    /// <summary>Creates a scenario with the change, or returns the errors.</summary>
    internal bool TryApplyTo(Scenario scenario, out Scenario? changed, out IReadOnlyList<ScenarioError> errors)
    {
        var whole = (JsonObject)JsonNode.Parse(ScenarioJson.Write(scenario))!; // ScenarioJson writes an object.
        Merge(whole, _change);
        return ScenarioJson.TryRead(whole.ToJsonString(), out changed, out errors);
    }

    private static void Merge(JsonObject under, JsonObject over)
    {
        foreach (var (key, value) in over)
        {
            if (value is JsonObject part && under[key] is JsonObject below)
            {
                Merge(below, part);
            }
            else
            {
                under[key] = value?.DeepClone();
            }
        }
    }
}
