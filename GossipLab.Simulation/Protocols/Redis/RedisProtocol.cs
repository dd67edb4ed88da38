using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>
/// Describes the cluster bus of Redis and Valkey, in which all primaries have slots. Source: <c>src/cluster.c</c> of
/// Redis 7.0.15. <see cref="RedisFailover"/> adds the rules for replicas.
/// </summary>
public static class RedisProtocol
{
    private const string Source = "Redis 7.0.15, src/cluster.c";

    private static readonly string[] Lines =
    [
        "no pong for timeout/2: send a ping",
        "ping unanswered for the timeout:",
        "  flag the member as fail?",
        "on a report of fail?:",
        "  if a majority and I agree:",
        "    flag it as fail, tell all",
        "on a pong: clear fail?",
        "  clear fail if 2 timeouts old",
    ];

    private static readonly string[] StateLines =
    [
        "if a primary is flagged as fail,",
        "or I cannot reach a majority:",
        "  refuse commands (CLUSTERDOWN)",
        "otherwise:",
        "  accept commands",
    ];

    /// <summary>The node answers <c>CLUSTERDOWN</c> from now on.</summary>
    public static ProtocolRule ClusterDown { get; } =
        new(6, "Redis.ClusterDown", "CLUSTERDOWN: {node} refuses writes")
        {
            Source = Source,
            Importance = 6,
            Validity = SentenceValidity.Until("Redis.ClusterOk"),
            Code = new(StateLines, [0, 1, 2]) { Section = "redis-cluster" },
        };

    /// <summary>The node no longer answers <c>CLUSTERDOWN</c>.</summary>
    public static ProtocolRule ClusterOk { get; } = new(7, "Redis.ClusterOk", "{node} accepts writes again")
    {
        Source = Source,
        Importance = 6,
        Validity = SentenceValidity.Until("Redis.ClusterDown"),
        Code = new(StateLines, [3, 4]) { Section = "redis-cluster" },
    };

    internal static ProtocolRule TimedOut { get; } =
        new(0, "Redis.TimedOut", "{node} receives no pong from {subject} and flags it as \"fail?\"")
        {
            Source = Source,
            Awaits = RedisMessages.Pong,
            Code = new(Lines, [1, 2]) { Section = "redis-cluster" },
        };

    internal static ProtocolRule Answered { get; } =
        RuleOf(1, "Redis.Answered", "{node} receives a pong from {subject} and clears \"fail?\"", 6);

    internal static ProtocolRule Majority { get; } =
        RuleOf(2, "Redis.Majority", "{node} counts a majority against {subject} and flags it as \"fail\"", 4, 5);

    internal static ProtocolRule FailReceived { get; } =
        RuleOf(3, "Redis.FailReceived", "{node} flags {subject} as \"fail\" because {from} says so", 5);

    internal static ProtocolRule Cleared { get; } =
        RuleOf(4, "Redis.Cleared", "{node} clears \"fail\": {subject} answers, and the flag is old enough", 7);

    internal static ProtocolRule FailKept { get; } = new(
        5, "Redis.FailKept", "{subject} answers again: {node} keeps the flag until it is two node timeouts old")
    {
        Source = Source,
        Importance = 8,
        Validity = SentenceValidity.WhileBelieved(MemberState.Dead),
        Code = new(Lines, [7]) { Section = "redis-cluster" },
    };

    internal static Gauge Silence { get; } = new(GaugeKind.Timer, "ping", "a ping to {subject} is unanswered");

    internal static Gauge Votes { get; } = new(GaugeKind.Count, "votes", "reports against {subject}, with its own");

    internal static Gauge FlagAge { get; } = new(GaugeKind.Timer, "flag", "age of the flag \"fail\" on {subject}");

