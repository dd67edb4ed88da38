using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Web.Features.Matrix;

/// <summary>A cell: what the nodes of a row believe about the nodes of a column, or how their values compare.</summary>
/// <param name="Kind">The content of the cell. If the nodes differ, the belief held by the fewest nodes.</param>
/// <param name="Incarnation">The incarnation of the belief; null if it is not available.</param>
/// <param name="IsMixed">Whether the nodes of the row or of the column differ among themselves.</param>
public readonly record struct GridCell(CellKind Kind, uint? Incarnation, bool IsMixed);

/// <summary>The nodes represented by one row or column.</summary>
/// <param name="Nodes">The nodes, in order of their numbers.</param>
/// <param name="IsUp">Whether at least one of the nodes is running.</param>
/// <param name="IsCombined">Whether the nodes were combined for lack of space and may differ.</param>
public sealed record GridLine(IReadOnlyList<NodeId> Nodes, bool IsUp, bool IsCombined)
{
    /// <summary>The first node, which represents the others.</summary>
    public NodeId First => Nodes[0];
}

/// <summary>A node about which the observers disagree, with the number of observers per belief.</summary>
/// <param name="Column">The index of the column.</param>
/// <param name="Majority">The most common belief and the number of its observers.</param>
/// <param name="Minorities">The other beliefs, least common first, each with one of its observers.</param>
public sealed record Dispute(int Column, (CellKind Kind, int Count) Majority, IReadOnlyList<Minority> Minorities);

/// <summary>A belief held by a minority of the observers.</summary>
/// <param name="Kind">The belief.</param>
/// <param name="Count">The number of observers with this belief.</param>
/// <param name="Example">One of these observers.</param>
public readonly record struct Minority(CellKind Kind, int Count, NodeId Example);

/// <summary>
/// The matrix of what nodes believe about each other at one time, in at most 64 rows and columns. Up to 64 nodes each
/// node has its own row. In larger clusters, nodes with equal views share a row, and nodes about which all views are
/// equal share a column, so that nothing is omitted. If that is still too much, the last row and column combine the
/// remaining nodes, and their cells show the belief held by the fewest nodes, so that no minority is hidden.
/// </summary>
public sealed class BeliefGrid
{
    /// <summary>Maximum number of rows and of columns.</summary>
    public const int MaxLines = 64;

    private readonly GridCell[] _cells;

    internal BeliefGrid(IReadOnlyList<GridLine> rows, IReadOnlyList<GridLine> columns, GridCell[] cells)
    {
        Rows = rows;
        Columns = columns;
        _cells = cells;
    }

    /// <summary>Number of nodes in the cluster.</summary>
    public int Nodes { get; internal init; }

    /// <summary>The names of the nodes.</summary>
    public MemberNames Names { get; internal init; } = MemberNames.None;

    /// <summary>The property by which nodes are compared.</summary>
    public MatrixTopic Topic { get; internal init; }

    /// <summary>The observers.</summary>
    public IReadOnlyList<GridLine> Rows { get; }

    /// <summary>The observed nodes.</summary>
    public IReadOnlyList<GridLine> Columns { get; }

    /// <summary>Whether each node has its own row and column.</summary>
    public bool IsComplete => Rows.Count == Nodes && Columns.Count == Nodes;

    /// <summary>Number of nodes that have a view.</summary>
    public int Observers { get; internal init; }

    /// <summary>Number of running nodes that have not reported a view.</summary>
    public int Unreported { get; internal init; }

    /// <summary>Number of different views.</summary>
    public int Views { get; internal init; }

    /// <summary>
    /// The disagreement index: the share of unordered pairs of running nodes whose views differ in any way; 0 if there
    /// are fewer than two.
    /// </summary>
    public double Disagreement { get; internal init; }

    /// <summary>The nodes about which observers disagree, smallest minority first.</summary>
    public IReadOnlyList<Dispute> Disputes { get; internal init; } = [];

    /// <summary>Returns the cell at a row and column.</summary>
    public GridCell At(int row, int column) => _cells[row * Columns.Count + column];

    /// <summary>Returns the cells of a row.</summary>
    public ReadOnlySpan<GridCell> Row(int row) => _cells.AsSpan(row * Columns.Count, Columns.Count);
}

/// <summary>The property by which nodes are compared.</summary>
public enum MatrixTopic
{
    /// <summary>The membership states: alive, suspect, dead or left.</summary>
    Membership,

    /// <summary>The stored values.</summary>
    Data,
}

/// <summary>The order of the rows and columns.</summary>
public enum MatrixOrder
{
    /// <summary>By node number.</summary>
    Number,

    /// <summary>
    /// Nodes with equal views next to each other, largest group first. A partitioned cluster appears as blocks.
    /// </summary>
    Agreement,
}
