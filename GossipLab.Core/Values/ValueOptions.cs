using GossipLab.Core.Protocol;

namespace GossipLab.Core.Values;

/// <summary>Settings for the value of the database.</summary>
public sealed record ValueOptions
{
    /// <summary>Initial value of every node. Any 64-bit integer; default 42, as in the article.</summary>
    public long InitialValue { get; init; } = 42;

    /// <summary>
    /// Rule that decides between two values of the same generation. Default <see cref="TieBreak.HighestWriter"/>.
    /// </summary>
    public TieBreak TieBreak { get; init; } = TieBreak.HighestWriter;

    /// <summary>
    /// Whether a write waits until a majority of all known members, live or not, has answered a request for their
    /// value. Without a majority, the write is refused after one gossip interval. Default false: a node accepts every
    /// write immediately, as in the article.
    /// </summary>
    public bool NeedsMajority { get; init; }

    /// <summary>
    /// Whether a write with <see cref="NeedsMajority"/> counts the majority over the fixed list of all nodes, and is
    /// done only when a majority stores it (<see cref="MajorityWrite"/>). Costs a second round trip. Default false: a
    /// node that has forgotten dead members is its own majority. Real nodes use true. No effect with
    /// <see cref="TieBreak.Sum"/>.
    /// </summary>
    public bool TwoPhaseWrites { get; init; }

    /// <summary>
    /// Order of the writers; the highest writer wins a tie. Null, the default, orders by number, which is the same at
    /// all nodes of a simulation. Real nodes each assign their own numbers and therefore order by name.
    /// </summary>
    public IComparer<NodeId>? WriterOrder { get; init; }

    /// <summary>
    /// Whether generations are limited: none below 0, none above 2^62, and none that is far ahead
    /// (<see cref="MaxGenerationJump"/>) without confirmation by other members. Default true. If false, one message
    /// with a generation of 2^63-1 wins forever and the next write overflows, as in the article
    /// (docs/reference/PROTOCOL.md, "Generations far ahead").
    /// </summary>
    public bool BoundGenerations { get; init; } = true;

    /// <summary>
    /// Maximum difference between an offered generation and the node's own for which the value is accepted immediately;
    /// 1 to 2^40, default 1,000,000. It is also the maximum number of writes per second that a node considers possible;
    /// real nodes were measured at 40,000. Beyond this difference, the node first asks members what they hold, which
    /// costs a round trip and up to 8 requests. A higher limit asks less often but lets a wrong message use up more of
    /// the 2^62 generations.
    /// </summary>
    public long MaxGenerationJump { get; init; } = 1_000_000;

    /// <summary>Maximum of <see cref="MaxGenerationJump"/>.</summary>
    public const long LargestGenerationJump = 1L << 40;
}
