using GossipLab.Analysis.Models;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Papers;

/// <summary>Reproduces the curve of the convergence simulator on Serf's former website.</summary>
internal static class SerfCurve
{
    private const int Nodes = 30;
    private const int FanOut = 3;
    private const int Rounds = 10;

    /// <summary>Returns the share of informed nodes after each round.</summary>
    /// <param name="lossPercent">Share of lost messages in percent; 0 to 99.</param>
    /// <param name="runs">Number of runs.</param>
    public static PaperTable Table(uint lossPercent, int runs)
    {
        var spread = new DisseminationOptions { FanOut = FanOut };
        var curves = Seeds.Play(runs, seed => Curve(spread, seed, Ratio.Percent(lossPercent)));
        var lines = Enumerable.Range(0, Rounds + 1).Select(round => new PaperLine($"{round}",
        [
            PaperFigure.Of(
                100 * EpidemicModel.SerfShare(Nodes, FanOut, lossPercent / 100.0, round),
                [.. curves.Select(curve => 100 * curve[round])]),
        ]));
        return new PaperTable(
            $"Serf: the convergence simulator, loss {lossPercent} %",
            "Serf's former website, its convergence simulator: 1 / (1 + (n + 1) e^(-x f (1 - p) / 2)), x in rounds.",
            $"{Nodes} nodes in the engine, push to {FanOut}, ticks in lockstep, {lossPercent} % of messages lost.",
            "round", ["informed nodes, %"], [.. lines], runs,
            "The formula begins below one node, at 1/(n + 2), and counts a contact as half of one, so it predicts "
            + "about twice the actual number of rounds. The plot is a conservative estimate for operators.");
    }

    private static double[] Curve(DisseminationOptions spread, ulong seed, Ratio loss)
    {
        var cluster = SynchronousRun.Start(Nodes, spread, seed, loss);
        var curve = new double[Rounds + 1];
        for (var round = 0; round <= Rounds; round++)
        {
            SynchronousRun.RunRounds(cluster, round);
            curve[round] = (double)cluster.Census.Informed / Nodes;
        }

        return curve;
    }
}