    /// <summary><c>cluster-node-timeout</c>; 500 ms to 10 minutes, default 15 s.</summary>
    public static RunSetting<GossipNodeOptions> NodeTimeout { get; } =
        ProtocolSetting.Time("RedisNodeTimeout", usualMs: 15_000, minMs: 500, maxMs: 600_000) with
        {
            Label = "Node timeout",
            Help = "cluster-node-timeout: time after which an unanswered ping leads to \"fail?\".",
            Trial = new(TimedOut.Id, Later: node => 2 * (decimal)TimeoutOf(node).TotalMilliseconds),
        };

    /// <summary><c>cluster-require-full-coverage</c>; default on.</summary>
    public static RunSetting<GossipNodeOptions> RequiresFullCoverage { get; } =
        ProtocolSetting.Switch("RedisFullCoverage", usual: true) with
        {
            Label = "Require full coverage",
            Help = "cluster-require-full-coverage: all primaries refuse writes while one is flagged as fail.",
        };

    /// <summary>Number of replicas of each primary; 0 to 5, default 0.</summary>
    public static RunSetting<GossipNodeOptions> Replicas { get; } =
        ProtocolSetting.Count("RedisReplicas", usual: 0, min: 0, max: 5) with
        {
            Label = "Replicas per primary",
            Help = "With 1, the primaries are n1, n3, n5 and so on, and the value is a key of n1 and its replica n0.",
        };

    /// <summary>Whether the nodes follow Valkey 9.1.0 where it differs from Redis; default off.</summary>
    public static RunSetting<GossipNodeOptions> AsValkey { get; } =
        ProtocolSetting.Switch("RedisAsValkey", usual: false) with
        {
            Label = "Behave as Valkey",
            Help = "Valkey 9.1.0 pings a killed node later, and its best replica asks for votes at once.",
        };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } =
        new("redis", "Redis Cluster", CreateNode)
        {
            Outage = (ClusterDown, ClusterOk),
            MaxNodes = 2_000,
            Aftermath = TimeSpan.FromSeconds(1), // The waiting pings are answered at once, which ends each "fail?".
            ClosesConnections = true,
            Replicas = new(Replicas, RedisFailover.Promoted),
            Settings = [NodeTimeout, RequiresFullCoverage, Replicas, AsValkey],
            Messages =
            [
                RedisMessages.Ping, RedisMessages.Pong, RedisMessages.Meet, RedisMessages.Fail,
                RedisMessages.VoteRequest, RedisMessages.Vote, RedisMessages.NewPrimary, RedisMessages.CopyRequest,
                RedisMessages.Copy, RedisMessages.Close,
            ],
            Timers = [RedisMessages.Tick],
            Gauges = [Silence, Votes, FlagAge, RedisFailover.Reports, RedisFailover.Delay, RedisFailover.Ballots],
            Rules =
            [
                TimedOut, Answered, Majority, FailReceived, Cleared, FailKept, ClusterDown, ClusterOk,
                .. RedisFailover.Rules,
            ],
            Words = new()
            {
                Alive = new("ok", "has no flag on {subject}", "have no flag on {subject}")
                {
                    Undecided = "Each node decides for itself.",
                },
                Suspect = new("fail?", "flags {subject} as \"fail?\"", "flag {subject} as \"fail?\"")
                {
                    Undecided = "Each node waits for its own timeout.",
                },
                Dead = new("fail", "flags {subject} as \"fail\"", "flag {subject} as \"fail\""),
                SuspicionEnd = "These are opinions, until one node has heard a majority.",
            },
            Invariants =
            [
                new EventInvariant("no-node-flags-itself", "No node flags itself as failing.",
                    (node, what) => what.Subject != node || what.State == MemberState.Alive),
            ],
        };

    internal static TimeSpan TimeoutOf(GossipNodeOptions node) => (TimeSpan)NodeTimeout.Get(node);

    private static RedisNode CreateNode(NodeContext context) =>
        (int)Replicas.Get(context.Options) > 0 ? new ReplicatedRedisNode(context) : new RedisNode(context);

    private static ProtocolRule RuleOf(int number, string name, string sentence, params int[] running) =>
        new(number, name, sentence) { Source = Source, Code = new(Lines, running) { Section = "redis-cluster" } };
}
