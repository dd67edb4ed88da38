using System.Diagnostics;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// Defines and measures the runs of a search. Runs with the same index have the same random draws of the network, the
/// same pauses and the same crash, whatever the settings.
/// </summary>
/// <param name="Cluster">The cluster that is tuned.</param>
/// <param name="Seed">Random seed of the first run of each trial.</param>
public sealed record TuningSimulation(TuningCluster Cluster, ulong Seed)
{
    // At this interval, a cancellation takes effect within one or two milliseconds.
    private const int EventsBetweenLooks = 256;

    // Lengths in probe intervals times nodes, so that a run costs about the same in a sample of any size.
    private const int CountedNodeIntervals = 120 * TuningCluster.MaxSample;
    private const int NodeIntervalsBeforeCrash = 5 * TuningCluster.MaxSample;
    private const int TinyFactor = 4;

    // A steady run with so many changes of beliefs has measured all that it can, and ends early.
    private const int EnoughBeliefChanges = 50_000;

    private const int MinIntervals = 20;
    private const int MaxWarmUpIntervals = 300;
    private const int IntervalsUntilProbed = 60;

    private static readonly TimeSpan MinCounted = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxStage = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MaxUnit = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the time that passes before anything is measured. A steady run waits for the longest suspicion, because
    /// a false death follows its suspicion by that time. In other runs, this is the time of the crash.
    /// </summary>
    public TimeSpan WarmUp(TuningTrial trial)
    {
        ArgumentNullException.ThrowIfNull(trial);
        var unit = UnitOf(trial.Options);
        return WholeMilliseconds(trial.Kind == TrialKind.Steady
            ? Clamp(LongestSuspicion(trial.Options), MinIntervals * unit, MaxWarmUpIntervals * unit)
            : unit * NodeIntervalsBeforeCrash / Cluster.Sample().Nodes);
    }

    /// <summary>Returns the maximum duration of a run, in simulated time.</summary>
    public TimeSpan MaxDuration(TuningTrial trial)
    {
        ArgumentNullException.ThrowIfNull(trial);
        if (trial.Kind != TrialKind.Steady)
        {
            var wait = 2 * LongestSuspicion(trial.Options) + IntervalsUntilProbed * trial.Options.ProbeInterval;
            return WarmUp(trial) + WholeMilliseconds(Clamp(wait, TimeSpan.Zero, MaxStage));
        }

        // Each pause is a command, and a scenario has a limited number of them.
        var counted = UnitOf(trial.Options) * CountedNodeIntervals / Cluster.Sample().Nodes
            * (Cluster.IsTiny ? TinyFactor : 1);
        return WarmUp(trial) + WholeMilliseconds(Cluster.HasPauses
            ? Clamp(Clamp(counted, MinCounted, MaxStage), 2 * Cluster.PauseCycle, MaxStage)
            : Clamp(counted, MinCounted, TimeSpan.MaxValue));
    }

    /// <summary>Returns the scenario of one run. A lab that opens it shows exactly this run.</summary>
    /// <param name="trial">The settings, and the kind of the run.</param>
    /// <param name="run">Index of the run; 0 for the first.</param>
    public Scenario ScenarioOf(TuningTrial trial, int run)
    {
        ArgumentNullException.ThrowIfNull(trial);
        var simulated = SimulatedBy(trial);
        var scenario = ScenarioOf(simulated, trial.Options, run, MaxDuration(trial));
        var crash = new TimedCommand(Instant.Zero + WarmUp(trial), new KillNode(Victim(simulated, run)));
        return trial.Kind == TrialKind.Steady ? scenario
            : scenario with { Commands = [.. scenario.Commands.Append(crash).OrderBy(command => command.At)] };
    }

    /// <summary>Simulates and measures one run.</summary>
    /// <param name="trial">The settings, and the kind of the run.</param>
    /// <param name="run">Index of the run.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <param name="pool">Provides the memory of earlier runs; null for new memory.</param>
    /// <returns>The results, or null if the run was canceled.</returns>
    public TuningRun? Measure(TuningTrial trial, int run, Func<bool> isCancelled, ClusterPool? pool = null)
    {
        ArgumentNullException.ThrowIfNull(trial);
        ArgumentNullException.ThrowIfNull(isCancelled);
        var isSteady = trial.Kind == TrialKind.Steady;
        var from = Instant.Zero + (isSteady ? WarmUp(trial) : TimeSpan.Zero);
        var watch = new TuningObserver(SimulatedBy(trial), from);
        var scenario = ScenarioOf(trial, run);
        var cluster = pool?.Start(scenario, watch) ?? new SimulatedCluster(scenario, watch);
        var unit = UnitOf(trial.Options);
        var step = isSteady ? MinIntervals * unit : unit;
        var result = Measure(cluster, watch, (step, Instant.Zero + MaxDuration(trial)), isCancelled,
            isDone: () => isSteady ? watch.BeliefChanges >= EnoughBeliefChanges : watch.ToAll is not null);
        pool?.Return(cluster);
        return result;
    }

    /// <summary>Counts in a steady run of the whole cluster. Estimates are validated against such runs.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="run">Index of the run.</param>
    /// <param name="counted">Time after the warm-up.</param>
    internal TuningRun MeasureLong(MembershipOptions options, int run, TimeSpan counted)
    {
        var warmUp = WarmUp(new(options, TrialKind.Steady));
        var watch = new TuningObserver(Cluster, Instant.Zero + warmUp);
        return Measure(ScenarioOf(Cluster, options, run, warmUp + counted), watch, warmUp + counted);
    }

