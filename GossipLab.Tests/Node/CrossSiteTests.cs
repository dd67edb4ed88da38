using System.Net;
using System.Text;
using GossipLab.Node.Running;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>
/// Requests that a page of another site can trigger in a browser are rejected.
/// GossipLab.Tests/Browser/CrossSiteJourneys checks the same with a browser.
/// </summary>
[RealTime]
public sealed class CrossSiteTests : IAsyncDisposable
{
    private readonly NodeServers _servers = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _servers.DisposeAsync();

    [Theory]
    [InlineData("GET", "/get")]
    [InlineData("GET", "/set/7")]
    [InlineData("GET", "/v1/value")]
    [InlineData("PUT", "/v1/value")]
    [InlineData("POST", "/v1/message")]
    [InlineData("GET", "/healthz")]
    [InlineData("GET", "/nothing")]
    public async Task A_host_name_that_is_not_the_node_s_is_refused_everywhere(string verb, string path)
    {
        var node = await _servers.StartAsync(NodeServers.Quick());

        Assert.Equal(HttpStatusCode.MisdirectedRequest, await SendAsync(node, verb, path, ("Host", "rebound.test")));
        Assert.Equal(0, node.Host.Value?.Generation);
    }

    [Theory]
    [InlineData("localhost")]
    [InlineData("node.localhost:9000")]
    [InlineData("127.0.0.1")]
    [InlineData("[::1]:8080")]
    [InlineData("192.0.2.7")]
    [InlineData("advertised.example")]
    [InlineData("contact.example:8080")]
    [InlineData("value.example")]
    [InlineData("a.b.corp:80")]
    public async Task Own_and_allowed_host_names_are_answered(string host)
    {
        var node = await _servers.StartAsync(NodeServers.Quick() with
        {
            Advertise = "advertised.example",
            Join = ["contact.example:8080"],
            AllowedHosts = ["value.example", "*.corp"],
        });

        using var request = new HttpRequestMessage(HttpMethod.Get, LocalOf(node, "/get")) { Headers = { Host = host } };
        using var answer = await _servers.Client.SendAsync(request, Cancel);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Theory]
    [InlineData("Sec-Fetch-Site", "cross-site", HttpStatusCode.Forbidden)]
    [InlineData("Sec-Fetch-Site", "same-site", HttpStatusCode.Forbidden)]
    [InlineData("Sec-Fetch-Site", "same-origin", HttpStatusCode.OK)]
    [InlineData("Sec-Fetch-Site", "none", HttpStatusCode.OK)]
    [InlineData("Origin", "null", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "http://site.test", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "http://{host}.site.test", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "http://{host}/", HttpStatusCode.Forbidden)]
    [InlineData("Origin", "http://{host}", HttpStatusCode.OK)]
    public async Task Another_site_can_neither_read_nor_write(string header, string value, HttpStatusCode status)
    {
        var node = await _servers.StartAsync(NodeServers.Quick());
        var stated = (header, value.Replace("{host}", node.Host.Options.Address, StringComparison.Ordinal));

        Assert.Equal(status, await SendAsync(node, "GET", "/v1/value", stated));
        Assert.Equal(status, await SendAsync(
            node, "PUT", "/v1/value", stated, ("Origin", $"http://{node.Host.Options.Address}")));
    }

    // Over HTTP, browsers send Sec-Fetch-Site only to the loopback address; elsewhere a request for an image looks like
    // a typed address.
    [Theory]
    [InlineData("/set/7", "Accept-Language", "en")]
    [InlineData("/set/7", "User-Agent", "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko)")]
    [InlineData("/notify/7/5?notifier=n2", "Accept-Language", "en")]
    [InlineData("/set/7", "Sec-Fetch-Site", "none")]
    public async Task A_link_in_a_browser_never_writes(string path, string header, string value)
    {
        var node = await _servers.StartAsync(NodeServers.Quick());

        Assert.Equal(HttpStatusCode.Forbidden, await SendAsync(node, "GET", path, (header, value)));
        Assert.Equal(42, node.Host.Value?.Value);

        Assert.Equal(HttpStatusCode.OK, await SendAsync(node, "GET", path));
        Assert.Equal(7, node.Host.Value?.Value);
    }

    private static Uri LocalOf(NodeServer node, string path) =>
        new UriBuilder(NodeServers.AddressOf(node, path)) { Host = "127.0.0.1" }.Uri;

    private async Task<HttpStatusCode> SendAsync(
        NodeServer node, string verb, string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(verb), LocalOf(node, path));
        if (verb == "PUT")
        {
            request.Content = new StringContent("""{"value": 7}""", Encoding.UTF8, "application/json");
        }

        foreach (var (name, value) in headers.DistinctBy(header => header.Name))
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var answer = await _servers.Client.SendAsync(request, Cancel);
        return answer.StatusCode;
    }
}
