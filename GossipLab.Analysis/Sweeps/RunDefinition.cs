using System.Text.Json;
using System.Text.Json.Serialization;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Sweeps;

/// <summary>
/// The runs of a sweep or a search, for another process that only measures them. Definition and results travel as JSON.
/// Both processes need the same <see cref="Version"/>, otherwise the same run could have other results.
/// </summary>
public sealed record RunDefinition
{
    // A setting that this build does not know would be missing in the simulation.
    private static readonly JsonSerializerOptions Strict = new()
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>The version of everything that determines the results of a run.</summary>
    public static string Version { get; } = FormattableString.Invariant(
        $"{Scenario.EngineVersion}.{MeasuredRun.Version}");

    /// <summary>The sweep, in the format of <see cref="SweepJson"/>; null for a search.</summary>
    public string? Sweep { get; init; }

    /// <summary>The search; null for a sweep.</summary>
    public SearchedRuns? Search { get; init; }

    /// <summary>Returns the function that measures the runs. Several threads can call it at the same time.</summary>
    /// <param name="json">A definition as JSON.</param>
    /// <returns>
    /// A function that returns the results of a run as JSON, or null if its last argument returned true.
    /// </returns>
    /// <exception cref="FormatException">The definition is invalid; the message names the error.</exception>
    public static Func<RunCell, Func<bool>, string?> Read(string json)
    {
        ArgumentNullException.ThrowIfNull(json);
        RunDefinition? definition;
        try
        {
            definition = JsonSerializer.Deserialize<RunDefinition>(json, Strict);
        }
        catch (JsonException broken)
        {
            throw new FormatException($"invalid definition of runs: {broken.Message}", broken);
        }

        var pool = new ClusterPool();
        if (definition is { Sweep: { } text })
        {
            var sweep = SweepJson.Read(text, out var error) ?? throw new FormatException(error);
            return (cell, isCancelled) => Write(sweep.Measure(cell, isCancelled, pool));
        }

        var search = definition?.Search ?? throw new FormatException("the definition has neither a sweep nor a search");
        return (cell, isCancelled) => Write(search.Measure(cell, isCancelled, pool));
    }

    /// <summary>Returns the definition as JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this);

    private static string? Write<TResult>(TResult? result)
        where TResult : class => result is null ? null : JsonSerializer.Serialize(result);
}

/// <summary>The part of a search that determines its runs.</summary>
/// <param name="Simulation">The cluster and the seed.</param>
/// <param name="Candidates">The settings of each candidate.</param>
public sealed record SearchedRuns(TuningSimulation Simulation, IReadOnlyList<MembershipOptions> Candidates)
{
    /// <summary>Simulates and measures a run.</summary>
    /// <param name="cell">The run to simulate.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <param name="pool">Provides the memory of earlier runs; null for new memory.</param>
    /// <returns>The results, or null if the run was canceled.</returns>
    public TuningRun? Measure(RunCell cell, Func<bool> isCancelled, ClusterPool? pool = null) =>
        Simulation.Measure(TuningLedger.TrialOf(cell.Point, index => Candidates[index]), cell.Run, isCancelled, pool);
}
