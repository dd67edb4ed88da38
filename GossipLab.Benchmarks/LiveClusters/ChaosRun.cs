using System.Diagnostics;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>
/// Runs rounds of faults against a <see cref="ChaosCluster"/> while members send events. After each round, all members
/// must list the same ten, and each must have every event once. Member 0 is never restarted: its memory is measured.
/// </summary>
internal sealed class ChaosRun(ChaosCluster cluster, ProgramNetwork network, Random random, TextWriter output)
{
    private const int NamesPerRound = 5_000;
    private const long MaxHeapGrowth = 2 << 20;

    private static readonly TimeSpan MaxSettling = TimeSpan.FromMinutes(4);

    // The 10 s of the library, and one more for a packet that waits in a busy process.
    private static readonly TimeSpan MaxHealthyWhileCut = TimeSpan.FromSeconds(11);

    private static readonly string AllNames = string.Join(',', ChaosCluster.All.Select(ChaosCluster.NameOf));

    private static readonly string[] Faults =
    [
        "cut off a member", "rotate the key", "kill a member", "send 1,000 events", "freeze a member", "partition",
        "kill an agent", "stop a member", "freeze an agent", "restart a member at once",
    ];

    private readonly Dictionary<string, int> _rounds = [];
    private int _events;
    private int _names;
    private int _lost;
    private int _doubled;
    private int _failures;
    private TimeSpan _healthyWhileCut;

    /// <summary>Runs the rounds and prints a line for each. Returns whether all requirements hold.</summary>
    public static async Task<bool> RunAsync(TimeSpan duration, int names, int seed, TextWriter output)
    {
        var network = await ProgramNetwork.CreateAsync(ChaosCluster.Count);
        using var cluster = new ChaosCluster(network);
        var run = new ChaosRun(cluster, network, new Random(seed), output);
        await output.WriteLineAsync($"seed {seed}");
        ChaosCluster.All.ToList().ForEach(cluster.Start);
        await run.SettleAsync("start", [], restarted: -1);
        var clock = Stopwatch.StartNew();
        var isChurn = false;
        for (var round = 0; (clock.Elapsed < duration || run._names < names) && run._failures == 0;)
        {
            isChurn = !isChurn && run._names < Math.Min(names, names * 1.25 * (clock.Elapsed / duration) - 1);
            await run.PlayAsync(isChurn ? "churn" : Faults[round++ % Faults.Length], names);
        }

        return run.Conclude(clock.Elapsed);
    }

    private async Task PlayAsync(string fault, int names)
    {
        _rounds[fault] = _rounds.GetValueOrDefault(fault) + 1;
        var victim = fault.Contains("agent") ? random.Next(ChaosCluster.FirstAgent + 1, ChaosCluster.Count)
            : random.Next(1, ChaosCluster.FirstAgent);
        var isRestarted = fault.Split(' ')[0] is "kill" or "stop" or "restart";
        var senders = ChaosCluster.All
            .Where(node => node != victim || (!isRestarted && node < ChaosCluster.FirstAgent));
        var sent = new List<string>();
        await Task.WhenAll(InjectAsync(fault, victim, names), SendAsync([.. senders], sent, fault.StartsWith("send")));
        await SettleAsync(fault, sent, isRestarted ? victim : -1);
    }

    private async Task SendAsync(int[] senders, List<string> sent, bool isBurst)
    {
        for (var count = 0; count < (isBurst ? 1_000 : 30); count++)
        {
            sent.Add($"e{_events++}");
            await cluster.SendAsync(isBurst ? 0 : senders[random.Next(senders.Length)], sent[^1]);
            await Task.Delay(isBurst ? 0 : 400);
        }
    }

