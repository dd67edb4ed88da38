using System.Globalization;
using GossipLab.Node.Settings;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>
/// A page of another site tries to read and set the value of a node on the visitor's machine. The host names of the
/// sites resolve to this machine, as those of an attacker can.
/// </summary>
[RealTime]
public sealed class CrossSiteJourneys(BrowserFixture browser) : IAsyncLifetime
{
    // The image request was answered with text, which the browser withholds from the page.
    private const string Refused = "net::ERR_BLOCKED_BY_ORB";

    private const string Read = """
        async ([url, method]) => {
            try {
                const answer = await fetch(url, { method, mode: url.startsWith("/") ? "cors" : "no-cors" });
                return `${answer.status} ${await answer.text()}`;
            } catch (error) {
                return "failed";
            }
        }
        """;

    private readonly NodeServers _servers = new();
    private readonly List<string> _outcomes = [];
    private IBrowser? _browser;

    public async ValueTask InitializeAsync()
    {
        // Without the browser's own protection of local addresses, which not every browser has.
        _browser = await browser.LaunchOtherAsync("--host-resolver-rules=MAP *.test 127.0.0.1",
            "--disable-features=LocalNetworkAccessChecks,BlockInsecurePrivateNetworkRequests");
    }

    public async ValueTask DisposeAsync()
    {
        await (_browser?.DisposeAsync() ?? default);
        await _servers.DisposeAsync();
    }

    [Theory]
    [InlineData("127.0.0.1")] // The browser sends the origin.
    [InlineData("node.test")] // It does not: over HTTP only for loopback addresses.
    public async Task A_page_of_another_site_neither_reads_nor_sets_the_value(string host)
    {
        var node = await _servers.StartAsync(NodeServers.Quick() with { AllowedHosts = ["node.test"] });
        var target = FormattableString.Invariant($"http://{host}:{NodeServers.AddressOf(node, "/").Port}");
        var page = await OpenAsync("http://site.test/", $"""
            <img src="{target}/set/7"><img src="{target}/notify/8/9?notifier=x">
            <form method="post" action="{target}/set/9" target="frame"><button>Send</button></form>
            <iframe name="frame"></iframe>
            """);

        await page.RunAndWaitForResponseAsync(() => page.ClickAsync("button"), $"{target}/set/9");
        Assert.Equal(["403", Refused, Refused], _outcomes.Order());
        Assert.Equal("0 ", await page.EvaluateAsync<string>(Read, new[] { $"{target}/get", "GET" }));
        Assert.Equal("0 ", await page.EvaluateAsync<string>(Read, new[] { $"{target}/v1/message", "POST" }));
        Assert.Equal("failed", await page.EvaluateAsync<string>(Read, new[] { $"{target}/v1/value", "PUT" }));
        await page.GotoAsync($"{target}/set/7");

        Assert.Equal(0, node.Host.Value?.Generation);
    }

    [Fact]
    public async Task The_node_refuses_a_site_that_uses_DNS_rebinding()
    {
        var node = await _servers.StartAsync(NodeServers.Quick() with { Api = ApiKind.Both });
        var site = FormattableString.Invariant($"http://rebound.test:{NodeServers.AddressOf(node, "/").Port}/");
        var page = await OpenAsync(site, "A page that came from elsewhere before the name was changed");

        foreach (var (path, method) in new[]
        {
            ("/get", "GET"), ("/set/7", "GET"), ("/set/7", "POST"), ("/v1/value", "GET"), ("/v1/value", "PUT"),
            ("/v1/message", "POST"),
        })
        {
            var answer = await page.EvaluateAsync<string>(Read, new[] { path, method });
            Assert.StartsWith("421 ", answer);
            Assert.DoesNotContain("42\"", answer[3..]);
        }

        Assert.Equal(0, node.Host.Value?.Generation);
    }

    private async Task<IPage> OpenAsync(string site, string body)
    {
        var page = await _browser!.NewPageAsync(); // Started before the first test runs.
        await page.RouteAsync(site, route => route.FulfillAsync(new() { ContentType = "text/html", Body = body }));
        page.Response += (_, answer) =>
        {
            if (answer.Url != site)
            {
                _outcomes.Add(answer.Status.ToString(CultureInfo.InvariantCulture));
            }
        };
        page.RequestFailed += (_, request) => _outcomes.Add(request.Failure ?? "");
        await page.GotoAsync(site, new() { WaitUntil = WaitUntilState.Load });
        return page;
    }
}
