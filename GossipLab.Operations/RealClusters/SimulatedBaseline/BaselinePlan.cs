using GossipLab.Analysis.Runs;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Scheduling;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters.SimulatedBaseline;

/// <summary>
/// The input of a simulated baseline, derived from a real cluster: the running nodes, their settings, and the faults of
/// their network. Clusters that do not differ for the simulation have equal plans.
/// </summary>
/// <param name="Options">The settings of the cluster.</param>
/// <param name="Running">Number of running nodes, including one that is about to fail.</param>
/// <param name="Paused">Number of paused nodes among them.</param>
/// <param name="Loss">The share of messages that are lost, 0 to 1.</param>
/// <param name="Latency">Extra delay per message, compared with an undisturbed loopback interface.</param>
/// <param name="PartitionSide">Number of running nodes on the listed side of the partition.</param>
/// <param name="IsDeath">
/// True to simulate the detection of a failed node; false to simulate the spread of a value.
/// </param>
public sealed record BaselinePlan(
    RealClusterOptions Options, int Running, int Paused, double Loss, TimeSpan Latency, int PartitionSide, bool IsDeath)
{
    /// <summary>Delay of a message on an undisturbed loopback interface.</summary>
    public static readonly TimeSpan Loopback = TimeSpan.FromMilliseconds(1);

    private const int MaxWithMembership = 128;
    private const int SmallCluster = 64;
    private const int MidCluster = 256;
    private const int MaxInRounds = 40;
    private const long MaxEvents = 1_000_000_000;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxDeath = TimeSpan.FromMinutes(2);

    /// <summary>Whether the simulation includes the traffic of the failure detector.</summary>
    public bool HasMembership => IsDeath || Running <= MaxWithMembership;

    /// <summary>Returns the plan for the next event in a cluster; null if fewer than two nodes are involved.</summary>
    public static BaselinePlan? Of(ObservedCluster cluster, RealClusterOptions options, bool isDeath)
    {
        var running = cluster.Nodes.Where(node => node.IsUp).ToList();
        var side = cluster.Network.Partition.ToHashSet();
        var paused = running.Count(node => node.Process == ProcessState.Paused);
        var count = running.Count + (isDeath ? 1 : 0) - (options.Watched?.NonVoters ?? 0);
        var isUnknown = options.Watched is { HasValues: false } and not { HasExpectation: true };
        return count < 2 || isUnknown ? null : new BaselinePlan(
            options, count, paused, cluster.Network.Loss, cluster.Network.Latency,
            running.Count(node => side.Contains(node.Id)), isDeath);
    }

    /// <summary>
    /// Returns the plan for the failure of one of the nodes that run now; null if there are fewer than three.
    /// </summary>
    public static BaselinePlan? OfNextDeath(ObservedCluster cluster, RealClusterOptions options) =>
        Of(cluster, options, isDeath: true) is { Running: > 3 } plan ? plan with { Running = plan.Running - 1 } : null;

    /// <summary>Number of simulated runs.</summary>
    public int Runs => Running switch
    {
        <= SmallCluster => 200,
        <= MidCluster => 100,
        _ => 40,
    };

    /// <summary>Creates the runs, which differ only in their seeds.</summary>
    public RunSeries<SpreadRun, BaselineBand?> CreateRuns() => new(Runs, CreateEnsemble().Simulate, BaselineBand.Of);

    /// <summary>Creates the simulation.</summary>
    internal SpreadEnsemble CreateEnsemble()
    {
        // The phases of the nodes differ from seed to seed, so the same start time can be used for all runs.
        var start = Instant.Zero + (HasMembership ? WarmUp : Options.Interval);
        var victim = new NodeId(Running - 1);
        var scenario = new Scenario
        {
            Name = "baseline",
            Nodes = Running,
            Node = Options.Watched?.Protocol ?? Options.Simulated with
            {
                MembershipKind = HasMembership ? MembershipKind.Swim : MembershipKind.Static,
            },
            Network = new NetworkOptions
            {
                Latency = new LatencyOptions { Kind = LatencyKind.Fixed, Base = Loopback + Latency },
                Loss = Ratio.FromDecimal(Math.Round((decimal)Loss, 6)),
            },
            Commands = [.. Before(), new TimedCommand(start, IsDeath ? new KillNode(victim) : Set())],
        };
        var bounds = new EnsembleBounds
        {
            Runs = Runs,
            MaxNodes = Running,
            MaxEvents = MaxEvents,
            MaxRounds = IsDeath ? (int)(MaxDeath / Options.Interval) : MaxInRounds,
        };
        return new SpreadEnsemble(scenario, bounds)
        {
            Start = start,
            Victim = IsDeath ? victim : null,
            Target = Math.Max(1,
                Running - Paused - (PartitionSide < Running ? PartitionSide : 0) - (IsDeath ? 1 : 0)),
        };
    }

    private static SetValue Set() => new(new NodeId(0), 7);

    private IEnumerable<TimedCommand> Before()
    {
        var at = new Instant(1);
        if (PartitionSide > 0 && PartitionSide < Running)
        {
            var side = Enumerable.Range(Running - PartitionSide, PartitionSide).Select(index => new NodeId(index));
            yield return new TimedCommand(at, new CreatePartition("partition", [.. side]));
        }

        // Neither the first node, which sets the value, nor the last one, which fails, is paused.
        for (var index = 1; index <= Math.Min(Paused, Running - 2); index++)
        {
            yield return new TimedCommand(at, new PauseNode(new NodeId(index), null));
        }
    }
}

/// <summary>Percentiles of the number of informed nodes at one moment, over all simulated runs.</summary>
/// <param name="After">Time since the start of the simulated event.</param>
/// <param name="Low">The 5th percentile.</param>
/// <param name="Median">The median.</param>
/// <param name="High">The 95th percentile.</param>
public readonly record struct BaselinePoint(TimeSpan After, int Low, int Median, int High);

/// <summary>The percentile band of an event, counted from its start.</summary>
/// <param name="Points">The points of the band, at equal distances from the start of the event.</param>
/// <param name="Runs">Number of simulated runs.</param>
public sealed record BaselineBand(IReadOnlyList<BaselinePoint> Points, int Runs)
{
    /// <summary>Returns the band of runs; null for fewer than 20 runs.</summary>
    public static BaselineBand? Of(IReadOnlyList<SpreadRun> runs) => SpreadBand.Of(runs) is { } band ? new BaselineBand(
        [.. band.Points.Select(point => new BaselinePoint(
            point.At - Instant.Zero, point.Low, point.Middle, point.High))], band.Runs) : null;
}
