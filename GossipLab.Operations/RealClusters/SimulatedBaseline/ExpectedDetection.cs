using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.SimulatedBaseline;

/// <summary>
/// How long the other members of a simulated cluster of the same size need until all of them believe a killed member
/// dead.
/// </summary>
/// <param name="From">Only 5 % of the runs are faster.</param>
/// <param name="To">Only 5 % of the runs are slower.</param>
public sealed record ExpectedDetection(TimeSpan From, TimeSpan To)
{
    // A death is counted from the last answer of the member, and the others are asked in turn.
    private static readonly TimeSpan Uncertainty = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan UncertaintyPerNode = TimeSpan.FromMilliseconds(80);

    /// <summary>Returns the times of a simulation; null until enough runs have reached all nodes.</summary>
    /// <param name="band">The number of nodes that believe the killed one dead, over time.</param>
    public static ExpectedDetection? Of(BaselineBand? band)
    {
        if (band is null)
        {
            return null;
        }

        var all = band.Points.Max(point => point.High);
        var slowest = band.Points.Where(point => point.Low == all).Select(point => (TimeSpan?)point.After)
            .FirstOrDefault();
        return all > 0 && slowest is { } to
            ? new ExpectedDetection(band.Points.First(point => point.High == all).After, to) : null;
    }

    /// <summary>
    /// Compares the death of a real member: 1 if it was detected later than in 95 % of the runs, -1 if earlier, 0 if it
    /// was not or if it is too close to tell.
    /// </summary>
    /// <param name="problem">The dead member.</param>
    /// <param name="nodes">Number of members of the cluster.</param>
    public int Compare(MemberProblem problem, int nodes) => problem.Detection switch
    {
        { } time when time - Uncertainty - nodes * UncertaintyPerNode > To => 1,
        { } time when time < From => -1,
        _ => 0,
    };
}
