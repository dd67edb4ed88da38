using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;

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

/// <summary>The exact times of the connection to one member, which few turns need.</summary>
/// <param name="Opened">When the connection was opened.</param>
/// <param name="Refused">When it was refused.</param>
/// <param name="PingSent">When its oldest unanswered ping was sent.</param>
/// <param name="OwnPong">When the node itself received the last pong.</param>
internal record struct LinkTimes(Instant Opened, Instant Refused, Instant PingSent, Instant OwnPong);

/// <summary>
/// All that a tick and a gossip section need to know about a member, in 4 bytes. A large cluster spends most of its
/// time reading these at random places, so they must fit into the processor's cache.
/// </summary>
internal struct LinkState
{
    private const int FlagBits = 8;
    private const int FlagMask = (1 << FlagBits) - 1;
    private const int MaxSecond = int.MaxValue >> FlagBits;
    private const int LinksPerCacheLine = 16;

    // The second of the last pong, above the flags.
    private int _bits;

    /// <summary>Second of the last pong that this node or another one has received; negative before the run.</summary>
    public int PongSecond
    {
        readonly get => _bits >> FlagBits;
        set => _bits = (value << FlagBits) | (_bits & FlagMask);
    }

    /// <summary>
    /// Cuts a time to whole seconds, as on the wire. They end after 97 days; from then on gossip saves no pings.
    /// </summary>
    public static int SecondOf(Instant at) => (int)Math.Min(Math.Floor(at.Microseconds / 1e6), MaxSecond);

    /// <summary>Finds the next link that has one of some flags, or no pong after a second.</summary>
    /// <returns>Its place; -1 if there is none.</returns>
    public static int Find(LinkState[] links, int start, LinkFlags flags, int second = -MaxSecond)
    {
        var bits = MemoryMarshal.Cast<LinkState, int>(links);
        var place = start;
        for (; Vector.IsHardwareAccelerated && place <= bits.Length - Vector<int>.Count; place += Vector<int>.Count)
        {
            var block = new Vector<int>(bits[place..]);
            var isFlagged = Vector.GreaterThan(block & new Vector<int>((int)flags), Vector<int>.Zero);
            var isOld = Vector.LessThanOrEqual(block >> FlagBits, new Vector<int>(second));
            if ((isFlagged | isOld) != Vector<int>.Zero)
            {
                return place + Vector.IndexOfWhereAllBitsSet(isFlagged | isOld);
            }
        }

        for (; place < links.Length; place++)
        {
            if (links[place].HasAny(flags) || links[place].PongSecond <= second)
            {
                return place;
            }
        }

        return -1;
    }

    /// <summary>
    /// Reads links in order. In a large cluster they have left the processor's cache since the last turn of their node,
    /// and this is faster than waiting for each at a random place.
    /// </summary>
    /// <returns>A number that only keeps the compiler from dropping the reads.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static int Preload(LinkState[] links)
    {
        var sum = 0;
        for (var place = 0; place < links.Length; place += LinksPerCacheLine)
        {
            sum ^= links[place]._bits;
        }

        return sum;
    }

    public readonly bool HasAny(LinkFlags flags) => (_bits & (int)flags) != 0;

    /// <summary>Returns whether the link exists and has none of some flags.</summary>
    public readonly bool ExistsWithout(LinkFlags flags) =>
        (_bits & (int)(LinkFlags.Exists | flags)) == (int)LinkFlags.Exists;

    public void Set(LinkFlags flags, bool isOn = true) => _bits = isOn ? _bits | (int)flags : _bits & ~(int)flags;

    /// <summary>Returns the time of the last pong: the node's own, unless gossip told of a later second.</summary>
    public readonly Instant LastPong(in LinkTimes times) =>
        new(Math.Max(times.OwnPong.Microseconds, PongSecond * 1_000_000L));

    /// <summary>Takes the second of a pong if it is later than the known one, unless a ping is unanswered.</summary>
    public void RaisePong(int second)
    {
        // Without a branch: the processor cannot predict which second is later, nor which link waits.
        var gain = second - PongSecond;
        var ignored = (gain | -(_bits & (int)LinkFlags.Waiting)) >> 31;
        _bits += (gain & ~ignored) << FlagBits;
    }
}
