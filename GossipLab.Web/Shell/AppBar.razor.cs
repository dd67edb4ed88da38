using GossipLab.Core.Hosting;
using GossipLab.Labs.Visitors;
using GossipLab.Web.Server;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;

namespace GossipLab.Web.Shell;

/// <summary>The app bar: product name, navigation, content of the current page, and theme switch.</summary>
public sealed partial class AppBar(ServerOptions options, Visitor visitor, NavigationManager navigation) : IDisposable
{
    /// <summary>Raised when the visitor opens the menu on a phone.</summary>
    [Parameter, EditorRequired]
    public EventCallback MenuOpened { get; set; }

    /// <summary>Raised when the visitor skips to the content of the page.</summary>
    [Parameter, EditorRequired]
    public EventCallback ContentWanted { get; set; }

    /// <summary>
    /// The link to the content. It includes the current address, because a fragment alone is resolved against the base
    /// address.
    /// </summary>
    private string SkipTarget => $"{navigation.Uri.Split('#')[0]}#{MainLayout.ContentId}";

    private IEnumerable<NavigationGroup> Groups => NavigationGroup.For(visitor, options);

    public void Dispose() => navigation.LocationChanged -= Refresh;

    protected override void OnInitialized() => navigation.LocationChanged += Refresh;

    private void Refresh(object? sender, LocationChangedEventArgs location) => InvokeAsync(StateHasChanged).Observe();
}
