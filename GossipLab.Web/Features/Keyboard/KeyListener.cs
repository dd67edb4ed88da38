using GossipLab.Core.Protocol;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Keyboard;

/// <summary>A pressed key.</summary>
/// <param name="Action">The action of the key.</param>
/// <param name="Node">The node that had the focus, or null.</param>
public readonly record struct KeyPress(KeyAction Action, NodeId? Node);

/// <summary>Receives the lab's keyboard shortcuts wherever the focus is. Renders nothing.</summary>
public sealed class KeyListener(IJSRuntime js) : ComponentBase, IAsyncDisposable
{
    /// <summary>
    /// Element id of the panel with the tabs for the node, the log, the messages, the matrix and the rules.
    /// </summary>
    public const string ReadingPanelId = "reading-panel";

    /// <summary>Element id of the panel below the stage.</summary>
    public const string LowerPanelId = "lower-panel";

    private readonly BrowserObject _keys = new("./js/lab/keys.mjs");

    /// <summary>Raised when the key of a shortcut is pressed.</summary>
    [Parameter]
    public EventCallback<KeyPress> Pressed { get; set; }

    /// <summary>Handles a key pressed in the browser.</summary>
    /// <returns>The id of the panel that the key opens, which then gets the focus; null for other keys.</returns>
    [JSInvokable]
    public async Task<string?> KeyPressed(string chord, int? node)
    {
        if (Shortcut.Find(chord) is not { } act)
        {
            return null;
        }

        await Pressed.InvokeAsync(new KeyPress(act, node is { } index ? new NodeId(index) : null));
        return PanelOf(act);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _keys.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            var chords = Shortcut.All.Select(shortcut => shortcut.Chord);
            await _keys.CreateAsync(js, "create", chords, _keys.ReferenceTo(this));
        }
    }

    private static string? PanelOf(KeyAction act) => act switch
    {
        KeyAction.NodeTab or KeyAction.LogTab or KeyAction.MessagesTab or KeyAction.MatrixTab
            or KeyAction.RulesTab => ReadingPanelId,
        KeyAction.CurveTab or KeyAction.TrafficTab or KeyAction.SpaceTimeTab => LowerPanelId,
        _ => null,
    };
}
