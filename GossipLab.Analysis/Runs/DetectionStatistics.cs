using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// Collects the results of the failure detector in a run: detection times and false positives. Does nothing if the run
/// has no failure detector.
/// </summary>
internal sealed class DetectionStatistics
{
    private readonly BeliefCensus? _beliefs;
    private readonly CrashDetectionTimes? _crash;

    public DetectionStatistics(Scenario scenario, IClusterObserver[] others, ClusterPool pool)
    {
        var crash = scenario.Commands.FirstOrDefault(timed => timed.Command is KillNode);
        HasCrash = crash is not null;
        if (!scenario.Node.MembershipKind.DetectsFailures)
        {
            // Without a failure detector there are no beliefs, and a census would only cost time.
            Cluster = pool.Start(scenario, others);
            return;
        }

        SimulatedCluster? cluster = null;
        _beliefs = new BeliefCensus(id => cluster!.Condition(id).IsUp); // No events before the cluster exists.
        _crash = crash?.Command is KillNode kill ? new CrashDetectionTimes(_beliefs, kill.Node, crash.At) : null;
        cluster = pool.Start(scenario, [_beliefs, .. others]);
        Cluster = cluster;
    }

    /// <summary>The cluster that is observed.</summary>
    public SimulatedCluster Cluster { get; }

    /// <summary>Beliefs of the nodes about each other; null without a failure detector.</summary>
    public BeliefCensus? Beliefs => _beliefs;

    /// <summary>Whether the scenario contains a crash.</summary>
    public bool HasCrash { get; }

    public bool IsSettled => _crash is null or { ToAll: not null };

    public void Update() => _crash?.Update(Cluster.Now, Cluster.Census.Running);

    public RunResult Read(RunResult spread) => spread with
    {
        HasCrash = HasCrash,
        ToFirstDetection = _crash?.ToFirst,
        ToAllDetections = _crash?.ToAll,
        FalseSuspicions = _beliefs?.FalseSuspicions ?? 0,
        FalseDeaths = _beliefs?.FalseDeaths ?? 0,
        Refutations = _beliefs?.Refutations ?? 0,
        Disagreement = MemberBeliefs.Disagreement(Cluster),
    };
}

/// <summary>Measures the time from a crash until other nodes believe it.</summary>
/// <param name="beliefs">Current beliefs of the observers.</param>
/// <param name="crashed">The node that crashed.</param>
/// <param name="at">Time of the crash.</param>
internal sealed class CrashDetectionTimes(BeliefCensus beliefs, NodeId crashed, Instant at)
{
    /// <summary>Time from the crash until the first observer believed it; null if none has.</summary>
    public TimeSpan? ToFirst { get; private set; }

    /// <summary>Time from the crash until all observers believed it; null if not all have.</summary>
    public TimeSpan? ToAll { get; private set; }

    /// <summary>Updates the times from the current beliefs.</summary>
    /// <param name="now">Current simulated time.</param>
    /// <param name="observers">Number of running nodes.</param>
    public void Update(Instant now, int observers)
    {
        // A node that believed the member dead before the crash counts from the crash on.
        // The first nodes can forget a dead member before the last one learns of its death.
        var knowing = beliefs.BelievingDead(crashed) + beliefs.Forgetting(crashed);
        if (ToAll is null && now >= at && knowing > 0)
        {
            ToFirst ??= now - at;
            ToAll = knowing >= observers ? now - at : null;
        }
    }
}
