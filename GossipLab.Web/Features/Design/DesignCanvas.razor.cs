using GossipLab.Simulation.Topology;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;
using MudBlazor;
using DiagramPointer = Blazor.Diagrams.Core.Events.PointerEventArgs;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// The drawing of the cluster. On a wide screen it can be edited; on a phone it is a picture.
/// </summary>
public sealed partial class DesignCanvas(IJSRuntime js, ISnackbar snackbar) : IAsyncDisposable
{
    private readonly BrowserObject _view = new("./js/design/canvas.mjs");
    private ElementReference _stage;
    private DiagramBoard? _board;
    private bool? _isWide; // Null until the browser tells.
    private TopologyItem? _renamed;

    /// <summary>The scenario and the selection.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!;

    /// <summary>Handles a keyboard shortcut.</summary>
    [JSInvokable]
    public void KeyPressed(string chord) => EditorKey.Find(chord)?.Action(Editor);

    /// <summary>Shows the diagram on a wide screen, and a picture on a narrow one.</summary>
    [JSInvokable]
    public void ShowDiagram(bool isWide)
    {
        if (isWide == _isWide)
        {
            return;
        }

        _isWide = isWide;
        _board?.Dispose();
        _board = isWide ? new DiagramBoard(Editor) { Rejected = () => Tell(DesignText.NotConnected) } : null;
        StateHasChanged();
    }

    /// <summary>Opens a field for the name of the selected zone or node.</summary>
    [JSInvokable]
    public void BeginRename()
    {
        _renamed = Editor.Selected.ToList() is [{ IsLink: false } item] ? item : null;
        StateHasChanged();
    }

    /// <summary>Applies a tool of the palette at a point, in pixels from the corner of the canvas.</summary>
    [JSInvokable]
    public void Drop(string name, double x, double y)
    {
        if (_board is null || PaletteTool.All.FirstOrDefault(one => one.Name == name) is not { } tool)
        {
            return;
        }

        var pan = _board.Diagram.Pan;
        var zoom = _board.Diagram.Zoom;
        var point = new DrawnNode(Coordinate((x - pan.X) / zoom), Coordinate((y - pan.Y) / zoom));
        if (tool.AddAt is { } add)
        {
            _board.ApplyDrag(add(Editor.Scenario, point));
            return;
        }

        Editor.Select(_board.FindAt(point) is { } item ? [item] : []);
        Apply(tool);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _board?.Dispose();
        return _view.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            var chords = EditorKey.All.Select(key => key.Chord);
            await _view.CreateAsync(js, "open", _stage, chords, _view.ReferenceTo(this));
        }
    }

    private static int Coordinate(double value) =>
        (int)Math.Clamp(value, -DrawnLayout.MaxCoordinate, DrawnLayout.MaxCoordinate);

    private void Apply(PaletteTool tool)
    {
        if (tool.AddAt is null && Editor.SelectedNodes.Count == 0)
        {
            Tell(DesignText.NoTarget);
            return;
        }

        Tell(tool.Apply(Editor));
    }

    private void Tell(string? refusal)
    {
        if (refusal is not null)
        {
            snackbar.Add(refusal, Severity.Info);
        }
    }

    // The package does not notice when a button is released outside of the canvas.
    private void Release(PointerEventArgs pointer) => _board?.Diagram.TriggerPointerUp(null, new DiagramPointer(
        pointer.ClientX, pointer.ClientY, pointer.Button, pointer.Buttons, pointer.CtrlKey, pointer.ShiftKey,
        pointer.AltKey, pointer.PointerId, pointer.Width, pointer.Height, pointer.Pressure, pointer.TiltX,
        pointer.TiltY, pointer.PointerType, pointer.IsPrimary));
}
