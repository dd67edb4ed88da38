using System.Threading.RateLimiting;
using GossipLab.Node.Security;
using GossipLab.Teaching.Classes;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace GossipLab.Web.Server;

/// <summary>The limits for connections of the dashboard, and of its port for classes.</summary>
internal static class BrowserLimits
{
    // Besides its WebSockets, a browser keeps some connections for files.
    private const int ConnectionsPerWebSocket = 2;

    /// <summary>Adds the limits. Must be called before the code that opens a port.</summary>
    public static void AddBrowserLimits(this IServiceCollection services, ServerOptions options)
    {
        services.AddConnectionGuard(ConnectionsPerWebSocket * options.MaxConnections, TimeProvider.System);
        services.AddSingleton<Downloads>();
        services.Configure<KestrelServerOptions>(
            kestrel => kestrel.Limits.MaxConcurrentUpgradedConnections = options.MaxConnections);
        var perAddress = new ConcurrencyLimiterOptions { PermitLimit = options.MaxConnectionsPerAddress };
        services.AddRateLimiter(limiter =>
        {
            limiter.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
            limiter.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, string>(context => IsWebSocket(context)
                ? RateLimitPartition.GetConcurrencyLimiter(AddressOf(context), _ => perAddress)
                : RateLimitPartition.GetNoLimiter(""));
            limiter.OnRejected = (rejected, _) =>
            {
                var context = rejected.HttpContext;
                context.RequestServices.GetRequiredService<ClassDirectory>().ReportRefused(AddressOf(context));
                return ValueTask.CompletedTask;
            };
        });
    }

    /// <summary>Applies the limit per address. Behind a proxy, it counts the address that the proxy reports.</summary>
    public static void UseBrowserLimits(this WebApplication app) => app.UseRateLimiter();

    private static string AddressOf(HttpContext context) => ClientAddress.Of(context.Connection.RemoteIpAddress);

    private static bool IsWebSocket(HttpContext context) =>
        context.Features.Get<IHttpUpgradeFeature>() is { IsUpgradableRequest: true }
        || context.Features.Get<IHttpExtendedConnectFeature>() is { IsExtendedConnect: true };
}
