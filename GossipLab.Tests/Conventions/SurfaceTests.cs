using GossipLab.Benchmarks.Visitors;
using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Conventions;

/// <summary>The benchmark "visitors" knows every route on which a visitor can start work.</summary>
[RealTime]
public sealed class SurfaceTests
{
    // Routes that run no simulation, script or parser on a visitor's input.
    private static readonly string[] WithoutWork =
    [
        // Fixed texts and files.
        "/about/protocol", "/diagnose/messages", "/error", "/glossary", "/healthz", "/not-found",
        "/learn/{slug}/file", "/bundles/{name}", "/join/{code?}", "/join/bundles/{name}", "/join/bundles/inter.woff2",
        "/{**path:file}",

        // Its runs are the same for all visitors, and are measured once.
        "/about/model",

        // Only teachers can start anything here, and an address has ten attempts per minute to become one.
        "/real", "/sign-in",
    ];

    [Fact]
    public async Task Every_route_of_the_dashboard_belongs_to_a_surface_or_does_no_work_on_input()
    {
        await using var server = new LabServer();
        var routes = server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null)
            .Select(endpoint => $"/{endpoint.RoutePattern.RawText?.TrimStart('/')}").Where(IsOwn).ToList();
        string[] listed = [.. Surface.CreateAll().SelectMany(surface => surface.Routes), .. WithoutWork];

        Faults.AssertNone(
        [
            .. routes.Except(listed).Select(route => $"{route}: add it to a Surface, or to {nameof(WithoutWork)}"),
            .. listed.Except(routes).Select(route => $"{route} is listed, but the dashboard has no such route"),
        ]);
    }

    // Blazor's routes carry the pages, and SignalR adds one to each hub.
    private static bool IsOwn(string route) => !route.StartsWith("/_", StringComparison.Ordinal)
        && !route.EndsWith("/negotiate", StringComparison.Ordinal);
}
