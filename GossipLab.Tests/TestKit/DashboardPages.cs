using System.Reflection;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Tests.TestKit;

/// <summary>The pages of the dashboard, as the router finds them. A new page is on this list at once.</summary>
internal static class DashboardPages
{
    public static IReadOnlyList<DashboardPage> All { get; } =
    [
        .. from type in typeof(PageRoutes).Assembly.GetTypes()
           let routes = type.GetCustomAttributes<RouteAttribute>().Select(route => route.Template).Order().ToList()
           where routes.Count > 0
           orderby routes[0]
           select new DashboardPage(routes),
    ];
}

/// <summary>A page with the templates of its routes, such as "/watch/{Id}".</summary>
internal sealed record DashboardPage(IReadOnlyList<string> Routes);
