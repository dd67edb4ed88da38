using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>The facts that a node has about its connection to one member.</summary>
[Flags]
internal enum LinkFlags
{
    None = 0,

    /// <summary>The member is known, and is not the node itself.</summary>
    Exists = 1,

    /// <summary>A ping is unanswered.</summary>
    Waiting = 2,

    /// <summary>The next tick opens a new connection.</summary>
    Closed = 4,

    /// <summary>The member is flagged as <c>fail?</c>.</summary>
    Suspected = 8,

    /// <summary>The member is flagged as <c>fail</c>.</summary>
    Failed = 16,

    /// <summary>The node holds failure reports about the member.</summary>
    Reported = 32,

    /// <summary>The member has sent a pong since it was flagged as <c>fail</c>.</summary>
    AnsweredSinceFail = 64,

    /// <summary>The machine of the member has closed the connection, and refuses new ones.</summary>
    Refused = 128,
}

/// <summary>
/// All that a tick and a gossip section need to know about a member, in 8 bytes. A large cluster spends most of its
/// time reading these at random places, so they must fit into the processor's cache.
/// </summary>
internal struct LinkState
{
    private const int FlagBits = 8;
    private const long FlagMask = (1 << FlagBits) - 1;

    // The time of the last pong in microseconds, above the flags.
    private long _bits;

    /// <summary>Time of the last pong that this node or another one has received.</summary>
    public Instant PongReceived
    {
        readonly get => new(_bits >> FlagBits);
        set => _bits = (value.Microseconds << FlagBits) | (_bits & FlagMask);
    }

    public readonly bool HasAny(LinkFlags flags) => (_bits & (long)flags) != 0;

    /// <summary>Returns whether the link exists and has none of some flags.</summary>
    public readonly bool ExistsWithout(LinkFlags flags) =>
        (_bits & (long)(LinkFlags.Exists | flags)) == (long)LinkFlags.Exists;

    public void Set(LinkFlags flags, bool isOn = true) => _bits = isOn ? _bits | (long)flags : _bits & ~(long)flags;

    /// <summary>Takes the time of a pong if it is later than the known one.</summary>
    public void RaisePong(Instant at)
    {
        // Without a branch: the processor cannot predict which time is later.
        var offered = (at.Microseconds << FlagBits) | (_bits & FlagMask);
        var gain = offered - _bits;
        _bits += gain & ~(gain >> 63);
    }

    public readonly GossipSection ToSection(NodeId member) =>
        new(member, HasAny(LinkFlags.Suspected | LinkFlags.Failed), PongReceived);
}
