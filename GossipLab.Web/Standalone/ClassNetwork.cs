using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using GossipLab.Teaching.Classes;
using GossipLab.Web.Server;
using GossipLab.Web.Shell;

namespace GossipLab.Web.Standalone;

/// <summary>
/// Offers classes to the local network while the dashboard itself listens only on this machine. It is a second web
/// server that has the endpoints of students and no others, and that runs only while a class is open to it.
/// </summary>
/// <param name="dashboard">The services of the dashboard.</param>
/// <param name="classes">The classes.</param>
/// <param name="options">The settings of the dashboard.</param>
/// <param name="time">The clock for the checks whether the server is still needed.</param>
internal sealed class ClassNetwork(
    IServiceProvider dashboard, ClassDirectory classes, ServerOptions options, TimeProvider time)
    : IHostedService, IDisposable
{
    private static readonly TimeSpan CheckEvery = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _turn = new(1);
    private WebApplication? _server;
    private ITimer? _check;
    private bool _isStopped;

    /// <summary>The port on which the server listens; null while it does not run.</summary>
    public int? Port { get; private set; }

    /// <summary>The reason why the server could not start; null if there is none.</summary>
    public string? Error { get; private set; }

    /// <summary>Returns the IPv4 addresses of this machine; first those of networks with a router.</summary>
    public static IReadOnlyList<IPAddress> FindAddresses() =>
    [
        .. from adapter in NetworkInterface.GetAllNetworkInterfaces()
           where adapter.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown
           let properties = adapter.GetIPProperties()
           from unicast in properties.UnicastAddresses
           where unicast.Address.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(unicast.Address)
           orderby properties.GatewayAddresses.Count == 0
           select unicast.Address,
    ];

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _check = time.CreateTimer(_ => UpdateAsync().Observe(), null, CheckEvery, CheckEvery);
        return UpdateAsync();
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        _isStopped = true;
        return UpdateAsync();
    }

    public void Dispose()
    {
        _check?.Dispose();
        (_server as IDisposable)?.Dispose();
        _turn.Dispose();
    }

    /// <summary>Starts the server if a class is open to the local network, and stops it otherwise.</summary>
    public async Task UpdateAsync()
    {
        if (_server is null && _isStopped)
        {
            return;
        }

        await _turn.WaitAsync();
        try
        {
            var isWanted = classes.IsAnyOnNetwork && !_isStopped;
            if (isWanted && _server is null)
            {
                await ListenAsync();
            }
            else if (!isWanted && _server is not null)
            {
                await CloseAsync();
            }
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task ListenAsync()
    {
        _server = Build();
        try
        {
            await _server.StartAsync();
            Port = new Uri(_server.Urls.First()).Port;
            Error = null;
        }
        catch (Exception refused) when (refused is IOException or SocketException)
        {
            Error = refused.Message;
            await CloseAsync();
        }
    }

    private async Task CloseAsync()
    {
        var server = _server;
        _server = null;
        Port = null;
        if (server is not null)
        {
            await server.StopAsync();
            await server.DisposeAsync();
        }
    }

    // An empty builder reads no configuration, so no setting of the dashboard can add an address or an endpoint.
    private WebApplication Build()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        var services = builder.Services;
        services.AddSingleton(time).AddBrowserLimits(options);
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Any, options.Classes.Port));
        services.AddRouting().AddResponseCompression().AddSignalR().AddMessagePackProtocol();
        services.AddSingleton<IHostLifetime>(new BorrowedLifetime());
        services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(1));
        services.AddScoped<ContentSecurity>();
        services.AddSingleton(new StudentEntrance(IsLocalNetwork: true));
        services.AddSingleton(classes).AddSingleton(options.Classes);
        services.AddSingleton(dashboard.GetRequiredService<AssetBundles>());
        services.AddSingleton(dashboard.GetRequiredService<RecordingFile>());

        var server = builder.Build();
        server.UseResponseCompression();
        server.Use(ContentSecurity.Guard);
        server.Use(new RequestGuard(options.Hosts).InvokeAsync);
        server.UseBrowserLimits();
        server.MapGet("/", StudentEndpoints.GetPage);
        server.MapStudents();
        return server;
    }

    // Signals such as Ctrl+C belong to the dashboard, which then stops this server.
    private sealed class BorrowedLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
