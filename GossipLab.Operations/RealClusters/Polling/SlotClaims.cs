using System.Numerics;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Compares the slots that members claim for themselves.</summary>
internal static class SlotClaims
{
    /// <summary>Returns whether the nodes that gave some answers serve all slots between them.</summary>
    public static bool AreAllServed(List<PollAnswer> answers) =>
        answers.TrueForAll(answer => answer.Outage is null) && answers.Sum(answer => answer.OwnShare) is 1;

    /// <summary>Returns facts that tell only who owns the slots.</summary>
    /// <param name="cluster">The answers.</param>
    /// <param name="observers">The members whose answers count.</param>
    /// <param name="answers">Those answers.</param>
    public static ClusterFacts Describe(PolledCluster cluster, int[] observers, List<PollAnswer> answers) => new()
    {
        HasRivalPrimaries = Conflict(cluster, Array.FindAll(observers, one => cluster.AnswerOf(one)?.Outage is null)),
        HasReplacedPrimary = Conflict(cluster, observers),
        AreAllSlotsServed = AreAllServed(answers),
        SlotShare = answers.Sum(answer => answer.OwnShare),
    };

    // Two members claim the same slot, and one does not believe the other alive. Answers are of different moments, so
    // a slot that moves between connected members can also be claimed twice.
    private static bool Conflict(PolledCluster cluster, int[] members)
    {
        var claimed = BigInteger.Zero;
        foreach (var member in members)
        {
            var shared = claimed & SlotsOf(member);
            if (!shared.IsZero && members.Any(other => AreApart(member, other) && !(shared & SlotsOf(other)).IsZero))
            {
                return true;
            }

            claimed |= SlotsOf(member);
        }

        return false;

        BigInteger SlotsOf(int member) => cluster.AnswerOf(member)?.OwnSlots ?? BigInteger.Zero;

        bool AreApart(int one, int other) => cluster.BeliefOf(one, other).Belief != ObservedBelief.Alive
            || cluster.BeliefOf(other, one).Belief != ObservedBelief.Alive;
    }
}
