using System.Text.RegularExpressions;
using GossipLab.Benchmarks.Trust;
using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Browser;

/// <summary>
/// On a public server no visitor can make the server connect to an address or start a process. Every route is requested
/// with an address in every possible place; new routes are included automatically. Scripts are turned off, because the
/// processes of their sandbox are allowed (docs/guide/SERVER.md).
/// </summary>
[RealTime]
public sealed partial class PublicServerTests(BrowserFixture browser)
{
    // Enters the address into every field, submits every form and clicks every button.
    private const string TryAll = """
        address => {
          for (const field of document.querySelectorAll('input:not([type=file]), textarea')) {
            if (!['checkbox', 'radio', 'range'].includes(field.type)) field.value = address;
            for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, { bubbles: true }));
          }
          for (const button of document.querySelectorAll('main button:not([disabled])')) button.click();
        }
        """;

    private readonly CancellationToken _cancel = TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_route_connects_to_an_address_or_starts_a_process()
    {
        using var named = new Listener();
        using var dashboard = await DashboardProcess.StartAsync("--public=true", "--scripts-max-processes=0");
        await using var twin = new LabServer(builder => builder.UseSetting("public", "true"));
        var endpoints = RoutesOf(twin);

        await AskAllAsync(dashboard, endpoints, named.Address);
        await UsePagesAsync(dashboard, endpoints, named.Address);

        Assert.Contains(endpoints, endpoint => endpoint.RoutePattern.RawText == "/real");
        Assert.Equal(0, named.Connections);
        Assert.Empty(dashboard.Children());
    }

    [Fact]
    public async Task The_same_attempts_succeed_where_real_nodes_are_allowed()
    {
        using var named = new Listener();
        using var dashboard = await DashboardProcess.StartAsync();
        await using var visit = await browser.VisitAsync(dashboard.Address);
        await visit.GoAsync("/real");

        await visit.Page.EvaluateAsync(TryAll, named.Address);

        await visit.Find("attach-fault").WaitForAsync();
        Assert.NotEqual(0, named.Connections);
    }

    private static RouteEndpoint[] RoutesOf(LabServer server) =>
    [
        .. server.Services.GetServices<EndpointDataSource>().SelectMany(source => source.Endpoints)
            .OfType<RouteEndpoint>().Where(endpoint => !IsFile(endpoint)),
    ];

    private static bool IsFile(RouteEndpoint endpoint) =>
        endpoint.Metadata.Any(part => part.GetType().Name.StartsWith("StaticAsset", StringComparison.Ordinal));

    private static string PathOf(RouteEndpoint endpoint, string address) => "/" + Parameter().Replace(
        endpoint.RoutePattern.RawText!.TrimStart('/'), // All routes of this server are defined by text.
        part => part.Value.Contains(":int", StringComparison.Ordinal) ? "0" : Uri.EscapeDataString(address));

    private async Task AskAllAsync(DashboardProcess dashboard, RouteEndpoint[] endpoints, string address)
    {
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        using var client = new HttpClient(handler) { Timeout = Patience.Max };
        var query = string.Join('&', ((string[])["c", "address", "contact", "host", "url", "lab", "secret", "return"])
            .Select(name => $"{name}={Uri.EscapeDataString(address)}"));
        foreach (var endpoint in endpoints)
        {
            var target = new Uri(dashboard.Address, $"{PathOf(endpoint, address)}?{query}");
            foreach (var method in (HttpMethod[])[HttpMethod.Get, HttpMethod.Post, HttpMethod.Put, HttpMethod.Delete])
            {
                using var request = new HttpRequestMessage(method, target) { Content = new StringContent(address) };
                using var answer = await client.SendAsync(
                    request, HttpCompletionOption.ResponseHeadersRead, _cancel);
                Assert.InRange((int)answer.StatusCode, 200, 499);
            }
        }
    }

    private async Task UsePagesAsync(DashboardProcess dashboard, RouteEndpoint[] endpoints, string address)
    {
        await using var visit = await browser.VisitAsync(dashboard.Address);
        foreach (var page in endpoints.Where(one => one.Metadata.GetMetadata<ComponentTypeMetadata>() is not null
            && one.Metadata.GetMetadata<ExcludeFromInteractiveRoutingAttribute>() is null))
        {
            await visit.GoAsync(PathOf(page, address));
            await visit.Page.EvaluateAsync(TryAll, address);
        }
    }

    [GeneratedRegex(@"\{[^}]+\}")]
    private static partial Regex Parameter();
}
