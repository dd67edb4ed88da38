using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Challenges;

/// <summary>The larger level of the failure detector, as courses set it: with joins, leaves and crashes.</summary>
internal static class MembershipChallenge
{
    public static Challenge Definition { get; } = new("membership", "Membership", new MembershipWorkload(), 10)
    {
        Task =
        [
            "Ten nodes start one after the other. Each knows only the introducer, n0. Later two nodes leave, and three "
                + "crash at once, perhaps n0 too. The network loses 10 % of all messages.",
            "Answer `{type: 'status'}` with `{type: 'status_ok', members: {n0: 'alive', n1: 'dead', n2: 'left'}}`. A "
                + "node that gets `{type: 'leave'}` runs for 5 s more. A listed member stays listed.",
            "All nodes must list a join within 5 s, a leave within 4 s and a crash within 8 s. Only a crashed node may "
                + "be `dead`. Clients ask each node twice a second; send fewer than 4 messages per request.",
        ],
        Hints =
        [
            "Only the introducer hears of a new node. Send whole member lists, so that each node learns of all others.",
            "Each node counts up a number of its own. Keep the entry with the higher number, and note when it rose. An "
                + "entry that only arrives again is no sign of life.",
            "Silence looks like a crash. A node that leaves marks its own entry, and gossips on until it stops.",
        ],
        Duration = MembershipWorkload.Duration,
        Faults = ChallengeFaults.Churn,
        Latency = RunMix.DataCenter,
        Availability = Ratio.One,
        Goals = [new(RunFigure.Messages, 4)],
        Seeds = 10,
    };
}
