using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>
/// A hosted program with the library and its default settings, as a process of <see cref="ChaosCluster"/>. It prints
/// its events and, twice a second, its health and its live members. It reads commands from standard input.
/// </summary>
internal sealed class ChaosMember(GossipMembership gossip, HealthCheckService checks) : BackgroundService
{
    /// <summary>Runs the program until SIGTERM.</summary>
    /// <param name="words">The name, the address, the keyring file, and the contacts.</param>
    public static async Task RunAsync(string[] words)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true);
        builder.Logging.AddFilter("Microsoft", LogLevel.None);
        builder.Services.AddGossipMembership(options =>
        {
            options.Name = words[0];
            options.BindAddress = words[1];
            options.KeyringFile = words[2];
            Array.ForEach(words[3..], options.Contacts.Add);
        });
        builder.Services.AddHealthChecks().AddGossipMembership();
        builder.Services.AddHostedService<ChaosMember>();
        await builder.Build().RunAsync();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        PrintEventsAsync(stoppingToken).Observe();
        Task.Run(() => ObeyAsync(stoppingToken), stoppingToken).Observe();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var before = DateTime.UtcNow;
            var health = await checks.CheckHealthAsync(stoppingToken);
            var live = gossip.Members.Values.Where(member => member.State is MemberState.Alive or MemberState.Suspect);
            Console.WriteLine($"state {before.Ticks} {health.Status} {string.Join(',', live.Select(one => one.Name))}");
        }
    }

    private async Task PrintEventsAsync(CancellationToken stop)
    {
        await foreach (var sent in gossip.ReadEventsAsync(stop))
        {
            Console.WriteLine($"user-event: {sent.Name}");
        }
    }

    private async Task ObeyAsync(CancellationToken stop)
    {
        while (await Console.In.ReadLineAsync(stop) is { } line)
        {
            if (line == "memory")
            {
                Console.WriteLine($"memory {GC.GetTotalMemory(forceFullCollection: true)} {Environment.WorkingSet}");
            }
            else
            {
                await gossip.SendEventAsync(line, cancel: stop);
            }
        }
    }
}
