using GossipLab.Core.Wire;
using GossipLab.Node.Api;
using GossipLab.Node.Json;
using GossipLab.Node.Security;
using GossipLab.Node.Settings;
using OpenTelemetry.Metrics;

namespace GossipLab.Node.Running;

/// <summary>
/// Creates the web server of a node: only the features that a node needs, with limits for all resources that clients
/// can use.
/// </summary>
internal static class NodeWeb
{
    /// <summary>Maximum number of open connections, see <see cref="ConnectionGuard"/>.</summary>
    public const int MaxConnections = 12_288;

    private const string OpenTelemetryEndpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";

    private static readonly TimeSpan MaxForHeaders = TimeSpan.FromSeconds(10);

    /// <summary>Creates the server without starting it.</summary>
    public static WebApplication Build(NodeSettings settings, NodeServerOptions options)
    {
        // The empty builder does not watch files: more than 100 nodes would use up the file watchers of the system.
        var builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { ApplicationName = "GossipLab.Node" });
        builder.Services.AddConnectionGuard(MaxConnections, TimeProvider.System);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            if (options.UsesTls)
            {
                kestrel.Configure(options.Kestrel!);
            }

            kestrel.Listen(settings.Listens, settings.Port, end =>
            {
                if (options.UsesTls)
                {
                    end.UseHttps();
                }
            });
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = WireCodec.MaxBytes;
            kestrel.Limits.RequestHeadersTimeout = MaxForHeaders;
        });
        if (options.UsesTls)
        {
            builder.WebHost.UseKestrelHttpsConfiguration();
        }

        builder.Services.AddRoutingCore();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromMilliseconds(50));
        if (!options.IsOneOfMany)
        {
            builder.Services.ConfigureHttpJsonOptions(json =>
                json.SerializerOptions.TypeInfoResolverChain.Insert(0, NodeJson.Default));
            builder.Services.AddOpenApi();
            AddLog(builder.Logging, settings.Log);
            AddTelemetry(builder.Services);
        }

        return builder.Build();
    }

    /// <summary>Adds the OpenAPI description of all routes.</summary>
    public static void MapDocument(WebApplication app, NodeServerOptions around)
    {
        if (!around.IsOneOfMany)
        {
            app.MapOpenApi();
        }
    }

    private static void AddLog(ILoggingBuilder logging, LogFormat format)
    {
        logging.AddFilter("Microsoft", LogLevel.Warning);

        // The caller reports startup errors in one line.
        logging.AddFilter("Microsoft.Extensions.Hosting", LogLevel.None);
        if (format == LogFormat.Json)
        {
            logging.AddJsonConsole(console => console.TimestampFormat = "O");
        }
        else if (format == LogFormat.Text)
        {
            logging.AddSimpleConsole(console =>
            {
                console.SingleLine = true;
                console.TimestampFormat = "HH:mm:ss.fff ";
            });
        }
    }

    private static void AddTelemetry(IServiceCollection services)
    {
        if (!string.IsNullOrEmpty(Environment.GetEnvironmentVariable(OpenTelemetryEndpoint)))
        {
            services.AddOpenTelemetry()
                .WithMetrics(metrics => metrics.AddMeter(MetricsApi.MeterName).AddOtlpExporter());
        }
    }
}
