using System.Globalization;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Akka;

/// <summary>The messages of Akka.Cluster. Sizes are calibrated to Akka.NET 1.5.75, with TCP and IP.</summary>
internal static class AkkaMessages
{
    // Mostly the paths of the sending and the receiving actor.
    private const int HeaderBytes = 350;

    public static MessageType Heartbeat { get; } = Create(0, "heartbeat", MessageMark.Arrow, isPeriodic: true);

    public static MessageType Response { get; } =
        Create(1, "heartbeat response", MessageMark.Arrow with { IsHollow = true }, isPeriodic: true);

    public static MessageType Status { get; } =
        Create(2, "gossip status", MessageMark.Diamond with { IsHollow = true }, isPeriodic: true);

    public static MessageType Gossip { get; } = Create(3, "gossip envelope", MessageMark.Diamond);

    public static MessageType Join { get; } = Create(4, "join", MessageMark.Square with { Letter = "+" });

    public static MessageType JoinAck { get; } = Create(5, "join ack", MessageMark.Square with { IsHollow = true });

    public static MessageType Quarantine { get; } = Create(6, "quarantine", MessageMark.Square with { Letter = "!" });

    public static TimerType HeartbeatTick { get; } = new(0, "heartbeat");

    public static TimerType ClusterTick { get; } = new(1, "cluster tick");

    public static TimerType SpeedupTick { get; } = new(2, "gossip speedup");

    public static TimerType ResolverTick { get; } = new(3, "split-brain resolver");

    private static MessageType Create(int number, string name, MessageMark mark, bool isPeriodic = false) =>
        new(number, name) { Mark = mark, IsStream = true, IsPeriodic = isPeriodic, HeaderBytes = HeaderBytes };
}

/// <summary>Names one process of a node. A restart gives a new number.</summary>
/// <param name="Uid">The number: that of the sender, or in a quarantine that of the receiver.</param>
internal sealed record AkkaUid(long Uid) : MessageBody
{
    public override int Bytes => 0;

    public override string Text { get; } = string.Create(CultureInfo.InvariantCulture, $"uid {Uid}");
}

/// <summary>The state of the cluster; a status has only its version.</summary>
/// <param name="Uid">The process of the sender.</param>
/// <param name="State">The state.</param>
/// <param name="Seen">By number, whether a member has seen this version; null in a status.</param>
internal sealed record AkkaGossip(long Uid, MembershipState State, bool[]? Seen) : MessageBody
{
    public override int Bytes => 25 * State.Clock.Count(changes => changes > 0) + (Seen is null ? 0 : 20 * State.Count);

    public override string Text => string.Create(CultureInfo.InvariantCulture, $"version {State.Clock.Sum()}")
        + (Subject.IsValid ? $", unreachable: {string.Join(' ', State.Current.Where(State.IsUnreachable))}" : "");

    public override NodeId Subject =>
        Seen is null ? NodeId.None : State.Current.Where(State.IsUnreachable).DefaultIfEmpty(NodeId.None).First();
}
