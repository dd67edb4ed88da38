using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Parts;

/// <summary>Moves the keyboard focus in the visitor's browser.</summary>
internal static class BrowserFocus
{
    private const string Module = "./js/lab/focus.mjs";

    /// <summary>
    /// Moves the focus to the next part of an article and scrolls it into view, unless the focus is elsewhere on the
    /// page.
    /// </summary>
    /// <param name="js">The browser.</param>
    /// <param name="id">The id of the part.</param>
    /// <param name="isFirstRender">Whether the article has just appeared. A focus within it then stays too.</param>
    public static Task MoveFocusAsync(this IJSRuntime js, string id, bool isFirstRender) =>
        js.CallModuleAsync(Module, "follow", $"#{id}", isFirstRender);

    /// <summary>Scrolls the stage of the lab into view.</summary>
    public static Task ShowStageAsync(this IJSRuntime js) => js.CallModuleAsync(Module, "showStage");

    /// <summary>Scrolls a setting out from under the bar with "Apply", if that covers it.</summary>
    /// <param name="js">The browser.</param>
    /// <param name="testId">The test id of its field.</param>
    public static Task UncoverSettingAsync(this IJSRuntime js, string testId) =>
        js.CallModuleAsync(Module, "uncoverSetting", testId);
}
