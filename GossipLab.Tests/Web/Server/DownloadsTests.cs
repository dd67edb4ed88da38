using System.Net;
using GossipLab.Web.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Server;

/// <summary>The pace of downloads.</summary>
public sealed class DownloadsTests
{
    [Fact]
    public async Task An_address_that_asks_for_gigabytes_waits_and_is_refused_while_another_gets_its_file_at_once()
    {
        await using var services = new ServiceCollection().AddSingleton<Downloads>().BuildServiceProvider();
        var content = new byte[10_000_000];
        Task<IResult> AskAsync(string address) => Downloads.SendAsync(
            new DefaultHttpContext
            {
                RequestServices = services,
                Connection = { RemoteIpAddress = IPAddress.Parse(address) },
            },
            content, "text/csv", "sweep.csv");

        var flood = Enumerable.Range(0, 1_000).Select(_ => AskAsync("192.0.2.1")).ToList();
        var other = AskAsync("192.0.2.2");

        Assert.True(other.IsCompleted);
        Assert.IsType<FileContentHttpResult>(await other);
        var answers = await Task.WhenAll(flood.Where(one => one.IsCompleted));
        Assert.NotEqual(flood.Count, answers.Length);
        Assert.Contains(answers, one => one is ContentHttpResult { StatusCode: StatusCodes.Status429TooManyRequests });
    }
}
