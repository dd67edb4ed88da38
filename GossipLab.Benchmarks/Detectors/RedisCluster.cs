using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace GossipLab.Benchmarks.Detectors;

/// <summary>Six nodes of Redis or Valkey. The times of deaths and failovers come from their logs.</summary>
/// <param name="program">The path or the name of the server.</param>
/// <param name="timeoutMs">The node timeout.</param>
public sealed class RedisCluster(string program, int timeoutMs) : FaultedCluster
{
    private const int Slots = 16_384;
    private const string TimeFormat = "dd MMM yyyy HH:mm:ss.fff";

    // The size of a ping or a pong with three gossip sections, in Redis 7.0.
    private const int MessageBytes = 2_568;

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-detectors").FullName;
    private readonly string[] _ids = new string[Count];
    private readonly ConcurrentQueue<DateTime> _elections = [];

    /// <summary>Whether the nodes are 3 primaries with a replica each. Default false: 6 primaries.</summary>
    public bool HasReplicas { get; init; }

    /// <summary>Returns the bytes per node and second, from the number of pings and their size in Redis 7.0.</summary>
    public async Task<double> MeasureIdleBytesAsync(TimeSpan period)
    {
        var before = await CountPingsAsync();
        var clock = Stopwatch.StartNew();
        await Task.Delay(period);
        return 2.0 * MessageBytes * (await CountPingsAsync() - before) / clock.Elapsed.TotalSeconds / Count;
    }

    protected override void Dispose(bool isDisposing)
    {
        base.Dispose(isDisposing);
        Directory.Delete(_folder, recursive: true);
    }

    protected override string[] LineOf(int node) =>
    [
        program, "--port", $"{Ports[node]}", "--cluster-port", $"{Ports[Count + node]}", "--bind", "127.0.0.1",
        "--cluster-enabled", "yes", "--cluster-node-timeout", $"{timeoutMs}", "--save", "",
        "--repl-diskless-sync-delay", "0",
        "--dir", Directory.CreateDirectory(Path.Combine(_folder, $"{node}")).FullName,
    ];

    // "… Marking node ID as failing" or "… FAIL message received from ID about ID": the subject is the last id.
    protected override (int Subject, DateTime At)? Read(int node, string line)
    {
        if (line.Contains("Failover election won", StringComparison.Ordinal))
        {
            _elections.Enqueue(TimeOf(line));
        }

        if (!line.Contains("as failing", StringComparison.Ordinal)
            && !line.Contains("FAIL message", StringComparison.Ordinal))
        {
            return null;
        }

        var subject = Enumerable.Range(0, Count).MaxBy(one => line.LastIndexOf(_ids[one], StringComparison.Ordinal));
        return (subject, TimeOf(line));
    }

    // As in the simulator, the last node of each shard is its primary.
    protected override async Task FormAsync()
    {
        var shardSize = HasReplicas ? 2 : 1;
        for (var node = 0; node < Count; node++)
        {
            await AwaitAsync(async () =>
            {
                _ids[node] = (await AskAsync(node, "CLUSTER MYID"))[1];
                return _ids[node].Length == 40;
            });
            if ((node + 1) % shardSize == 0)
            {
                var first = Slots * (node + 1 - shardSize) / Count;
                await AskAsync(node, $"CLUSTER ADDSLOTSRANGE {first} {Slots * (node + 1) / Count - 1}");
            }

            await AskAsync(node, $"CLUSTER MEET 127.0.0.1 {Ports[0]} {Ports[Count]}");
        }

        for (var node = 0; HasReplicas && node < Count; node += shardSize)
        {
            await AwaitAsync(async () => (await AskAsync(node, $"CLUSTER REPLICATE {_ids[node + 1]}"))[0] == "+OK");
        }
    }

    // Each failover swaps the roles of n2 and n3. The key is theirs: a replica without data waits longer in Valkey.
    protected override async Task PrepareFaultAsync()
    {
        if (HasReplicas)
        {
            Victim = (await AskAsync(3, "INFO replication")).Contains("role:master") ? 3 : 2;
            await AskAsync(Victim, "SET c 1");
            _elections.Clear();
        }
    }

    protected override async Task<DateTime?> FindFailoverAsync(bool isCertain)
    {
        if (HasReplicas && isCertain)
        {
            await AwaitAsync(() => Task.FromResult(!_elections.IsEmpty));
        }

        return _elections.TryPeek(out var at) ? at : null;
    }

    protected override async Task<bool> IsWholeAsync() =>
        (await AskAllAsync("CLUSTER INFO")).Count(line => line == $"cluster_slots_ok:{Slots}") == Count
        && (await AskAllAsync("INFO replication")).Count(line => line == "master_link_status:up")
            == (HasReplicas ? Count / 2 : 0);

    private static DateTime TimeOf(string line) =>
        DateTime.ParseExact(line.Split(' ', 2)[1][..TimeFormat.Length], TimeFormat, CultureInfo.InvariantCulture);

    private async Task<long> CountPingsAsync() => (await AskAllAsync("CLUSTER INFO")).Select(line => line.Split(':'))
        .Where(fact => fact[0] == "cluster_stats_messages_ping_sent")
        .Sum(fact => long.Parse(fact[1], CultureInfo.InvariantCulture));

    private async Task<IEnumerable<string>> AskAllAsync(string command) =>
        (await Task.WhenAll(Enumerable.Range(0, Count).Select(node => AskAsync(node, command))))
        .SelectMany(lines => lines);

    private async Task<string[]> AskAsync(int node, string command)
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, Ports[node]);
        }
        catch (SocketException refused)
        {
            throw new IOException("The server has not started yet.", refused);
        }

        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"{command}\r\nQUIT\r\n"));
        using var reader = new StreamReader(client.GetStream());
        return (await reader.ReadToEndAsync()).Split("\r\n");
    }
}
