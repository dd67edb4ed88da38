using GossipLab.Services.Clusters;

namespace GossipLab.Services.RealClusters.Polling;

/// <summary>Whether the members of a cluster agree about who belongs to it.</summary>
/// <param name="Disputed">The members about which others have different beliefs.</param>
/// <param name="Silent">The members that somebody believes alive and that do not answer.</param>
/// <param name="IsComplete">Whether every member that may be alive has been asked.</param>
internal sealed record PollAgreement(IReadOnlyList<int> Disputed, IReadOnlyList<int> Silent, bool IsComplete)
{
    /// <summary>Whether all members answered, and all have the same beliefs.</summary>
    public bool IsUnanimous => IsComplete && Disputed.Count + Silent.Count == 0;

    /// <summary>Compares the current beliefs of all members that answer.</summary>
    public static PollAgreement Of(PolledCluster cluster)
    {
        var observers = Enumerable.Range(0, cluster.Count).Where(cluster.IsCurrent).ToArray();
        var (disputed, silent, isComplete) = (new List<int>(), new List<int>(), true);
        for (var subject = 0; subject < cluster.Count; subject++)
        {
            var (alive, suspect, gone) = Count(cluster, observers, subject);
            if (Math.Max(alive, Math.Max(suspect, gone)) < observers.Length)
            {
                disputed.Add(subject);
            }

            if (!cluster.IsCurrent(subject) && (alive + suspect > 0 || observers.Length == 0))
            {
                silent.Add(subject);
                isComplete &= cluster.ProblemOf(subject) is not null;
            }
        }

        return new PollAgreement(disputed, silent, isComplete);
    }

    // Members forget dead and left members at different times, so these beliefs do not contradict each other.
    private static (int Alive, int Suspect, int Gone) Count(PolledCluster cluster, int[] observers, int subject)
    {
        var (alive, suspect) = (0, 0);
        foreach (var observer in observers)
        {
            var belief = cluster.BeliefOf(observer, subject).Belief;
            alive += belief == ObservedBelief.Alive ? 1 : 0;
            suspect += belief == ObservedBelief.Suspect ? 1 : 0;
        }

        return (alive, suspect, observers.Length - alive - suspect);
    }
}
