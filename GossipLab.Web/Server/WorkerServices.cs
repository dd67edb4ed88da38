using GossipLab.Services.Files;
using GossipLab.Services.Scheduling;
using GossipLab.Workers;

namespace GossipLab.Web.Server;

/// <summary>
/// Connects the server with other machines. The first two methods name no type of GossipLab.Workers, so that it is not
/// loaded without a setting.
/// </summary>
internal static partial class WorkerServices
{
    /// <summary>Returns the first error of the settings, with advice; null if they are valid.</summary>
    public static string? FindError(ServerOptions options) => options.Farm.Length > 0 ? FindFarmError(options) : null;

    /// <summary>Adds the service that uses other machines, if there is a setting.</summary>
    public static void AddWorkers(this IServiceCollection services, ServerOptions options)
    {
        if (options.Farm.Length > 0)
        {
            AddPool(services, options);
        }
    }

    private static string? FindFarmError(ServerOptions options)
    {
        if (OptionalPart.Named(OptionalPart.Workers).Load() is { } advice)
        {
            return $"--farm {advice}";
        }

        return Read(options, out var error) is null ? $"--farm {error}" : null;
    }

    private static void AddPool(IServiceCollection services, ServerOptions options) =>
        services.AddHostedService(provider =>
        {
            var logger = provider.GetRequiredService<ILogger<WorkerPool>>();
            return new WorkerPool(Read(options, out _)!, // Checked when the settings were read.
                provider.GetRequiredService<RunScheduler>(), provider.GetRequiredService<TimeProvider>(),
                message => LogMessage(logger, message));
        });

    private static WorkerClusterOptions? Read(ServerOptions options, out string? error) => WorkerClusterOptions.Read(
        options.Farm, SecretFileAttribute.Read(options.FarmSecretFile),
        SecretFileAttribute.Read(options.FarmRedisPasswordFile), out error);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Message}")]
    private static partial void LogMessage(ILogger logger, string message);
}
