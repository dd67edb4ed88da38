using GossipLab.Labs.Clusters;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Finds two members that miss each other while all others agree, as if only their link were cut.</summary>
internal static class MutualDoubts
{
    /// <summary>Returns the names of those two; empty if there is no such pair.</summary>
    /// <param name="cluster">The answers.</param>
    /// <param name="observers">The members that answer.</param>
    public static string[] FindPair(PolledCluster cluster, int[] observers)
    {
        var doubts =
            from observer in observers
            from subject in observers
            let belief = cluster.BeliefOf(observer, subject).Belief
            where belief != ObservedBelief.Alive
            select (Observer: observer, Subject: subject, Belief: belief);
        var isMutual = doubts.Take(3).ToList() is [var one, var other]
            && (one.Observer, one.Subject) == (other.Subject, other.Observer)
            && IsMissed(one.Belief) && IsMissed(other.Belief);
        return isMutual && observers.Length > 2 ? [.. doubts.Select(doubt => cluster.Member(doubt.Observer).Name)] : [];
    }

    private static bool IsMissed(ObservedBelief belief) => belief is ObservedBelief.Suspect or ObservedBelief.Dead;
}
