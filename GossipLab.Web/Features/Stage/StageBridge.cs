using GossipLab.Core.Protocol;
using GossipLab.Views.Stage;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Stage;

/// <summary>
/// Connects the stage in the browser with its Blazor component. The browser receives frames from a hub; clicks are
/// reported to the component.
/// </summary>
internal sealed class StageBridge(StageBridge.StageHandlers stageHandlers) : IAsyncDisposable
{
    private readonly BrowserObject _stage = new("./js/lab/stage-host.mjs");

    /// <summary>Creates the stage in the browser.</summary>
    /// <returns>Whether the browser can draw; if not, lists and panels show the run.</returns>
    public async Task<bool> BeginAsync(IJSRuntime js, ElementReference root, ElementReference frame, StageFeed feed)
    {
        try
        {
            return await _stage.CreateAsync(js, "create", root, frame, feed, _stage.ReferenceTo(this));
        }
        catch (JSException)
        {
            return false;
        }
    }

    /// <summary>Marks nodes as selected.</summary>
    public Task SelectAsync(IEnumerable<NodeId> nodes) => _stage.CallAsync("select", nodes.Select(each => each.Index));

    /// <summary>Highlights the elements that match a filter and dims all others.</summary>
    public Task FilterAsync(StageFilter? filter) => _stage.CallAsync("setFilter", filter);

    /// <summary>Reserves places for nodes that will be added.</summary>
    public Task SetPlacesAsync(int count) => _stage.CallAsync("setPlaces", count);

    /// <summary>Draws short texts on nodes.</summary>
    public Task SetTagsAsync(IReadOnlyList<StageTag> tags) => _stage.CallAsync("setTags", tags);

    /// <summary>Resets the zoom so that everything is visible.</summary>
    public Task FitAsync() => _stage.CallAsync("fit");

    /// <summary>Zooms by a factor; above 1 enlarges.</summary>
    public Task ZoomAsync(double factor) => _stage.CallAsync("zoom", factor);

    /// <summary>Handles a click on a node of the stage.</summary>
    [JSInvokable]
    public Task NodePressed(int index) => stageHandlers.Node(new NodeId(index));

    /// <summary>Handles a click on the cell of a key in the tile of a node.</summary>
    [JSInvokable]
    public Task KeyPressed(int key, int index) =>
        stageHandlers.Key?.Invoke(key, new NodeId(index)) ?? Task.CompletedTask;

    /// <summary>Handles a click on a message of the stage.</summary>
    [JSInvokable]
    public Task FlightPressed(long id) => stageHandlers.Flight(id);

    /// <summary>Handles a click on the background of the stage.</summary>
    [JSInvokable]
    public Task GroundPressed() => stageHandlers.Ground();

    /// <summary>Handles the event that the first frame was drawn.</summary>
    [JSInvokable]
    public Task StageShown() => stageHandlers.Shown?.Invoke() ?? Task.CompletedTask;

    /// <summary>Takes the names of the marks that the stage draws now, for the legend.</summary>
    [JSInvokable]
    public Task MarksDrawn(string[]? marks) => stageHandlers.MarksChanged?.Invoke(marks ?? []) ?? Task.CompletedTask;

    /// <summary>Opens the context menu of a node or of the background, at a position in the window.</summary>
    [JSInvokable("MenuWanted")]
    public Task ForwardMenu(int? index, double x, double y) =>
        stageHandlers.Menu(new MenuRequest(index is { } node ? new NodeId(node) : null, x, y));

    /// <summary>Opens the context menu of a message, at a position in the window.</summary>
    [JSInvokable("FlightMenuWanted")]
    public Task ForwardFlightMenu(long flight, double x, double y) =>
        stageHandlers.Menu(new MenuRequest(null, x, y) { Flight = flight });

    public ValueTask DisposeAsync() => _stage.DisposeAsync();

    /// <summary>The functions that handle clicks on the stage.</summary>
    internal sealed record StageHandlers(
        Func<NodeId, Task> Node, Func<long, Task> Flight, Func<Task> Ground, Func<MenuRequest, Task> Menu)
    {
        /// <summary>Called with the key and the node of a cell; null if not needed.</summary>
        public Func<int, NodeId, Task>? Key { get; init; }

        /// <summary>Called when the first frame was drawn; null if not needed.</summary>
        public Func<Task>? Shown { get; init; }

        /// <summary>Called when the stage draws other marks; null if not needed.</summary>
        public Func<string[], Task>? MarksChanged { get; init; }
    }
}

/// <summary>The source of the frames and the animation setting of a stage.</summary>
/// <param name="WatchId">The identifier of the lab or cluster in the hub.</param>
/// <param name="Hub">The address of the hub.</param>
/// <param name="IsStill">Whether the visitor asked for reduced motion, regardless of the system setting.</param>
/// <param name="IsRow">Whether the nodes stand in one row.</param>
internal sealed record StageFeed(string WatchId, string Hub, bool IsStill, bool IsRow);

/// <summary>A request for a context menu.</summary>
/// <param name="Node">The node; null for the background.</param>
/// <param name="X">Horizontal position in the window, in CSS pixels.</param>
/// <param name="Y">Vertical position in the window, in CSS pixels.</param>
public readonly record struct MenuRequest(NodeId? Node, double X, double Y)
{
    /// <summary>The message; null if the menu is for a node or the background.</summary>
    public long? Flight { get; init; }
}

/// <summary>A short text on the node with an index.</summary>
public sealed record StageTag(int Index, string Text);
