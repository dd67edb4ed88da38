using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// Repeats a scenario with different seeds, one run after the other. Each run has its own simulator. The seeds do not
/// depend on the seed of the scenario: runs that differ only in their seed share the same band.
/// </summary>
public sealed class SpreadEnsemble
{
    // At this interval, a cancellation takes effect within one or two milliseconds.
    private const int EventsBetweenLooks = 256;
    private const int MomentsPerRound = 40;
    private const ulong WithNewSeed = 0x5EED_BA2D;

    private readonly Scenario _scenario;
    private readonly EnsembleBounds _bounds;
    private readonly TimeSpan _unit;
    private readonly Instant _lastCommand;
    private readonly Instant _horizon;
    private long _events; // Of all finished runs.

    /// <summary>Prepares the runs of a scenario.</summary>
    /// <param name="scenario">
    /// The scenario, with all commands issued so far. Commands on single messages are removed, because message numbers
    /// differ between seeds.
    /// </param>
    /// <param name="bounds">Limits for the work.</param>
    /// <exception cref="ArgumentOutOfRangeException">A limit is out of range.</exception>
    public SpreadEnsemble(Scenario scenario, EnsembleBounds bounds)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(bounds);
        bounds.ThrowIfInvalid();
        _bounds = bounds;
        _scenario = scenario with { Commands = [.. scenario.Commands.Where(timed => !IsAboutMessage(timed.Command))] };
        var interval = scenario.Node.Dissemination.Interval;
        _unit = TimeSpan.FromMicroseconds(Math.Max(1, Math.Floor(interval.TotalMicroseconds / MomentsPerRound)));
        _lastCommand = _scenario.Commands.Count == 0 ? Instant.Zero : _scenario.Commands.Max(timed => timed.At);
        _horizon = _lastCommand + interval * bounds.MaxRounds;
    }

    /// <summary>Time from which the runs are recorded. Default 0, the start of the run.</summary>
    public Instant Start { get; init; } = Instant.Zero;

    /// <summary>
    /// A node that crashes; null (default) to follow a value. Nodes count as informed when they believe it dead.
    /// </summary>
    public NodeId? Victim { get; init; }

    /// <summary>Number of informed nodes at which a run ends; null (default) for all running nodes.</summary>
    public int? Target { get; init; }

    /// <summary>Reason why there are not enough runs for a band, as a sentence.</summary>
    public string UnavailableReason => _scenario.Nodes > _bounds.MaxNodes
        ? string.Create(CultureInfo.InvariantCulture,
            $"No band: the cluster has {_scenario.Nodes} nodes, more than {_bounds.MaxNodes}.")
        : "No band: the cluster has too many events for repeated runs.";

    /// <summary>Simulates one run of the ensemble.</summary>
    /// <param name="run">Index of the run, from 0. The previous runs must be finished.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <returns>The run; null if it was canceled, or if it exceeds the limits for the work.</returns>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public SpreadRun? Simulate(int run, Func<bool> isCancelled)
    {
        ArgumentNullException.ThrowIfNull(isCancelled);
        if (_scenario.Nodes > _bounds.MaxNodes)
        {
            return null;
        }

        SimulatedCluster? cluster = null;
        var beliefs = new BeliefCensus(id => cluster!.Condition(id).IsUp); // No events before the cluster exists.
        cluster = new SimulatedCluster(_scenario with { Seed = SeedOf(run) }, Victim is null ? [] : [beliefs]);
        var spread = new SpreadRun(_unit);
        var events = _events;
        var informed = 0;
        while (cluster.NextDue <= _horizon && !IsSettled(cluster, informed))
        {
            if (events == _bounds.MaxEvents || (events % EventsBetweenLooks == 0 && isCancelled()))
            {
                return null;
            }

            events++;
            cluster.Step();
            informed = Victim is { } victim ? beliefs.BelievingDead(victim) : cluster.Census.Agreeing;
            if (cluster.Now >= Start)
            {
                spread.Update(Instant.Zero + (cluster.Now - Start), informed, cluster.Census);
            }
        }

        _events = events;
        return spread;
    }

    // Derived seeds are far from each other and from seeds that people choose.
    private static ulong SeedOf(int run) => KeyedRandom.Mix(KeyedRandom.Mix(WithNewSeed) + (ulong)run + 1);

    private static bool IsAboutMessage(ClusterCommand command) =>
        command is DropMessage or HoldMessage or DeliverMessage or DuplicateMessage;

    private bool IsSettled(SimulatedCluster cluster, int informed) => cluster.NextDue > _lastCommand
        && (informed >= Target || (Target is null && (_scenario.Commands.Count == 0 || cluster.Census.IsConverged)));
}

/// <summary>
/// Limits for the work of an ensemble or a forecast. Work is counted in events, not in time, so that the result is the
/// same on every machine.
/// </summary>
public sealed record EnsembleBounds
{
    /// <summary>Minimum number of finished runs for a result.</summary>
    public const int MinRuns = 20;

    /// <summary>Number of runs with different seeds; 20 to 1,000, default 100.</summary>
    public int Runs { get; init; } = 100;

    /// <summary>Maximum number of nodes in the cluster; at least 1, default 2,000.</summary>
    public int MaxNodes { get; init; } = 2_000;

    /// <summary>Maximum number of events that are simulated in total; at least 1, default 4,000,000.</summary>
    public long MaxEvents { get; init; } = 4_000_000;

    /// <summary>
    /// Maximum number of rounds that a run continues after its last command; at least 1, default 200.
    /// </summary>
    public int MaxRounds { get; init; } = 200;

    internal void ThrowIfInvalid()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Runs, MinRuns);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Runs, 1_000);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxNodes, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxEvents, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxRounds, 1);
    }
}
