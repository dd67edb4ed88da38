using System.Net;
using AngleSharp.Html.Parser;
using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GossipLab.Tests.Web;

/// <summary>Responses of the server, tested without a browser.</summary>
[Collection(ServerCollection.Name)]
[RealTime]
public sealed class EndpointTests(LabServer server)
{
    private readonly HttpClient _client = server.CreateClient();
    private readonly CancellationToken _cancel = TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_health_route_answers_with_one_word() =>
        Assert.Equal("ok", await _client.GetStringAsync("/healthz", _cancel));

    [Theory]
    [InlineData("/css/tokens.css", "text/css")]
    [InlineData("/js/shell/theme.mjs", "text/javascript")]
    [InlineData("/bundles/site.css", "text/css")]
    [InlineData("/bundles/shell.mjs", "text/javascript")]
    [InlineData("/bundles/stage.mjs", "text/javascript")]
    [InlineData("/fonts/inter.woff2", "font/woff2")]
    [InlineData("/img/logo.svg", "image/svg+xml")]
    [InlineData("/_content/MudBlazor/MudBlazor.min.css", "text/css")]
    public async Task A_file_is_served_with_its_type(string path, string type)
    {
        using var answer = await _client.GetAsync(path, _cancel);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal(type, answer.Content.Headers.ContentType?.MediaType);
        Assert.NotEmpty(await answer.Content.ReadAsByteArrayAsync(_cancel));
    }

    /// <summary>Messengers read the Open Graph protocol (https://ogp.me) and run no scripts.</summary>
    [Theory]
    [InlineData("/", "GossipLab", "Watch a cluster spread a value")]
    [InlineData("/lab?s=crash-detection&t=14000", "Lab", "n3 crashes, and the other 31 nodes find out")]
    [InlineData("/lab?s=crash-detection&n=8", "Lab", "A simulated cluster of 8 nodes")]
    [InlineData("/compare?pair=who-notices", "A node dies. Who calls it dead first?",
        "Simulated clusters of six nodes")]
    public async Task A_shared_link_has_a_title_a_description_and_a_picture(string path, string title, string words)
    {
        var page = await new HtmlParser().ParseDocumentAsync(await _client.GetStringAsync(path, _cancel), _cancel);
        string? Read(string property) => page.QuerySelector($"meta[property='og:{property}']")?.GetAttribute("content");

        Assert.Equal(title, Read("title"));
        Assert.StartsWith(words, Read("description"));
        using var picture = await _client.GetAsync(new Uri(Read("image") ?? "", UriKind.Absolute), _cancel);
        Assert.Equal("image/png", picture.Content.Headers.ContentType?.MediaType);
    }

    [Fact]
    public async Task The_styles_of_MudBlazor_are_compressed()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/_content/MudBlazor/MudBlazor.min.css");
        request.Headers.AcceptEncoding.ParseAdd("br");

        using var answer = await _client.SendAsync(request, _cancel);

        Assert.Equal("br", Assert.Single(answer.Content.Headers.ContentEncoding));
    }

    [Fact]
    public void A_call_that_a_disconnected_browser_does_not_answer_leaves_its_circuit_alone()
    {
        var circuits = server.Services.GetRequiredService<IOptions<CircuitOptions>>().Value;

        Assert.True(circuits.JSInteropDefaultCallTimeout > circuits.DisconnectedCircuitRetentionPeriod);
    }

    [Fact]
    public async Task An_unknown_page_has_status_404_and_a_message()
    {
        using var answer = await _client.GetAsync("/nowhere", _cancel);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Contains("Page not found", await answer.Content.ReadAsStringAsync(_cancel));
    }

    [Fact]
    public async Task A_page_allows_its_import_map_and_nothing_foreign()
    {
        using var answer = await _client.GetAsync("/lab", _cancel);

        var policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        var nonce = policy.Split("'nonce-")[1].Split('\'')[0];
        var page = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync(_cancel));
        Assert.Contains($"nonce=\"{nonce}\"", page);
        Assert.Contains("default-src 'self'", policy);
        Assert.Contains("frame-ancestors 'none'", policy);
        Assert.DoesNotContain("unsafe-eval", policy);
    }

    [Theory]
    [InlineData("/embed?s=hello", true)]
    [InlineData("/embed/else", false)]
    [InlineData("/present", false)]
    [InlineData("/", false)]
    public async Task Other_sites_may_embed_only_the_embed_page(string path, bool mayEmbed)
    {
        using var answer = await _client.GetAsync(path, _cancel);

        var rules = Assert.Single(answer.Headers.GetValues("Content-Security-Policy")).Split("; ");
        Assert.Equal(mayEmbed ? [] : ["frame-ancestors 'none'"], rules.Where(rule => rule.StartsWith("frame-anc")));
        Assert.False(mayEmbed && answer.Headers.Contains("X-Frame-Options"));
    }

    [Theory]
    [InlineData(null, "(prefers-color-scheme: dark)")]
    [InlineData("dark", "all")]
    [InlineData("light", "not all")]
    [InlineData("mauve", "(prefers-color-scheme: dark)")]
    public async Task The_response_contains_the_theme(string? cookie, string media)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/lab");
        request.Headers.Add("Cookie", $"gossiplab-theme={cookie}");

        using var answer = await _client.SendAsync(request, _cancel);

        Assert.Contains($"media=\"{media}\"", await answer.Content.ReadAsStringAsync(_cancel));
    }
}
