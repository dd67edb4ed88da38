using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Protocols.Akka;

/// <summary>
/// Describes Akka.Cluster: phi accrual failure detectors, gossip of reachability, a leader, and the split-brain
/// resolver "keep majority". Source: Akka.NET 1.5.
/// </summary>
public static class AkkaProtocol
{
    private const string Source = "Akka.NET 1.5, ClusterDaemon.cs";

    private static readonly string[] Lines =
    [
        "each second:",
        "  heartbeat to at most 9 members",
        "  if phi of one reaches the threshold:",
        "    record it as unreachable",
        "  if it answers again: lift my record",
        "  gossip all records to one member",
        "one record makes a member unreachable",
    ];

    private static readonly string[] LeaderLines =
    [
        "leader, if nothing changes for a time:",
        "  down the side without a majority",
        "leader, if all have seen this state:",
        "  let members join, remove the downed",
        "if I am down or removed:",
        "  shut down",
        "on a join from a member's address:",
        "  down its old process first",
    ];

    internal static ProtocolRule Unreachable { get; } = new(
        0, "Akka.Unreachable", "{node} receives no heartbeat response from {subject} and records it as unreachable")
    {
        Source = Source,
        Awaits = AkkaMessages.Response,
        Code = new(Lines, [2, 3]) { Section = "akka-cluster" },
    };

    internal static ProtocolRule Reachable { get; } =
        new(1, "Akka.Reachable", "{node} lifts the last record: {subject} is reachable again")
        {
            Source = Source,
            Code = new(Lines, [4]) { Section = "akka-cluster" },
        };

    internal static ProtocolRule Heard { get; } =
        new(2, "Akka.Heard", "{node} believes what the gossip of {from} says about {subject}")
        {
            Source = Source,
            Code = new(Lines, [5, 6]) { Section = "akka-cluster" },
        };

    /// <summary>The split-brain resolver downs the subject.</summary>
    public static ProtocolRule Downed { get; } =
        new(3, "Akka.Downed", "Split-brain resolver: {node} downs {subject} for good")
        {
            Source = "Akka.NET 1.5, SplitBrainResolver.cs",
            Importance = 9,
            Validity = SentenceValidity.ForGood,
            Code = new(LeaderLines, [0, 1]) { Section = "akka-cluster" },
        };

    internal static ProtocolRule Removed { get; } = new(4, "Akka.Removed", "the leader {node} removes {subject}")
    {
        Source = Source,
        Code = new(LeaderLines, [2, 3]) { Section = "akka-cluster" },
    };

    internal static ProtocolRule Admitted { get; } = new(5, "Akka.Admitted", "the leader {node} moves {subject} to Up")
    {
        Source = Source,
        Importance = 5,
        Validity = SentenceValidity.WhileBelieved(MemberState.Alive),
        Code = new(LeaderLines, [2, 3]) { Section = "akka-cluster" },
    };

    internal static ProtocolRule Restarted { get; } =
        new(6, "Akka.Restarted", "{subject} has restarted: {node} downs its old process, which must be removed first")
        {
            Source = Source,
            Importance = 8,
            Validity = SentenceValidity.Until("Akka.Removed", "Akka.Heard"),
            Code = new(LeaderLines, [6, 7]) { Section = "akka-cluster" },
        };

    internal static ProtocolRule ShutDown { get; } =
        new(7, "Akka.ShutDown", "{node} is no longer a member: it shuts down")
        {
            Source = Source,
            Importance = 9,
            Validity = SentenceValidity.ForGood,
            EndsProcess = true,
            Code = new(LeaderLines, [4, 5]) { Section = "akka-cluster" },
        };

    internal static Gauge Phi { get; } = new(GaugeKind.Level, "phi", "how unusual the silence of {subject} is");

    internal static Gauge Stability { get; } = new(GaugeKind.Timer, "leader", "waits, then downs the unreachable");

    /// <summary><c>failure-detector.acceptable-heartbeat-pause</c>; 0 to 10 minutes, default 3 s.</summary>
    public static RunSetting<GossipNodeOptions> AcceptablePause { get; } =
        ProtocolSetting.Time("AkkaAcceptablePause", usualMs: 3_000, minMs: 0, maxMs: 600_000) with
        {
            Label = "Acceptable heartbeat pause",
            Help = "acceptable-heartbeat-pause: silence that is added to the mean interval before phi rises.",
            Trial = new(Unreachable.Id, Later: node => 2 * (decimal)PauseOf(node).TotalMilliseconds + 1_000),
        };

    /// <summary><c>failure-detector.heartbeat-interval</c>; 100 ms to 60 s, default 1 s.</summary>
    public static RunSetting<GossipNodeOptions> HeartbeatInterval { get; } =
        ProtocolSetting.Time("AkkaHeartbeatInterval", usualMs: 1_000, minMs: 100, maxMs: 60_000) with
        {
            Label = "Heartbeat interval",
            Help = "heartbeat-interval: time between two heartbeats to each observed member.",
        };

    /// <summary><c>failure-detector.threshold</c>; 2 to 100, default 8.</summary>
    public static RunSetting<GossipNodeOptions> Threshold { get; } =
        ProtocolSetting.Count("AkkaPhiThreshold", usual: 8, min: 2, max: 100) with
        {
            Label = "Phi threshold",
            Help = "threshold: a member is unreachable when so long a silence has a chance of 1 in 10 to this power.",
        };

    /// <summary><c>split-brain-resolver.stable-after</c>; 1 s to 10 minutes, default 20 s.</summary>
    public static RunSetting<GossipNodeOptions> StableAfter { get; } =
        ProtocolSetting.Time("AkkaStableAfter", usualMs: 20_000, minMs: 1_000, maxMs: 600_000) with
        {
            Label = "Stable after",
            Help = "stable-after: time without a change before the split-brain resolver downs members.",
        };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } = new("akka", "Akka.Cluster", context => new AkkaNode(context))
    {
        MaxNodes = 500,
        Downs = Downed,
        Settings = [AcceptablePause, HeartbeatInterval, Threshold, StableAfter],
        Messages =
        [
            AkkaMessages.Heartbeat, AkkaMessages.Response, AkkaMessages.Status, AkkaMessages.Gossip, AkkaMessages.Join,
            AkkaMessages.JoinAck, AkkaMessages.Quarantine,
        ],
        Timers =
            [AkkaMessages.HeartbeatTick, AkkaMessages.ClusterTick, AkkaMessages.SpeedupTick, AkkaMessages.ResolverTick],
        Gauges = [Phi, Stability],
        Rules = [Unreachable, Reachable, Heard, Downed, Removed, Admitted, Restarted, ShutDown],
        Words = new()
        {
            Alive = new("reachable", "lists {subject} as reachable", "list {subject} as reachable"),
            Dead = new("unreachable", "lists {subject} as unreachable", "list {subject} as unreachable"),
            Left = new("removed", "knows that {subject} was removed", "know that {subject} was removed"),
        },
        Invariants =
        [
            new EventInvariant("no-node-is-unreachable-for-itself", "No node lists itself as unreachable.",
                (node, what) => what.Subject != node || what.State != MemberState.Dead),
        ],
    };

    internal static TimeSpan PauseOf(GossipNodeOptions node) => (TimeSpan)AcceptablePause.Get(node);
}