    private async Task InjectAsync(string fault, int victim, int names)
    {
        // Shorter and longer than dead members are listed.
        var outage = TimeSpan.FromSeconds(random.Next(2) == 0 ? 15 : 45);
        await Task.Delay(2_000);
        switch (fault.Split(' ')[0])
        {
            case "churn":
                var count = Math.Min(NamesPerRound, names - _names);
                if (!await cluster.ChurnAsync(_names, count))
                {
                    _failures++;
                }

                _names += count;
                break;
            case "rotate":
                if (!await cluster.RotateKeyAsync())
                {
                    _failures++;
                }

                break;
            case "cut" or "partition":
                await network.CutAsync(fault == "partition" ? [0, 2, 4, 6, 8] : [victim], ChaosCluster.All);
                var cutAt = DateTime.UtcNow;
                await Task.Delay(outage);
                var healthy = fault == "partition" ? default : cluster.Reports[victim].HealthyAt - cutAt;
                if (healthy > _healthyWhileCut)
                {
                    _healthyWhileCut = healthy;
                }

                await network.HealAsync();
                break;
            case "freeze":
                cluster[victim].Freeze();
                await Task.Delay(outage);
                cluster[victim].Resume();
                break;
            case "kill" or "restart" or "stop":
                if (fault.StartsWith("stop"))
                {
                    await cluster[victim].StopAsync();
                }
                else
                {
                    await Task.Run(cluster[victim].Kill);
                }

                await Task.Delay(fault.StartsWith("restart") ? default : outage);
                cluster.Start(victim);
                break;
        }
    }

    // A member that was restarted need not have the events of its round.
    private async Task SettleAsync(string fault, List<string> sent, int restarted)
    {
        int Lost() => ChaosCluster.All.Where(node => node != restarted)
            .Sum(node => sent.Count(name => !cluster.Reports[node].Events.ContainsKey(name)));
        async Task<bool> AreListsEqualAsync() => cluster.Reports.Take(ChaosCluster.FirstAgent)
            .All(report => report.Live == AllNames && DateTime.UtcNow - report.HealthyAt < TimeSpan.FromSeconds(2))
            && (await Task.WhenAll(ChaosCluster.All.Select(cluster.ListAsync))).All(list => list == AllNames);

        var clock = Stopwatch.StartNew();
        var isQuiet = await ChildProgram.UntilAsync(MaxSettling, async () => Lost() == 0 && await AreListsEqualAsync());
        _lost += Lost();
        _doubled = Math.Max(_doubled, cluster.Reports.Sum(report => report.Events.Count(one => one.Value > 1)));
        if (!isQuiet)
        {
            _failures++;
        }

        await cluster[0].WriteLineAsync("memory");
        await output.WriteLineAsync($"{DateTime.UtcNow:HH:mm:ss}  {fault}: {(isQuiet ? "quiet" : "NOT quiet")} after "
            + $"{clock.Elapsed.TotalSeconds:0} s; {_events} events, {_lost} lost, {_doubled} doubled; {_names} names");
        foreach (var node in isQuiet ? [] : ChaosCluster.All)
        {
            await output.WriteLineAsync($"--- {ChaosCluster.NameOf(node)} lists {await cluster.ListAsync(node)}, lacks "
                + $"{string.Join(',', sent.Except(cluster.Reports[node].Events.Keys))}\n{cluster[node].LastLines}");
        }
    }

    private bool Conclude(TimeSpan elapsed)
    {
        var memory = cluster.Reports[0].Memory.ToArray();

        // A leak raises the median. The largest sample can fall into a state exchange, whose lists are freed after it.
        var halves = memory.Chunk(Math.Max(1, (memory.Length + 1) / 2)).Select(half => (
            Heap: half.Select(one => one.Heap).Order().ElementAt(half.Length / 2),
            Resident: half.Max(one => one.Resident))).ToArray();
        output.WriteLine($"""

            {elapsed.TotalMinutes:0.0} minutes: {string.Join(", ", _rounds.Select(one => $"{one.Value} × {one.Key}"))}
            names that came and went: {_names}
            rounds that failed: {_failures} of {_rounds.Values.Sum()}
            events: {_events} sent, {_lost} lost, {_doubled} doubled
            "Healthy" while cut off (s): {_healthyWhileCut.TotalSeconds:0.0}, limit {MaxHealthyWhileCut.Seconds}
            heap after each round (MB): {string.Join(" ", memory.Select(one => $"{one.Heap / 1e6:0.0}"))}
            median heap in each half (MB): {string.Join(", ", halves.Select(half => $"{half.Heap / 1e6:0.0}"))}
            largest resident memory (MB): {string.Join(", ", halves.Select(half => $"{half.Resident / 1e6:0}"))}
            """);
        return _failures + _lost + _doubled == 0 && _healthyWhileCut <= MaxHealthyWhileCut
            && halves is [var first, var second] && second.Heap <= first.Heap + MaxHeapGrowth;
    }
}
