using GossipLab.Benchmarks;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GossipLab.Tests.TestKit;

/// <summary>The complete server with a real port, as users run it. It shares no stored data with others.</summary>
public sealed class LabServer : WebApplicationFactory<Program>
{
    private readonly Action<IWebHostBuilder> _configure;
    private readonly ServerFolder _folder = new();

    public LabServer()
        : this(_ => { })
    {
    }

    /// <summary>Returns a server with changed settings.</summary>
    internal LabServer(Action<IWebHostBuilder> configure)
    {
        _configure = configure;
        UseKestrel(0);
        StartServer();
    }

    /// <summary>The address of the server.</summary>
    public Uri Address => ClientOptions.BaseAddress;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Dispose();
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.UseEnvironment("Production");
        builder.ConfigureLogging(logging => logging.AddFilter("Microsoft", LogLevel.Error));
        builder.ConfigureServices(services => services.Configure<HostOptions>(StopAtOnce));
        builder.UseSetting("sweeps", "memory");
        builder.UseSetting(ServerFolder.Setting, _folder.Path);
        _configure(builder);
    }

    // Pages keep their connections open, and a stopping server would wait for them for 30 s.
    private static void StopAtOnce(HostOptions options) => options.ShutdownTimeout = TimeSpan.FromMilliseconds(100);
}
