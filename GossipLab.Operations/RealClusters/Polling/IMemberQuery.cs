using System.Net;
using System.Numerics;
using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Programs.Memberlist;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Asks members of a cluster for their member lists without joining the cluster. Each supported program has its own
/// implementation.
/// </summary>
internal interface IMemberQuery
{
    /// <summary>Asks one member. A failure is an answer with a problem.</summary>
    /// <param name="address">The host and port of the member.</param>
    /// <param name="cancel">Cancels the question.</param>
    Task<PollAnswer> AskAsync(string address, CancellationToken cancel);

    /// <summary>Asks a server for its leader. A failure is an answer with a problem.</summary>
    /// <param name="address">The host and port at which it answers as a member.</param>
    /// <param name="rpc">The RPC port that it announces.</param>
    /// <param name="cancel">Cancels the question.</param>
    Task<LeaderAnswer> AskLeaderAsync(string address, RpcPort rpc, CancellationToken cancel) =>
        Task.FromResult(new LeaderAnswer { Problem = "the program has no leader" });

    /// <summary>What the answers mean. Default: what they do in memberlist.</summary>
    ProgramQuery Rules => MemberlistProgram.Query;

    /// <summary>Returns the protocol with the settings of the cluster, if it is simulated and is not SWIM.</summary>
    /// <param name="members">The members, after the first answer.</param>
    GossipNodeOptions? FindProtocol(IReadOnlyList<PolledMember> members) => null;

    /// <summary>Returns whether a program is known to notice a death later than its simulation.</summary>
    /// <param name="program">The program, as an answer names it.</param>
    bool IsSlowerThanSimulated(string program) => false;
}

/// <summary>The answer of a member.</summary>
/// <param name="Self">The name of the member that answered; null if its list does not tell.</param>
/// <param name="Members">The members that it lists, itself included.</param>
/// <param name="Problem">The reason why there is no answer; null after an answer.</param>
internal sealed record PollAnswer(string? Self, IReadOnlyList<PolledMember> Members, ReachProblem? Problem = null)
{
    private const int MaxRefusals = 3;

    /// <summary>The program of the members, such as "Redis Cluster"; empty if there is no answer.</summary>
    public string Program { get; init; } = "";

    /// <summary>The default intervals and timeouts of the program; LAN if they are unknown.</summary>
    public MembershipPreset Preset { get; init; } = MembershipPreset.Lan;

    /// <summary>The Redis ids of the nodes that it suspects or calls failed.</summary>
    public IReadOnlyList<string> FailingIds { get; init; } = [];

    /// <summary>Size of the answer in bytes, uncompressed as far as that is known.</summary>
    public long Bytes { get; init; }

    /// <summary>Whether a member leaves the list only by a command, and never because it has failed.</summary>
    public bool RemovesOnlyByCommand { get; init; }

    /// <summary>A clause about data that the member has lost in the last minutes; null if none is known.</summary>
    public string? DataLoss { get; init; }

    /// <summary>Whether members gossip over UDP, which a question over TCP does not test.</summary>
    public bool GossipsOverUdp { get; init; }

    /// <summary>Whether the program has clients that gossip, and work only with servers.</summary>
    public bool NeedsServers { get; init; }

    /// <summary>Whether the program declares members dead. Default true.</summary>
    public bool DetectsFailures { get; init; } = true;

    /// <summary>Whether the program keeps a failed member until somebody removes it.</summary>
    public bool RemembersFailures { get; init; }

    /// <summary>The members that Serf remembers as failed after memberlist has dropped them.</summary>
    public IReadOnlyList<string> FailedNames { get; init; } = [];

    /// <summary>The members that Serf remembers as left.</summary>
    public IReadOnlySet<string> LeftNames { get; init; } = new HashSet<string>();

    /// <summary>The sentence in which this member says that the cluster does not work; null if it works.</summary>
    public string? Outage { get; init; }

    /// <summary>Whether it serves the slots that have a primary, whatever holds for the others.</summary>
    public bool IsServing { get; init; }

    /// <summary>Share of all slots that this member claims as a primary; 0 to 1, and 0 without slots.</summary>
    public double OwnShare { get; init; }

    /// <summary>The slots that this member claims as a primary, with one bit for each.</summary>
    public BigInteger OwnSlots { get; init; }

    /// <summary>A sentence that says why this member may not work; null if nothing suggests that.</summary>
    public string? Doubt { get; init; }

    /// <summary>Sentences that say what could not be checked at this member.</summary>
    public IReadOnlyList<string> Unchecked { get; init; } = [];

    /// <summary>The name of the other member that the doubt is about; null if it is about this one.</summary>
    public string? DoubtedMember { get; init; }

    /// <summary>Whether the doubt is that this member, a primary, refuses writes or may do so.</summary>
    public bool MayRefuseWrites { get; init; }

