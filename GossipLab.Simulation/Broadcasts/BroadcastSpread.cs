using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Broadcasts;

/// <summary>How a message has reached a node.</summary>
/// <param name="At">The time of the first copy.</param>
/// <param name="From">The sender of the first copy; the node itself for the author.</param>
/// <param name="Hop">The number of links that the first copy has passed; 0 for the author.</param>
/// <param name="Copies">The number of copies that have arrived. The author counts only those that came back.</param>
public readonly record struct Receipt(Instant At, NodeId From, int Hop, int Copies)
{
    /// <summary>Whether the node had asked the sender of the first copy for it.</summary>
    public bool WasRequested { get; init; }

    /// <summary>The number of the last process of the node that got the message; 0 is its first one.</summary>
    internal int Process { get; init; }
}

/// <summary>The last step of a node that knew of a message before it had it.</summary>
/// <param name="Peer">The peer that has announced the message, or that was asked for it.</param>
/// <param name="HasAsked">Whether the node has asked that peer; otherwise it only waits.</param>
/// <param name="Since">The time of the step.</param>
/// <param name="Until">The time at which the node's timer ends; equal to the start if it has none.</param>
public readonly record struct MessageWait(NodeId Peer, bool HasAsked, Instant Since, Instant Until);

/// <summary>How one message has reached the nodes so far. Later kills and restarts do not change it.</summary>
public sealed class BroadcastSpread
{
    private Receipt?[] _receipts;
    private Dictionary<int, MessageWait> _waits = [];
    private HashSet<(int Node, NodeId Peer)> _asked = [];
    private long _hops;

    internal BroadcastSpread(BroadcastMessage message, int nodes, object owner)
    {
        Message = message;
        LastDeliveryAt = message.At;
        Owner = owner;
        _receipts = new Receipt?[nodes];
    }

    /// <summary>The message that spreads.</summary>
    public BroadcastMessage Message { get; }

    /// <summary>Number of nodes besides the author that have got the message.</summary>
    public int Deliveries { get; private set; }

    /// <summary>Number of copies that have arrived anywhere, first ones included.</summary>
    public int Copies { get; private set; }

    /// <summary>Number of times that a node has asked a peer for the message.</summary>
    public int Requests { get; private set; }

    /// <summary>The highest hop of a first copy.</summary>
    public int LastHop { get; private set; }

    /// <summary>The time of the latest first copy; that of the message if no node has got it.</summary>
    public Instant LastDeliveryAt { get; private set; }

    /// <summary>Copies that have arrived for each delivery; null before the first delivery.</summary>
    public double? CopiesPerDelivery => Deliveries == 0 ? null : (double)Copies / Deliveries;

    /// <summary>The mean hop of the first copies; null before the first delivery.</summary>
    public double? MeanHop => Deliveries == 0 ? null : (double)_hops / Deliveries;

    /// <summary>The token of the census that may change this object. All others share it, and copy it first.</summary>
    internal object Owner { get; private set; }

    /// <summary>
    /// Returns how the message has reached a node; null if it has not. <see cref="BroadcastCensus.Has"/> tells whether
    /// the node still has it.
    /// </summary>
    /// <param name="node">The node.</param>
    public Receipt? ReceiptOf(NodeId node) => node.Index < _receipts.Length ? _receipts[node.Index] : null;

    /// <summary>Returns how a node has last waited or asked for the message, also after it came; or null.</summary>
    /// <param name="node">The node.</param>
    public MessageWait? WaitOf(NodeId node) => _waits.TryGetValue(node.Index, out var wait) ? wait : null;

    /// <summary>Returns whether a node has got its first copy from a peer that it had asked for it.</summary>
    /// <param name="node">The node.</param>
    public bool CameOnRequest(NodeId node) => ReceiptOf(node) is { WasRequested: true };

    internal BroadcastSpread CopyFor(object owner)
    {
        var copy = (BroadcastSpread)MemberwiseClone();
        copy.Owner = owner;
        copy._receipts = [.. _receipts];
        copy._waits = new(_waits);
        copy._asked = [.. _asked];
        return copy;
    }

    /// <summary>Counts a step of a node, and returns whether its process has got the message with it.</summary>
    internal bool Count(int node, int process, in BroadcastEvent what, Instant now)
    {
        if (node >= _receipts.Length)
        {
            Array.Resize(ref _receipts, node + 1);
        }

        switch (what.Step)
        {
            case BroadcastStep.Published:
                _receipts[node] = new Receipt(now, new NodeId(node), Hop: 0, Copies: 0) { Process = process };
                return true;
            case BroadcastStep.Awaited:
                _waits[node] = new MessageWait(what.Peer, HasAsked: false, now, now + what.Timeout);
                return false;
            case BroadcastStep.Requested:
                _waits[node] = new MessageWait(what.Peer, HasAsked: true, now, now + what.Timeout);
                _asked.Add((node, what.Peer));
                Requests++;
                return false;
            default:
                return CountCopy(node, process, what.Peer, now);
        }
    }

    // A node that has forgotten the message takes it as new, but it is a further copy.
    private bool CountCopy(int node, int process, NodeId from, Instant now)
    {
        Copies++;
        if (_receipts[node] is { } earlier)
        {
            _receipts[node] = earlier with { Copies = earlier.Copies + 1, Process = process };
            return earlier.Process != process;
        }

        var hop = 1 + (ReceiptOf(from)?.Hop ?? 0);
        _receipts[node] = new Receipt(now, from, hop, Copies: 1)
        {
            WasRequested = _asked.Contains((node, from)),
            Process = process,
        };
        _hops += hop;
        Deliveries++;
        LastHop = Math.Max(LastHop, hop);
        LastDeliveryAt = now;
        return true;
    }
}
