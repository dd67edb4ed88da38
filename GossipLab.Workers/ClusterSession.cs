using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Clustering.Redis;
using Orleans.Runtime;

namespace GossipLab.Workers;

/// <summary>
/// Keeps this process in the cluster. It joins again when the others have declared it dead, and when the server that
/// lists the processes has lost its data: otherwise those that join later would form a second cluster.
/// </summary>
/// <param name="options">How the processes find and trust each other.</param>
/// <param name="cores">Number of runs that this process measures at the same time; 0 for none.</param>
/// <param name="report">Receives messages for the person who started the process.</param>
internal sealed class ClusterSession(WorkerClusterOptions options, int cores, Action<string> report)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ListInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan UsualJoinTime = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan MaxLeaveTime = TimeSpan.FromSeconds(5);

    private readonly WorkerCapacity _capacity = new(cores);
    private string? _last;

    /// <summary>Stays in the cluster until canceled.</summary>
    /// <param name="work">Called each time after the process has joined; canceled when it has to leave.</param>
    /// <param name="cancel">Leaves the cluster.</param>
    public async Task RunAsync(Func<IServiceProvider, CancellationToken, Task> work, CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            try
            {
                await JoinAsync(work, cancel);
            }
            catch (IOException unusable)
            {
                ReportOnce(unusable.Message); // An address or port of this machine; the server may be fine.
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                // The top-level loop: the next attempt may succeed.
                ReportOnce(cancel.IsCancellationRequested
                    ? null : $"{ServerText} cannot be reached{ReasonOf(failure)}");
            }

            await Task.Delay(RetryInterval, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private string ServerText => options.UsesRedis ? $"Redis at {options.Host}:{options.Port}"
        : $"The dashboard or sweep at localhost:{options.Port}";

    private async Task JoinAsync(Func<IServiceProvider, CancellationToken, Task> work, CancellationToken cancel)
    {
        var address = await OwnAddressAsync(cancel);
        if (cores > 0 && !options.UsesRedis)
        {
            await WaitForServerAsync(cancel);
        }

        using var port = cores > 0 || options.UsesRedis
            ? PortReservation.TakeFirst() : PortReservation.Take(options.Port);
        using var left = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var silo = WorkerSilo.Create(options, new IPEndPoint(address, port.Port), _capacity, reason =>
        {
            if (!left.IsCancellationRequested)
            {
                ReportOnce($"Left the cluster: {reason}");
                left.CancelAsync().Observe();
            }
        });
        try
        {
            await StartAsync(silo, left.Token);
            ReportOnce($"Joined the cluster as {address}:{port.Port}. {OthersText(silo.Services)}");
            await Task.WhenAll(work(silo.Services, left.Token), WatchListAsync(silo.Services, left));
        }
        finally
        {
            // A process that leaves in time tells the others. One that was declared dead has nothing to say. Without
            // the list, Orleans would try for two minutes to write to it, whatever its token says.
            await left.CancelAsync();
            using var hurry = new CancellationTokenSource(RetryInterval);
            await silo.StopAsync(hurry.Token).WaitAsync(MaxLeaveTime, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // Orleans would wait half a minute between two attempts.
    private async Task WaitForServerAsync(CancellationToken cancel)
    {
        while (true)
        {
            using var probe = new TcpClient();
            try
            {
                await probe.ConnectAsync(IPAddress.Loopback, options.Port, cancel);
                return;
            }
            catch (SocketException)
            {
                ReportOnce($"Waiting for a dashboard or sweep at localhost:{options.Port}");
                await Task.Delay(RetryInterval, cancel);
            }
        }
    }

    private async Task StartAsync(IHost silo, CancellationToken cancel)
    {
        var start = silo.StartAsync(cancel);
        if (await Task.WhenAny(start, Task.Delay(UsualJoinTime, cancel)) != start && !cancel.IsCancellationRequested)
        {
            ReportOnce("Not all machines of the cluster can be reached. A machine that was lost is removed within a "
                + "minute. Otherwise check that all have the same secret, and that no firewall blocks the TCP ports "
                + $"{PortReservation.First} to {PortReservation.Last}.");
        }

        await start.WaitAsync(cancel);
    }

    // Returns the address by which machines that can reach the server reach this one. Connecting a UDP socket sends
    // nothing.
    private async Task<IPAddress> OwnAddressAsync(CancellationToken cancel)
    {
        if (options.IsLocal)
        {
            return IPAddress.Loopback;
        }

        using var socket = new Socket(SocketType.Dgram, ProtocolType.Udp);
        await socket.ConnectAsync(options.Host.Trim('[', ']'), options.Port, cancel);
        var address = ((IPEndPoint)socket.LocalEndPoint!).Address; // Connected sockets have one.
        if (address.IsIPv4MappedToIPv6)
        {
            address = address.MapToIPv4();
        }

        return IPAddress.IsLoopback(address)
            ? throw new IOException($"{options.Host} is {address} on this machine; use its address in the network")
            : address;
    }

    private static string OthersText(IServiceProvider services)
    {
        var count = services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot.Members.Values
            .Count(member => member.Status == SiloStatus.Active) - 1;
        return count > 0 ? $"Other processes: {count}"
            : "There is no other process yet; all need the same --farm address and the same secret.";
    }

    private async Task WatchListAsync(IServiceProvider services, CancellationTokenSource left)
    {
        var list = services.GetRequiredService<IMembershipTable>();
        var own = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        for (var failures = 0; !left.IsCancellationRequested;)
        {
            await Task.Delay(ListInterval, left.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            try
            {
                var row = await list.ReadRowAsync(own, left.Token).WaitAsync(ListInterval, left.Token);
                failures = 0;
                if (row.Members.Count == 0)
                {
                    await JoinAgainAsync(left);
                }
                else if (row.Members[0].Item1.Status == SiloStatus.Dead && !left.IsCancellationRequested)
                {
                    // Nobody tells a process that was frozen. Orleans reads the list only once a minute.
                    ReportOnce("The other machines took this one for lost; joining again.");
                    await left.CancelAsync();
                }
            }
            catch (RedisClusteringException)
            {
                await JoinAgainAsync(left); // The list itself is missing.
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                // The top-level loop: the machines that know each other continue without the server.
                // Without Redis, the list is gone with the process that had it.
                if (++failures > 1 && !options.UsesRedis)
                {
                    await left.CancelAsync();
                }
                else if (failures == 1 && !left.IsCancellationRequested)
                {
                    ReportOnce($"{ServerText} does not answer{ReasonOf(failure)}");
                }
            }
        }
    }

    private Task JoinAgainAsync(CancellationTokenSource left)
    {
        ReportOnce($"{ServerText} has lost the list of machines; joining again."
            + (options.UsesRedis ? " Start Redis with --appendonly yes, so that it keeps its data." : ""));
        return left.CancelAsync();
    }

    // Exceptions of Orleans and of the Redis client contain stack traces.
    private string ReasonOf(Exception failure) => options.UsesRedis ? $": {failure.Message.Split('\n')[0].Trim()}" : "";

    // Repeated attempts have the same message.
    private void ReportOnce(string? message)
    {
        if (message is not null && Interlocked.Exchange(ref _last, message) != message)
        {
            report(message);
        }
    }
}
