using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Matrix;

/// <summary>The texts and symbols of the matrix. Every color is accompanied by a symbol or text.</summary>
internal static class MatrixText
{
    private const int MaxNamed = 3;

    public const string Title = "Belief matrix";
    public const string Explained =
        "A row shows what one node believes; a column shows what is believed about one node.";
    public const string ExplainedData = "A row compares the value of one node with the value of every other node.";
    public const string Observer = "Node";
    public const string Topic = "Compared data";
    public const string Membership = "Beliefs";
    public const string Data = "Values";
    public const string Order = "Node order";
    public const string ByNumber = "By number";
    public const string ByAgreement = "By agreement";
    public const string Shares = "Votes";
    public const string Same = "same value";
    public const string Ahead = "newer value";
    public const string Behind = "older value";
    public const string Tie = "same generation, different value";
    public const string Grouped =
        "Nodes with the same view share a row. Nodes about which all views agree share a column. No data is left "
        + "out.";

    public const string Sampled =
        "There are more views than rows. The last row combines the rest and shows the rarest belief.";
    public const string Itself = "itself";

    public static string Cell(string observer, string subject, string belief, uint incarnation) =>
        string.Create(CultureInfo.InvariantCulture,
            $"{observer} about {subject}: {belief}, incarnation {incarnation}");

    public static string CellOfMany(string observer, string subject, string belief) =>
        $"{observer} about {subject}: {belief}";

    public static string Mixed(string observer, string subject, string fewest) =>
        $"{observer} about {subject}: views differ, the rarest is {fewest}";

    public static string Compared(string row, string column, string what) =>
        $"Compared with {column}, {row} holds: {what}";

    public static string Many(string first, string count) => $"{first} … ×{count}";

    public static string Rest(string nodes) => $"The rest: {nodes}";

    public static string ShowView(string node) => $"Show the view of {node}";

    public static string AllAgree(string observers) => $"All {observers} running nodes have the same view.";

    public static string Unreported(string nodes) => $"{nodes} more have not reported their view yet.";

    public static string Views(string observers, string views, string share) =>
        $"{observers} running nodes have {views} different views: {share} of all pairs differ.";

    public static string Alone(string observer, string subject, string belief, string most) =>
        $"Only {observer} believes {subject} {belief}; the others say {most}.";

    public static string MoreDisputes(int count) =>
        count == 1 ? "1 more is disputed." : $"{Numbers.Of(count)} more are disputed.";

    public static string CellUnknown(string observer, string subject) =>
        $"{observer} about {subject}: unknown";

    public static string Self(string node, string incarnation) => $"{node} itself, incarnation {incarnation}";

    /// <summary>Returns the possible contents of a cell, in the order of the legend.</summary>
    public static IReadOnlyList<CellKind> Legend(MatrixTopic topic) => topic == MatrixTopic.Data
        ? [CellKind.Same, CellKind.Ahead, CellKind.Behind, CellKind.Tie, CellKind.Unknown]
        : [CellKind.Alive, CellKind.Suspect, CellKind.Dead, CellKind.Left, CellKind.Absent, CellKind.Unknown];

    /// <summary>Returns a short name of a content.</summary>
    public static string Of(CellKind kind) => kind switch
    {
        CellKind.Alive => UiText.Belief.Alive,
        CellKind.Suspect => UiText.Belief.Suspect,
        CellKind.Dead => UiText.Belief.Dead,
        CellKind.Left => UiText.Belief.Left,
        CellKind.Absent => UiText.Belief.Absent,
        CellKind.Self => Itself,
        CellKind.Same => Same,
        CellKind.Ahead => Ahead,
        CellKind.Behind => Behind,
        CellKind.Tie => Tie,
        _ => UiText.Belief.Unknown,
    };

    /// <summary>Returns the symbol of a content.</summary>
    public static string SignOf(CellKind kind) => kind switch
    {
        CellKind.Alive => "✓",
        CellKind.Suspect => "?",
        CellKind.Dead => "✕",
        CellKind.Left => "↩",
        CellKind.Absent => "–",
        CellKind.Same => "=",
        CellKind.Ahead => "▲",
        CellKind.Behind => "▽",
        CellKind.Tie => "≠",
        _ => "",
    };

