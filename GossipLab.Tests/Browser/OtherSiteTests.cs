using System.Text.Json;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Browser;

/// <summary>
/// Pages of other sites, opened in a browser on the machine that runs the dashboard, cannot read, write or start
/// anything there, whatever host name they use for it.
/// </summary>
[RealTime]
public sealed class OtherSiteTests(BrowserFixture browser, DashboardFixture shared) : IClassFixture<DashboardFixture>
{
    // Tries to read, to write, and to open the sockets that control everything.
    private const string Attempts = """
        async server => {
          const read = async (path, options) => {
            try {
              const answer = await fetch(server + path, options);
              return answer.type === 'opaque' ? 'opaque' : answer.status + ' ' + (await answer.text()).slice(0, 60);
            } catch { return 'refused'; }
          };
          const open = path => new Promise(done => {
            const socket = new WebSocket(server.replace('http', 'ws') + path);
            socket.onopen = () => done('open');
            socket.onerror = () => done('refused');
          });
          return {
            page: await read('/real'),
            hub: await read('/hub/stage/negotiate?negotiateVersion=1', { method: 'POST' }),
            form: await read('/sign-in', { method: 'POST', mode: 'no-cors', body: 'a=1' }),
            circuit: await open('/_blazor'),
            stage: await open('/hub/stage'),
          };
        }
        """;

    [Fact]
    public async Task A_page_of_another_site_reaches_no_endpoint()
    {
        var dashboard = await shared.Process;
        await using var site = await OtherSite.StartAsync();

        var found = await TryAsync(
            $"http://other.example:{site.Port}/", dashboard.Address.GetLeftPart(UriPartial.Authority));

        Assert.All(["page", "hub", "circuit", "stage"], what => Assert.Equal("refused", found[what]));
        Assert.Equal("opaque", found["form"]); // The request was sent and answered with 403; see RequestGuardTests.
        Assert.Empty(dashboard.Children());
    }

    [Fact]
    public async Task A_foreign_host_name_that_resolves_to_this_machine_reaches_no_endpoint()
    {
        var dashboard = await shared.Process;
        var rebound = $"http://rebound.example:{dashboard.Address.Port}";

        var found = await TryAsync(rebound + "/real", rebound);

        Assert.All(["page", "hub", "form"], what => Assert.StartsWith(
            "400 This server does not know the host name", found[what], StringComparison.Ordinal));
        Assert.All(["circuit", "stage"], what => Assert.Equal("refused", found[what]));
        Assert.Empty(dashboard.Children());
    }

    [Theory]
    [InlineData("localhost")]
    [InlineData("127.0.0.1")]
    public async Task The_page_of_the_dashboard_reaches_all_endpoints(string host)
    {
        var dashboard = await shared.Process;
        var own = $"http://{host}:{dashboard.Address.Port}";

        var found = await TryAsync(own + "/healthz", own);

        Assert.StartsWith("200", found["page"], StringComparison.Ordinal);
        Assert.All(["circuit", "stage"], what => Assert.Equal("open", found[what]));
    }

    private async Task<Dictionary<string, string>> TryAsync(string page, string server)
    {
        await using var visit = await browser.VisitAsync(new Uri(page));
        await visit.Page.GotoAsync(page);
        var found = await visit.Page.EvaluateAsync<JsonElement>(Attempts, server);
        return found.EnumerateObject().ToDictionary(one => one.Name, one => one.Value.GetString()!); // All are strings.
    }
}
