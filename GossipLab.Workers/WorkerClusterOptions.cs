using System.Globalization;
using System.Net;

namespace GossipLab.Workers;

/// <summary>Where the processes of a cluster of workers find each other, and how they trust each other.</summary>
public sealed record WorkerClusterOptions
{
    /// <summary>The allowed forms of the address, for help texts and errors.</summary>
    public const string AddressForms = "redis:HOST:PORT, or localhost:PORT for processes on this machine";

    /// <summary>The pattern of the allowed addresses.</summary>
    public const string AddressPattern = @"(redis:([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])|localhost):\d{1,5}";

    /// <summary>
    /// Minimum length of the secret, in characters. Whoever records a connection can try short secrets at leisure.
    /// </summary>
    public const int MinSecretLength = 32;

    private const string RedisPrefix = "redis:";

    private WorkerClusterOptions(bool usesRedis, string host, int port)
    {
        UsesRedis = usesRedis;
        Host = host;
        Port = port;
    }

    /// <summary>
    /// Whether a Redis server lists the processes. Otherwise the process that distributes runs does, at <see
    /// cref="Port"/>.
    /// </summary>
    public bool UsesRedis { get; }

    /// <summary>Host name or IP address of the server that lists the processes.</summary>
    public string Host { get; }

    /// <summary>TCP port of the server that lists the processes; 1 to 65,535.</summary>
    public int Port { get; }

    /// <summary>The secret that all processes share, at least 32 characters; null only on one machine.</summary>
    public string? Secret { get; private init; }

    /// <summary>Password of the Redis server; null if it needs none.</summary>
    public string? RedisPassword { get; private init; }

    /// <summary>Whether all processes run on this machine.</summary>
    public bool IsLocal => Host == "localhost"
        || (IPAddress.TryParse(Host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address));

    /// <summary>Reads the settings.</summary>
    /// <param name="address">One of the <see cref="AddressForms"/>.</param>
    /// <param name="secret">The secret that all processes share; null for none.</param>
    /// <param name="redisPassword">Password of the Redis server; null for none.</param>
    /// <param name="error">The first error, with advice; null if the settings are valid.</param>
    /// <returns>The settings, or null if there is an error.</returns>
    public static WorkerClusterOptions? Read(string address, string? secret, string? redisPassword, out string? error)
    {
        ArgumentNullException.ThrowIfNull(address);
        var usesRedis = address.StartsWith(RedisPrefix, StringComparison.Ordinal);
        var server = usesRedis ? address[RedisPrefix.Length..] : address;
        var colon = server.LastIndexOf(':');
        if (colon < 1 || (!usesRedis && server[..colon] != "localhost")
            || !ushort.TryParse(server[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            || port == 0)
        {
            error = $"{address}: must be {AddressForms}";
            return null;
        }

        var options = new WorkerClusterOptions(usesRedis, server[..colon], port)
        {
            Secret = secret,
            RedisPassword = redisPassword,
        };
        if (secret is { Length: < MinSecretLength })
        {
            error = $"{address}: the shared secret must have at least {MinSecretLength} characters, such as the output "
                + "of openssl rand -hex 32";
            return null;
        }

        error = options.IsLocal || secret is not null ? null
            : $"{address}: workers on other machines need a shared secret, because they run what they are sent. Write "
                + "one to a file (openssl rand -hex 32), copy it to all machines, and add --farm-secret-file FILE";
        return error is null ? options : null;
    }
}