    /// <summary>Returns the name used by the style sheet and the tests.</summary>
    public static string MarkOf(CellKind kind) => kind.ToString().ToLowerInvariant();

    /// <summary>Returns a short name of the nodes of a line, for example <c>n3</c> or <c>n9 … ×40</c>.</summary>
    public static string NameOf(BeliefGrid grid, GridLine line) => line.Nodes.Count switch
    {
        1 => grid.Names.Of(line.First),
        <= MaxNamed => ListOf(grid, line),
        var count => Many(grid.Names.Of(line.First), Numbers.Of(count)),
    };

    /// <summary>Returns the names of all nodes of a line.</summary>
    public static string FullNameOf(BeliefGrid grid, GridLine line) =>
        line.IsCombined ? Rest(ListOf(grid, line)) : ListOf(grid, line);

    /// <summary>Returns a sentence that describes a cell.</summary>
    public static string DescriptionOf(BeliefGrid grid, int row, int column)
    {
        var cell = grid.At(row, column);
        var observer = grid.Rows[row];
        var subject = grid.Columns[column];
        return (cell.Kind, cell.IsMixed) switch
        {
            (CellKind.Self, _) => Self(NameOf(grid, subject), cell.Incarnation?.ToString() ?? ""),
            (_, true) => Mixed(NameOf(grid, observer), NameOf(grid, subject), Of(cell.Kind)),
            (CellKind.Unknown, _) => CellUnknown(NameOf(grid, observer), NameOf(grid, subject)),
            _ when grid.Topic == MatrixTopic.Data =>
                Compared(NameOf(grid, observer), NameOf(grid, subject), Of(cell.Kind)),
            _ when cell.Incarnation is { } incarnation =>
                Cell(NameOf(grid, observer), NameOf(grid, subject), Of(cell.Kind), incarnation),
            _ => CellOfMany(NameOf(grid, observer), NameOf(grid, subject), Of(cell.Kind)),
        };
    }

    /// <summary>Returns a sentence that describes a disagreement.</summary>
    public static string Of(BeliefGrid grid, Dispute dispute)
    {
        var subject = NameOf(grid, grid.Columns[dispute.Column]);
        var few = dispute.Minorities[0];
        if (few.Count == 1 && dispute.Minorities.Count == 1 && dispute.Majority.Count > 1)
        {
            return Alone(grid.Names.Of(few.Example), subject, Of(few.Kind), Of(dispute.Majority.Kind));
        }

        var votes = dispute.Minorities.Reverse().Select(one => VotesOf(one.Count, one.Kind))
            .Prepend(VotesOf(dispute.Majority.Count, dispute.Majority.Kind));
        return $"{subject} is disputed: {string.Join(", ", votes)}.";
    }

    /// <summary>
    /// Returns the numbers of observers per belief for the last row, for example <c>14:2</c>; empty if all agree.
    /// </summary>
    public static string SharesOf(BeliefGrid grid, int column) =>
        grid.Disputes.FirstOrDefault(dispute => dispute.Column == column) is { } dispute
            ? string.Join(':', dispute.Minorities.Reverse().Select(one => Numbers.Of(one.Count))
                .Prepend(Numbers.Of(dispute.Majority.Count)))
            : "";

    private static string VotesOf(int count, CellKind belief) =>
        count == 1 ? $"1 says {Of(belief)}" : $"{Numbers.Of(count)} say {Of(belief)}";

    private static string ListOf(BeliefGrid grid, GridLine line) => grid.Names.Full.Count == 0
        ? NodeNames.Write(line.Nodes) : string.Join(", ", line.Nodes.Select(grid.Names.FullOf));
}

/// <summary>The test ids of the matrix.</summary>
internal static class MatrixTestIds
{
    public const string Matrix = "matrix";
    public const string BeliefPrefix = "belief-";
    public const string ObserverPrefix = "observer-";
    public const string Summary = "matrix-summary";
    public const string Disputes = "matrix-disputes";
    public const string Membership = "matrix-membership";
    public const string Data = "matrix-data";
    public const string ByNumber = "matrix-by-number";
    public const string ByAgreement = "matrix-by-agreement";
}
