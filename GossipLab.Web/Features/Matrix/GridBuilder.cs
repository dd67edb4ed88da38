using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;

namespace GossipLab.Web.Features.Matrix;

/// <summary>Builds the belief matrix from observations of a cluster.</summary>
internal static class GridBuilder
{
    private static readonly CellKind[] Opinions =
    [
        CellKind.Alive, CellKind.Suspect, CellKind.Dead, CellKind.Left, CellKind.Absent,
        CellKind.Same, CellKind.Ahead, CellKind.Behind, CellKind.Tie,
    ];

    /// <summary>Builds the matrix.</summary>
    /// <param name="source">The observed beliefs and values.</param>
    /// <param name="topic">The property by which nodes are compared.</param>
    /// <param name="order">The order of the rows and columns.</param>
    /// <param name="names">The names of the nodes; null if they have only numbers.</param>
    public static BeliefGrid Build(
        BeliefSnapshot source, MatrixTopic topic, MatrixOrder order, MemberNames? names = null)
    {
        var table = new ComparisonCells(source, topic);
        var isWhole = table.Nodes <= BeliefGrid.MaxLines;
        var byView = Groups(table.Nodes, table.RowKeys);
        var rows = isWhole ? Singles(table.Nodes, order, byView) : byView;
        var columns = isWhole ? rows : Groups(table.Nodes, table.ColumnKeys);
        var rowLines = Lines(source, rows, order);
        var columnLines = Lines(source, columns, order);
        var views = byView.Where(group => table.HasView[group[0]]).ToList();
        return new BeliefGrid(rowLines, columnLines, Cells(source, table, rowLines, columnLines))
        {
            Nodes = table.Nodes,
            Names = names ?? MemberNames.None,
            Topic = topic,
            Observers = views.Sum(group => group.Count),
            Unreported = Enumerable.Range(0, table.Nodes).Count(node => source.IsUp(node) && !table.HasView[node]),
            Views = views.Count,
            Disagreement = MemberBeliefs.Disagreement(views.Select(group => group.Count)),
            Disputes = Disputes(table, columnLines),
        };
    }

    private static List<List<int>> Groups(int nodes, ulong[] keys)
    {
        var groups = new List<List<int>>();
        var places = new Dictionary<ulong, int>();
        for (var node = 0; node < nodes; node++)
        {
            if (!places.TryGetValue(keys[node], out var place))
            {
                place = groups.Count;
                places.Add(keys[node], place);
                groups.Add([]);
            }

            groups[place].Add(node);
        }

        return groups;
    }

    private static List<List<int>> Singles(int nodes, MatrixOrder order, List<List<int>> byView) =>
        [.. (order == MatrixOrder.Number ? Enumerable.Range(0, nodes) : BySize(byView).SelectMany(group => group))
            .Select(node => new List<int> { node })];

    // The sort is stable: of two groups of equal size, the one with the lower first node comes first.
    private static IEnumerable<List<int>> BySize(List<List<int>> groups) =>
        groups.OrderByDescending(group => group.Count);

    private static List<GridLine> Lines(BeliefSnapshot source, List<List<int>> groups, MatrixOrder order)
    {
        // The smallest and the largest groups keep their own lines; the others are combined in the last line.
        var kept = groups.Count <= BeliefGrid.MaxLines ? groups : Kept([.. groups.OrderBy(group => group.Count)]);
        var sorted = order == MatrixOrder.Number || groups.All(group => group.Count == 1)
            ? kept : [.. BySize(kept)];
        var lines = sorted.Select(group => Line(source, group, isRest: false)).ToList();
        if (kept.Count < groups.Count)
        {
            lines.Add(Line(source, [.. groups.Except(kept).SelectMany(group => group).Order()], isRest: true));
        }

        return lines;
    }

    private static List<List<int>> Kept(List<List<int>> bySize) =>
        [.. bySize.Take(BeliefGrid.MaxLines / 2), .. bySize.TakeLast(BeliefGrid.MaxLines / 2 - 1)];

