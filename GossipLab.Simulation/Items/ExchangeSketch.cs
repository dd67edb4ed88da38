using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Items;

/// <summary>A payload's description of one exchange. The stage draws it without knowing a rule.</summary>
/// <param name="Method">The name of the method, for example <c>Merkle tree, 8 leaves</c>.</param>
/// <param name="MaxMessages">The usual maximum number of messages, for which the stage keeps room.</param>
public sealed record ExchangeSketch(string Method, int MaxMessages)
{
    /// <summary>What the exchange did, in the past tense; null before that is known. Default null.</summary>
    public (string Lead, string Detail)? Outcome { get; init; }

    /// <summary>The levels of a tree that the nodes compare, from the root down. Default none.</summary>
    public IReadOnlyList<SketchLevel> Levels { get; init; } = [];

    /// <summary>The first item below each leaf, if the leaves have the items in order. Default none.</summary>
    public IReadOnlyList<int> LeafStarts { get; init; } = [];

    /// <summary>The numbers that the nodes compare; null if the method has none. Default null.</summary>
    public IReadOnlyList<SketchBars>? Bars { get; init; }

    /// <summary>The messages whose size is limited. Default none.</summary>
    public IReadOnlyList<SketchPacket> Packets { get; init; } = [];
}

/// <summary>What the receiver found when it compared a part of a tree with its own.</summary>
public enum SketchVerdict
{
    /// <summary>The message has not arrived.</summary>
    Open,

    /// <summary>Both nodes have the same.</summary>
    Equal,

    /// <summary>The two nodes differ there.</summary>
    Different,
}

/// <summary>One level of a tree. Each place has the same number of children.</summary>
/// <param name="Size">The number of its places.</param>
/// <param name="Sent">The places that were sent, counted from the left.</param>
public sealed record SketchLevel(int Size, IReadOnlyList<(int Place, SketchVerdict Verdict)> Sent);

/// <summary>A number that both nodes have. What one has more is what it sends.</summary>
/// <param name="Label">What is counted, for example <c>by n3</c>.</param>
/// <param name="OfInitiator">The number of the node that began; null if it has not sent it.</param>
/// <param name="OfPartner">The same for the other node.</param>
public sealed record SketchBars(string Label, long? OfInitiator, long? OfPartner);

/// <summary>A message with a limited size.</summary>
/// <param name="From">The sender.</param>
/// <param name="Name">The kind of message, for example <c>delta</c>.</param>
/// <param name="Bytes">Its size; above the limit for a message that could not be sent.</param>
/// <param name="Limit">The maximum size in bytes.</param>
public sealed record SketchPacket(NodeId From, string Name, int Bytes, int Limit)
{
    /// <summary>The items in the packet. Default none.</summary>
    public IReadOnlyList<int> Items { get; init; } = [];

    /// <summary>The items for which it had no room. Default none.</summary>
    public IReadOnlyList<int> LeftOut { get; init; } = [];
}