    /// <summary>Whether the doubt is proof that this member, a primary, refuses writes or holds them back.</summary>
    public bool RefusesWrites { get; init; }

    /// <summary>Whether only its next answer tells if it refuses writes. A single check waits for that.</summary>
    public bool NeedsSecondAnswer { get; init; }

    /// <summary>The host and port to which clients are sent for this member; null if none is known.</summary>
    public string? ClientAddress { get; init; }

    /// <summary>The IP address and port that this member announces; null if it does not tell.</summary>
    public IPEndPoint? Announced { get; init; }

    /// <summary>Whether the member answers at <see cref="ClientAddress"/>; null without that address.</summary>
    public RedirectCheck? Redirect { get; init; }

    /// <summary>Whether it is a primary without a working replica, in a cluster that has replicas.</summary>
    public bool LacksReplica { get; init; }

    /// <summary>Whether it is a primary without slots that knows other nodes.</summary>
    public bool IsIdle { get; init; }

    /// <summary>Whether it knows no other node and serves nothing, as a new or wiped node of Redis.</summary>
    public bool IsInNoCluster { get; init; }

    /// <summary>Whether it is a replica that is configured never to take over by itself.</summary>
    public bool NeverTakesOver { get; init; }

    /// <summary>Whether it is a replica without a link to its primary.</summary>
    public bool IsLinkDown { get; init; }

    /// <summary>Whether it is loading its data, and serves no requests until that is done.</summary>
    public bool IsLoading { get; init; }

    /// <summary>Creates an answer for a question that failed.</summary>
    public static PollAnswer Failed(ReachProblem problem) => new(null, [], problem);

    /// <summary>Returns the answer for a failure that is no timeout.</summary>
    public static PollAnswer Failed(string text) => Failed(ReachProblem.Other(text));

    /// <summary>Returns the names that some answers remember as failed, and none as left.</summary>
    public static HashSet<string> FindRememberedFailures(List<PollAnswer> answers)
    {
        var left = answers.Select(answer => answer.LeftNames).Distinct().ToList();
        var failed = answers.Select(answer => answer.FailedNames).Distinct().SelectMany(names => names).ToHashSet();
        failed.RemoveWhere(name => left.Exists(names => names.Contains(name)));
        return failed;
    }

    /// <summary>Returns why the first primaries refuse writes, or else the gravest doubt; null without any.</summary>
    /// <param name="doubtful">Answers that have a <see cref="Doubt"/>.</param>
    public static string? DescribeDoubts(List<PollAnswer> doubtful) =>
        doubtful.FindAll(answer => answer.RefusesWrites) is [_, ..] refusing
            ? string.Join(' ', refusing.Take(MaxRefusals).Select(answer => answer.Doubt))
            : doubtful.MaxBy(answer => answer.MayRefuseWrites)?.Doubt;
}

/// <summary>A member as another member lists it.</summary>
/// <param name="Name">The unique name of the member.</param>
/// <param name="Address">The host and port at which it can be asked.</param>
/// <param name="State">The state that the other member believes it to be in.</param>
/// <param name="Incarnation">The incarnation that the other member knows; 0 if the program has none.</param>
internal sealed record PolledMember(string Name, string Address, MemberState State, uint Incarnation)
{
    /// <summary>Why the other member suspects it, as far as it tells; null if it does not.</summary>
    public string? Note { get; init; }

    /// <summary>The version of the program, or else of its protocol; null if the list contains neither.</summary>
    public string? Version { get; init; }

    /// <summary>The data center or rack that the member's tags name; null if they name none.</summary>
    public string? Zone { get; init; }

    /// <summary>Whether it is dead for memberlist and has left for Serf, as after a forced leave.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>The servers of Consul or Nomad to which it belongs; null if it is none, or has no such tags.</summary>
    public ServerGroup? Servers { get; init; }

    /// <summary>The port at which it tells its leader; null if it is no server, or announces none.</summary>
    public RpcPort? Rpc { get; init; }

    /// <summary>Its role in the words of its program, such as "replica of 1a2b3c4d"; null if it has none.</summary>
    public string? Role { get; init; }

    /// <summary>Whether its name is a random id, by which nobody can find its machine.</summary>
    public bool IsNamedById { get; init; }

    /// <summary>Whether it is a primary of a Redis Cluster.</summary>
    public bool IsPrimary { get; init; }

    /// <summary>The name of its primary; null if it is no replica.</summary>
    public string? Primary { get; init; }

    /// <summary>Whether it serves slots of a Redis Cluster.</summary>
    public bool HasSlots { get; init; }
}

/// <summary>The servers of a datacenter of Consul, or of a region of Nomad.</summary>
/// <param name="Name">The name of the datacenter or region.</param>
/// <param name="Expected">The number of servers that a member was configured with (bootstrap_expect).</param>
internal sealed record ServerGroup(string Name, int Expected);
