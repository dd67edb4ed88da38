using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Shell;

/// <summary>
/// Switches between the light and the dark theme. The browser applies and stores the theme, and style sheets select the
/// icon, so the server does not need to know the system's preference.
/// </summary>
public sealed partial class ThemeToggle(IJSRuntime js)
{
    private Task ToggleAsync() =>
        js.CallModuleAsync("./js/shell/theme.mjs", "toggle", BrowserKeys.Theme);
}
