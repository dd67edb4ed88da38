using GossipLab.Analysis.Runs;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Models;

/// <summary>
/// Compares every model with simulated runs. The seeds are fixed, so every measurement gives the same numbers.
/// </summary>
public static class ModelChecks
{
    private const int Nodes = 256;
    private const int Runs = 60;
    private const int Draws = 20_000;
    private const int UntoldRounds = 6;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    /// <summary>All measurements, each as a function that runs it. Each takes a fraction of a second.</summary>
    public static IReadOnlyList<Func<ModelCheck>> All { get; } =
    [
        () => ToShare(Push(TickPhase.LockStep), 0, isHalf: true),
        () => ToShare(Push(TickPhase.LockStep), 0, isHalf: false),
        () => ToShare(Push(TickPhase.Random), 0, isHalf: true),
        () => ToShare(Push(TickPhase.Random), 0, isHalf: false),
        () => ToShare(Push(TickPhase.Random), 25, isHalf: true),
        () => ToShare(Push(TickPhase.Random), 25, isHalf: false),
        LogRounds,
        Untold,
        () => MeanLatency(LatencyKind.Exponential),
        () => MeanLatency(LatencyKind.LogNormal),
        .. EpidemicChecks.All,
        .. MembershipChecks.All,
    ];

    private static DisseminationOptions Push(TickPhase phase, int fanOut = 2) =>
        new() { Phase = phase, FanOut = fanOut };

    private static Scenario RunOf(DisseminationOptions options, uint lossPercent, int seed) => new()
    {
        Nodes = Nodes,
        Seed = (ulong)seed,
        Node = new GossipNodeOptions { Dissemination = options },
        Network = new NetworkOptions { Loss = Ratio.Percent(lossPercent) },
        Commands = [new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 7))],
    };

    private static ModelCheck ToShare(DisseminationOptions options, uint lossPercent, bool isHalf)
    {
        var network = RunOf(options, lossPercent, 1).Network;
        var curve = MeanField.Curve(Nodes, options, (network.Loss.Value, MeanField.MeanSeconds(network.Latency)), 0);
        var wanted = isHalf ? Nodes / 2.0 : Nodes - 0.5;
        var expected = curve.First(point => point.Informed >= wanted).Second;
        var measured = Mean(seed =>
        {
            var result = MeasuredRun.Measure(RunOf(options, lossPercent, seed), Limit, () => false);
            return (isHalf ? result?.ToHalf : result?.ToAll)?.TotalSeconds;
        });
        var ticks = options.Phase == TickPhase.LockStep ? "ticks in lockstep" : "ticks at random phases";
        var run = $"{Nodes} nodes, push to {options.FanOut}, {ticks}, loss {lossPercent} %";
        return new ModelCheck("mean-field", $"{run}: until {(isHalf ? "half" : "all")} are informed",
            "s", expected,
            measured, Runs);
    }

    private static ModelCheck LogRounds()
    {
        var options = Push(TickPhase.LockStep, fanOut: 1);
        var measured = Mean(seed => MeasuredRun.Measure(RunOf(options, 0, seed), Limit, () => false)?.ToAll is { } all
            ? Math.Floor(all / options.Interval) : null);
        return new ModelCheck("log-rounds",
            $"{Nodes} nodes, push to 1, ticks in lockstep: until all are informed", "rounds",
            Math.Log2(Nodes) + Math.Log(Nodes), measured, Runs);
    }

    // Compares the probability that explanations state for an uninformed node with the measured share of uninformed
    // nodes.
    private static ModelCheck Untold()
    {
        var options = Push(TickPhase.LockStep);
        var expected = 0.0;
        var measured = 0.0;
        for (var seed = 1; seed <= Runs; seed++)
        {
            var cluster = new SimulatedCluster(RunOf(options, 0, seed));
            var tellings = 0;
            for (var round = 1; round <= UntoldRounds; round++)
            {
                cluster.RunUntil(Instant.Zero + options.Interval * round - TimeSpan.FromMicroseconds(1));
                tellings += cluster.Census.Informed;
            }

            cluster.RunUntil(Instant.Zero + options.Interval * (UntoldRounds + 1) - TimeSpan.FromMicroseconds(1));
            expected += Math.Pow(1 - (double)options.FanOut / (Nodes - 1), tellings);
            measured += (double)(Nodes - cluster.Census.Informed) / (Nodes - 1);
        }

        return new ModelCheck("untold",
            $"{Nodes} nodes, push to 2, ticks in lockstep: share not informed after {UntoldRounds} rounds", "",
            expected / Runs, measured / Runs, Runs);
    }

    private static ModelCheck MeanLatency(LatencyKind kind)
    {
        var latency = new LatencyOptions { Kind = kind };
        var rng = new Rng(7);
        var seconds = 0.0;
        for (var draw = 0; draw < Draws; draw++)
        {
            seconds += latency.Sample(ref rng).TotalSeconds;
        }

        return new ModelCheck("mean-latency", $"{kind}, default settings", "ms",
            MeanField.MeanSeconds(latency) * 1000, seconds / Draws * 1000, Draws);
    }

    private static double Mean(Func<int, double?> measure) =>
        Enumerable.Range(1, Runs).Select(measure).OfType<double>().Average();
}

/// <summary>Comparison of a model's prediction with simulated runs.</summary>
/// <param name="Model">
/// Name of the model: <c>mean-field</c>, <c>log-rounds</c>, <c>untold</c>, <c>mean-latency</c>, <c>fan-out-rounds</c>,
/// <c>rumour-residue</c>, <c>rumour-tellers</c>, <c>logistic</c>, <c>serf-simulator</c>, <c>first-probe</c>,
/// <c>false-failure</c> or <c>suspicion</c>.
/// </param>
/// <param name="Case">Description of the simulated case.</param>
/// <param name="Unit">Unit of both values.</param>
/// <param name="Expected">Prediction of the model.</param>
/// <param name="Measured">Mean of the simulated runs.</param>
/// <param name="Runs">Number of runs or samples; at least 1.</param>
public sealed record ModelCheck(
    string Model, string Case, string Unit, double Expected, double Measured, int Runs)
{
    /// <summary>
    /// Error of the model relative to the measured value, rounded to 0.001; negative if the model predicts too little.
    /// </summary>
    public double Error => Math.Round((Expected - Measured) / Measured, 3) + 0.0; // Adding 0.0 turns "-0" into "0".
}
