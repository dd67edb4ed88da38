namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>The rules and gauges of a cluster with replicas.</summary>
internal static class RedisFailover
{
    private const string Source = "Redis 8.8.0 and Valkey 9.1.0, src/cluster_legacy.c";

    private static readonly string[] ElectionLines =
    [
        "my primary is flagged as fail:",
        "  wait, then ask for votes",
        "as a primary: one vote per epoch",
        "with a majority of the votes:",
        "  become the primary, tell all",
        "on a primary with a higher epoch:",
        "  become its replica",
        "on a pong of a replica: clear fail",
    ];

    private static readonly string[] DataLines =
    [
        "on a write of a client:",
        "  cluster is down: refuse it",
        "  not my key: name the primary",
        "  else acknowledge, then copy it",
        "on a copy from my primary:",
        "  drop my own data, take the copy",
    ];

    public static ProtocolRule VotesRequested { get; } =
        new(8, "Redis.VotesRequested", "{node} asks the primaries for their votes to replace {subject}")
        {
            Source = Source,
            Importance = 8,
            Code = CodeOf(ElectionLines, 0, 1),
        };

    public static ProtocolRule Voted { get; } = new(9, "Redis.Voted", "{node} votes for {subject} in epoch {number}")
    {
        Source = Source,
        Code = CodeOf(ElectionLines, 2),
    };

    public static ProtocolRule Promoted { get; } =
        new(10, "Redis.Promoted", "{node} has a majority of the votes: it is the primary in place of {from}")
        {
            Source = Source,
            Importance = 9,
            Validity = SentenceValidity.Until("Redis.Demoted"),
            Code = CodeOf(ElectionLines, 3, 4),
        };

    public static ProtocolRule Demoted { get; } =
        new(11, "Redis.Demoted", "{node} learns that {from} has replaced it: it becomes a replica")
        {
            Source = Source,
            Importance = 9,
            Validity = SentenceValidity.Until("Redis.Promoted"),
            Code = CodeOf(ElectionLines, 5, 6),
        };

    public static ProtocolRule ReplicaCleared { get; } =
        new(12, "Redis.ReplicaCleared", "{node} clears \"fail\" at once: {subject} answers, and is no primary")
        {
            Source = Source,
            Code = CodeOf(ElectionLines, 7),
        };

    public static ProtocolRule WriteRefused { get; } =
        new(13, "Redis.WriteRefused", "{node} answers CLUSTERDOWN: {number} is not written")
        {
            Source = Source,
            Importance = 8,
            Code = CodeOf(DataLines, 0, 1),
        };

    public static ProtocolRule WriteMoved { get; } =
        new(14, "Redis.WriteMoved", "{node} answers that the key belongs to {from}: {number} is not written")
        {
            Source = Source,
            Importance = 8,
            Code = CodeOf(DataLines, 0, 2),
        };

    public static ProtocolRule WriteLost { get; } =
        new(15, "Redis.WriteLost", "{node} copies the data of {from}: an acknowledged write is lost")
        {
            Source = Source,
            Importance = 9,
            Validity = SentenceValidity.Until("Value.Accepted", "Value.Set"),
            Code = CodeOf(DataLines, 4, 5),
        };

    public static Gauge Reports { get; } = new(GaugeKind.Count, "reports", "primaries that accuse {subject}");

    public static Gauge Delay { get; } = new(GaugeKind.Timer, "wait", "a replica waits before it asks for votes");

    public static Gauge Ballots { get; } = new(GaugeKind.Count, "votes", "primaries that elect this replica");

    public static IReadOnlyList<ProtocolRule> Rules { get; } =
        [VotesRequested, Voted, Promoted, Demoted, ReplicaCleared, WriteRefused, WriteMoved, WriteLost];

    private static Pseudocode CodeOf(string[] lines, params int[] running) =>
        new(lines, running) { Section = "redis-cluster" };
}
