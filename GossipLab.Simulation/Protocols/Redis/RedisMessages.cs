using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>The messages of the cluster bus, with the sizes of Redis 7.0.15.</summary>
internal static class RedisMessages
{
    // Mostly the bitmap of 16,384 slots. The simulator adds one byte for the sequence number.
    private const int HeaderBytes = 2_256 - 1;

    public static MessageType Ping { get; } =
        new(0, "ping") { Mark = MessageMark.Arrow, IsStream = true, IsPeriodic = true, HeaderBytes = HeaderBytes };

    public static MessageType Pong { get; } = new(1, "pong")
    {
        Mark = MessageMark.Arrow with { IsHollow = true },
        IsStream = true,
        IsPeriodic = true,
        HeaderBytes = HeaderBytes,
    };

    public static MessageType Meet { get; } =
        new(2, "meet") { Mark = MessageMark.Square with { Letter = "+" }, IsStream = true, HeaderBytes = HeaderBytes };

    public static MessageType Fail { get; } =
        new(3, "fail message")
        {
            Mark = MessageMark.Diamond with { Letter = "!" },
            IsStream = true,
            HeaderBytes = HeaderBytes,
        };

    public static TimerType Tick { get; } = new(0, "cluster tick");
}

/// <summary>What the sender believes about one member, in 8 bytes.</summary>
/// <param name="member">The member.</param>
/// <param name="isFailing">Whether the sender flags it as <c>fail?</c> or <c>fail</c>.</param>
/// <param name="lastPong">Time of its last pong.</param>
internal readonly struct GossipSection(NodeId member, bool isFailing, Instant lastPong)
{
    private const long MicrosecondsPerSecond = 1_000_000;

    // The pongs of a formed cluster lie before the run. Counted from this far back, a division rounds them down too.
    private const long SecondsBeforeRun = 1_000;

    private readonly uint _secondAndFlag = (SecondOf(lastPong) << 1) | (isFailing ? 1u : 0u);

    public NodeId Member { get; } = member;

    public bool IsFailing => (_secondAndFlag & 1) != 0;

    /// <summary>Time of the last pong, cut to whole seconds as on the wire.</summary>
    public Instant LastPong => new(((_secondAndFlag >> 1) - SecondsBeforeRun) * MicrosecondsPerSecond);

    private static uint SecondOf(Instant at) =>
        (uint)((ulong)(at.Microseconds + SecondsBeforeRun * MicrosecondsPerSecond) / MicrosecondsPerSecond);
}

/// <summary>The content of a ping, a pong or a meet.</summary>
/// <param name="Sections">The gossip sections.</param>
/// <param name="IsNewLink">Whether the message is the first on a new connection.</param>
internal sealed record RedisGossip(GossipSection[] Sections, bool IsNewLink) : MessageBody
{
    public override int Bytes => 104 * Sections.Length;

    public override string Text => Subject.IsValid
        ? $"failing: {string.Join(' ', Sections.Where(each => each.IsFailing).Select(each => each.Member))}"
        : "no member failing";

    public override NodeId Subject
    {
        get
        {
            var place = Array.FindLastIndex(Sections, static section => section.IsFailing);
            return place < 0 ? NodeId.None : Sections[place].Member;
        }
    }
}

/// <summary>Says that a majority cannot reach a member.</summary>
/// <param name="Member">The member.</param>
internal sealed record RedisFail(NodeId Member) : MessageBody
{
    public override int Bytes => 40;

    public override string Text => $"{Member} has failed";

    public override NodeId Subject => Member;
}
