using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using static System.FormattableString;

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

    public static MessageType VoteRequest { get; } = new(4, "vote request")
    {
        Mark = MessageMark.Square with { Letter = "?", IsHollow = true },
        IsStream = true,
        HeaderBytes = HeaderBytes,
    };

    public static MessageType Vote { get; } =
        new(5, "vote") { Mark = MessageMark.Square with { Letter = "v" }, IsStream = true, HeaderBytes = HeaderBytes };

    public static MessageType NewPrimary { get; } = new(6, "new primary")
    {
        Mark = MessageMark.Diamond with { Letter = "p" },
        IsStream = true,
        HeaderBytes = HeaderBytes,
    };

    // The last three do not use the cluster bus.
    public static MessageType CopyRequest { get; } = new(7, "copy request")
    {
        Mark = MessageMark.Diamond with { Letter = "?", IsHollow = true },
        IsStream = true,
    };

    public static MessageType Copy { get; } =
        new(8, "copy") { Mark = MessageMark.Square with { Letter = "c" }, IsStream = true };

    public static MessageType Close { get; } = new(9, "end of connection")
    {
        Mark = MessageMark.Square with { Letter = "x", IsHollow = true },
        IsStream = true,
    };

    public static TimerType Tick { get; } = new(0, "cluster tick");
}

/// <summary>What the sender believes about one member. A large cluster has millions on their way.</summary>
/// <param name="Place">Number of the member.</param>
/// <param name="PongAge">Seconds from its last pong to the message, at most 9 hours; -1 if it is failing.</param>
internal readonly record struct GossipSection(ushort Place, short PongAge)
{
    public const short Failing = -1;

    public NodeId Member => new(Place);

    /// <summary>Whether the sender flags it as <c>fail?</c> or <c>fail</c>.</summary>
    public bool IsFailing => PongAge == Failing;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static GossipSection Of(int place, LinkState link, int second)
    {
        var age = second - link.PongSecond;
        if (age > short.MaxValue)
        {
            age = short.MaxValue;
        }

        if (link.HasAny(LinkFlags.Suspected | LinkFlags.Failed))
        {
            age = Failing;
        }

        return new((ushort)place, (short)age);
    }
}

/// <summary>The content of a ping, a pong or a meet.</summary>
/// <param name="Sections">The gossip sections.</param>
/// <param name="Second">The second in which it was sent.</param>
/// <param name="IsNewLink">Whether the message is the first on a new connection.</param>
internal sealed record RedisGossip(GossipSection[] Sections, int Second, bool IsNewLink) : MessageBody
{
    /// <summary>What the sender knows about its own shard; null in a cluster without replicas.</summary>
    public ShardHeader? Header { get; init; }

    public override int Bytes => 104 * Sections.Length;

    public override string Text => Subject.IsValid ? NameFailing() : "no member failing";

    // Found once: trace hashes and observers read it again and again, and a large cluster has hundreds of sections.
    public override NodeId Subject { get; } = FindLastFailing(Sections);

    private static NodeId FindLastFailing(GossipSection[] sections)
    {
        // No place reads as -1, so both halves of the sections can be searched.
        var half = MemoryMarshal.Cast<GossipSection, short>(sections).LastIndexOf(GossipSection.Failing);
        return half < 0 ? NodeId.None : sections[half / 2].Member;
    }

    private string NameFailing()
    {
        var text = new StringBuilder("failing:");
        foreach (var section in Sections)
        {
            if (section.IsFailing)
            {
                text.Append(' ').Append(section.Member.ToString());
            }
        }

        return text.ToString();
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

/// <summary>The part of a ping or a pong that is about the sender.</summary>
/// <param name="Claim">The claim that it knows for its own shard.</param>
/// <param name="CurrentEpoch">The highest epoch that it has seen.</param>
/// <param name="Offset">The generation of its value, which stands for the replication offset.</param>
internal sealed record ShardHeader(ShardClaim Claim, long CurrentEpoch, Generation Offset);

/// <summary>Names the primary of a shard: the pong of a winner to all, or an <c>UPDATE</c> for a stale node.</summary>
/// <param name="Claim">The claim.</param>
internal sealed record RedisNewPrimary(ShardClaim Claim) : MessageBody
{
    public override int Bytes => 0;

    public override string Text => Invariant($"{Claim.Primary} is the primary since epoch {Claim.Epoch}");

    public override NodeId Subject => Claim.Primary;
}

/// <summary>A request for a vote, or the vote.</summary>
/// <param name="Epoch">The epoch of the election.</param>
/// <param name="Replaced">The claim of the primary that the candidate wants to replace.</param>
internal sealed record RedisBallot(long Epoch, ShardClaim Replaced) : MessageBody
{
    public override int Bytes => 0;

    public override string Text => Invariant($"replace {Replaced.Primary} in epoch {Epoch}");

    public override NodeId Subject => Replaced.Primary;
}

/// <summary>The data of a primary, on the way to a replica.</summary>
/// <param name="Value">The value.</param>
/// <param name="SentAt">Restores the order of the connection: simulated messages can overtake each other.</param>
/// <param name="IsRequested">Whether it answers a request, and is not a single write.</param>
internal sealed record RedisCopy(VersionedValue Value, Instant SentAt, bool IsRequested) : MessageBody
{
    public override int Bytes => 8;

    public override string Text => Value.Generation == Generation.Zero ? "no value" : $"{Value}";
}
