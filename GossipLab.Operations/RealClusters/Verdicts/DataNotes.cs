using static GossipLab.Operations.RealClusters.Verdicts.ClusterVerdict;

namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>Writes the notes of a verdict about keys that are lost, or that a repair would lose.</summary>
internal static class DataNotes
{
    /// <summary>Returns what to save, as the obvious repair can destroy the last copy of keys; or null.</summary>
    public static string? DescribeRescue(IReadOnlyList<MemberReading> members, ClusterFacts facts) => facts switch
    {
        { Unlinked: [_, ..] } when AllAnswer(members) => "Before you repair the link or fail over, copy the data files "
            + "of the replica and its primary. Then run SAVE on both, and keep those files too: the repair drops what "
            + "only one has, and the one with fewer keys can have writes that the other lacks.",
        { SlotShare: 1 } when AllAnswer(members) && members.Any(member => member.HasFailed) =>
            "A node that is cut off can drop its keys when it is back, as a replica does whose primary has restarted. "
            + "Before you repair the network, copy its files, then run SAVE there, and keep that file too.",
        _ when AllAnswer(members) => null,
        { Outage: not null } or { Unlinked: [_, ..] } or { SlotShare: > 0 and < 1 } => "Before you start a node or "
            + "repair the network, copy the data files of its shard. Then run SAVE on those of its nodes that still "
            + "run, and copy that file too: a node that returns can drop its keys, or empty another. If SAVE fails, "
            + "repair that before a failover.",
        _ when !members.Any(member => member.Condition == MemberCondition.Down) => null,
        { AreAllSlotsServed: true } when !members.Any(one => one.MayRunUnseen) =>
            "A node that returns as a replica drops its own keys. If it can have writes that its primary lacks, save "
            + "them before it rejoins: copy its files, after a SAVE there if it still runs.",
        { AreAllSlotsServed: true } => "A failed node drops its own keys when it returns as a "
            + "replica, also if its primary has fewer or none. If they matter, first copy its files, block its way to "
            + "that primary, and run SAVE on the failed node as soon as it answers. Save the primary too: it drops its "
            + "keys if the failed node was forced to take over behind a cut, or takes over as it wakes up. A replica "
            + "can do that if its primary was flagged while it hung.",
        _ => null,
    };

    /// <summary>Returns a warning if two primaries claim the same slots; otherwise null.</summary>
    /// <remarks>Answers are of different moments, so a slot that moves in a healthy cluster can count twice.</remarks>
    public static string? DescribeRivals(IReadOnlyList<MemberReading> members, ClusterFacts facts) => facts switch
    {
        _ when !members.Any(member => member is { Answers: true, HasFailed: true }) => null,
        { HasRivalPrimaries: true } => "Some slots have two primaries that both take writes (split brain). One of each "
            + "pair drops its keys when they meet: save and copy the data of both before you repair the network.",
        { HasReplacedPrimary: true } when LoneMembers.FindLoader(members, facts) is { } loader =>
            $"A replica has taken over from {loader.Name}, which will then drop its keys. If its files can have writes "
            + "that the new primary lacks, copy them now.",
        { HasReplacedPrimary: true } => "A replica has taken over from a primary that still runs, so both claim the "
            + "same slots. The old one drops its keys when they meet: save and copy its data before you repair the "
            + "network.",
        _ => null,
    };

    /// <summary>Returns a warning if a primary has lately lost keys; otherwise null.</summary>
    public static string? DescribeLoss(ClusterFacts facts) => facts.DataLosses.Count == 0 ? null
        : $"Data may be lost: {Join(facts.DataLosses)}. Replicas copy that. Keep your data files and backups from "
            + "being overwritten. This warning ends by itself.";
}
