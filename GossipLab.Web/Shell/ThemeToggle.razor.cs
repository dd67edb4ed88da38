using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Shell;

/// <summary>
/// Switches between the light and the dark theme. The browser applies and stores the theme, and style sheets select the
/// icon, so the server does not need to know the system's preference.
/// </summary>
public sealed partial class ThemeToggle(IJSRuntime js)
{
    private async Task ToggleAsync()
    {
        await using var module = await js.InvokeAsync<IJSObjectReference>("import", "./js/shell/theme.mjs");
        await module.InvokeVoidAsync("toggle", BrowserKeys.Theme);
    }
}
