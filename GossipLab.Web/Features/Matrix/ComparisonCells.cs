using GossipLab.Labs.Clusters;

namespace GossipLab.Web.Features.Matrix;

/// <summary>The compared beliefs or values of all pairs of nodes, as a table of cells.</summary>
internal sealed class ComparisonCells
{
    private const ulong Step = 0x9E37_79B9_7F4A_7C15;
    private static readonly int Kinds = Enum.GetValues<CellKind>().Length;

    private readonly CellKind[] _cells;
    private readonly ushort[] _counts;
    private readonly bool[] _areGone;

    public ComparisonCells(BeliefSnapshot source, MatrixTopic topic)
    {
        Nodes = source.Nodes;
        _cells = new CellKind[Nodes * Nodes];
        _counts = new ushort[Nodes * Kinds];
        _areGone = [.. Enumerable.Range(0, Nodes).Select(node => topic != MatrixTopic.Data && source.IsGone(node))];
        RowKeys = new ulong[Nodes];
        ColumnKeys = new ulong[Nodes];
        HasView = new bool[Nodes];
        for (var row = 0; row < Nodes; row++)
        {
            CellKind KindAt(int column) =>
                topic == MatrixTopic.Data ? Compare(source, row, column) : Of(source, row, column);
            HasView[row] = source.IsUp(row) && (Nodes == 1 || Enumerable.Range(0, Nodes)
                .Any(column => column != row && KindAt(column) != CellKind.Unknown));
            for (var column = 0; column < Nodes; column++)
            {
                Add(row, column, KindAt(column));
            }
        }
    }

    public int Nodes { get; }

    /// <summary>Hashes of the rows. Nodes with equal rows have equal keys.</summary>
    public ulong[] RowKeys { get; }

    /// <summary>Hashes of the columns. Nodes with equal columns have equal keys.</summary>
    public ulong[] ColumnKeys { get; }

    /// <summary>Whether a node runs and reported anything about another node.</summary>
    public bool[] HasView { get; }

    public CellKind At(int row, int column) => _cells[row * Nodes + column];

    /// <summary>Returns the number of other observers whose cell for a subject is of the given kind.</summary>
    public int Count(int column, CellKind kind) => _counts[column * Kinds + (int)kind];

    private void Add(int row, int column, CellKind kind)
    {
        _cells[row * Nodes + column] = kind;
        // A node counts itself as alive and as equal. Otherwise no two views could be the same.
        var compared = kind;
        if (kind == CellKind.Self)
        {
            compared = HasView[row] ? CellKind.Alive : CellKind.Unknown;
        }

        if (_areGone[column] && HasView[row])
        {
            compared = CellKind.Absent;
        }

        RowKeys[row] += Mix(column, compared);
        ColumnKeys[column] += Mix(row, compared);
        if (HasView[row] && !_areGone[column] && kind is not (CellKind.Self or CellKind.Unknown))
        {
            _counts[column * Kinds + (int)kind]++;
        }
    }

    private static ulong Mix(int place, CellKind kind)
    {
        var key = ((ulong)place * (ulong)Kinds + (ulong)kind + 1) * Step;
        key = (key ^ (key >> 30)) * 0xBF58_476D_1CE4_E5B9;
        key = (key ^ (key >> 27)) * 0x94D0_49BB_1331_11EB;
        return key ^ (key >> 31);
    }

    private static CellKind Of(BeliefSnapshot source, int row, int column)
    {
        if (row == column)
        {
            return CellKind.Self;
        }

        return source.IsUp(row) ? KindOf(source.Belief(row, column)) : CellKind.Unknown;
    }

    private static CellKind KindOf(ObservedBelief belief) => belief switch
    {
        ObservedBelief.Absent => CellKind.Absent,
        ObservedBelief.Alive => CellKind.Alive,
        ObservedBelief.Suspect => CellKind.Suspect,
        ObservedBelief.Dead => CellKind.Dead,
        ObservedBelief.Left => CellKind.Left,
        _ => CellKind.Unknown,
    };

    private static CellKind Compare(BeliefSnapshot source, int row, int column) =>
        (source.Value(row), source.Value(column)) switch
        {
            ({ } own, { } other) when own.Generation > other.Generation => CellKind.Ahead,
            ({ } own, { } other) when own.Generation < other.Generation => CellKind.Behind,
            ({ } own, { } other) => own.Value == other.Value ? CellKind.Same : CellKind.Tie,
            _ => CellKind.Unknown,
        };
}
