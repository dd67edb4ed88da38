using System.Security.Cryptography;
using System.Text.Json;
using GossipLab.Core.Hosting;
using GossipLab.Node.Json;
using GossipLab.Node.Security;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>Faults that begin and end together. Nodes are given by their numbers, 0 to 4.</summary>
public sealed record FaultStep
{
    /// <summary>The nodes on one side of a partition; empty for no partition.</summary>
    public IReadOnlyList<int> Side { get; init; } = [];

    /// <summary>The nodes that get SIGKILL, and start again at the end.</summary>
    public IReadOnlyList<int> Killed { get; init; } = [];

    /// <summary>The nodes that get SIGSTOP, and SIGCONT at the end.</summary>
    public IReadOnlyList<int> Frozen { get; init; } = [];

    /// <summary>Share of all messages that are lost, 0 to 1.</summary>
    public double Loss { get; init; }

    /// <summary>Minimum duration. After it, each running node must answer one more set.</summary>
    public TimeSpan Duration { get; init; }
}

/// <summary>Records the history of five node processes with concurrent clients and faults.</summary>
public sealed class HistoryTrial
{
    private const int Nodes = 5;

    private readonly ChildCluster _cluster;
    private readonly SignedClient _signed;
    private readonly List<Isolation> _isolations = [];

    private HistoryTrial(ChildCluster cluster, string secret)
    {
        _cluster = cluster;
        _signed = new SignedClient(
            cluster.Client, new PeerCredentials(new RequestSigner([secret], TimeProvider.System), new(), false));
    }

    /// <summary>Returns random steps, and a last one in which two nodes have time to forget the other three.</summary>
    /// <param name="count">Number of random steps.</param>
    /// <param name="seed">Random seed.</param>
    public static IReadOnlyList<FaultStep> RandomSteps(int count, int seed)
    {
        var random = new Random(seed);
        return
        [
            .. Enumerable.Range(0, count).Select(_ => RandomStep(random)),
            new FaultStep { Frozen = [0, 1, 2], Duration = TimeSpan.FromSeconds(70) },
        ];
    }

    /// <summary>Runs the steps one after the other. Before and after each, all nodes must acknowledge a set.</summary>
    /// <param name="steps">The faults.</param>
    /// <param name="hasVoters">Whether sets need a majority.</param>
    /// <param name="seed">Random seed of the clients.</param>
    /// <param name="flags">Further flags of the nodes.</param>
    public static async Task<History> RunAsync(
        IEnumerable<FaultStep> steps, bool hasVoters, int seed, params string[] flags)
    {
        using var cluster = new ChildCluster();
        var secret = RandomNumberGenerator.GetHexString(32);
        var token = RandomNumberGenerator.GetHexString(32);
        await File.WriteAllTextAsync(cluster.FolderOf("secret"), secret);
        await File.WriteAllTextAsync(cluster.FolderOf("token"), token);
        string[] voters = hasVoters ? ["--voters", "n0,n1,n2,n3,n4"] : [];
        await cluster.StartAsync(Nodes, index =>
        [
            "--data", cluster.FolderOf(FormattableString.Invariant($"data{index}")), "--faults", "on",
            "--secret-file", cluster.FolderOf("secret"), "--token-file", cluster.FolderOf("token"),
            .. voters, .. flags,
        ]);
        var trial = new HistoryTrial(cluster, secret);
        var clients = new HistoryClients(cluster, token, new Random(seed));
        await using (clients)
        {
            await clients.UntilSetsAnsweredAsync(cluster.Nodes, mustBeDone: true);
            foreach (var step in steps)
            {
                await trial.RunAsync(step, clients);
            }
        }

        return new History([.. clients.Operations], trial._isolations, await trial.ReadFinalAsync());
    }

    private static FaultStep RandomStep(Random random)
    {
        int[] order = [.. Enumerable.Range(0, Nodes)];
        random.Shuffle(order);
        var killed = random.Next(3);
        var frozen = random.Next(3);
        return new FaultStep
        {
            Killed = order[..killed],
            Frozen = order[killed..(killed + frozen)],
            Side = random.Next(2) == 0 ? [.. random.GetItems(order, 2).Distinct()] : [],
            Loss = random.Next(4) == 0 ? 0.3 : 0,
            Duration = TimeSpan.FromMilliseconds(random.Next(8_000)),
        };
    }

    private async Task RunAsync(FaultStep step, HistoryClients clients)
    {
        ChildNode[] Of(IEnumerable<int> numbers) => [.. numbers.Select(number => _cluster.Nodes[number])];
        var side = Of(step.Side);
        var killed = Of(step.Killed);
        var frozen = Of(step.Frozen);
        var running = _cluster.Nodes.Except(killed).Except(frozen).ToArray();
        await SetNetworkAsync(side, step.Loss);
        Array.ForEach(killed, node => node.Kill());
        await Task.WhenAll(frozen.Select(node => node.FreezeAsync()));

        var start = clients.Now;
        await Task.Delay(step.Duration);
        await clients.UntilSetsAnsweredAsync(running, mustBeDone: false);
        _isolations.AddRange(running.GroupBy(side.Contains).Where(group => group.Count() <= Nodes / 2)
            .SelectMany(group => group).Select(node => new Isolation(node.Name, start, clients.Now)));

        await Task.WhenAll(frozen.Select(node => node.SignalAsync("CONT")));
        await Task.WhenAll(killed.Select(node => node.StartAndWaitAsync()));
        await SetNetworkAsync([], loss: 0);
        await clients.UntilSetsAnsweredAsync(_cluster.Nodes, mustBeDone: true);
    }

    private Task SetNetworkAsync(ChildNode[] side, double loss) => Task.WhenAll(_cluster.Nodes.Select(async node =>
    {
        var blocked = _cluster.Nodes.Where(other => side.Contains(other) != side.Contains(node));
        var body = JsonSerializer.SerializeToUtf8Bytes(
            new FaultSettings(loss, 0, [.. blocked.Select(other => other.Address)]), NodeJson.Default.FaultSettings);
        using var answer = await _signed.SendAsync(new SignedRequest(HttpMethod.Put, node.Of("/v1/faults"), body),
            HttpCompletionOption.ResponseContentRead, CancellationToken.None);
        answer.EnsureSuccessStatusCode();
    }));

    private async Task<NamedValue[]> ReadFinalAsync()
    {
        NamedValue[] held = [];
        try
        {
            await ChildNode.UntilAsync(async () =>
            {
                held = await Task.WhenAll(_cluster.Nodes.Select(node => node.ValueAsync()));
                return held.Distinct().Count() == 1;
            });
        }
        catch (TimeoutException)
        {
            // The checker reports the different values.
        }

        return held;
    }
}
