using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Shell;

/// <summary>
/// Switches between the light and the dark theme. The browser applies and stores the theme, and style sheets select the
/// icon, so the server does not need to know the system's preference.
/// </summary>
public sealed partial class ThemeToggle(IJSRuntime js) : IAsyncDisposable
{
    private IJSObjectReference? _module;

    public async ValueTask DisposeAsync()
    {
        await BrowserObjects.ReleaseAsync(_module);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            _module = await js.InvokeAsync<IJSObjectReference>("import", "./js/shell/theme.mjs");
        }
    }

    private async Task ToggleAsync()
    {
        if (_module is not null)
        {
            await _module.InvokeVoidAsync("toggle", BrowserKeys.Theme);
        }
    }
}
