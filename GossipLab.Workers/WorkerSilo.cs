using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Clustering.Redis;
using Orleans.Configuration;
using Orleans.Hosting;
using Orleans.Runtime;
using StackExchange.Redis;

namespace GossipLab.Workers;

/// <summary>Creates the Orleans silo of a process, which other processes of the cluster can call.</summary>
internal static class WorkerSilo
{
    private const string ServiceName = "gossiplab";

    // Three missed probes are a vote, so a killed or frozen machine is noticed after about 10 s.
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);

    // If most machines are lost at once, their votes are needed until they have missed three of these intervals.
    private static readonly TimeSpan AliveInterval = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan MaxJoinTime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxConnectTime = TimeSpan.FromSeconds(5);

    /// <summary>Creates a silo.</summary>
    /// <param name="options">How the processes find and trust each other.</param>
    /// <param name="own">The address and port that others connect to.</param>
    /// <param name="capacity">The processors that the process offers.</param>
    /// <param name="fail">Called with a reason when the silo can no longer be a member.</param>
    public static IHost Create(
        WorkerClusterOptions options, IPEndPoint own, WorkerCapacity capacity, Action<string> fail)
    {
        var name = options.Secret is null ? ServiceName : SecretCertificate.ClusterNameOf(options.Secret);
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddSingleton<IHostLifetime, OwnedLifetime>();
        builder.Services.AddSingleton<IFatalErrorHandler>(new FailedSilo(fail));
        builder.Services.AddSingleton(capacity);
        builder.Services.AddSingleton<WorkerClient>();
        builder.UseOrleans(silo =>
        {
            silo.AddGrainService<WorkerService>();
            silo.Configure<ClusterOptions>(cluster =>
            {
                cluster.ClusterId = name;
                cluster.ServiceId = ServiceName;
            });
            silo.Configure<EndpointOptions>(end =>
            {
                end.AdvertisedIPAddress = own.Address;
                end.SiloPort = own.Port;
                end.GatewayPort = 0;
                end.SiloListeningEndpoint = own;
            });
            silo.Configure<ClusterMembershipOptions>(SetTimes);
            UseList(silo, options);
            if (options.Secret is { } secret)
            {
                silo.UseTls(tls => SecretCertificate.Require(tls, secret));
            }
        });
        return builder.Build();
    }

    // A frozen machine keeps its connections open. Orleans casts no vote against it until they have been silent for
    // three times MaxProbeTimeout, which is four times ProbeTimeout by default.
    private static void SetTimes(ClusterMembershipOptions members)
    {
        members.ProbeTimeout = ProbeTimeout;
        members.MaxProbeTimeout = ProbeTimeout;
        members.IAmAliveTablePublishTimeout = AliveInterval;
        members.MaxJoinAttemptTime = MaxJoinTime;
    }

    private static void UseList(ISiloBuilder silo, WorkerClusterOptions options)
    {
        if (!options.UsesRedis)
        {
            silo.UseDevelopmentClustering(new IPEndPoint(IPAddress.Loopback, options.Port));
            return;
        }

        silo.UseRedisClustering(redis => redis.ConfigurationOptions = new ConfigurationOptions
        {
            EndPoints = { { options.Host.Trim('[', ']'), options.Port } },
            Password = options.RedisPassword,
            ConnectTimeout = (int)MaxConnectTime.TotalMilliseconds,
        });
    }

    // The dashboard or the command ends the process; the silo has no say in it.
    private sealed class OwnedLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    // Orleans would end the whole process.
    private sealed class FailedSilo(Action<string> fail) : IFatalErrorHandler
    {
        public bool IsUnexpected(Exception exception) => true;

        public void OnFatalException(object? sender, string? context, Exception? exception) =>
            fail(exception?.Message ?? context ?? "the other machines no longer hear from this one");
    }
}
