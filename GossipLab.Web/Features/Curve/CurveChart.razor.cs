using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Curve;

/// <summary>The chart of a curve; its lines are drawn by <see cref="CurvePlot"/>.</summary>
public sealed partial class CurveChart(IJSRuntime js) : IAsyncDisposable
{
    private bool _isTable;
    private bool _wasTable;
    private readonly BrowserObject _pointer = new("./js/lab/curve.mjs");
    private ElementReference _drawing;
    private ElementReference _readout;

    [Parameter, EditorRequired]
    public CurvePlot Plot { get; set; } = null!;

    /// <summary>The description of the drawing for screen readers.</summary>
    [Parameter, EditorRequired]
    public string Description { get; set; } = "";

    /// <summary>The keys of the lines.</summary>
    [Parameter]
    public RenderFragment? Header { get; set; }

    /// <summary>Buttons beside the one that shows the table.</summary>
    [Parameter]
    public RenderFragment? Tools { get; set; }

    /// <summary>Text between the header and the drawing.</summary>
    [Parameter]
    public RenderFragment? Lead { get; set; }

    /// <summary>The head and body of the table.</summary>
    [Parameter]
    public RenderFragment? Table { get; set; }

    /// <summary>Content over the drawing.</summary>
    [Parameter]
    public RenderFragment? ChildContent { get; set; }

    /// <summary>Figures in the corner of the drawing.</summary>
    [Parameter]
    public RenderFragment? Readings { get; set; }

    private int Nodes => Plot.Scale.Max;

    public ValueTask DisposeAsync() => _pointer.DisposeAsync();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_isTable == _wasTable && !firstRender)
        {
            return;
        }

        _wasTable = _isTable;
        if (_isTable)
        {
            await _pointer.EndAsync();
        }
        else
        {
            await _pointer.CreateAsync(js, "create", _drawing, _readout);
        }
    }
}
