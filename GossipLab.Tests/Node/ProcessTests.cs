using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Node.Storage;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>
/// Runs nodes as processes that join, are killed and are stopped. The same scenarios with measured times run with
/// <c>dotnet run -c Release --project GossipLab.Benchmarks -- nodes four</c>.
/// </summary>
[RealTime]
public sealed class ProcessTests
{
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Four_processes_pass_the_basic_cluster_scenarios() =>
        Assert.Empty(await FourNodes.RunAsync(TextWriter.Null, isFull: false));

    /// <summary>
    /// Each time the node misses more than a million writes. They are written directly into a journal, because sending
    /// them would take 25 s.
    /// </summary>
    [Fact]
    public async Task A_process_that_joins_resumes_or_restarts_far_behind_gets_the_value()
    {
        using var cluster = new ChildCluster();
        var founder = cluster.Add(null, "--preset", "fast");
        var writer = cluster.Add(founder, "--preset", "fast", "--data", cluster.FolderOf("writer"));
        var late = cluster.Add(founder, "--preset", "fast", "--data", cluster.FolderOf("late"));
        await founder.StartAndWaitAsync();

        await SetFarAheadAsync(1);
        await late.StartAndWaitAsync();
        await cluster.UntilAllHoldAsync("1");

        await late.SignalAsync("STOP");
        await SetFarAheadAsync(2);
        await late.SignalAsync("CONT");
        await cluster.UntilAllHoldAsync("2");

        late.Kill();
        await SetFarAheadAsync(3);
        await late.StartAndWaitAsync();
        await cluster.UntilAllHoldAsync("3");
        await ChildNode.UntilAsync(async () =>
        {
            using var answer = await cluster.Client.GetAsync(late.Of("/readyz"), Cancel);
            return answer.IsSuccessStatusCode;
        });

        async Task SetFarAheadAsync(int value)
        {
            if (value > 1)
            {
                writer.Kill();
            }

            using (var journal = new NodeJournal(cluster.FolderOf("writer")))
            {
                journal.Load();
                journal.Save(new PersistedState(value, value * 1_000_000_000L, writer.Name, (uint)value));
            }

            await writer.StartAndWaitAsync();
            await ChildNode.UntilAsync(async () => (await founder.ValueAsync()).Value == value);
        }
    }

    [Fact]
    public async Task Idle_connections_do_not_block_other_clients()
    {
        await using var servers = new NodeServers();
        var node = await servers.StartAsync(NodeServers.Quick());
        var open = await Flood.OpenAsync(NodeServers.AddressOf(node, "/").Port, 500);

        Assert.Equal("ok\n", await servers.Client.GetStringAsync(NodeServers.AddressOf(node, "/healthz"), Cancel));

        foreach (var client in open)
        {
            client.Dispose();
        }
    }
}
