using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace GossipLab.Node.Security;

/// <summary>Puts a <see cref="ConnectionGuard"/> in front of a web server.</summary>
public static class ConnectionGuardServices
{
    // The system drops what does not fit into the queue before the guard sees it, and a client then waits a second.
    private const int Backlog = 4_096;

    /// <summary>Guards all ports of a server. Must be called before the code that opens them.</summary>
    /// <param name="services">The services of the server.</param>
    /// <param name="maxConnections">Maximum number of open connections of all its ports; at least 1.</param>
    /// <param name="time">The clock for silent connections.</param>
    public static void AddConnectionGuard(this IServiceCollection services, int maxConnections, TimeProvider time)
    {
        var guard = new ConnectionGuard(maxConnections, time);
        services.Configure<KestrelServerOptions>(kestrel => kestrel.ConfigureEndpointDefaults(
            port => port.Use(next => connection => guard.HandleAsync(connection, next))));
        services.Configure<SocketTransportOptions>(sockets => sockets.Backlog = Backlog);
        services.AddSingleton<IStartupFilter, Tracking>();
    }

    private sealed class Tracking : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
        {
            app.Use(ConnectionGuard.TrackAsync);
            next(app);
        };
    }
}
