using GossipLab.Labs.Visitors;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Shell;

/// <summary>Reports to the <see cref="Visitor"/> of a circuit whether its page is hidden.</summary>
public sealed class VisibilityWatch(IJSRuntime js, Visitor visitor) : ComponentBase, IAsyncDisposable
{
    private readonly BrowserObject _watch = new("./js/shell/visibility.mjs");

    /// <summary>Called by the browser when the page is hidden or shown again.</summary>
    [JSInvokable]
    public void SetHidden(bool isHidden) => visitor.IsHidden = isHidden;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _watch.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _watch.CreateAsync(js, "follow", _watch.ReferenceTo(this));
        }
    }
}