    private static GridLine Line(BeliefSnapshot source, List<int> group, bool isRest) =>
        new([.. group.Select(node => new NodeId(node))], group.Exists(source.IsUp), isRest);

    private static GridCell[] Cells(
        BeliefSnapshot source, ComparisonCells table, List<GridLine> rows, List<GridLine> columns)
    {
        var cells = new GridCell[rows.Count * columns.Count];
        for (var row = 0; row < rows.Count; row++)
        {
            for (var column = 0; column < columns.Count; column++)
            {
                cells[row * columns.Count + column] = Cell(source, table, rows[row], columns[column]);
            }
        }

        return cells;
    }

    // If the nodes of a cell differ, the belief held by the fewest nodes is shown. Within a group all cells are equal,
    // except those of a node about itself, so that two nodes of a group are enough.
    private static GridCell Cell(BeliefSnapshot source, ComparisonCells table, GridLine row, GridLine column)
    {
        var shown = table.At(row.First.Index, column.First.Index);
        if (row.Nodes.Count == 1 && column.Nodes.Count == 1)
        {
            return new GridCell(shown, source.Incarnation(row.First.Index, column.First.Index), IsMixed: false);
        }

        var isMixed = false;
        var fewest = int.MaxValue;
        shown = CellKind.Self;
        foreach (var observer in row.IsCombined ? row.Nodes : row.Nodes.Take(2))
        {
            foreach (var subject in column.IsCombined ? column.Nodes : column.Nodes.Take(2))
            {
                var kind = table.At(observer.Index, subject.Index);
                if (kind == CellKind.Self)
                {
                    continue;
                }

                isMixed |= shown != CellKind.Self && shown != kind;
                var count = kind == CellKind.Unknown ? int.MaxValue - 1 : table.Count(subject.Index, kind);
                if (count < fewest)
                {
                    shown = kind;
                    fewest = count;
                }
            }
        }

        return new GridCell(shown, null, isMixed);
    }

    private static List<Dispute> Disputes(ComparisonCells table, List<GridLine> columns)
    {
        var disputes = new List<Dispute>();
        for (var column = 0; column < columns.Count; column++)
        {
            foreach (var subject in columns[column].IsCombined ? columns[column].Nodes : [columns[column].First])
            {
                var opinions = Opinions.Select(kind => (Kind: kind, Count: table.Count(subject.Index, kind)))
                    .Where(opinion => opinion.Count > 0).OrderByDescending(opinion => opinion.Count).ToList();
                if (opinions.Count > 1)
                {
                    disputes.Add(new Dispute(column, opinions[0], [.. opinions.Skip(1).Reverse().Select(opinion =>
                        new Minority(opinion.Kind, opinion.Count, ObserverWith(table, subject.Index, opinion.Kind)))]));
                }
            }
        }

        return [.. disputes.OrderBy(dispute => dispute.Minorities[0].Count)];
    }

    private static NodeId ObserverWith(ComparisonCells table, int subject, CellKind kind)
    {
        var observer = 0;
        while (!table.HasView[observer] || table.At(observer, subject) != kind)
        {
            observer++;
        }

        return new NodeId(observer);
    }
}

/// <summary>The content of a matrix cell.</summary>
public enum CellKind : byte
{
    /// <summary>Unknown: the belief was not reported, or the observer is not running.</summary>
    Unknown,

    /// <summary>The observer does not list the subject.</summary>
    Absent,

    /// <summary>The observer believes that the subject is alive.</summary>
    Alive,

    /// <summary>The observer suspects the subject.</summary>
    Suspect,

    /// <summary>The observer believes that the subject is dead.</summary>
    Dead,

    /// <summary>The observer knows that the subject has left.</summary>
    Left,

    /// <summary>The observer and the subject are the same node.</summary>
    Self,

    /// <summary>Both nodes hold the same value.</summary>
    Same,

    /// <summary>The node of the row holds a newer generation.</summary>
    Ahead,

    /// <summary>The node of the row holds an older generation.</summary>
    Behind,

    /// <summary>The generations are equal but the values differ.</summary>
    Tie,
}
