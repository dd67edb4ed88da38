using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>A task for a node that a user writes: the requests of its clients, its faults and its goals.</summary>
/// <param name="Name">The name in addresses and on the command line.</param>
/// <param name="Title">The name in lists.</param>
/// <param name="Workload">The requests, and the rule for their replies.</param>
/// <param name="Nodes">Number of nodes.</param>
public sealed record Challenge(string Name, string Title, Workload Workload, int Nodes)
{
    /// <summary>Time of the first request. All nodes have started by then.</summary>
    public static readonly Instant Begin = Instant.FromMilliseconds(200);

    /// <summary>Time without requests and faults before the final reads, as in Maelstrom.</summary>
    public static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(10);

    private const int ExampleClients = 8;

    private static readonly TimeSpan HardClockSkew = TimeSpan.FromSeconds(2);

    /// <summary>Its name among the Gossip Glomers, such as <c>4</c>. Default none: it is not one of them.</summary>
    public string? Number { get; init; }

    /// <summary>The task in paragraphs. Code stands between backticks.</summary>
    public IReadOnlyList<string> Task { get; init; } = [];

    /// <summary>Hints, from the vaguest to the clearest.</summary>
    public IReadOnlyList<string> Hints { get; init; } = [];

    /// <summary>The challenge whose solution this one starts from. Default none.</summary>
    public string? Continues { get; init; }

    /// <summary>Time in which clients send requests. Default 20 s.</summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Mean number of requests per second, of all clients together; above 0. Default 10.</summary>
    public double Rate { get; init; } = 10;

    /// <summary>Number of clients of each node; 1 to 100. Each has one open request. Default 1.</summary>
    public int ClientsPerNode { get; init; } = 1;

    /// <summary>Share of the requests that must succeed, besides the final reads. Default 0.</summary>
    public Ratio Availability { get; init; }

    /// <summary>Latency between nodes. Default <see cref="RunMix.Loopback"/>.</summary>
    public LatencyOptions Latency { get; init; } = RunMix.Loopback;

    /// <summary>Share of the messages between nodes that are held back by up to 100 ms. Default 0.</summary>
    public Ratio Reorder { get; init; }

    /// <summary>The faults of each run. Default none.</summary>
    public ChallengeFaults Faults { get; init; }

    /// <summary>Maximum length of a partition, and of the time between two. Default 20 s, as in Maelstrom.</summary>
    public TimeSpan MaxPartition { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Whether partitions begin while the messages of a request are on their way. Default false.</summary>
    public bool AimsPartitions { get; init; }

    /// <summary>Whether each partition follows the last one before nodes recover. Default false.</summary>
    public bool ChainsPartitions { get; init; }

    /// <summary>What the seeds vary. Default none: all seeds have the stated settings.</summary>
    public RunMix? Mix { get; init; }

    /// <summary>
    /// Whether seeds add duplicates, pauses and clock skew, and cuts of one direction to partitions. Default false.
    /// </summary>
    public bool IsHard { get; init; }

    /// <summary>The neighbors that a broadcast node is told. Default a grid.</summary>
    public NeighborShape Topology { get; init; }

    /// <summary>Whether runs have the services from the start. Others get them when a user node asks.</summary>
    public bool HasServices { get; init; }

    /// <summary>Upper limits for the figures of each run with the stated settings. Default none.</summary>
    public IReadOnlyList<FigureGoal> Goals { get; init; } = [];

    /// <summary>Number of seeds of a check. Default 20.</summary>
    public int Seeds { get; init; } = 20;

    /// <summary>Distance of the seeds that have the stated settings, from seed 1; at least 2. Default 4.</summary>
    public uint StatedEvery { get; init; } = 4;

    /// <summary>How Maelstrom's verdict on the same node can differ, as sentences.</summary>
    public string Maelstrom { get; init; } = "Maelstrom has no such test.";

    /// <summary>
    /// Returns the run of one seed. Its nodes have no code yet. Some have the stated settings, see
    /// <see cref="StatedEvery"/>; the others draw theirs from <see cref="Mix"/>, and have the further faults of
    /// <see cref="IsHard"/>.
    /// </summary>
    /// <param name="seed">Decides settings, requests, faults, latencies and the random numbers of the nodes.</param>
    public Scenario Draw(ulong seed)
    {
        var rng = new Rng(KeyedRandom.Mix(seed));
        if (seed % StatedEvery == 1)
        {
            return (this with { IsHard = false }).Draw(seed, ref rng, isMeasured: true);
        }

        var mixed = Mix?.Draw(this, ref rng) ?? this;
        return mixed.Draw(seed, ref rng, isMeasured: Mix is not { ChangesFigures: true } && !IsHard);
    }

    /// <summary>Returns a run with about six requests, which a person can follow.</summary>
    /// <param name="seed">As for <see cref="Draw(ulong)"/>.</param>
    public Scenario DrawExample(ulong seed)
    {
        var rng = new Rng(KeyedRandom.Mix(seed));
        var example = this with { IsHard = false, ClientsPerNode = ExampleClients };
        if (Latency == RunMix.Loopback)
        {
            example = example with { Latency = RunMix.DataCenter };
        }

        if (!Workload.AsksAllTheTime)
        {
            example = example with { Duration = TimeSpan.FromSeconds(6), Rate = 1 };
        }

        var scenario = example.Draw(seed, ref rng, isMeasured: false);
        return Workload.MakeTraceable(scenario) ?? scenario;
    }

    private Scenario Draw(ulong seed, ref Rng rng, bool isMeasured)
    {
        var requests = Workload.DrawRequests(this, ref rng);
        var faults = FaultSchedule.Draw(this, requests, ref rng);
        var last = Workload.LastRequests(this, requests);
        List<TimedCommand> commands = [.. requests, .. faults, .. last];
        var network = new NetworkOptions { Latency = Latency, Reorder = Reorder };
        var setup = new UserNodeOptions(Name, Nodes)
        {
            HasServices = HasServices,
            ClientsPerNode = ClientsPerNode,
            ClientTimeout = Workload.TimeoutOf(this),
            Availability = Availability,
            IsMeasured = isMeasured,
        };

        // In turns, so that a few seeds have each of them alone and both together.
        if (IsHard && seed % 2 == 0)
        {
            network = network with { Duplicate = Ratio.Percent(10) };
            setup = setup with { ForwardsOnce = true };
        }

        if (IsHard && (seed % 4) is 3 or 0)
        {
            setup = setup with { MaxClockSkew = HardClockSkew };
        }

        var scenario = new Scenario
        {
            Name = Name,
            Seed = seed,
            Network = network,
            Commands = [.. commands.OrderBy(timed => timed.At)],
        };
        return UserNodeProtocol.Attach(scenario, Workload.Prepare(this, setup));
    }
}

/// <summary>The faults that the runs of a challenge have.</summary>
public enum ChallengeFaults
{
    /// <summary>Nothing goes wrong in the run.</summary>
    None,

