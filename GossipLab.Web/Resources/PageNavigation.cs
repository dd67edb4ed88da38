using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Resources;

/// <summary>Changes of the address after an action that takes a while.</summary>
public static class PageNavigation
{
    private const string Module = "./js/lab/navigation.mjs";

    /// <summary>Returns the path of the page that the visitor sees.</summary>
    public static string CurrentPath(this NavigationManager navigation)
    {
        ArgumentNullException.ThrowIfNull(navigation);
        return new Uri(navigation.Uri).AbsolutePath;
    }

    /// <summary>Navigates, unless the visitor has gone to another page since the action began.</summary>
    /// <param name="navigation">The navigation of the visitor.</param>
    /// <param name="js">The browser. It decides, because the server learns of a click on a link only later.</param>
    /// <param name="path">The <see cref="CurrentPath"/> when the action began.</param>
    /// <param name="address">The new address.</param>
    /// <param name="replace">Whether the new address replaces the current one in the history of the browser.</param>
    public static async Task NavigateFromAsync(
        this NavigationManager navigation, IJSRuntime js, string path, string address, bool replace = false)
    {
        if (navigation.CurrentPath() != path)
        {
            return;
        }

        try
        {
            await using var module = await js.InvokeAsync<IJSObjectReference>("import", Module);
            if (await module.InvokeAsync<bool?>("navigateFrom", path, address, replace) is not true)
            {
                navigation.NavigateTo(address, replace: replace);
            }
        }
        catch (Exception error) when (BrowserObjects.IsPageClosed(error))
        {
            // A closed page has no address to change.
        }
    }
}
