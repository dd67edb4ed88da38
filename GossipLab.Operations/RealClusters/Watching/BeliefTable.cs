using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// The known beliefs of the nodes about each other, with one row per observer. The row of a node is cleared when its
/// process ends. A cluster of n nodes takes 12 n² bytes.
/// </summary>
public sealed class BeliefTable
{
    private static readonly int Kinds = Enum.GetValues<ObservedBelief>().Length;

    private readonly List<Cell[]> _rows = [];
    private readonly List<int[]> _counts = [];
    private int _capacity;

    /// <summary>Creates a table in which every belief is unknown.</summary>
    public BeliefTable(int nodes)
    {
        _capacity = nodes;
        for (var index = 0; index < nodes; index++)
        {
            AddNode();
        }
    }

    /// <summary>Number of nodes.</summary>
    public int Nodes => _rows.Count;

    /// <summary>Returns the known belief of an observer about a subject.</summary>
    public ObservedBelief Of(NodeId observer, NodeId subject) => At(observer, subject).Belief;

    /// <summary>Returns the number of other nodes with each belief about a node.</summary>
    public BeliefCounts CountsOf(NodeId subject)
    {
        var counts = _counts[subject.Index];
        return new BeliefCounts(
            counts[(int)ObservedBelief.Alive], counts[(int)ObservedBelief.Suspect], counts[(int)ObservedBelief.Dead],
            counts[(int)ObservedBelief.Left], counts[(int)ObservedBelief.Absent],
            counts[(int)ObservedBelief.Unknown]);
    }

    /// <summary>Returns the known beliefs of an observer about all other nodes.</summary>
    public IReadOnlyList<BeliefRow> RowsOf(NodeId observer)
    {
        var rows = new List<BeliefRow>(Nodes);
        for (var index = 0; index < Nodes; index++)
        {
            var subject = new NodeId(index);
            if (subject != observer)
            {
                var cell = At(observer, subject);
                rows.Add(new BeliefRow(
                    subject, cell.Belief, cell.Incarnation,
                    cell.Belief is ObservedBelief.Unknown or ObservedBelief.Absent ? null
                        : Instant.FromMilliseconds(cell.SinceMs)));
            }
        }

        return rows;
    }

    /// <summary>Stores the belief of an observer about a subject.</summary>
    /// <returns>Whether the belief changed.</returns>
    public bool Set(NodeId observer, NodeId subject, ObservedBelief belief, uint incarnation, Instant at)
    {
        ref var cell = ref At(observer, subject);
        var before = cell.Belief;
        cell.Incarnation = incarnation;
        if (before == belief)
        {
            return false;
        }

        cell.Belief = belief;
        cell.SinceMs = (int)Math.Clamp(at.Microseconds / 1000, 0, int.MaxValue);
        if (observer != subject)
        {
            _counts[subject.Index][(int)before]--;
            _counts[subject.Index][(int)belief]++;
        }

        return true;
    }

    /// <summary>Clears the beliefs of an observer.</summary>
    public void Clear(NodeId observer)
    {
        for (var subject = 0; subject < Nodes; subject++)
        {
            Set(observer, new NodeId(subject), ObservedBelief.Unknown, 0, Instant.Zero);
        }
    }

    /// <summary>Adds a node about which nothing is known.</summary>
    public void AddNode()
    {
        if (Nodes == _capacity)
        {
            _capacity = 2 * Nodes + 1;
            for (var row = 0; row < Nodes; row++)
            {
                _rows[row] = [.. _rows[row], .. new Cell[_capacity - Nodes]];
            }
        }

        _counts.ForEach(counts => counts[(int)ObservedBelief.Unknown]++);
        _counts.Add(new int[Kinds]);
        _counts[^1][(int)ObservedBelief.Unknown] = Nodes;
        _rows.Add(new Cell[_capacity]);
    }

    private ref Cell At(NodeId observer, NodeId subject) => ref _rows[observer.Index][subject.Index];

    private struct Cell
    {
        public uint Incarnation;
        public int SinceMs;
        public ObservedBelief Belief;
    }
}
