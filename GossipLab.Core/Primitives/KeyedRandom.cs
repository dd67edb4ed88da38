using System.Numerics;
using System.Runtime.CompilerServices;

namespace GossipLab.Core.Primitives;

/// <summary>Purpose of a random draw. Draws for one purpose never change the draws for another.</summary>
public enum DrawPurpose : byte
{
    /// <summary>Phase of a periodic timer.</summary>
    TimerPhase = 1,

    /// <summary>Peers that a node contacts to spread the value.</summary>
    PeerChoice,

    /// <summary>Order of the probe list.</summary>
    ProbeOrder,

    /// <summary>Position at which a new member is inserted into the probe list.</summary>
    ProbePlacement,

    /// <summary>Helpers of an indirect probe.</summary>
    IndirectPeers,

    /// <summary>Receivers of membership gossip.</summary>
    GossipTargets,

    /// <summary>Partner of a push/pull exchange.</summary>
    SyncPeer,

    /// <summary>Whether to reconnect to a failed member, and to which one.</summary>
    Reconnect,

    /// <summary>Whether a node stops spreading a value (Demers' coin).</summary>
    StopDecision,

    /// <summary>Delay of a message.</summary>
    Latency,

    /// <summary>Whether a message is lost.</summary>
    Loss,

    /// <summary>Position at which a lost message disappears; only used for display.</summary>
    LossPoint,

    /// <summary>Whether a message is duplicated.</summary>
    Duplicate,

    /// <summary>Whether a message is overtaken by a later one.</summary>
    Reorder,

    /// <summary>Random faults of a generated test scenario.</summary>
    Scenario,

    /// <summary>The edges of a random overlay.</summary>
    Overlay,

    /// <summary>A choice of a protocol of the catalog. Draws in one turn need different salts.</summary>
    Protocol,
}

/// <summary>
/// Random numbers derived from a key: each draw is a hash of (seed, purpose, node, time, salt). There is no generator
/// state, so a change in one place of a run never changes a draw elsewhere or later. Comparisons of two protocols with
/// the same seed, and runs repeated with one lost message delivered, therefore differ only by that change.
/// </summary>
public readonly struct KeyedRandom
{
    private readonly ulong _key;

    /// <summary>Creates the random numbers of one node.</summary>
    /// <param name="seed">The seed of the run.</param>
    /// <param name="node">The number of the node; the network uses -1.</param>
    public KeyedRandom(ulong seed, int node)
        : this(node, KeyOf(seed))
    {
    }

    private KeyedRandom(int node, ulong key) => _key = Mix(key ^ (uint)node * 0xD6E8FEB86659FD93);

    /// <summary>
    /// Returns the part of the key that all nodes of a run share. Calculating it once saves half of the work.
    /// </summary>
    /// <param name="seed">The seed of the run.</param>
    internal static ulong KeyOf(ulong seed) => Mix(seed + 0x9E3779B97F4A7C15);

    /// <summary>Creates the random numbers of one node from a shared key.</summary>
    /// <param name="key">The result of <see cref="KeyOf"/> for the seed of the run.</param>
    /// <param name="node">The number of the node.</param>
    internal static KeyedRandom OfNode(ulong key, int node) => new(node, key);

    /// <summary>Returns a generator for one operation.</summary>
    /// <param name="purpose">The purpose of the numbers.</param>
    /// <param name="now">The time of the operation.</param>
    /// <param name="salt">Distinguishes two operations with the same purpose and time; 0 if there is only one.</param>
    public Rng Draw(DrawPurpose purpose, Instant now, ulong salt = 0) => Of(purpose).Draw(now, salt);

    /// <summary>Returns the random numbers for one purpose. Faster for callers that draw often.</summary>
    /// <param name="purpose">The purpose of the numbers.</param>
    internal NodeRandom Of(DrawPurpose purpose) => new(Mix(_key + (ulong)purpose * 0xA0761D6478BD642F));

    /// <summary>Mixes 64 bits with a bijective function (the finalizer of SplitMix64).</summary>
    /// <param name="bits">Any bits.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Mix(ulong bits)
    {
        bits = (bits ^ bits >> 30) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ bits >> 27) * 0x94D049BB133111EB;
        return bits ^ bits >> 31;
    }

    /// <summary>Mixes several numbers at once, each as <see cref="Mix(ulong)"/> does.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Vector<ulong> Mix(Vector<ulong> bits)
    {
        bits = (bits ^ bits >> 30) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ bits >> 27) * 0x94D049BB133111EB;
        return bits ^ bits >> 31;
    }
}
