using System.Globalization;
using GossipLab.Core.Protocol;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Matrix;

/// <summary>The beliefs of one observer about all nodes. Renders again only when they changed.</summary>
public sealed partial class MatrixRow
{
    private BeliefGrid? _shown;
    private int _shownIndex;
    private bool _shownLens;

    [Parameter, EditorRequired]
    public BeliefGrid Grid { get; set; } = null!;

    [Parameter, EditorRequired]
    public int Index { get; set; }

    /// <summary>Whether the stage shows the view of this observer.</summary>
    [Parameter]
    public bool IsLens { get; set; }

    /// <summary>Raised when the observer was selected.</summary>
    [Parameter]
    public EventCallback<NodeId> Chosen { get; set; }

    private GridLine Line => Grid.Rows[Index];

    protected override bool ShouldRender()
    {
        var isEqual = _shown is { } shown && _shownIndex == Index && _shownLens == IsLens
            && shown.Topic == Grid.Topic && ReferenceEquals(shown.Names, Grid.Names)
            && IsEqual(shown.Rows[_shownIndex], Line)
            && shown.Row(_shownIndex).SequenceEqual(Grid.Row(Index))
            && shown.Columns.Zip(Grid.Columns).All(pair => IsEqual(pair.First, pair.Second));
        _shown = Grid;
        _shownIndex = Index;
        _shownLens = IsLens;
        return !isEqual;
    }

    private static bool IsEqual(GridLine left, GridLine right) =>
        left.IsUp == right.IsUp && left.Nodes.Count == right.Nodes.Count && left.First == right.First
        && left.Nodes[^1] == right.Nodes[^1];

    private static string Own(GridCell cell) => cell.Incarnation?.ToString(CultureInfo.InvariantCulture) ?? "";
}
