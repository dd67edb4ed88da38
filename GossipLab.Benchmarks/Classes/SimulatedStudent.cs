using System.Diagnostics;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using GossipLab.Core.Hosting;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Benchmarks.Classes;

/// <summary>
/// A phone without a screen: it joins a class over connections of its own, and reads its whole stream.
/// </summary>
internal sealed class SimulatedStudent : IAsyncDisposable
{
    private const byte PageKind = 3;

    private readonly string _token = RandomNumberGenerator.GetHexString(32);
    private readonly string _code;
    private readonly HttpClient _client;
    private readonly HubConnection _hub;
    private readonly Lock _lock = new();
    private (byte[] Text, TaskCompletionSource<long> Seen)? _wanted;
    private byte[] _page = [];
    private long _frames;

    public SimulatedStudent(Uri server, string code)
    {
        _code = code;
#pragma warning disable CA2000 // The client disposes of its handler.
        _client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = server };
#pragma warning restore CA2000
        _hub = new HubConnectionBuilder().WithUrl(new Uri(server, "/join/api/hub"), options =>
        {
            options.SkipNegotiation = true;
            options.Transports = HttpTransportType.WebSockets;
            options.Proxy = null;
        }).AddMessagePackProtocol().Build();
    }

    /// <summary>Number of frames of the stage so far.</summary>
    public long Frames => Interlocked.Read(ref _frames);

    /// <summary>Joins, and waits for the first page.</summary>
    public async Task JoinAsync(string nickname)
    {
        await PostAsync("join", new { code = _code, token = _token, nickname });
        await _hub.StartAsync();
        ReadAsync().Observe(_ => { }); // Ends with the connection.
        await SeeAsync("\"title\"");
    }

    /// <summary>Answers a question, and waits for the confirmation.</summary>
    public Task AnswerAsync(string question, params double[] values) =>
        PostAsync("act", new { code = _code, token = _token, request = new { action = "answer", question, values } });

    /// <summary>Sends an action, such as "branch" or "set", and waits for the confirmation.</summary>
    public Task ActAsync(string action, int node = 0, long number = 0) =>
        PostAsync("act", new { code = _code, token = _token, request = new { action, node, number } });

    /// <summary>Returns the timestamp at which a page with a text arrives; the present one if it is there.</summary>
    public Task<long> SeeAsync(string text)
    {
        var seen = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _wanted = (Encoding.UTF8.GetBytes(text), seen);
            Check();
        }

        return seen.Task.WaitAsync(TimeSpan.FromMilliseconds(Classroom.PatienceMs));
    }

    public async ValueTask DisposeAsync()
    {
        await _hub.DisposeAsync();
        _client.Dispose();
    }

    private void Check()
    {
        if (_wanted is var (text, seen) && _page.AsSpan().IndexOf(text) >= 0)
        {
            seen.TrySetResult(Stopwatch.GetTimestamp());
        }
    }

    private async Task ReadAsync()
    {
        await foreach (var message in _hub.StreamAsync<byte[]>("Frames", $"{_code}.{_token}"))
        {
            if (message[0] != PageKind)
            {
                Interlocked.Increment(ref _frames);
                continue;
            }

            lock (_lock)
            {
                _page = message;
                Check();
            }
        }
    }

    private async Task PostAsync(string path, object body)
    {
        using var content = JsonContent.Create(body);
        await content.LoadIntoBufferAsync(); // A browser states the length, and the server demands it.
        using var reply = await _client.PostAsync(new Uri($"/join/api/{path}", UriKind.Relative), content);
        reply.EnsureSuccessStatusCode();
    }
}
