using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>The processes of all nodes, and the machines of those that a command or a fault has concerned.</summary>
internal sealed class NodeArray
{
    private GossipNode[] _processes = [];
    private SimulatedNode?[] _machines = [];

    // Nodes whose machine was ever down, paused, slow or leaving. All others are in life 0.
    private NumberSet _disturbed;

    /// <summary>Number of nodes, running or not.</summary>
    public int Count { get; private set; }

    /// <summary>The running processes; the last one of a node that is down.</summary>
    public Span<GossipNode> Processes => _processes.AsSpan(0, Count);

    /// <summary>The machines that have state of their own.</summary>
    public IEnumerable<SimulatedNode> Machines => _machines.OfType<SimulatedNode>();

    /// <summary>Returns the machine of a node, and creates it on first use.</summary>
    public SimulatedNode this[int node]
    {
        get
        {
            Array.Resize(ref _machines, _processes.Length);
            ref var machine = ref _machines[node];
            machine ??= new SimulatedNode(new NodeId(node), this);
            return machine;
        }
    }

    /// <summary>Returns one of <see cref="Processes"/>.</summary>
    public ref GossipNode ProcessOf(int node) => ref _processes[node];

    /// <summary>Returns the machine of a node; null if it was never used, and therefore runs normally.</summary>
    public SimulatedNode? FindMachine(int node) => node < _machines.Length ? _machines[node] : null;

    /// <summary>Returns the life of a node while it is up, not paused and not slow; -1 otherwise.</summary>
    public int UndisturbedLifeOf(int node) =>
        _disturbed.Contains(node) && _machines[node] is { } machine ? machine.UndisturbedLife : 0;

    /// <summary>Returns the life of a node.</summary>
    public int LifeOf(int node) => _disturbed.Contains(node) && _machines[node] is { } machine ? machine.Life : 0;

    /// <summary>Returns whether the condition of a node's machine has ever changed.</summary>
    public bool HasChanged(int node) => _disturbed.Contains(node);

    /// <summary>Records that the condition of a node's machine has changed.</summary>
    public void NoteChange(int node) => _disturbed.Add(node);

    /// <summary>Removes all machines. The processes stay, so that they can be reset.</summary>
    public void ResetMachines()
    {
        Array.Clear(_machines);
        _disturbed.Clear();
    }

    /// <summary>Changes the number of nodes.</summary>
    public void Resize(int count)
    {
        _processes.AsSpan(Math.Min(count, Count)..Count).Clear();
        Count = count;
        if (count > _processes.Length)
        {
            Array.Resize(ref _processes, Math.Max(count, _processes.Length * 2));
        }
    }
}
