using GossipLab.Analysis.Papers;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Models;

/// <summary>
/// Compares the closed formulas with simulated runs. All nodes tick at the same time, so a round is one interval.
/// </summary>
internal static class EpidemicChecks
{
    private const int Nodes = 256;
    private const int SerfNodes = 30;
    private const int SerfFanOut = 3;
    private const int Sites = 1000;
    private const int Runs = 60;
    private const int RumorRuns = 20;
    private const int RumorRounds = 40;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    /// <summary>All measurements, each as a function that runs it.</summary>
    public static IReadOnlyList<Func<ModelCheck>> All { get; } =
    [
        () => FanOutRounds(2),
        () => FanOutRounds(4),
        () => Residue(StopRule.BlindCoin, 2),
        () => Residue(StopRule.BlindCoin, 3),
        () => Residue(StopRule.FeedbackCounter, 1),
        () => Residue(StopRule.FeedbackCounter, 2),
        () => Spreaders(2),
        () => Spreaders(4),
        () => Logistic(1),
        () => Logistic(2),
        () => Serf(0),
        () => Serf(25),
    ];

    private static ModelCheck FanOutRounds(int fanOut) => new("fan-out-rounds",
        $"{Nodes} nodes, push to {fanOut}, ticks in lockstep: until all are informed", "rounds",
        EpidemicModel.LogRounds(Nodes, fanOut), MeanRounds(Nodes, fanOut, 0), Runs);

    private static ModelCheck Serf(uint lossPercent) => new("serf-simulator",
        $"{SerfNodes} nodes, push to {SerfFanOut}, loss {lossPercent} %: until all are informed", "rounds",
        EpidemicModel.SerfRounds(SerfNodes, SerfFanOut, lossPercent / 100.0),
        MeanRounds(SerfNodes, SerfFanOut, lossPercent), Runs);

    private static ModelCheck Residue(StopRule stop, int stopAfter)
    {
        var untold = Enumerable.Range(1, RumorRuns)
            .Average(seed => RumorOutcome.Of(Sites, Rumor(stop, stopAfter), RumorRounds, (ulong)seed).Residue);
        var rule = stop == StopRule.BlindCoin ? "blind, coin" : "feedback, counter";
        return new ModelCheck("rumour-residue", $"{Sites} sites, push, {rule}, k = {stopAfter}: share not informed", "",
            EpidemicModel.RumorResidue(LoseInterest(stop, stopAfter)), untold, RumorRuns);
    }

    // Measures the share of spreading nodes when half of the nodes are not informed, interpolated between the two
    // nearest rounds.
    private static ModelCheck Spreaders(int stopAfter)
    {
        var tellers = Enumerable.Range(1, RumorRuns)
            .Select(seed => SpreadersAtHalf(Rumor(StopRule.BlindCoin, stopAfter), (ulong)seed))
            .OfType<double>().ToList();
        return new ModelCheck("rumour-tellers",
            $"{Sites} sites, push, blind, coin, k = {stopAfter}: share that spreads while half are not informed", "",
            EpidemicModel.RumorSpreaders(stopAfter, 0.5, isBlind: true), tellers.Average(),
            tellers.Count);
    }

    private static double? SpreadersAtHalf(DisseminationOptions spread, ulong seed)
    {
        var cluster = SynchronousRun.Start(Sites, spread, seed);
        var untoldBefore = 1.0;
        var tellingBefore = 0.0;
        for (var round = 1; round <= RumorRounds; round++)
        {
            SynchronousRun.RunRounds(cluster, round);
            var untold = 1 - (double)cluster.Census.Informed / Sites;
            var telling = (double)Enumerable.Range(0, Sites).Select(index => cluster.Node(new NodeId(index)))
                .Count(node => node.IsSpreading && node.Store.IsWritten) / Sites;
            if (untold <= 0.5)
            {
                var way = (untoldBefore - 0.5) / (untoldBefore - untold);
                return tellingBefore + way * (telling - tellingBefore);
            }

            untoldBefore = untold;
            tellingBefore = telling;
        }

        return null;
    }

    private static DisseminationOptions Rumor(StopRule stop, int stopAfter) =>
        new() { FanOut = 1, Stop = stop, StopAfter = stopAfter };

    // A blind coin is also tossed after useful contacts: di/dt = si - i/k, so its k is one more.
    private static int LoseInterest(StopRule stop, int stopAfter) =>
        stop == StopRule.BlindCoin ? stopAfter - 1 : stopAfter;

    private static ModelCheck Logistic(int fanOut)
    {
        var spread = new DisseminationOptions { FanOut = fanOut };
        var measured = Enumerable.Range(1, Runs)
            .Select(seed => MeasuredRun.Measure(RunOf(Nodes, spread, 0, seed), Limit, () => false)?.ToHalf)
            .OfType<TimeSpan>().Average(half => half / spread.Interval);
        return new ModelCheck("logistic",
            $"{Nodes} nodes, push to {fanOut}, ticks at random phases: until half are informed", "intervals",
            EpidemicModel.LogisticIntervals(Nodes, fanOut, 0.5), measured, Runs);
    }

    private static double MeanRounds(int nodes, int fanOut, uint lossPercent)
    {
        var spread = new DisseminationOptions { Phase = TickPhase.LockStep, FanOut = fanOut };
        return Enumerable.Range(1, Runs)
            .Select(seed => MeasuredRun.Measure(RunOf(nodes, spread, lossPercent, seed), Limit, () => false)?.ToAll)
            .OfType<TimeSpan>().Average(all => Math.Floor(all / spread.Interval));
    }

    private static Scenario RunOf(int nodes, DisseminationOptions spread, uint lossPercent, int seed) => new()
    {
        Nodes = nodes,
        Seed = (ulong)seed,
        Node = new GossipNodeOptions { Dissemination = spread },
        Network = new NetworkOptions { Loss = Ratio.Percent(lossPercent) },
        Commands = [new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 7))],
    };
}
