using GossipLab.Core.Hosting;
using GossipLab.Labs.Visitors;
using GossipLab.Web.Server;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;

namespace GossipLab.Web.Shell;

/// <summary>The navigation menu for screens too narrow for the app bar. It closes after a selection.</summary>
public sealed partial class MenuDrawer(
    ServerOptions options, Visitor visitor, NavigationManager navigation) : IDisposable
{
    [Parameter]
    public bool Open { get; set; }

    [Parameter]
    public EventCallback<bool> OpenChanged { get; set; }

    public void Dispose() => navigation.LocationChanged -= Close;

    protected override void OnInitialized() => navigation.LocationChanged += Close;

    private void Close(object? sender, LocationChangedEventArgs location) =>
        InvokeAsync(() => OpenChanged.InvokeAsync(arg: false)).Observe();
}
