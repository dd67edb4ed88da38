using System.Globalization;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Cassandra;

/// <summary>The messages of Cassandra's gossip. Sizes are estimates from its serializers.</summary>
internal static class CassandraMessages
{
    private const int HeaderBytes = 40;

    public static MessageType Syn { get; } = Periodic(0, "syn", MessageMark.Arrow);

    public static MessageType Ack { get; } = Periodic(1, "ack", MessageMark.Arrow with { IsHollow = true });

    public static MessageType Ack2 { get; } = Periodic(2, "ack2", MessageMark.Diamond with { IsHollow = true });

    public static MessageType Echo { get; } =
        new(3, "echo") { Mark = MessageMark.Square with { Letter = "?" }, IsStream = true, HeaderBytes = HeaderBytes };

    public static MessageType EchoReply { get; } = new(4, "echo reply")
    {
        Mark = MessageMark.Square with { IsHollow = true },
        IsStream = true,
        HeaderBytes = HeaderBytes,
    };

    public static TimerType Round { get; } = new(0, "gossip round");

    private static MessageType Periodic(int number, string name, MessageMark mark) =>
        new(number, name) { Mark = mark, IsStream = true, IsPeriodic = true, HeaderBytes = HeaderBytes };
}

/// <summary>The record of one member. Only that member changes it.</summary>
/// <param name="Member">The member.</param>
/// <param name="Generation">The start of its process, in microseconds plus one; 0 for a member that is unknown.</param>
/// <param name="Version">Rises with every round.</param>
/// <param name="HasLeft">Whether the member was decommissioned.</param>
internal readonly record struct EndpointState(NodeId Member, long Generation, int Version, bool HasLeft)
{
    public bool IsNewerThan(in EndpointState other) =>
        Generation > other.Generation || (Generation == other.Generation && Version > other.Version);
}

/// <summary>The content of the three messages of an exchange.</summary>
/// <param name="Digests">The versions that the sender has: all in a syn, the outdated ones in an ack.</param>
/// <param name="States">The records that the receiver lacks.</param>
internal sealed record CassandraGossip(EndpointState[] Digests, EndpointState[] States) : MessageBody
{
    public override int Bytes => 15 * Digests.Length + 19 * States.Length;

    public override string Text =>
        string.Create(CultureInfo.InvariantCulture, $"{Digests.Length} digests, {States.Length} records");
}
