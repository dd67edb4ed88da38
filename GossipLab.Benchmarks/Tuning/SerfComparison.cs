using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Core.Primitives;
using GossipLab.Operations.Tuning;

namespace GossipLab.Benchmarks.Tuning;

/// <summary>
/// Compares suspicions and false deaths of real Serf agents, each in a network namespace that drops packets at random,
/// with those of simulated ones.
/// </summary>
internal static class SerfComparison
{
    private const double MaxFactor = 2;
    private const int SimulatedHours = 10;

    private static readonly TimeSpan Settling = TimeSpan.FromMinutes(1);

    private static readonly (string Profile, int Nodes, uint LossPercent)[] Points =
    [
        ("lan", 3, 35), ("lan", 8, 20), ("lan", 8, 40), ("lan", 16, 30), ("lan", 16, 50), ("local", 8, 20),
        ("local", 16, 25),
    ];

    /// <summary>Runs all clusters at the same time, and prints one line for each.</summary>
    /// <returns>Whether no simulated rate is more than a factor of 2 outside the bounds of the real one.</returns>
    public static async Task<bool> RunAsync(TimeSpan duration, TextWriter output)
    {
        var logs = await Task.WhenAll(Points.Select(point => ObserveAsync(point, duration)));
        await output.WriteLineAsync("| profile | nodes | loss | failed probes: real | simulated | TCP spared "
            + "| false deaths: real | simulated | TCP spared |\n|---|--:|--:|--:|--:|--:|--:|--:|--:|");
        var isGood = true;
        foreach (var ((profile, nodes, percent), log) in Points.Zip(logs))
        {
            var plan = TuningPlan.For(GossipConfiguration.Read($$"""{ "node_name": "a", "profile": "{{profile}}" }"""),
                new TuningCluster { Nodes = nodes, Loss = Ratio.Percent(percent) });
            var simulated = Simulate(plan, delaysStreams: true);
            var spared = Simulate(plan, delaysStreams: false);
            var probes = Estimate.OfRate([log.FailedProbes], duration.TotalHours);
            var deaths = Estimate.OfRate([log.FalseDeaths], duration.TotalHours);
            await output.WriteLineAsync($"| {profile} | {nodes} | {percent} % | {probes.Value:N0} "
                + $"| {simulated.Probes:N0} | {spared.Probes:N0} | {deaths.Value:N0} "
                + $"({TuningFigures.Rough(deaths.Low)} to {TuningFigures.Rough(deaths.High)}) "
                + $"| {simulated.Deaths:N0} | {spared.Deaths:N0} |");
            isGood &= IsNear(probes, simulated.Probes) && IsNear(deaths, simulated.Deaths);
        }

        await output.WriteLineAsync($"\nAll rates are per hour. Real agents ran for {duration.TotalMinutes} minutes.");
        return isGood;
    }

    private static bool IsNear(Estimate real, double simulated) =>
        simulated >= real.Low / MaxFactor && simulated <= real.High * MaxFactor;

    private static (double Probes, double Deaths) Simulate(TuningPlan plan, bool delaysStreams)
    {
        var scenario = plan.Simulation.ScenarioOf(new(plan.Options, TrialKind.Steady), 0);
        var run = TuningSimulation.Measure(
            scenario with { Network = scenario.Network with { LossDelaysStreams = delaysStreams } },
            new TuningObserver(plan.Cluster, Instant.Zero + Settling), Settling + TimeSpan.FromHours(SimulatedHours));
        return ((double)run.FailedProbes / SimulatedHours, (double)run.FalseDeaths / SimulatedHours);
    }

    private static async Task<SerfObservations> ObserveAsync(
        (string Profile, int Nodes, uint LossPercent) point, TimeSpan duration)
    {
        var network = await ProgramNetwork.CreateAsync(point.Nodes);
        var log = new SerfObservations();
        var agents = new List<ChildProgram>();
        try
        {
            foreach (var node in Enumerable.Range(0, point.Nodes))
            {
                string[] join = node == 0 ? [] : [$"-retry-join={network.AddressOf(0)}", "-retry-interval=1s"];
                agents.Add(new ChildProgram(network.At(node,
                    ["serf", "agent", $"-node=n{node}", $"-bind={network.AddressOf(node)}", $"-profile={point.Profile}",
                        .. join]), line => log.Read(node, line)));
                await Task.Delay(TimeSpan.FromSeconds(30.0 / point.Nodes)); // Spreads their push/pull exchanges.
            }

            if (!await ChildProgram.UntilAsync(Settling, () => Task.FromResult(log.Joins >= point.Nodes * point.Nodes)))
            {
                throw new IOException($"The agents did not form a cluster: {agents[^1].LastLines}");
            }

            await network.LoseAsync(point.Nodes, Ratio.Percent(point.LossPercent));
            await Task.Delay(Settling);
            log.IsCounting = true;
            await Task.Delay(duration);
            log.IsCounting = false;
            return log;
        }
        finally
        {
            agents.ForEach(agent => agent.Dispose());
        }
    }
}