    /// <summary>Partitions of several shapes come and go.</summary>
    Partitions,

    /// <summary>One node at a time is killed, and restarts with empty memory.</summary>
    Restarts,

    /// <summary>A tenth of all messages is lost, and one node is killed for good.</summary>
    CrashAndLoss,

    /// <summary>A tenth of all messages is lost, and nodes join, leave and crash. The workload draws that.</summary>
    Churn,
}

/// <summary>The topologies that Maelstrom suggests to broadcast nodes.</summary>
public enum NeighborShape
{
    /// <summary>Rows of as many nodes as the square root of their number, rounded up.</summary>
    Grid,

    /// <summary>Each node has the previous and the next one as neighbors.</summary>
    Line,

    /// <summary>A tree in which a node has two children.</summary>
    Tree2,

    /// <summary>A tree in which a node has three children.</summary>
    Tree3,

    /// <summary>A tree in which a node has four children.</summary>
    Tree4,

    /// <summary>Each node is a neighbor of all others.</summary>
    Total,
}

/// <summary>An upper limit for a figure of a run.</summary>
/// <param name="Name">The name of the figure; see <see cref="RunFigure"/>.</param>
/// <param name="Below">The figure must be less than this, in its unit.</param>
public sealed record FigureGoal(string Name, double Below);

/// <summary>A number that was measured in a run.</summary>
/// <param name="Name">The label, with its unit.</param>
/// <param name="Value">The measured number.</param>
public sealed record RunFigure(string Name, double Value)
{
    /// <summary>Messages between nodes and services, lost ones included, per request of a client.</summary>
    public const string Messages = "Messages per operation";

    /// <summary>Median time from the acknowledgment of a value to the last read that lacks it.</summary>
    public const string MedianLatency = "Median latency (ms)";

    /// <summary>Maximum time from the acknowledgment of a value to the last read that lacks it.</summary>
    public const string MaxLatency = "Maximum latency (ms)";

    /// <summary>Time from a crash until all nodes report it.</summary>
    public const string Detection = "Detection time (ms)";

    /// <summary>Number of replies that list a running node as dead.</summary>
    public const string FalseDeaths = "False deaths";

    /// <summary>Share of the requests with an error that tells nothing about the data, or without a reply.</summary>
    public const string Unserved = "Requests not served (%)";

    /// <summary>Whether the figure is a time, which a busy machine distorts in real time.</summary>
    public bool IsTime => Name.EndsWith("(ms)", StringComparison.Ordinal);
}
