using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>
/// For each node, who sent it its value, and who sent it its belief about each member. Only the first 64 nodes are
/// recorded, because larger clusters are drawn without arrows. A sender is its index plus 1, and 0 is none.
/// </summary>
public sealed class InfectionTrees
{
    private const int Max = FrameBuilder.MaxLabelled;

    private (byte Sender, byte Round)[] _values = new (byte, byte)[Max];
    private byte[]? _beliefs;
    private ulong _recentValues; // One bit for each node.

    /// <summary>Approximate memory use in bytes.</summary>
    internal int Bytes => 2 * Max + (_beliefs?.Length ?? 0);

    /// <summary>Returns who sent a node its value, and in which round; round 0 is unknown.</summary>
    public (byte Sender, byte Round) OfValue(NodeId node) => IsKept(node) ? _values[node.Index] : default;

    /// <summary>Returns who sent an observer its belief about a member.</summary>
    public byte OfBelief(NodeId observer, NodeId member) =>
        _beliefs is not null && IsKept(observer) && IsKept(member) ? _beliefs[member.Index * Max + observer.Index]
        : (byte)0;

    /// <summary>Returns whether a node has learned its value since the last <see cref="AgeValues"/>.</summary>
    internal bool IsValueRecent(NodeId node) => IsKept(node) && (_recentValues & (1UL << node.Index)) != 0;

    /// <summary>Counts all values that were learned so far as old.</summary>
    internal void AgeValues() => _recentValues = 0;

    internal InfectionTrees Copy() => new()
    {
        _values = [.. _values],
        _beliefs = (byte[]?)_beliefs?.Clone(),
        _recentValues = _recentValues,
    };

    internal void OnValue(NodeId node, NodeId sender, int round)
    {
        if (IsKept(node))
        {
            _values[node.Index] = (Encode(sender, node), (byte)Math.Clamp(round, 0, byte.MaxValue));
            _recentValues |= 1UL << node.Index;
        }
    }

    internal void OnMemberEvent(in TraceStamp stamp, in NodeEvent what, NodeId sender)
    {
        if (what.Kind == NodeEventKind.BeliefChanged)
        {
            // Nobody has told a node its own verdict, even if a message has brought the last vote for it.
            var isOwnVerdict = what.From == stamp.Node && what.State != MemberState.Alive;
            OnBelief(stamp.Node, what.Subject, isOwnVerdict ? NodeId.None : sender);
        }
        else if (stamp.Protocols is { Membership.Replicas: { } replicas } protocols
            && protocols.FindRule(what.Rule) == replicas.Promoted)
        {
            // An arrow from the replaced primary would look as if it still fed the new one.
            OnValue(stamp.Node, NodeId.None, round: 0);
        }
    }

    internal void OnBelief(NodeId observer, NodeId member, NodeId sender)
    {
        if (IsKept(observer) && IsKept(member))
        {
            _beliefs ??= new byte[Max * Max];
            _beliefs[member.Index * Max + observer.Index] = Encode(sender, observer);
        }
    }

    /// <summary>Removes what is known about a node whose process starts or ends, and what it knew.</summary>
    internal void Clear(NodeId node)
    {
        OnValue(node, NodeId.None, 0);
        for (var other = 0; other < Max && _beliefs is not null; other++)
        {
            OnBelief(node, new NodeId(other), NodeId.None);
            OnBelief(new NodeId(other), node, NodeId.None);
        }
    }

    private static bool IsKept(NodeId node) => node.Index is >= 0 and < Max;

    private static byte Encode(NodeId sender, NodeId receiver) =>
        IsKept(sender) && sender != receiver ? (byte)(sender.Index + 1) : (byte)0;
}
