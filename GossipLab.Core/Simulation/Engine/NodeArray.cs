using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>The state of nodes that every event reads, separate from the rest and as compact as possible.</summary>
internal sealed class NodeArray
{
    private GossipNode[] _processes = [];
    private int[] _undisturbedLives = [];

    // Nodes whose machine was ever down, paused or slow. All others are in life 0.
    private NumberSet _disturbed;

    /// <summary>Returns the running process of a node; its last process while the node is down.</summary>
    public ref GossipNode this[int node] => ref _processes[node];

    /// <summary>Returns the life of a node while it is up, not paused and not slow; -1 otherwise.</summary>
    public int UndisturbedLifeOf(int node) => _disturbed.Contains(node) ? _undisturbedLives[node] : 0;

    public void SetUndisturbedLife(int node, int life)
    {
        _undisturbedLives[node] = life;
        if (life != 0)
        {
            _disturbed.Add(node);
        }
    }

    /// <summary>Makes room for the given number of nodes.</summary>
    public void Grow(int count)
    {
        if (count > _processes.Length)
        {
            var length = Math.Max(count, _processes.Length * 2);
            Array.Resize(ref _processes, length);
            Array.Resize(ref _undisturbedLives, length);
        }
    }
}
