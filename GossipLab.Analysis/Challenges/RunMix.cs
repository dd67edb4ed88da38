using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// The settings from which a seed draws its own. Bugs hide in different corners, so many different runs find more than
/// as many alike (Groce et al. 2012, swarm testing). An empty list keeps the stated setting.
/// </summary>
public sealed record RunMix
{
    /// <summary>
    /// Always 0.5 ms: about what Maelstrom's latency of 0 comes to between processes. As there, the messages of a link
    /// keep their order.
    /// </summary>
    public static readonly LatencyOptions Loopback =
        new() { Kind = LatencyKind.Fixed, Base = TimeSpan.FromMicroseconds(500), Spread = TimeSpan.Zero };

    /// <summary>1 to 5 ms.</summary>
    public static readonly LatencyOptions DataCenter = Uniform(1, 5);

    /// <summary>5 to 20 ms.</summary>
    public static readonly LatencyOptions Region = Uniform(5, 20);

    /// <summary>10 to 100 ms, so that messages often overtake each other.</summary>
    public static readonly LatencyOptions Internet = Uniform(10, 100);

    /// <summary>Short partitions begin and end more often. The last one is longer than any run.</summary>
    public static readonly IReadOnlyList<TimeSpan> AllPartitions =
        [TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(20), TimeSpan.FromHours(1)];

    /// <summary>Numbers of nodes in the cluster.</summary>
    public IReadOnlyList<int> Nodes { get; init; } = [];

    /// <summary>Numbers of clients of each node.</summary>
    public IReadOnlyList<int> ClientsPerNode { get; init; } = [];

    /// <summary>Mean numbers of requests per second.</summary>
    public IReadOnlyList<double> Rates { get; init; } = [];

    /// <summary>Times in which clients send requests.</summary>
    public IReadOnlyList<TimeSpan> Durations { get; init; } = [];

    /// <summary>Latencies of messages between nodes.</summary>
    public IReadOnlyList<LatencyOptions> Latencies { get; init; } = [];

    /// <summary>Values of <see cref="Challenge.MaxPartition"/>.</summary>
    public IReadOnlyList<TimeSpan> MaxPartitions { get; init; } = [];

    /// <summary>Whether half of the seeds hold back a tenth of the messages. Default false.</summary>
    public bool Reorders { get; init; }

    /// <summary>Whether the seeds add partitions, in which requests may fail. Default false.</summary>
    public bool AddsPartitions { get; init; }

    /// <summary>Whether figures of its runs cannot be compared with the stated ones. Default true.</summary>
    public bool ChangesFigures { get; init; } = true;

    internal Challenge Draw(Challenge stated, ref Rng rng) => stated with
    {
        Nodes = Pick(Nodes, stated.Nodes, ref rng),
        ClientsPerNode = Pick(ClientsPerNode, stated.ClientsPerNode, ref rng),
        Rate = Pick(Rates, stated.Rate, ref rng),
        Duration = Pick(Durations, stated.Duration, ref rng),
        Latency = Pick(Latencies, stated.Latency, ref rng),
        MaxPartition = Pick(MaxPartitions, stated.MaxPartition, ref rng),
        AimsPartitions = rng.Below(4) > 0,
        ChainsPartitions = rng.Below(3) == 0,
        Reorder = Reorders && rng.Below(2) == 0 ? Ratio.Percent(10) : stated.Reorder,
        Faults = AddsPartitions ? ChallengeFaults.Partitions : stated.Faults,
        Availability = AddsPartitions ? Ratio.Zero : stated.Availability,
    };

    private static T Pick<T>(IReadOnlyList<T> choices, T stated, ref Rng rng) =>
        choices.Count == 0 ? stated : choices[rng.Below(choices.Count)];

    private static LatencyOptions Uniform(double minMs, double maxMs) =>
        new() { Base = TimeSpan.FromMilliseconds(minMs), Spread = TimeSpan.FromMilliseconds(maxMs - minMs) };
}
