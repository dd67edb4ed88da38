using System.Reflection;
using GossipLab.Views.Links;
using GossipLab.Web.Shell;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Tests.TestKit;

/// <summary>The pages of the dashboard, as the router finds them. A new page is on this list at once.</summary>
internal static class DashboardPages
{
    public static IReadOnlyList<DashboardPage> All { get; } =
    [
        .. from type in typeof(App).Assembly.GetTypes()
           let routes = type.GetCustomAttributes<RouteAttribute>().Select(route => route.Template).Order().ToList()
           where routes.Count > 0
           orderby routes[0]
           select new DashboardPage(routes),
    ];
}

/// <summary>A page with the templates of its routes, such as "/watch/{Id}".</summary>
internal sealed record DashboardPage(IReadOnlyList<string> Routes)
{
    /// <summary>An address for each route. A new route with a parameter needs a line here.</summary>
    public IEnumerable<string> Examples => Routes.Select(route => route switch
    {
        "/build/{Name}" => "/build/echo",
        "/learn/{Slug}" => "/learn/two-truths",
        "/learn/{Slug}/{Step:int}" => "/learn/two-truths/2",
        "/learn/{Slug}/sheet" => "/learn/two-truths/sheet",
        "/story/{Slug}" => "/story/one-value",
        "/story/{Slug}/{Step:int}" => "/story/one-value/5",
        PageRoutes.WatchedLab => "/watch/closed",
        PageRoutes.Embed or PageRoutes.Present => $"{route}?lesson=two-truths&step=1",
        _ when route.Contains('{') => throw new NotSupportedException($"{route} has no example"),
        _ => route,
    });
}
