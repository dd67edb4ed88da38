using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Http.Connections.Client;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Benchmarks.Trust;

/// <summary>
/// A browser without rendering: it opens a page, keeps its circuit open, confirms rendered batches, answers JavaScript
/// calls, and reads the frames of the lab on the page.
/// </summary>
internal sealed partial class LabVisitor : IAsyncDisposable
{
    private readonly HubConnection _circuit;
    private readonly Uri _dashboard;
    private readonly CookieContainer _cookies;
    private readonly TaskCompletionSource<FrameReading> _stage = new();
    private long _scriptObjects;

    private LabVisitor(Uri dashboard, CookieContainer cookies)
    {
        _dashboard = dashboard;
        _cookies = cookies;
        var builder = new HubConnectionBuilder().WithUrl(new Uri(dashboard, "_blazor"), Direct);
        builder.Services.AddSingleton<IHubProtocol>(new BlazorPackProtocol());
        _circuit = builder.Build();
        _circuit.On<int, byte[]>("JS.RenderBatch", (batch, _) => _circuit.SendAsync("OnRenderCompleted", batch, null));
        _circuit.On<string>("JS.Error", Fail);
        _circuit.On<long, string, string, int, long, int>(
            "JS.BeginInvokeJS", (call, function, arguments, resultKind, _, _) =>
                AnswerAsync(call, function, arguments, isObject: resultKind == 1));
        _circuit.Closed += closed =>
        {
            Fail(closed?.Message ?? "the circuit ended");
            return Task.CompletedTask;
        };
    }

    /// <summary>Frames of the lab on the page; null until the page has created its stage.</summary>
    public FrameReading? Frames => _stage.Task.IsCompletedSuccessfully ? _stage.Task.Result : null;

    /// <summary>Reason why the page ended; null while it is open.</summary>
    public string? Error { get; private set; }

    /// <summary>Opens a page.</summary>
    /// <param name="dashboard">The address of the dashboard.</param>
    /// <param name="path">The path and query of the page.</param>
    public static async Task<LabVisitor> OpenAsync(Uri dashboard, string path)
    {
        var cookies = new CookieContainer();
        var address = new Uri(dashboard, path);
        using var handler = new SocketsHttpHandler { UseProxy = false, CookieContainer = cookies };
        using var client = new HttpClient(handler);
        var page = await client.GetStringAsync(address);
#pragma warning disable CA2000 // The caller disposes of the visitor; after a failed start it is disposed below.
        var visitor = new LabVisitor(dashboard, cookies);
#pragma warning restore CA2000
        try
        {
            await visitor.StartAsync(dashboard, address, page);
            return visitor;
        }
        catch
        {
            await visitor.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until the page has created its stage.</summary>
    /// <param name="patience">Maximum waiting time.</param>
    /// <exception cref="TimeoutException">The page has not created its stage in time.</exception>
    public async Task<FrameReading> StageAsync(TimeSpan patience) => await _stage.Task.WaitAsync(patience);

    public async ValueTask DisposeAsync()
    {
        if (Frames is { } frames)
        {
            await frames.DisposeAsync();
        }

        await _circuit.DisposeAsync();
    }

    private async Task StartAsync(Uri dashboard, Uri address, string page)
    {
        await _circuit.StartAsync();
        var circuit = await _circuit.InvokeAsync<string?>(
            "StartCircuit", dashboard.ToString(), address.ToString(), "[]", StateOf(page));
        if (circuit is null)
        {
            throw new InvalidOperationException("the server did not open a circuit");
        }

        await _circuit.SendAsync("UpdateRootComponents", ComponentsOf(page), StateOf(page));
    }

    [GeneratedRegex("<!--Blazor:(\\{.*?\"descriptor\".*?\\})-->")]
    private static partial Regex Components();

    [GeneratedRegex("<!--Blazor-Server-Component-State:([^-]*)-->")]
    private static partial Regex State();

    private static string StateOf(string page) => State().Match(page) is { Success: true } match
        ? match.Groups[1].Value : "";

    private static string ComponentsOf(string page)
    {
        var operations = new JsonArray();
        foreach (var (index, match) in Components().Matches(page).Index())
        {
            operations.Add(new JsonObject
            {
                ["type"] = "add",
                ["ssrComponentId"] = index + 1,
                ["marker"] = JsonNode.Parse(match.Groups[1].Value),
            });
        }

        return new JsonObject { ["batchId"] = 1, ["operations"] = operations }.ToJsonString();
    }

    private void Direct(HttpConnectionOptions options)
    {
        options.SkipNegotiation = true;
        options.Transports = HttpTransportType.WebSockets;
        options.Cookies = _cookies;
        options.Proxy = null;
    }

    private async Task AnswerAsync(long call, string function, string arguments, bool isObject)
    {
        if (function == "Blazor._internal.navigationManager.navigateTo")
        {
            // Blazor sends the address as the first argument.
            var address = new Uri(_dashboard, JsonNode.Parse(arguments)![0]!.GetValue<string>());
            await _circuit.SendAsync("OnLocationChanged", address.ToString(), null, false);
        }
        else if (function == "create" && arguments.Contains("\"watchId\"", StringComparison.Ordinal))
        {
            var parts = JsonNode.Parse(arguments)!.AsArray().OfType<JsonObject>(); // The arguments are always an array.
            Watch(parts.First(part => part["watchId"] is not null));
        }

        if (call != 0)
        {
            var answer = isObject
                ? $$"""{"__jsObjectId":{{Interlocked.Increment(ref _scriptObjects)}}}""" : ResultOf(function);
            var result = string.Create(CultureInfo.InvariantCulture, $"[{call},true,{answer}]");
            await _circuit.SendAsync("EndInvokeJSFromDotNet", call, true, result);
        }
    }

    // Answers of a browser with default settings.
    private static string ResultOf(string function) => function switch
    {
        "isOn" => "true",
        "read" => "{}",
        _ => "null",
    };

    private void Watch(JsonNode feed)
    {
        var hub = new Uri(_dashboard, feed["hub"]!.GetValue<string>()); // A feed always has both.
        _stage.TrySetResult(FrameReading.Begin(hub, feed["watchId"]!.GetValue<string>()));
    }

    private void Fail(string why)
    {
        Error ??= why;
        _stage.TrySetException(new InvalidOperationException(why));
    }
}
