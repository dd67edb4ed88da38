using GossipLab.Core.Nodes;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Akka;
using GossipLab.Simulation.Protocols.Cassandra;
using GossipLab.Simulation.Protocols.Redis;

namespace GossipLab.Analysis.Detectors;

/// <summary>Pauses of one length in a real cluster of 6 nodes.</summary>
/// <param name="Seconds">The length of the pause.</param>
/// <param name="Runs">Number of pauses.</param>
/// <param name="Deaths">Number of pauses after which a node believed the paused one dead.</param>
public readonly record struct MeasuredPause(double Seconds, int Runs, int Deaths);

/// <summary>A failure detector with settings, and what the real program did with them.</summary>
/// <param name="Key">The name in links.</param>
/// <param name="Name">The name on the screen.</param>
/// <param name="Node">The protocol and its settings.</param>
/// <param name="Program">The real program that it was compared with.</param>
public sealed record ComparedDetector(string Key, string Name, GossipNodeOptions Node, string Program)
{
    /// <summary>SWIM with the settings of Serf and Consul for a local network.</summary>
    public static ComparedDetector Swim { get; } = new("swim", "SWIM", GossipNodeOptions.Swim, "Serf 0.9.4")
    {
        Pauses =
        [
            new(3, 30, 0), new(4, 30, 1), new(4.5, 30, 1), new(5, 30, 2), new(5.5, 30, 16), new(6, 30, 21),
            new(7.5, 30, 29), new(10, 30, 30), new(20, 30, 30),
        ],
    };

    /// <summary>Redis Cluster with a node timeout of 5 s, as in its tutorial.</summary>
    public static ComparedDetector Redis5 { get; } = new("redis5", "Redis, timeout 5 s", RedisWith(5), "Redis 7.0.15")
    {
        Pauses =
        [
            new(1, 4, 0), new(3, 4, 0), new(4.5, 4, 0), new(5, 9, 0), new(5.5, 13, 0), new(6, 9, 0), new(6.5, 13, 2),
            new(7, 9, 1), new(7.5, 13, 8), new(8, 9, 9), new(9, 9, 9), new(10, 4, 4), new(15, 4, 4),
        ],
    };

    /// <summary>Redis Cluster with its default node timeout of 15 s.</summary>
    public static ComparedDetector Redis15 { get; } =
        new("redis15", "Redis, timeout 15 s", RedisWith(15), "Redis 7.0.15");

    /// <summary>Redis Cluster as it is usually deployed: its defaults, and a replica for each primary.</summary>
    public static ComparedDetector Redis33 { get; } =
        new("redis33", "Redis 3 + 3", ReplicaModel.With(RedisWith(15), perPrimary: 1), "Redis 8.8.0");

    /// <summary>Valkey with its defaults, and a replica for each primary.</summary>
    public static ComparedDetector Valkey33 { get; } =
        new("valkey33", "Valkey 3 + 3", RedisProtocol.AsValkey.With(Redis33.Node, true), "Valkey 9.1.0");

    /// <summary>Akka.Cluster with its defaults.</summary>
    public static ComparedDetector Akka { get; } =
        new("akka", "Akka", new() { MembershipKind = AkkaProtocol.Definition }, "Akka.NET 1.5.75")
        {
            Pauses =
            [
                new(3, 6, 0), new(3.5, 6, 0), new(4, 6, 4), new(4.5, 6, 3), new(5, 2, 2), new(7.5, 3, 3), new(10, 2, 2),
                new(20, 2, 2), new(27, 1, 1),
            ],
        };

    /// <summary>Cassandra with its defaults.</summary>
    public static ComparedDetector Cassandra { get; } =
        new("cassandra", "Cassandra", new() { MembershipKind = CassandraProtocol.Definition }, "Cassandra 3.11");

    /// <summary>All of them, in the order of the screen.</summary>
    public static IReadOnlyList<ComparedDetector> All { get; } =
        [Swim, Redis33, Valkey33, Redis5, Redis15, Akka, Cassandra];

    /// <summary>The pauses of the real program: SIGSTOP, on the loopback network. Default none.</summary>
    public IReadOnlyList<MeasuredPause> Pauses { get; init; } = [];

    /// <summary>What the six nodes are, where operators may expect something else; otherwise null.</summary>
    public string? Cluster => (ReplicaModel.Of(Node), ReplicaModel.CountOf(Node)) switch
    {
        (null, _) => null,
        (_, 0) => "6 primaries, no replicas",
        _ => "3 primaries, 3 replicas, timeout 15 s",
    };

    /// <summary>The words of the program for the states of members.</summary>
    public MemberWords Words => (Node.MembershipKind as ProtocolDefinition)?.Words ?? MemberWords.Default;

    /// <summary>Returns the settings of Redis Cluster with a node timeout.</summary>
    /// <param name="seconds">The timeout in seconds; 0.5 to 600.</param>
    /// <param name="requiresFullCoverage">Whether one failed primary stops all writes.</param>
    public static GossipNodeOptions RedisWith(double seconds, bool requiresFullCoverage = true) =>
        RedisProtocol.RequiresFullCoverage.With(RedisProtocol.NodeTimeout.With(
            new() { MembershipKind = RedisProtocol.Definition }, TimeSpan.FromSeconds(seconds)), requiresFullCoverage);
}
