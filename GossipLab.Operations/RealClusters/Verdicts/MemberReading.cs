using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>What the evidence says about a member of a watched cluster.</summary>
public enum MemberCondition
{
    /// <summary>It has no fresh answer, and has neither failed nor left.</summary>
    Silent,

    /// <summary>It answers, and all others that answer believe it alive.</summary>
    Healthy,

    /// <summary>It answers, but others do not believe it alive, or give it another role.</summary>
    Disputed,

    /// <summary>It does not answer, and others have declared it dead. A later removal does not change that.</summary>
    Down,

    /// <summary>It left on purpose, or a new member has taken its place. It is no longer expected.</summary>
    Gone,
}

/// <summary>A member of a watched cluster at one moment.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Condition">What the evidence says about it.</param>
public sealed record MemberReading(string Name, MemberCondition Condition)
{
    /// <summary>Whether it is expected and has a fresh answer.</summary>
    public bool Answers => Condition is MemberCondition.Healthy or MemberCondition.Disputed;

    /// <summary>Its address if its name is only an id; otherwise null.</summary>
    internal string? Address { get; init; }

    /// <summary>The datacenter or zone that it announces; null if there is none.</summary>
    public string? Zone { get; init; }

    /// <summary>Why its last question has failed, as a part of a sentence; null after an answer or a timeout.</summary>
    internal string? Refusal { get; init; }

    /// <summary>The kind of the failure of its last question; null after an answer.</summary>
    internal ReachProblemKind? Problem { get; init; }

    /// <summary>Whether nothing tells if its process runs: a question to it has timed out, or is not allowed.</summary>
    internal bool MayRunUnseen => !Answers && (Refusal is null || Problem == ReachProblemKind.NotAllowed);

    /// <summary>Time since its last answer; null if there was none.</summary>
    public TimeSpan? AnswerAge { get; init; }

    /// <summary>Time since the first question that it has not answered; zero if there is none.</summary>
    public TimeSpan Silence { get; init; }

    /// <summary>Whether a question to it is still open, so that its answer may change the verdict.</summary>
    public bool IsPending { get; init; }

    /// <summary>Number of members that answer and do not believe it alive.</summary>
    public int Doubters { get; init; }

    /// <summary>Whether it answers, and believes no other member alive.</summary>
    internal bool DoubtsAllOthers { get; init; }

    /// <summary>Whether it answers, and does not list another member that has answered.</summary>
    internal bool LacksOthers { get; init; }

    /// <summary>Whether a member that answers suspects it.</summary>
    public bool IsSuspected { get; init; }

    /// <summary>Whether others have declared it dead, and it has not returned for all of them.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Whether it was seen to leave on purpose, and has not returned.</summary>
    public bool HasLeft { get; init; }

    /// <summary>Its own incarnation; 0 if it is unknown, or if the program has none.</summary>
    public uint Incarnation { get; init; }

    /// <summary>Its role in the words of its program, such as "replica of 1a2b3c4d"; null if it has none.</summary>
    public string? Role { get; init; }
}

/// <summary>Too few servers of one datacenter or region.</summary>
/// <param name="Answering">Number of those that answer.</param>
/// <param name="Expected">Their bootstrap_expect, which is higher.</param>
public sealed record ServerShortage(int Answering, int Expected);

/// <summary>What is known of a watched cluster beyond the members that it lists.</summary>
public sealed record ClusterFacts
{
    /// <summary>Number of members that the operator expects; 0 if it was not given.</summary>
    public int Expected { get; init; }

    /// <summary>Number of servers that Consul or Nomad lacks to have those that it was configured with.</summary>
    public int MissingServers { get; init; }

    /// <summary>The names of the servers that are listed as left, or were while they were watched.</summary>
    public IReadOnlyList<string> LeftServers { get; init; } = [];

    /// <summary>The names that a member remembers as left or removed, in any order. Roles are unknown.</summary>
    public IReadOnlyList<string> Left { get; init; } = [];

    /// <summary>For each primary that has lately restarted without most of its keys, a clause that says so.</summary>
    public IReadOnlyList<string> DataLosses { get; init; } = [];

    /// <summary>The names of the members that were servers while they were watched, and are none now.</summary>
    public IReadOnlyList<string> FormerServers { get; init; } = [];

    /// <summary>The group in which fewest of the configured servers answer; null if none lacks any.</summary>
    public ServerShortage? Shortage { get; init; }

