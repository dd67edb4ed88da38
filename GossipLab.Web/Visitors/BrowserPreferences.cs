using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Visitors;

/// <summary>
/// Preferences that a page needs for its first render. The browser sends them as cookies with the page's request and
/// with the circuit's, which saves the round trips of a question.
/// </summary>
public sealed class BrowserPreferences(IHttpContextAccessor http, IJSRuntime js)
{
    /// <summary>Whether the visitor's system asks for reduced motion. Default false.</summary>
    public bool IsMotionReduced { get; } = http.HttpContext?.Request.Cookies[BrowserKeys.Motion] == "reduced";

    /// <summary>The panels that the visitor left open in a lab, as in a link; null if there are none.</summary>
    public string? Panels { get; private set; } = http.HttpContext?.Request.Cookies[BrowserKeys.Panels];

    /// <summary>Stores the open panels for the next lab.</summary>
    public Task KeepPanelsAsync(string panels)
    {
        Panels = panels;
        return js.CallModuleAsync("./js/shell/cookies.mjs", "keep", BrowserKeys.Panels, panels);
    }
}
