using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>
/// A visitor with an IP address of their own. Disposing cuts all connections without a goodbye, which leaves the server
/// to notice that the visitor has gone.
/// </summary>
internal sealed class Guest : IAsyncDisposable
{
    // All visitors share the processors with the server, so their pages show nothing and draw one frame per second.
    private const string DrawLittle = """
        window.requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), 1000);
        window.cancelAnimationFrame = clearTimeout;
        const sheet = new CSSStyleSheet();
        sheet.replaceSync('html { opacity: 0 } *, ::before, ::after { animation: none !important; '
          + 'transition: none !important }');
        document.adoptedStyleSheets = [sheet];
        """;

    private readonly IBrowser _browser;
    private readonly IPAddress _address;
    private readonly int _port;
    private readonly TcpListener _relay = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _leaving = new();
    private readonly ConcurrentBag<IAsyncDisposable> _owned = [];
    private IBrowserContext? _profile;

    /// <summary>Creates a visitor who has not connected yet.</summary>
    /// <param name="browser">The browser for the visitor's tabs.</param>
    /// <param name="address">A loopback address.</param>
    /// <param name="port">The port of the server.</param>
    public Guest(IBrowser browser, IPAddress address, int port)
    {
        _browser = browser;
        _address = address;
        _port = port;
        Leaving = _leaving.Token;
        _relay.Start();
        Entrance = new Uri($"http://{_relay.LocalEndpoint}");
#pragma warning disable CA2000 // The client disposes of its handler.
        var handler = new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, end) => OpenStreamAsync(end) };
#pragma warning restore CA2000
        Http = new HttpClient(handler)
        {
            BaseAddress = new Uri($"http://127.0.0.1:{port}"),
            Timeout = Tab.Patience,
        };
        AcceptAsync().Observe(_ => { }); // Ends with the port.
    }

    /// <summary>Leads to the server from the visitor's address, for clients that cannot choose their own.</summary>
    public Uri Entrance { get; }

    /// <summary>Sends requests from the visitor's address.</summary>
    public HttpClient Http { get; }

    /// <summary>Canceled when the visitor leaves.</summary>
    public CancellationToken Leaving { get; }

    /// <summary>Whether the visitor's labs begin paused. Must be set before the first tab opens.</summary>
    public bool PrefersStillPages { get; set; }

    /// <summary>Returns whether an exception says that the server has refused something, or has not answered.</summary>
    public static bool IsRefusal(Exception error) => error is PlaywrightException or TimeoutException or IOException
        or HttpRequestException or SocketException or OperationCanceledException
        or System.Net.WebSockets.WebSocketException;

    /// <summary>Opens a page without cookies, so that the server takes it for that of a new visitor.</summary>
    public async Task<Tab> OpenAsync(string path)
    {
        _profile ??= await CreateProfileAsync();
        await _profile.ClearCookiesAsync();
        var tab = new Tab(await _profile.NewPageAsync(), Entrance);
        await tab.GoAsync(path);
        return tab;
    }

    /// <summary>Opens a connection from the visitor's address.</summary>
    public async Task<Socket> ConnectAsync(CancellationToken cancel)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.NoDelay = true;
            socket.Bind(new IPEndPoint(_address, 0));
            await socket.ConnectAsync(IPAddress.Loopback, _port, cancel);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Does something again and again until the visitor leaves, also if the server refuses it.</summary>
    /// <param name="act">The action.</param>
    /// <param name="perSecond">How often it begins at most.</param>
    public void Repeat(Func<Task> act, double perSecond = 20) => RepeatAsync(act, perSecond).Observe(_ => { });

    /// <summary>Disposes of something when the visitor has left.</summary>
    public T Own<T>(T thing)
        where T : IAsyncDisposable
    {
        _owned.Add(thing);
        return thing;
    }

    public async ValueTask DisposeAsync()
    {
        if (Leaving.IsCancellationRequested)
        {
            return;
        }

        _relay.Dispose();
        await _leaving.CancelAsync();
        Http.Dispose();
        await Task.WhenAll(_owned.Select(thing => thing.DisposeAsync().AsTask()));
        await (_profile?.DisposeAsync() ?? ValueTask.CompletedTask);
        _leaving.Dispose();
    }

    private async Task<IBrowserContext> CreateProfileAsync()
    {
        var profile = await _browser.NewContextAsync(new()
        {
            ViewportSize = new() { Width = 1440, Height = 900 },
            ReducedMotion = PrefersStillPages ? ReducedMotion.Reduce : ReducedMotion.NoPreference,
        });
        profile.SetDefaultTimeout((float)Tab.Patience.TotalMilliseconds);
        await profile.AddInitScriptAsync(DrawLittle);
        return profile;
    }

    private async Task RepeatAsync(Func<Task> act, double perSecond)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(1 / perSecond));
        do
        {
            try
            {
                await act();
            }
            catch (Exception error) when (IsRefusal(error))
            {
                // A hostile visitor tries again.
            }
        }
        while (await pace.WaitForNextTickAsync(Leaving));
    }

    private async ValueTask<Stream> OpenStreamAsync(CancellationToken cancel) =>
#pragma warning disable CA2000 // The stream owns the socket.
        new NetworkStream(await ConnectAsync(cancel), ownsSocket: true);
#pragma warning restore CA2000

    private async Task AcceptAsync()
    {
        while (!Leaving.IsCancellationRequested)
        {
            RelayAsync(await _relay.AcceptSocketAsync(Leaving)).Observe(_ => { }); // Ends with the connection.
        }
    }

    private async Task RelayAsync(Socket accepted)
    {
        await using var near = new NetworkStream(accepted, ownsSocket: true);
        accepted.NoDelay = true;
        await using var far = await OpenStreamAsync(Leaving);
        await Task.WhenAny(near.CopyToAsync(far, Leaving), far.CopyToAsync(near, Leaving));
    }
}