    /// <summary>Whether members gossip over UDP, which a question over TCP does not test.</summary>
    public bool GossipsOverUdp { get; init; }

    /// <summary>Whether a member is a server of Consul or Nomad.</summary>
    public bool HasServers { get; init; }

    /// <summary>Whether the program needs servers, and none of the expected members is one.</summary>
    public bool HasOnlyClients { get; init; }

    /// <summary>Whether the operator asked only for the gossip, so that no server is asked for its leader.</summary>
    public bool IsGossipOnly { get; init; }

    /// <summary>What the servers of each datacenter or region say about their leader.</summary>
    public IReadOnlyList<LeaderFinding> Leaders { get; init; } = [];

    /// <summary>The names of further members, which the cluster remembers as failed.</summary>
    public IReadOnlyList<string> Failed { get; init; } = [];

    /// <summary>A sentence with which a member says that the cluster does not work; null if none does.</summary>
    public string? Outage { get; init; }

    /// <summary>Number of the members that report an outage, and serve no requests in it.</summary>
    public int Refusing { get; init; }

    /// <summary>Whether several members answer, and none of them can serve all requests.</summary>
    public bool IsOutageUnanimous { get; init; }

    /// <summary>Whether two primaries that serve requests claim the same slots across a cut.</summary>
    public bool HasRivalPrimaries { get; init; }

    /// <summary>Whether two members that answer claim the same slots, also if one of them refuses requests.</summary>
    public bool HasReplacedPrimary { get; init; }

    /// <summary>The names of the members that are loading their data. Others can take them for failed.</summary>
    public IReadOnlyList<string> Loading { get; init; } = [];

    /// <summary>The groups that answer, and believe only their own members alive; empty without such.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Sides { get; init; } = [];

    /// <summary>The names of two members that miss each other while all others agree; empty without such.</summary>
    public IReadOnlyList<string> CutLink { get; init; } = [];

    /// <summary>The names of the failed members that were removed by a command since.</summary>
    public IReadOnlyList<string> Forgotten { get; init; } = [];

    /// <summary>The names of the failed members that were removed since, unless servers are too few.</summary>
    public IReadOnlyList<string> Removed { get; init; } = [];

    /// <summary>The names of the members that know no other node, while the others form a cluster.</summary>
    public IReadOnlyList<string> Lone { get; init; } = [];

    /// <summary>The names of the primaries without a working replica, in a cluster that has replicas.</summary>
    public IReadOnlyList<string> Unprotected { get; init; } = [];

    /// <summary>The names of the primaries that answer and have no slots.</summary>
    public IReadOnlyList<string> Idle { get; init; } = [];

    /// <summary>Whether the primaries that answer own all slots, and no member reports an outage.</summary>
    public bool AreAllSlotsServed { get; init; }

    /// <summary>The share of the slots that the primaries which answer claim: 1 for all, 0 without slots.</summary>
    public double SlotShare { get; init; }

    /// <summary>Whether a primary reports a state in which it refuses writes with the default settings.</summary>
    public bool MayRefuseWrites { get; init; }

    /// <summary>Whether a primary is known to refuse writes or to hold them back.</summary>
    public bool RefusesWrites { get; init; }

    /// <summary>The names of the replicas that have no link to their primary.</summary>
    public IReadOnlyList<string> Unlinked { get; init; } = [];

    /// <summary>The names of the replicas that are configured never to take over by themselves.</summary>
    public IReadOnlyList<string> ReplicasWithoutFailover { get; init; } = [];

    /// <summary>The ids that Redis still lists as failed, although it no longer has an address for them.</summary>
    public IReadOnlyList<string> StaleIds { get; init; } = [];

    /// <summary>The name of the member that was entered, if the others have forgotten it; otherwise null.</summary>
    public string? Outsider { get; init; }

    /// <summary>Whether all answers come from nodes that are in no cluster, so that they tell nothing.</summary>
    public bool IsOutOfSight { get; init; }

    /// <summary>Whether all members are reached only at entered addresses, and none at an announced one.</summary>
    public bool IsBehindAddressTranslation { get; init; }

    /// <summary>Sentences that say what could not be checked, for lack of a permission.</summary>
    public IReadOnlyList<string> Unchecked { get; init; } = [];

    /// <summary>A sentence that says why the evidence is incomplete; null if it is complete.</summary>
    public string? Doubt { get; init; }
}
