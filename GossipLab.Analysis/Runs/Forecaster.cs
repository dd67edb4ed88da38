using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// Repeats a run up to a given time, then continues it many times with different seeds. The original run is not
/// touched, because a run is determined by its scenario. Equal inputs give equal forecasts.
/// </summary>
public sealed class Forecaster
{
    // At this interval, a cancellation takes effect within one or two milliseconds.
    private const int EventsBetweenLooks = 256;

    private readonly Scenario _scenario;
    private readonly EnsembleBounds _bounds;
    private readonly Func<bool> _isCancelled;
    private readonly Instant _at;
    private long _events;

    private Forecaster(Scenario scenario, Instant at, EnsembleBounds bounds, Func<bool> isCancelled)
    {
        _scenario = scenario;
        _at = at;
        _bounds = bounds;
        _isCancelled = isCancelled;
    }

    private enum End
    {
        Reached,
        Spent,
        Cancelled,
    }

    /// <summary>
    /// Computes when all running nodes will have the newest value. Later commands of the scenario are applied.
    /// </summary>
    /// <param name="scenario">Scenario of the run, with all commands issued so far.</param>
    /// <param name="at">Current time: all events due by then have happened.</param>
    /// <param name="bounds">Limits for the work.</param>
    /// <param name="isCancelled">Returns whether the forecast is no longer needed; called every 256 events.</param>
    /// <returns>The forecast, or null if it was canceled.</returns>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    /// <exception cref="ArgumentOutOfRangeException">A limit is out of range.</exception>
    public static Forecast? Of(Scenario scenario, Instant at, EnsembleBounds bounds, Func<bool> isCancelled)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(bounds);
        ArgumentNullException.ThrowIfNull(isCancelled);
        bounds.ThrowIfInvalid();
        return new Forecaster(scenario, at, bounds, isCancelled).Ask();
    }

    private Forecast? Ask()
    {
        if (_scenario.Nodes > _bounds.MaxNodes)
        {
            return Unavailable(string.Create(CultureInfo.InvariantCulture,
                $"No forecast: the cluster has {_scenario.Nodes} nodes, more than {_bounds.MaxNodes}."));
        }

        var cluster = new SimulatedCluster(_scenario);
        var end = Play(cluster, _at, static _ => false);
        if (end != End.Reached)
        {
            return end == End.Cancelled ? null : Unavailable("No forecast: the run is too long to repeat.");
        }

        if (cluster.Census.Newest == Generation.Zero)
        {
            return Unavailable("No forecast: no value has been set yet.");
        }

        if (cluster.Census.IsConverged)
        {
            return Unavailable("All running nodes have the newest value.");
        }

        return _scenario.Protocol is { CanCopyNodes: false }
            ? Unavailable("No forecast: the nodes of this protocol cannot be copied.")
            : ForecastFrom(cluster);
    }

    private Forecast? ForecastFrom(SimulatedCluster cluster)
    {
        var present = cluster.Save();
        var interval = _scenario.Node.Dissemination.Interval;
        var horizon = _at + interval * _bounds.MaxRounds;
        var rounds = new List<double>(_bounds.Runs);
        for (var run = 0; run < _bounds.Runs; run++)
        {
            cluster.Restore(present);
            cluster.Reseed(SeedOf(run));
            var end = Play(cluster, horizon, static census => census.IsConverged);
            if (end == End.Cancelled)
            {
                return null;
            }

            if (end == End.Spent)
            {
                break;
            }

            rounds.Add(cluster.Census.IsConverged ? (cluster.Now - _at) / interval : double.PositiveInfinity);
        }

        return rounds.Count >= EnsembleBounds.MinRuns ? new Forecast(_at, Band.Of(rounds), null)
            : Unavailable("No forecast: the cluster has too many events for repeated runs.");
    }

    // Derived seeds are far from each other and from seeds that people choose.
    private ulong SeedOf(int run) => KeyedRandom.Mix(KeyedRandom.Mix(_scenario.Seed) + (ulong)run + 1);

    private End Play(SimulatedCluster cluster, Instant until, Func<ValueCensus, bool> isDone)
    {
        while (cluster.NextDue <= until)
        {
            if (_events % EventsBetweenLooks == 0 && _isCancelled())
            {
                return End.Cancelled;
            }

            if (_events == _bounds.MaxEvents)
            {
                return End.Spent;
            }

            _events++;
            cluster.Step();
            if (isDone(cluster.Census))
            {
                return End.Reached;
            }
        }

        return End.Reached;
    }

    private Forecast Unavailable(string why) => new(_at, null, why);
}

/// <summary>
/// Forecast of when all running nodes will have the newest value, based on runs that continue from now with different
/// seeds.
/// </summary>
/// <param name="At">Current simulated time.</param>
/// <param name="Rounds">
/// Number of rounds from now, as the middle 90 % of the runs; null if there is no forecast for the reason in
/// <paramref name="UnavailableReason"/>. A percentile is infinite if that run did not reach the goal.
/// </param>
/// <param name="UnavailableReason">Reason why there is no forecast, as a sentence; null if there is one.</param>
public sealed record Forecast(Instant At, Band? Rounds, string? UnavailableReason)
{
    /// <summary>The 5th percentile, rounded down to whole rounds; at least 0.</summary>
    public double MinRounds => Math.Floor(Rounds?.Percentile5 ?? 0);

    /// <summary>The 95th percentile, rounded up to whole rounds; infinite if that run did not reach the goal.</summary>
    public double MaxRounds => Math.Ceiling(Rounds?.Percentile95 ?? 0);
}
