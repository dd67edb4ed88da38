using System.Globalization;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>
/// Repeatedly kills a node while clients set its value, restarts it, and checks whether every acknowledged write is
/// still present. The node is alone, so no other member can restore lost data. Before every second kill, the node is
/// frozen, resumed and frozen again.
/// </summary>
public static class CrashTrial
{
    private const int Clients = 4;
    private const int MaxLifeMs = 120;

    /// <summary>Runs the trial.</summary>
    /// <param name="cycles">Number of kills.</param>
    /// <param name="seed">Random seed for the times of the kills.</param>
    /// <param name="to">Receives progress messages.</param>
    /// <returns>The number of acknowledged writes, and the cycles after which one of them was missing.</returns>
    public static async Task<(long Acknowledged, IReadOnlyList<int> Missing)> RunAsync(
        int cycles, int seed, TextWriter to)
    {
        using var cluster = new ChildCluster();
        var random = new Random(seed);
        var node = cluster.Add(null, "--data", cluster.FolderOf("data"));
        var missing = new List<int>();
        long acknowledged = 0, newest = 0;
        await node.StartAndWaitAsync();
        for (var cycle = 1; cycle <= cycles; cycle++)
        {
            var sets = await RunAndKillAsync(node, cycle * 10_000_000L, random.Next(MaxLifeMs), cycle % 2 == 0);
            acknowledged += sets.Sum(set => set.Count);
            newest = Math.Max(newest, sets.Max(set => set.Newest));
            await node.StartAndWaitAsync();
            var kept = await node.ValueAsync();
            if (kept.Generation < newest)
            {
                missing.Add(cycle);
            }

            newest = kept.Generation;
            if (cycle % 100 == 0)
            {
                await to.WriteLineAsync(string.Create(CultureInfo.InvariantCulture,
                    $"{cycle} of {cycles} cycles, {acknowledged:N0} acknowledged writes, {missing.Count} missing"));
            }
        }

        return (acknowledged, missing);
    }

    private static async Task<(long Count, long Newest)[]> RunAndKillAsync(
        ChildNode node, long first, int lifeMs, bool freezes)
    {
        // Wait for at least one acknowledged write, even on a slow machine.
        var acknowledged = new TaskCompletionSource();
        var clients = Enumerable.Range(0, Clients)
            .Select(client => SetUntilDeadAsync(node, first + client * 1_000_000, acknowledged)).ToArray();
        await Task.WhenAny(acknowledged.Task, Task.WhenAll(clients));
        await Task.Delay(lifeMs);
        if (freezes && !OperatingSystem.IsWindows())
        {
            await node.FreezeAsync();
            await node.SignalAsync("CONT");
            await node.FreezeAsync();
        }

        node.Kill();
        return await Task.WhenAll(clients);
    }

    // Each acknowledged write has its own generation, so the highest one shows whether any is missing.
    private static async Task<(long Count, long Newest)> SetUntilDeadAsync(
        ChildNode node, long first, TaskCompletionSource acknowledged)
    {
        var count = 0L;
        var newest = 0L;
        while (await node.PutAsync(first + count) is { } value)
        {
            count++;
            newest = value.Generation;
            acknowledged.TrySetResult();
        }

        return (count, newest);
    }
}
