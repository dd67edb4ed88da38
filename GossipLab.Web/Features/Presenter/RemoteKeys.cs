using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Presenter;

/// <summary>Receives the keys of a presenter's remote, wherever the focus is. Renders nothing.</summary>
public sealed class RemoteKeys(IJSRuntime js) : ComponentBase, IAsyncDisposable
{
    private static readonly Dictionary<string, RemoteAction> Acts = new(StringComparer.Ordinal)
    {
        ["PageDown"] = RemoteAction.Next,
        ["PageUp"] = RemoteAction.Back,
        ["Home"] = RemoteAction.Start,
        ["."] = RemoteAction.Play,
        ["Space"] = RemoteAction.Play,
        ["b"] = RemoteAction.Black,
    };

    private readonly BrowserObject _keys = new("./js/lab/keys.mjs");

    /// <summary>The actions that the page has. The keys of the others keep their usual meaning.</summary>
    [Parameter]
    public IReadOnlyCollection<RemoteAction> Actions { get; set; } = Enum.GetValues<RemoteAction>();

    /// <summary>Raised when a key of the remote is pressed.</summary>
    [Parameter]
    public EventCallback<RemoteAction> Pressed { get; set; }

    /// <summary>Raised when the browser has started to listen for keys.</summary>
    [Parameter]
    public EventCallback Ready { get; set; }

    /// <summary>Handles a key pressed in the browser.</summary>
    [JSInvokable]
    public async Task KeyPressed(string chord, int? node)
    {
        if (Acts.TryGetValue(chord, out var act))
        {
            await Pressed.InvokeAsync(act);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _keys.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var chords = Acts.Where(key => Actions.Contains(key.Value)).Select(key => key.Key);
        if (firstRender && await _keys.CreateAsync(js, "create", chords, _keys.ReferenceTo(this)))
        {
            await Ready.InvokeAsync();
        }
    }
}
