namespace GossipLab.Analysis.Models;

/// <summary>
/// Closed formulas from papers for how far and how fast a value spreads. The models ignore randomness, latency and
/// stopped nodes.
/// </summary>
public static class EpidemicModel
{
    // Number of bisection steps; 2^-60 is below the precision of doubles.
    private const int Halvings = 60;

    /// <summary>
    /// Returns the number of rounds until all nodes are informed when each informed node pushes to f others: log_{f+1}
    /// N + ln N / f. First the informed nodes grow by the factor f + 1 per round, then the uninformed nodes shrink by
    /// the factor e^f. For f = 1 this is log2 N + ln N from Frieze and Grimmett and from Pittel, without its constant.
    /// </summary>
    /// <param name="nodes">Number of nodes; at least 1.</param>
    /// <param name="fanOut">Number of nodes to which each informed node pushes per round; at least 1.</param>
    /// <returns>Rounds, not a whole number; 0 for one node.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is below 1.</exception>
    public static double LogRounds(int nodes, int fanOut)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(fanOut, 1);
        return Math.Log(nodes) / Math.Log(fanOut + 1) + Math.Log(nodes) / fanOut;
    }

    /// <summary>
    /// Returns the share of sites that a rumor never reaches: the smaller root of s = e^(-(k+1)(1-s)), from Demers et
    /// al. 1987, section 1.4 (di/ds = -(k+1)/k + 1/(ks)).
    /// </summary>
    /// <param name="loseInterest">
    /// k: a site loses interest after a useless contact with probability 1/k; at least 1.
    /// </param>
    /// <returns>A share above 0 and below 1.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The argument is below 1.</exception>
    public static double RumorResidue(int loseInterest)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(loseInterest, 1);
        // The other root is 1. The difference is negative below the smaller root and positive between the roots.
        var low = 0.0;
        var high = 1.0 / (loseInterest + 1);
        for (var halving = 0; halving < Halvings; halving++)
        {
            var middle = (low + high) / 2;
            (low, high) = middle < Math.Exp(-(loseInterest + 1) * (1 - middle)) ? (middle, high) : (low, middle);
        }

        return high;
    }

    /// <summary>
    /// Returns the number of rounds until a share of the nodes is informed, as in Serf's convergence simulator: the x
    /// at which 1 / (1 + (n + 1) e^(-r x)) is that share, with r = f (1 - p) / 2.
    /// </summary>
    /// <param name="nodes">Number of nodes; at least 1.</param>
    /// <param name="fanOut">
    /// GossipNodes: number of nodes to which each informed node gossips per round; at least 1.
    /// </param>
    /// <param name="loss">Probability that a message is lost; 0 to below 1.</param>
    /// <param name="share">
    /// Share of informed nodes to reach; above 0 and below 1. The plot of Serf ends at 0.9999.
    /// </param>
    /// <returns>Rounds, not a whole number; negative if the share is below the initial share.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double SerfRounds(int nodes, int fanOut, double loss, double share = 0.9999)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(fanOut, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(loss);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(loss, 1);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(share);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(share, 1);
        return Math.Log((nodes + 1) * share / (1 - share)) / (fanOut * (1 - loss) / 2);
    }

    /// <summary>
    /// Returns the share of informed nodes after a number of rounds, as in Serf's convergence simulator.
    /// </summary>
    /// <param name="nodes">Number of nodes; at least 1.</param>
    /// <param name="fanOut">
    /// GossipNodes: number of nodes to which each informed node gossips per round; at least 1.
    /// </param>
    /// <param name="loss">Probability that a message is lost; 0 to below 1.</param>
    /// <param name="round">Number of rounds; at least 0.</param>
    /// <returns>A share from 0 to 1.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double SerfShare(int nodes, int fanOut, double loss, double round)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(fanOut, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(loss);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(loss, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(round);
        return 1 / (1 + (nodes + 1) * Math.Exp(-fanOut * (1 - loss) / 2 * round));
    }

    /// <summary>
    /// Returns the number of intervals until a share of the nodes is informed in continuous time, with 1 + (n - 1)
    /// e^(-f t) nodes per informed node: the logistic curve of simple epidemics (Bailey 1975).
    /// </summary>
    /// <param name="nodes">Number of nodes; at least 2.</param>
    /// <param name="fanOut">Number of nodes to which each informed node pushes per interval; at least 1.</param>
    /// <param name="share">Share of informed nodes to reach; above 0 and below 1.</param>
    /// <returns>Gossip intervals; negative if the share is below that of one node.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double LogisticIntervals(int nodes, int fanOut, double share)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 2);
        ArgumentOutOfRangeException.ThrowIfLessThan(fanOut, 1);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(share);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(share, 1);
        return Math.Log((nodes - 1) * share / (1 - share)) / fanOut;
    }

    /// <summary>
    /// Returns the share of sites that spread a rumor while a share s does not know it: i(s) = (k+1)/k (1 - s) +
    /// ln(s)/k, from ds/dt = -si and di/dt = si - (1 - s)i/k. With blind loss of interest, di/dt = si - i/k and i(s) =
    /// 1 - s + ln(s)/k (Demers et al. 1987, section 1.4).
    /// </summary>
    /// <param name="loseInterest">
    /// k: a site loses interest after a useless contact with probability 1/k; at least 1.
    /// </param>
    /// <param name="untold">s: share of sites that do not know the rumor; above 0, at most 1.</param>
    /// <param name="isBlind">Whether a site can lose interest after any contact, including useful ones.</param>
    /// <returns>A share; negative if the rumor has ended before.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double RumorSpreaders(int loseInterest, double untold, bool isBlind)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(loseInterest, 1);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(untold);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(untold, 1);
        var contacts = isBlind ? 1 : (loseInterest + 1.0) / loseInterest;
        return contacts * (1 - untold) + Math.Log(untold) / loseInterest;
    }
}
