namespace GossipLab.Analysis.Models;

/// <summary>
/// Closed formulas from papers for the detection time of a failure and the rate of false positives. The models ignore
/// latency, slow nodes and shuffled probe orders.
/// </summary>
public static class MembershipModel
{
    /// <summary>
    /// Returns the expected number of protocol periods until any node probes a failed member: 1/(1 - (1 - 1/m)^m),
    /// which is e/(e - 1) = 1.58 for large groups (SWIM, Das et al. 2002, section 3.2).
    /// </summary>
    /// <param name="nodes">Number of members, including the failed one; at least 2.</param>
    /// <returns>Periods, at least 1. The period of the first probe is counted in full.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The argument is below 2.</exception>
    public static double FirstProbePeriods(int nodes)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 2);
        var others = nodes - 1;
        return 1 / (1 - Math.Pow(1 - 1.0 / others, others));
    }

    /// <summary>
    /// Returns the probability that a probe of a running member fails: the ping or its ack is lost, and for each helper
    /// at least one of the four messages of the indirect probe is lost (SWIM, section 3.2, with all members healthy).
    /// </summary>
    /// <param name="loss">Probability that a message is lost; 0 to 1.</param>
    /// <param name="helpers">Number of indirect probes; at least 0.</param>
    /// <returns>A probability from 0 to 1.</returns>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    public static double FalseFailure(double loss, int helpers)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(loss);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(loss, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(helpers);
        return (1 - Math.Pow(1 - loss, 2)) * Math.Pow(1 - Math.Pow(1 - loss, 4), helpers);
    }
}
