using GossipLab.Core.Protocol;
using GossipLab.Views.Texts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Matrix;

/// <summary>
/// The matrix of what nodes believe about each other, for simulated and real nodes, with keyboard navigation.
/// </summary>
public sealed partial class MatrixPanel(IJSRuntime js) : IAsyncDisposable
{
    private const int MaxDisputes = 4;

    // Above this number of columns the table uses a dense layout.
    private const int MaxWide = 12;

    // Longer names stand upright above their columns.
    private const int MaxLevelName = 4;

    private readonly BrowserObject _walk = new("./js/lab/grid.mjs");
    private ElementReference _table;

    [Parameter, EditorRequired]
    public BeliefGrid Grid { get; set; } = null!;

    /// <summary>The observer whose view the stage shows, or null.</summary>
    [Parameter]
    public NodeId? Lens { get; set; }

    /// <summary>Content above the table.</summary>
    [Parameter]
    public RenderFragment? Lead { get; set; }

    /// <summary>Raised when an observer was selected.</summary>
    [Parameter]
    public EventCallback<NodeId> ObserverChosen { get; set; }

    /// <summary>Raised when a cell was selected.</summary>
    [Parameter]
    public EventCallback<MatrixChoice> CellChosen { get; set; }

    private string TableClass => (Grid.Columns.Count > MaxWide ? "dense" : "")
        + (Grid.Names.Labels.Any(name => name.Length > MaxLevelName) ? " named" : "");

    private string Explanation => Grid.Topic == MatrixTopic.Data ? MatrixText.ExplainedData
        : MatrixText.Explained;

    private string Summary
    {
        get
        {
            var index = Numbers.Percent(Grid.Disagreement);
            var agreement = Grid.Views <= 1
                ? MatrixText.AllAgree(Numbers.Of(Grid.Observers))
                : MatrixText.Views(Numbers.Of(Grid.Observers), Numbers.Of(Grid.Views), index);
            if (Grid.Unreported > 0)
            {
                agreement += $" {MatrixText.Unreported(Numbers.Of(Grid.Unreported))}";
            }

            var isCut = Grid.Rows.Any(row => row.IsCombined) || Grid.Columns.Any(column => column.IsCombined);
            if (Grid.IsComplete)
            {
                return agreement;
            }

            return $"{agreement} {(isCut ? MatrixText.Sampled : MatrixText.Grouped)}";
        }
    }

    /// <summary>Handles a click on a cell in the browser.</summary>
    [JSInvokable]
    public Task Pressed(int row, int column)
    {
        if (row < 0 || row >= Grid.Rows.Count || column < 0 || column >= Grid.Columns.Count)
        {
            return Task.CompletedTask; // The matrix changed in the meantime.
        }

        var subject = Grid.Columns[column].First;
        var observer = Grid.Rows[row].Nodes.FirstOrDefault(node => node != subject, subject);
        return CellChosen.InvokeAsync(new MatrixChoice(observer, subject, Grid.At(row, column).Kind, Grid.Topic));
    }

    public ValueTask DisposeAsync() => _walk.DisposeAsync();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _walk.CreateAsync(js, "create", _table, _walk.ReferenceTo(this));
        }
    }
}

/// <summary>A selected cell.</summary>
/// <param name="Observer">The node that holds the belief.</param>
/// <param name="Subject">The node that the belief is about.</param>
/// <param name="Kind">The content of the cell.</param>
/// <param name="Topic">The property by which nodes are compared.</param>
public sealed record MatrixChoice(NodeId Observer, NodeId Subject, CellKind Kind, MatrixTopic Topic);
