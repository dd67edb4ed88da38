using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters;

/// <summary>The data that the panels show of a real cluster at one moment; immutable. Unknown data is null.</summary>
public sealed record RealClusterView : ClusterView
{
    /// <summary>The settings with which the cluster was started.</summary>
    public RealClusterOptions Options { get; init; } = new();

    /// <summary>The verdict on a watched cluster, and its history.</summary>
    public WatchReport Report { get; init; } = WatchReport.None;

    /// <summary>The members of a watched cluster with problems, the worst first.</summary>
    public IReadOnlyList<MemberProblem> Problems { get; init; } = [];

    /// <summary>Refutations, versions and addresses of a watched cluster.</summary>
    public HealthSummary Health { get; init; } = new();

    /// <summary>The agents whose logs are read, by address: the name, or the reason why there is none.</summary>
    public IReadOnlyDictionary<string, (string? Agent, string? Problem)> AgentLogs { get; init; } =
        ImmutableDictionary<string, (string? Agent, string? Problem)>.Empty;

    /// <summary>
    /// How long a simulated cluster of the same size needs to detect a death; null until it is known.
    /// </summary>
    public ExpectedDetection? Expected { get; init; }

    /// <summary>When members stopped to answer and returned, as commands for a simulated run.</summary>
    public IReadOnlyList<TimedCommand> Outages { get; init; } = [];

    /// <summary>The moment when all running nodes were first known to hold the newest value.</summary>
    public Instant? InformedAt { get; init; }

    /// <summary>The number of informed nodes over time, and the simulated baseline.</summary>
    public CurveWithBaseline Spread { get; init; } = new();

    /// <summary>The number of nodes that believe the last failed node dead, over time; null if none failed.</summary>
    public CurveWithBaseline? Death { get; init; }
}

/// <summary>A node count over time, observed in the real cluster and simulated for comparison.</summary>
public sealed record CurveWithBaseline
{
    /// <summary>
    /// The failed node, if the curve counts the nodes that believe it dead; null if it counts the nodes that know the
    /// value.
    /// </summary>
    public NodeId? Victim { get; init; }

    /// <summary>The observed count over time.</summary>
    public IReadOnlyList<CurvePoint> Points { get; init; } = [];

    /// <summary>The moment when the value was set or the node failed; null if that has not happened.</summary>
    public Instant? Start { get; init; }

    /// <summary>The input of the simulation; null if there is nothing to simulate.</summary>
    public BaselinePlan? Plan { get; init; }

    /// <summary>The simulated percentile band; null until enough runs are complete.</summary>
    public BaselineBand? Band { get; init; }

    /// <summary>The deviations of the observed count from the band; null before the start.</summary>
    public BaselineComparison? Comparison { get; init; }

    /// <summary>Number of completed simulation runs.</summary>
    public int CompletedRuns { get; init; }

    /// <summary>Number of planned simulation runs.</summary>
    public int PlannedRuns { get; init; }

    /// <summary>Whether the simulation is running or waiting for its turn.</summary>
    public bool IsBusy { get; init; }
}