    /// <summary>Measures any scenario in the way of a search.</summary>
    internal static TuningRun Measure(Scenario scenario, TuningObserver watch, TimeSpan lasts) =>
        Measure(new SimulatedCluster(scenario, watch), watch, (lasts, Instant.Zero + lasts), () => false, () => false)
        ?? throw new UnreachableException();

    /// <summary>Returns whether all runs with some settings have room for their pauses.</summary>
    internal bool Fits(MembershipOptions options) => !Cluster.HasPauses || Enum.GetValues<TrialKind>()
        .Select(kind => new TuningTrial(options, kind))
        .All(trial => SimulatedBy(trial).SlowNodes * (MaxDuration(trial) / Cluster.PauseCycle + 2)
            < Scenario.MaxCommands);

    // The end is looked for at fixed times, so that it does not depend on how the engine groups its events.
    private static TuningRun? Measure(SimulatedCluster cluster, TuningObserver watch,
        (TimeSpan Step, Instant End) times, Func<bool> isCancelled, Func<bool> isDone)
    {
        if (!TryRun(cluster, watch.CountFrom, isCancelled))
        {
            return null;
        }

        var bytes = cluster.Counters.Bytes;
        var exchanged = SteadyTraffic.ExchangedBytes(cluster);
        while (cluster.Now < times.End && !isDone())
        {
            if (!TryRun(cluster, cluster.Now + Clamp(times.End - cluster.Now, TimeSpan.Zero, times.Step), isCancelled))
            {
                return null;
            }
        }

        var counted = cluster.Now - watch.CountFrom;
        var nodeSeconds = counted.TotalSeconds * cluster.NodeCount;
        exchanged = SteadyTraffic.ExchangedBytes(cluster) - exchanged;
        return watch.Read() with
        {
            Counted = counted,
            DatagramBytes = (cluster.Counters.Bytes - bytes - exchanged) / nodeSeconds,
            ExchangeBytes = exchanged / nodeSeconds,
        };
    }

    private static bool TryRun(SimulatedCluster cluster, Instant end, Func<bool> isCancelled)
    {
        while (!cluster.RunUntil(end, EventsBetweenLooks))
        {
            if (isCancelled())
            {
                return false;
            }
        }

        return true;
    }

    private TuningCluster SimulatedBy(TuningTrial trial) =>
        trial.Kind == TrialKind.FullSize ? Cluster : Cluster.Sample();

    private Scenario ScenarioOf(TuningCluster simulated, MembershipOptions options, int run, TimeSpan lasts)
    {
        var begin = simulated.Begin(unchecked(Seed + (ulong)run));
        var assumed = simulated.Nodes < Cluster.Nodes ? Cluster.Nodes : 0;
        var overload = Enumerable.Range(0, simulated.SlowNodes)
            .SelectMany(slow => Overload(simulated, slow, run, Instant.Zero + lasts));
        return begin with
        {
            Node = begin.Node with { Membership = options with { StaggerSync = true, AssumedMembers = assumed } },
            Commands = [.. overload.OrderBy(command => command.At)],
        };
    }

    private static IEnumerable<TimedCommand> Overload(TuningCluster cluster, int slow, int run, Instant end)
    {
        var node = new NodeId(cluster.SlowNode(slow));
        if (cluster.TimePerMessage > TimeSpan.Zero)
        {
            yield return new TimedCommand(Instant.Zero, new SlowNode(node, cluster.TimePerMessage));
        }

        // The cycle has a different offset for each node and each run.
        var at = Instant.Zero + WholeMilliseconds(cluster.PauseCycle * ((run * 37 + slow * 61 + 1) % 100) / 100);
        for (; cluster.HasPauses && at < end; at += cluster.PauseCycle)
        {
            yield return new TimedCommand(at, new PauseNode(node, cluster.PauseDuration));
        }
    }

    // A different healthy node crashes in each run, so that no position in the cluster is special.
    private static NodeId Victim(TuningCluster cluster, int run)
    {
        var node = (int)((run * 7_919L + 1) % cluster.Nodes);
        while (cluster.IsSlow(node))
        {
            node = (node + 1) % cluster.Nodes;
        }

        return new NodeId(node);
    }

    private TimeSpan LongestSuspicion(MembershipOptions options) => options.SuspicionTime(Cluster.Nodes, 0);

    private static TimeSpan UnitOf(MembershipOptions options) => Clamp(options.ProbeInterval, TimeSpan.Zero, MaxUnit);

    private static TimeSpan Clamp(TimeSpan span, TimeSpan least, TimeSpan most)
    {
        if (span < least)
        {
            return least;
        }

        return span > most ? most : span;
    }

    private static TimeSpan WholeMilliseconds(TimeSpan span) =>
        TimeSpan.FromMilliseconds(Math.Floor(span.TotalMilliseconds));
}

/// <summary>What a run of a search measures.</summary>
public enum TrialKind : byte
{
    /// <summary>Suspicions, false deaths and traffic in the sample, while no node crashes.</summary>
    Steady,

    /// <summary>The time until all healthy nodes of the sample know of a crash.</summary>
    Crash,

    /// <summary>The same as <see cref="Crash"/> in the whole cluster, to confirm what the sample predicts.</summary>
    FullSize,
}

/// <summary>Settings and a kind of run. The runs of a trial differ in their seeds.</summary>
/// <param name="Options">The settings to test.</param>
/// <param name="Kind">What the runs measure.</param>
public sealed record TuningTrial(MembershipOptions Options, TrialKind Kind);
