using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Protocols.Heartbeat;

/// <summary>Describes all-to-all heartbeats, the failure detector that SWIM is compared with.</summary>
public static class HeartbeatProtocol
{
    private static readonly MessageMark Heart = new(
    [
        (0, 0.95), (-0.62, 0.35), (-0.95, -0.12), (-0.9, -0.55), (-0.55, -0.8), (-0.2, -0.72), (0, -0.4), (0.2, -0.72),
        (0.55, -0.8), (0.9, -0.55), (0.95, -0.12), (0.62, 0.35),
    ]);

    private static readonly string[] Lines =
    [
        "at each interval:",
        "  send a heartbeat to all members",
        "  if one was silent for too long:",
        "    mark it as dead",
        "on a heartbeat:",
        "  mark its sender as alive",
    ];

    /// <summary>Tells a member that the sender is alive. The sequence number counts the rounds.</summary>
    public static MessageType Heartbeat { get; } =
        new(0, "heartbeat") { Mark = Heart with { IsUpright = true }, IsPeriodic = true };

    /// <summary>Sends heartbeats and looks for missing ones.</summary>
    public static TimerType Tick { get; } = new(0, "heartbeat interval");

    /// <summary>No heartbeat arrived in time.</summary>
    public static ProtocolRule Missed { get; } =
        new(0, "Heartbeat.Missed", "{node} receives no heartbeats from {subject} and believes it dead")
        {
            Id = (Rule)36,
            PastSentence = "{node} marked {subject} as dead at {time}: its heartbeats were missing",
            Source = "SWIM paper, section 1",
            Importance = 8,
            Awaits = Heartbeat,
            Code = new(Lines, [2, 3]) { Section = "heartbeats" },
        };

    /// <summary>A heartbeat arrived from a member that was believed dead.</summary>
    public static ProtocolRule Returned { get; } =
        new(1, "Heartbeat.Returned", "{node} receives a heartbeat from {subject} again")
        {
            Id = (Rule)37,
            PastSentence = "{node} received a heartbeat from {subject} again at {time}",
            Code = new(Lines, [5]) { Section = "heartbeats" },
        };

    /// <summary>The timeout; 1 ms to 24 h. Its default depends on the profile, like that of the interval.</summary>
    public static RunSetting<GossipNodeOptions> Timeout { get; } = ProtocolSetting.Time(
        "HeartbeatTimeout", minMs: 1, maxMs: 86_400_000, node => node.Membership.SilenceTimeout,
        (node, span) => node with { Membership = node.Membership with { SilenceTimeout = span } }) with
    {
        Label = "Heartbeat timeout",
        Help = "Time without a heartbeat after which a member is believed dead.",
        Trial = new(Missed.Id,
            node => (decimal)(node.Membership.SilenceTimeout + node.Membership.ProbeInterval).TotalMilliseconds,
            node => (decimal)node.Membership.SilenceTimeout.TotalMilliseconds / 2),
    };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } =
        new("heartbeat", "all-to-all heartbeats", context => new HeartbeatNode(context))
        {
            MaxNodes = 2_000,
            ExchangesMemberLists = true,
            Settings = [Timeout],
            SharedSettings = [nameof(MembershipOptions.ProbeInterval)],
            Messages = [Heartbeat],
            Timers = [Tick],
            Rules = [Missed, Returned],
            Words = new()
            {
                Alive = MemberWords.Default.Alive with { Undecided = "Each node decides for itself." },
                Undecided = "Each node waits for its own timeout.",
            },
            Invariants =
            [
                new EventInvariant("no-node-believes-itself-dead", "No node believes itself dead.",
                    (node, what) => what.Subject != node || what.State != MemberState.Dead),
            ],
        };
}
