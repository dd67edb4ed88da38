using System.Numerics;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// Records which of the latest facts each node has received. A ring of words, each with 64 facts of one node. All nodes
/// receive current facts at about the same time, so the one or two words in use stay in the cache. Nine of ten updates
/// are recognized here as already received; if all updates of a packet are, the receiver's state is not even read.
/// </summary>
internal sealed class ReceivedUpdates
{
    // In a partition, each node is accused by several others, so there are about eight facts for each node.
    private const int NodesPerWord = 8;
    private const int MinWords = 16;
    private const int MaxWords = 128;

    // The facts of a partition of a large cluster would not fit anyway. This is enough for churn.
    private const int NodesPerWordWhenLarge = 512;

    // Up to this number of nodes, the words of a node are adjacent: a packet can then have facts of many words, as in a
    // partition. In larger clusters, only the current words of all nodes fit into the cache, so these are adjacent.
    private const int MaxNodesByNode = 4_096;

    // Distances that are powers of two would make all words compete for the same few places in the cache.
    private const int Padding = 8;

    // Allocated when the first fact is received, because a cluster without changes sends none.
    private ulong[] _received = [];
    private int _nodes;
    private int _words = MinWords;
    private int _latest;
    private int _nodeStride;
    private int _wordStride;

    /// <summary>Minimum number of the latest facts that are remembered.</summary>
    public int MinRemembered => (_words - 1) << UpdateSet.WordBits;

    /// <summary>Makes room for a node. If the memory has to grow, all nodes forget what they received.</summary>
    /// <param name="node">The node's number.</param>
    public void MakeRoomFor(int node)
    {
        if (node >= _nodes)
        {
            _nodes = Math.Max(node + 1, _nodes + _nodes / 8);
            _received = [];
            var wanted = _nodes / (_nodes <= MaxNodesByNode ? NodesPerWord : NodesPerWordWhenLarge);
            _words = (int)BitOperations.RoundUpToPowerOf2((uint)wanted);
            _words = Math.Clamp(_words, MinWords, MaxWords);
            (_nodeStride, _wordStride) = _nodes <= MaxNodesByNode ? (_words + Padding, 1) : (1, _nodes + Padding);
        }
    }

    /// <summary>Returns whether a node has received a fact.</summary>
    /// <param name="node">The node's number; false for a node without room.</param>
    /// <param name="fact">One of the remembered facts; false for negative numbers.</param>
    public bool Contains(int node, int fact) => fact >= 0 && (uint)node < (uint)_nodes && _received.Length > 0
        && (WordOf(node, fact >> UpdateSet.WordBits) >> fact & 1) != 0;

    /// <summary>Returns whether a node has received all facts of a set.</summary>
    /// <param name="node">The number of a node with room.</param>
    /// <param name="facts">The facts; false if they are unknown or too old.</param>
    public bool Contains(int node, in UpdateSet facts) => _latest - facts.Word < _words - 1 && _received.Length > 0
        && (facts.Late & ~WordOf(node, facts.Word)) == 0
        && (facts.Early == 0 || (facts.Early & ~WordOf(node, facts.Word - 1)) == 0);

    /// <summary>Records that a node received a fact.</summary>
    /// <param name="node">The node's number; nothing is recorded for a node without room.</param>
    /// <param name="fact">One of the remembered facts.</param>
    public void Add(int node, int fact)
    {
        if ((uint)node < (uint)_nodes)
        {
            if (_received.Length == 0)
            {
                _received = new ulong[_words * _wordStride + _nodes * _nodeStride];
            }

            WordOf(node, fact >> UpdateSet.WordBits) |= 1ul << fact;
        }
    }

    /// <summary>Starts a new fact, which no node has received yet.</summary>
    /// <param name="fact">The number of the fact, one higher than that of the last.</param>
    public void Begin(int fact)
    {
        // The words of the oldest facts are reused for the new ones.
        if (fact >> UpdateSet.WordBits != _latest)
        {
            _latest = fact >> UpdateSet.WordBits;
            for (var node = 0; node < _nodes && _received.Length > 0; node++)
            {
                WordOf(node, _latest) = 0;
            }
        }
    }

    /// <summary>Forgets all facts that a node has received.</summary>
    /// <param name="node">The node's number.</param>
    public void Forget(int node)
    {
        for (var word = 0; word < _words && (uint)node < (uint)_nodes && _received.Length > 0; word++)
        {
            WordOf(node, word) = 0;
        }
    }

    /// <summary>Forgets all facts, for another run.</summary>
    public void Reset()
    {
        Array.Clear(_received);
        _latest = 0;
    }

    private ref ulong WordOf(int node, int word) =>
        ref _received[(word & (_words - 1)) * _wordStride + node * _nodeStride];
}
