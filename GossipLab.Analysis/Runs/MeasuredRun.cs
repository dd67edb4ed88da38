using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Runs;

/// <summary>A run that is measured while it is simulated. Used by sweeps, comparisons and the command line.</summary>
public sealed class MeasuredRun
{
    /// <summary>
    /// Version of the metrics. It increases when a metric changes its meaning; stored results with another version are
    /// measured again.
    /// </summary>
    public const int Version = 3;

    // At this interval, a cancellation takes effect within one or two milliseconds.
    private const int EventsBetweenLooks = 256;

    private readonly SpreadMilestones _spread = new();
    private readonly DetectionStatistics _detection;
    private readonly Instant _lastCommandAt;

    /// <summary>Creates a run at simulated time zero.</summary>
    /// <param name="scenario">Scenario of the run.</param>
    /// <param name="others">Additional observers of the run.</param>
    public MeasuredRun(Scenario scenario, params IClusterObserver[] others)
        : this(scenario, others, new ClusterPool())
    {
    }

    private MeasuredRun(Scenario scenario, IClusterObserver[] others, ClusterPool pool)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        _detection = new DetectionStatistics(scenario, others, pool);
        _lastCommandAt = scenario.LastCommandAt;
    }

    /// <summary>The cluster that is measured.</summary>
    public SimulatedCluster Cluster => _detection.Cluster;

    /// <summary>Beliefs of the nodes about each other; null without a failure detector.</summary>
    public BeliefCensus? Beliefs => _detection.Beliefs;

    /// <summary>
    /// Whether every running node has the newest value, if one was set, and believes the first crash, if there was one.
    /// A broadcast also has no copy on its way, and an aggregate has ended an epoch after the last command.
    /// </summary>
    public bool IsSettled => HasSpread && _detection.IsSettled;

    private bool HasSpread => Cluster.Aggregate is { } aggregate
        ? aggregate.EpochBeganAt > _lastCommandAt : _spread.IsSettled(Cluster.Spread) && !Cluster.IsBroadcasting;

    /// <summary>
    /// Simulates a scenario until all commands are done, all running nodes have the newest value and, with a failure
    /// detector, all believe the first crash; or until the time limit.
    /// </summary>
    /// <param name="scenario">Scenario of the run.</param>
    /// <param name="limit">Maximum duration, in simulated time.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <param name="atLeast">Minimum duration, in simulated time; default 0.</param>
    /// <param name="pool">Provides the memory of earlier runs; null for new memory.</param>
    /// <returns>The results, or null if the measurement was canceled.</returns>
    public static RunResult? Measure(
        Scenario scenario, TimeSpan limit, Func<bool> isCancelled, TimeSpan atLeast = default, ClusterPool? pool = null)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(isCancelled);
        var run = new MeasuredRun(scenario, [], pool ?? new ClusterPool());
        var notBefore = Instant.Zero + atLeast;
        if (scenario.LastCommandAt > notBefore)
        {
            notBefore = scenario.LastCommandAt;
        }

        var result = run.Finish(notBefore, Instant.Zero + limit, isCancelled);
        pool?.Return(run.Cluster);
        return result;
    }

    private RunResult? Finish(Instant notBefore, Instant end, Func<bool> isCancelled)
    {
        for (var budget = EventsBetweenLooks; Cluster.NextDue is var next && next <= end;)
        {
            if (budget == 0 && isCancelled())
            {
                return null;
            }

            if (budget == 0)
            {
                budget = EventsBetweenLooks;
            }

            var until = end;
            if (IsSettled && notBefore <= end)
            {
                until = notBefore > next ? notBefore : next;
            }

            Cluster.StepToChange(next, until, ref budget);
            Update();

            // All events due at the last moment belong to the run, as in a lab that is paused at that time.
            var last = Cluster.Now > notBefore ? Cluster.Now : notBefore;
            if (IsSettled && Cluster.NextDue > last)
            {
                return Read(last);
            }
        }

        return isCancelled() ? null : Read(end);
    }

    /// <summary>Processes the next event of the run.</summary>
    public void Step() => Step(Cluster.NextDue);

    private void Step(Instant next)
    {
        Cluster.Step(next);
        Update();
    }

    private void Update()
    {
        _spread.Update(Cluster.Now, Cluster.Spread);
        _detection.Update();
    }

    /// <summary>Continues the run until a time.</summary>
    /// <param name="until">Simulated time to reach.</param>
    /// <param name="shouldContinue">Called every 256 events; the run pauses when it returns false.</param>
    /// <returns>Whether the time was reached.</returns>
    public bool Play(Instant until, Func<bool> shouldContinue)
    {
        ArgumentNullException.ThrowIfNull(shouldContinue);
        for (var events = 1L; Cluster.NextDue is var next && next <= until; events++)
        {
            Step(next);
            if (events % EventsBetweenLooks == 0 && !shouldContinue())
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns the results so far.</summary>
    /// <param name="end">Simulated time that the run has reached.</param>
    public RunResult Read(Instant end)
    {
        Cluster.RunUntil(end); // Counts the answers to pings that were sent before and needed no event.
        return _detection.Read(new()
        {
            HasValue = Cluster.Spread.IsWritten,
            ToHalf = _spread.ToHalf,
            ToMost = _spread.ToMost,
            ToAll = _spread.ToAll,
            Interval = Cluster.Scenario.Rounds.Interval,
            Lasted = end - Instant.Zero,
            Nodes = Cluster.NodeCount,
            Messages = Cluster.Counters.Sent,
            Bytes = Cluster.Counters.Bytes,
            BytesPerNodeSecond = SteadyTraffic.BytesPerNodeSecond(Cluster, end - Instant.Zero),
            Wasted = Cluster.Counters.ValuesIgnored,
            Useful = Cluster.Counters.ValuesAccepted,
            Running = Cluster.Census.Running,
            Informed = Cluster.Spread.Informed,
            Items = ItemResult.Of(Cluster),
            Broadcasts = BroadcastResult.Of(Cluster.Broadcasts),
            Components = Cluster.ViewLinks?.CountComponents(),
            Estimates = Cluster.Aggregate?.LastEpoch ?? Cluster.Aggregate?.Accuracy,
        });
    }
}

/// <summary>
/// Records when the newest value reached half, 99 % and all of the running nodes. A newer write resets the times.
/// </summary>
internal sealed class SpreadMilestones
{
    private long _write;
    private Instant _writtenAt;

    public TimeSpan? ToHalf { get; private set; }

    public TimeSpan? ToMost { get; private set; }

    public TimeSpan? ToAll { get; private set; }

    // A run without a write has nothing to wait for.
    public bool IsSettled(in SpreadProgress spread) => _write == 0 || (ToAll is not null && spread.IsConverged);

    public void Update(Instant now, in SpreadProgress spread)
    {
        if (spread.Write != _write)
        {
            _write = spread.Write;
            _writtenAt = now;
            ToHalf = null;
            ToMost = null;
            ToAll = null;
        }

        if (!spread.IsWritten || spread.Running == 0)
        {
            return;
        }

        var informed = (long)spread.Informed;
        var running = (long)spread.Running;
        if (informed * 2 >= running)
        {
            ToHalf ??= now - _writtenAt;
        }

        if (informed * 100 >= running * 99)
        {
            ToMost ??= now - _writtenAt;
        }

        if (spread.IsConverged)
        {
            ToAll ??= now - _writtenAt;
        }
    }
}
