using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Protocols.Cassandra;

/// <summary>
/// Describes Cassandra's gossip and its accrual failure detector. From its source (<c>Gossiper.java</c>,
/// <c>FailureDetector.java</c>), checked against Cassandra 3.11.
/// </summary>
public static class CassandraProtocol
{
    private const string Source = "Cassandra, Gossiper.java and FailureDetector.java";

    private static readonly string[] Lines =
    [
        "each second: raise my version,",
        "  swap versions with one member",
        "  if I was paused: judge nobody",
        "  phi = silence / mean interval / 2.3",
        "  if phi > threshold: mark it DOWN",
        "on a newer version of a DOWN member:",
        "  send it an echo",
        "  on the reply: mark it UP",
    ];

    internal static ProtocolRule Convicted { get; } = new(
        0, "Cassandra.Convicted", "{node} sees no new version of {subject} for too long and marks it DOWN")
    {
        Source = Source,
        Awaits = CassandraMessages.Syn,
        Code = CodeOf(3, 4),
    };

    internal static ProtocolRule Echoed { get; } =
        new(1, "Cassandra.Echoed", "{node} receives an echo reply from {subject} and marks it UP")
        {
            Source = Source,
            Code = CodeOf(6, 7),
        };

    internal static ProtocolRule LocalPause { get; } =
        new(2, "Cassandra.LocalPause", "{node} notices that it was paused: it judges nobody for 5 s")
        {
            Source = Source,
            Importance = 8,
            Validity = SentenceValidity.For(TimeSpan.FromSeconds(5)),
            Code = CodeOf(2),
        };

    internal static ProtocolRule Decommissioned { get; } =
        new(3, "Cassandra.Decommissioned", "{node} learns that {subject} was decommissioned")
        {
            Source = Source,
            Code = CodeOf(1),
        };

    internal static Gauge Phi { get; } = new(GaugeKind.Level, "phi", "silence of {subject}, checked each second");

    internal static Gauge Grace { get; } = new(GaugeKind.Timer, "grace", "judges nobody after its own pause");

    /// <summary><c>phi_convict_threshold</c>; 5 to 16 as in Cassandra, default 8.</summary>
    public static RunSetting<GossipNodeOptions> Threshold { get; } =
        ProtocolSetting.Count("CassandraPhiThreshold", usual: 8, min: 5, max: 16) with
        {
            Label = "Phi threshold",
            Help = "phi_convict_threshold: a member is DOWN after 2.3 times this many mean intervals of silence.",
            Trial = new(Convicted.Id, Later: node => Math.Min(16, 2 * ThresholdOf(node))),
        };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } =
        new("cassandra", "Cassandra", context => new CassandraNode(context))
        {
            MaxNodes = 500,
            WarmUp = TimeSpan.FromSeconds(120),
            Settings = [Threshold],
            Messages =
            [
                CassandraMessages.Syn, CassandraMessages.Ack, CassandraMessages.Ack2, CassandraMessages.Echo,
                CassandraMessages.EchoReply,
            ],
            Timers = [CassandraMessages.Round],
            Gauges = [Phi, Grace],
            Rules = [Convicted, Echoed, LocalPause, Decommissioned],
            Words = new()
            {
                Alive = new("UP", "marks {subject} as UP", "mark {subject} as UP"),
                Dead = new("DOWN", "marks {subject} as DOWN", "mark {subject} as DOWN"),
                Undecided = "Each node decides for itself.",
            },
            Invariants =
            [
                new EventInvariant("a-death-is-never-hearsay", "A node marks a member DOWN only by its own detector.",
                    (node, what) => what.State != MemberState.Dead || (what.From == node && what.Subject != node)),
            ],
        };

    internal static int ThresholdOf(GossipNodeOptions node) => (int)Threshold.Get(node);

    private static Pseudocode CodeOf(params int[] running) => new(Lines, running) { Section = "cassandra" };
}
