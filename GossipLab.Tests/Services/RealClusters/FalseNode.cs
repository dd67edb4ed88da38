using System.Collections.Concurrent;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>
/// A loopback server that pretends to be a node and lists many members at its own address. It records the requests.
/// </summary>
internal sealed class FalseNode : IAsyncDisposable
{
    private readonly WebApplication _server;
    private readonly ConcurrentQueue<string> _requests = new();

    private FalseNode(WebApplication server) => _server = server;

    /// <summary>The host and port.</summary>
    public string Address => new Uri(_server.Urls.Single()).Authority;

    /// <summary>The paths of the requests.</summary>
    public IReadOnlyCollection<string> Requests => _requests;

    /// <summary>Starts the server.</summary>
    public static async Task<FalseNode> StartAsync(int members, string? redirect = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        var node = new FalseNode(builder.Build());
        node._server.Run(context => node.AnswerAsync(context, members, redirect));
        await node._server.StartAsync();
        return node;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private async Task AnswerAsync(HttpContext context, int members, string? redirect)
    {
        _requests.Enqueue(context.Request.Path);
        if (redirect is not null)
        {
            context.Response.Redirect(redirect);
            return;
        }

        switch (context.Request.Path.Value)
        {
            case "/v1/members":
                await context.Response.WriteAsJsonAsync(Enumerable.Range(0, members).Select(index =>
                    new { Name = $"n{index}", Address, State = "alive", Incarnation = 0 }));
                break;
            case "/v1/config":
                await context.Response.WriteAsJsonAsync(new
                {
                    Name = "n0", Interval = "00:00:01", FanOut = 2, TieBreak = "HighestWriter", Membership = "Lan",
                });
                break;
            default:
                await context.Response.WriteAsync(": nothing happens\n\n");
                var ended = new TaskCompletionSource();
                await using (context.RequestAborted.Register(ended.SetResult))
                {
                    await ended.Task;
                }

                break;
        }
    }
}
