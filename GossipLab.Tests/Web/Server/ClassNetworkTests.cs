using System.Net;
using System.Text;
using GossipLab.Teaching.Classes;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Standalone;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Server;

/// <summary>The port for the local network offers the class, and nothing else.</summary>
[RealTime]
public sealed class ClassNetworkTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_server_of_a_test_does_not_find_the_class_of_an_earlier_one()
    {
        string code;
        await using (var earlier = new LabServer())
        {
            code = (await StartAsync(earlier.Services.GetRequiredService<ClassDirectory>(), "one")).Code;
        }

        await using var later = new LabServer();

        Assert.Null(later.Services.GetRequiredService<ClassDirectory>().Find(code, isFromNetwork: false));
    }

    [Fact]
    public async Task The_local_network_reaches_only_the_classes_that_were_opened_to_it_and_only_while_they_last()
    {
        await using var server = new LabServer(host => host.UseSetting("classes-port", "0"));
        var classes = server.Services.GetRequiredService<ClassDirectory>();
        var network = server.Services.GetRequiredService<ClassNetwork>();
        var (open, other) = (await StartAsync(classes, "one"), await StartAsync(classes, "other"));
        await network.UpdateAsync();
        Assert.Null(network.Port);

        await open.ChangeAsync(settings => settings with { IsOnNetwork = true });
        await network.UpdateAsync();
        using var phone = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{network.Port}") };
        var routes = server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Select(endpoint => $"/{endpoint.RoutePattern.RawText?.TrimStart('/')}").Distinct()
            .Where(route => route != "/" && !route.StartsWith("/join/")).ToList();
        foreach (var route in routes)
        {
            using var reply = await phone.GetAsync(new Uri(route, UriKind.Relative), Cancel);
            Assert.Equal((route, HttpStatusCode.NotFound), (route, reply.StatusCode));
        }

        Assert.Superset(new HashSet<string> { "/real", "/lab", "/class", "/hub/stage", "/_blazor" },
            routes.ToHashSet());
        Assert.Contains("student.mjs", await phone.GetStringAsync(new Uri("/", UriKind.Relative), Cancel));
        Assert.Equal("""{"error":null}""", await JoinAsync(phone, open.Code));
        Assert.Contains("No class has this code", await JoinAsync(phone, other.Code));
        Assert.Contains("at most 4096 bytes", await JoinAsync(phone, new string('A', 5_000)));
        Assert.Contains("must be JSON", await JoinAsync(phone, "\""));

        await classes.CloseAsync(open);
        await classes.CloseAsync(other);
        await network.UpdateAsync();
        Assert.Null(network.Port);
    }

    private static async Task<LiveClass> StartAsync(ClassDirectory classes, string teacher)
    {
        Assert.Null(await classes.StartAsync(TestVisitors.Teacher(teacher), new ClassContent(ActivityKind.Lab)));
        return classes.Find(TestVisitors.Teacher(teacher))!; // It has started.
    }

    private static async Task<string> JoinAsync(HttpClient phone, string code)
    {
        using var body = new StringContent($$"""{"code":"{{code}}","token":"{{1:x32}}"}""", Encoding.UTF8);
        using var reply = await phone.PostAsync(new Uri("/join/api/join", UriKind.Relative), body, Cancel);
        return await reply.Content.ReadAsStringAsync(Cancel);
    }
}
