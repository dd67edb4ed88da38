using System.Diagnostics;
using System.Globalization;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>A way to stop a node for a while.</summary>
public enum StopKind
{
    /// <summary>SIGTERM: the node leaves, as with Ctrl+C.</summary>
    Leave,

    /// <summary>SIGKILL.</summary>
    Kill,

    /// <summary>SIGSTOP, and later SIGCONT.</summary>
    Freeze,
}

/// <summary>
/// The two nodes of README.md, of which only the second has a contact. Each is stopped in turn while the value changes.
/// </summary>
public static class RestartTrial
{
    /// <summary>Runs the trial.</summary>
    /// <param name="keepsData">Whether the nodes have data folders.</param>
    /// <param name="stops">How the nodes are stopped, and for how long.</param>
    /// <param name="flags">Further flags of the nodes.</param>
    /// <returns>
    /// For each stop of each node, the time from its start until it has the value that it missed, and the other node
    /// has one that was then set at it.
    /// </returns>
    /// <exception cref="TimeoutException">The nodes did not agree within a minute.</exception>
    public static async Task<IReadOnlyList<(string Stop, TimeSpan Took)>> RunAsync(
        bool keepsData, IEnumerable<(StopKind Kind, TimeSpan Time)> stops, params string[] flags)
    {
        using var cluster = new ChildCluster();
        await cluster.StartAsync(2, index =>
            keepsData ? ["--data", cluster.FolderOf(FormattableString.Invariant($"data{index}")), .. flags] : flags);
        var results = new List<(string, TimeSpan)>();
        var value = 100;
        foreach (var ((kind, time), index) in stops.SelectMany(stop => new[] { (stop, 0), (stop, 1) }))
        {
            var node = cluster.Nodes[index];
            await StopAsync(node, kind);
            await ChildNode.UntilAsync(() => cluster.Nodes[1 - index].SetAsync(++value));
            await Task.Delay(time);

            var watch = Stopwatch.StartNew();
            if (kind == StopKind.Freeze)
            {
                await node.SignalAsync("CONT");
            }
            else
            {
                await node.StartAndWaitAsync();
            }

            await cluster.UntilAllHoldAsync(value.ToString(CultureInfo.InvariantCulture));
            await ChildNode.UntilAsync(() => node.SetAsync(++value));
            await cluster.UntilAllHoldAsync(value.ToString(CultureInfo.InvariantCulture));
            results.Add((FormattableString.Invariant($"{node.Name}, {kind}, {time.TotalSeconds} s"), watch.Elapsed));
        }

        return results;
    }

    private static async Task StopAsync(ChildNode node, StopKind kind)
    {
        switch (kind)
        {
            case StopKind.Leave: await node.TerminateAsync(); break;
            case StopKind.Freeze: await node.FreezeAsync(); break;
            default: node.Kill(); break;
        }
    }
}
