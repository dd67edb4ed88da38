using System.Diagnostics;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>
/// Injects faults into the cluster of one real program, one after the other, and compares the verdicts of the page, the
/// running command and single checks with the truth. After each fault, all must return to "healthy".
/// </summary>
internal sealed class VerdictTable(ProgramCluster cluster, ClusterWatchers watchers)
{
    private const int Victim = 2;

    // Longer than memberlist lists a dead member, and than autopilot needs to remove it.
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(50);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    public static IReadOnlyList<string> Faults { get; } =
        ["none", "kill", "freeze", "partition", "graceful leave", "rolling restart", "failover"];

    private ProgramSetup Setup => cluster.Setup;

    /// <summary>Returns a cell for each fault. After a wrong one, the others are not tried.</summary>
    public static async Task<IReadOnlyList<VerdictCell>> RunAsync(
        ProgramSetup setup, IEnumerable<string> faults, TextWriter progress)
    {
        using var cluster = ProgramCluster.Of(setup);
        await using var watchers = new ClusterWatchers(cluster);
        var table = new VerdictTable(cluster, watchers);
        var cells = new List<VerdictCell>();
        foreach (var fault in faults)
        {
            try
            {
                if (cells.Count == 0)
                {
                    await table.StartAsync();
                }

                cells.Add(cells.Exists(cell => !cell.IsRight)
                    ? new(fault, "not tried", IsRight: false) : new(fault, await table.TryAsync(fault), IsRight: true));
            }
            catch (Exception wrong) when (wrong is IOException or TimeoutException)
            {
                cells.Add(new(fault, $"WRONG: {wrong.Message}", IsRight: false));
            }

            await progress.WriteLineAsync($"{setup.Program}, {fault}: {cells[^1].Text}");
        }

        return cells;
    }

    private async Task StartAsync()
    {
        Enumerable.Range(0, cluster.Count).ToList().ForEach(cluster.Start);
        for (var node = 0; node < cluster.Count; node++)
        {
            await cluster.JoinAsync(node);
        }

        await RequireHealthyCheckAsync(cluster.Count);
        await watchers.StartAsync();
        await RequireHealthyAsync(cluster.Count);
    }

    private async Task<string> TryAsync(string fault)
    {
        var refutations = watchers.Page.Refutations;
        switch (fault)
        {
            case "kill" or "freeze" or "partition":
                var cell = await TryOutageAsync(fault);
                await RepairAsync(fault);
                return cell;
            case "graceful leave":
                cluster.Start(cluster.Count);
                await cluster.JoinAsync(cluster.Count);
                await RequireHealthyAsync(cluster.Count + 1);
                await cluster.LeaveAsync(cluster.Count);
                break;
            case "rolling restart":
                for (var node = 0; node < cluster.Count; node++)
                {
                    if (Setup.Program == "Serf")
                    {
                        await cluster.LeaveAsync(node);
                    }
                    else
                    {
                        await cluster[node].StopAsync();
                    }

                    cluster.Start(node);
                    await RequireHealthyAsync(cluster.Count);
                }

                break;
            case "failover" when cluster is RedisLikeCluster redis:
                await redis.FailOverAsync();
                await RequireAsync("a new primary without a refutation", () => watchers.Page.Refutations == refutations
                    && watchers.Page.History.Any(episode => episode.Text.StartsWith("is primary of 5,461 slots")));
                break;
            case "failover":
                return "";
        }

        await RequireHealthyAsync(cluster.Count);
        return "healthy; 0";
    }

    private async Task<string> TryOutageAsync(string fault)
    {
        var truth = fault == "partition" ? VerdictKind.Disagree : VerdictKind.Down;
        var clock = Stopwatch.StartNew();
        if (fault == "partition")
        {
            await Setup.Network.CutAsync([Victim], Enumerable.Range(0, cluster.Count));
        }
        else
        {
            await Task.Run(fault == "kill" ? cluster[Victim].Kill : cluster[Victim].Freeze);
        }

        if (fault != "partition") // Only the members themselves can notice a partition.
        {
            await RequireFailedCheckAsync();
        }

        await RequireVerdictAsync(truth, cluster.Count);
        var noticedAfter = clock.Elapsed;
        var checks = new List<string> { await RequireFailedCheckAsync() };
        if (await ChildProgram.UntilAsync(Setup.IsQuick ? default : Outage, () => Task.FromResult(
            watchers.Page.Verdict.Kind == VerdictKind.Healthy || watchers.Command.StartsWith("healthy"))))
        {
            throw new IOException("\"healthy\" during the outage");
        }

        await RequireVerdictAsync(truth, cluster.Count);

        // Nothing in Alertmanager's list tells that a member is missing.
        checks.Add(await RequireFailedCheckAsync(Setup.Program == "Alertmanager" ? ["--expect", "3"] : []));
        return $"{WordOf(truth)} after {noticedAfter.TotalSeconds:0} s; "
            + $"3 ({string.Join(", then ", checks.Distinct())})";
    }

    // Consul and Nomad do not ask a server that they have removed to return.
    private async Task RepairAsync(string fault)
    {
        if (fault == "partition")
        {
            await Setup.Network.HealAsync();
        }

        if (fault == "freeze")
        {
            cluster[Victim].Resume();
        }

        if (fault == "kill" || !await ChildProgram.UntilAsync(
            Outage, () => Task.FromResult(watchers.Page.Verdict.Kind == VerdictKind.Healthy)))
        {
            cluster.Start(Victim);
        }

        await RequireHealthyAsync(cluster.Count);
    }

    private static string WordOf(VerdictKind kind) => kind.ToString().ToLowerInvariant();

    private async Task RequireHealthyAsync(int members)
    {
        await RequireHealthyCheckAsync(members);
        await RequireVerdictAsync(VerdictKind.Healthy, members);
    }

    private Task RequireVerdictAsync(VerdictKind kind, int members) => RequireAsync(
        $"\"{WordOf(kind)}\" for {members} members", () => watchers.Page.Verdict is var page
            && (page.Kind, page.Expected, page.Down.Count) == (kind, members, kind == VerdictKind.Down ? 1 : 0)
            && watchers.Command.StartsWith($"{WordOf(kind)}: {page.Headline}"));

    private async Task RequireAsync(string expected, Func<bool> holds)
    {
        if (!await ChildProgram.UntilAsync(Patience, () => Task.FromResult(holds())))
        {
            throw new IOException(
                $"expected {expected}; page: {watchers.Page.Verdict.Text} Command: {watchers.Command}");
        }
    }

    private async Task RequireHealthyCheckAsync(int members)
    {
        var last = (Code: 0, Verdict: "");
        if (!await ChildProgram.UntilAsync(Patience, IsHealthyAsync))
        {
            throw new IOException($"expected exit code 0 for {members} members: {last}\n{cluster[0].LastLines}");
        }

        async Task<bool> IsHealthyAsync()
        {
            last = await watchers.CheckAsync();
            return last.Code == 0 && last.Verdict.StartsWith($"healthy: All {members} ");
        }
    }

    private async Task<string> RequireFailedCheckAsync(params string[] options) =>
        await watchers.CheckAsync(options) is var (code, verdict) && code == 3
            ? verdict.Split(':')[0] : throw new IOException($"exit code {code} during the outage: {verdict}");
}

/// <summary>The result of one fault in the cluster of one program.</summary>
/// <param name="Fault">The fault.</param>
/// <param name="Text">The verdict of the page and the command, then the exit code and the verdict of checks.</param>
/// <param name="IsRight">Whether all of them were true.</param>
public sealed record VerdictCell(string Fault, string Text, bool IsRight);
