using System.Threading.Channels;
using GossipLab.Core.Nodes;
using GossipLab.Membership;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Operations.RealClusters;

/// <summary>
/// A cluster that was started elsewhere. Each program that can be watched has its own type, which reads its nodes.
/// </summary>
/// <param name="Members">
/// The members that are known when watching begins; at most <see cref="RealClusterLimits.MaxInProcess"/>.
/// </param>
public abstract record WatchedCluster(IReadOnlyList<WatchedMember> Members)
{
    /// <summary>The program that the nodes run, for example <c>Serf 0.10.2</c>.</summary>
    public abstract string Program { get; }

    /// <summary>
    /// Whether the nodes spread a value by gossip, as GossipLab nodes do. Otherwise only their membership is shown.
    /// </summary>
    public virtual bool HasValues => false;

    /// <summary>
    /// Whether the nodes detect failures with memberlist's version of SWIM, so that they can be compared with a
    /// simulation.
    /// </summary>
    public virtual bool UsesSwim => false;

    /// <summary>
    /// The protocol and its settings, if the simulator knows them and it is not SWIM. Default null.
    /// </summary>
    public GossipNodeOptions? Protocol { get; init; }

    /// <summary>The roles when watching began, if the simulator can take them. Default null.</summary>
    public WatchedShards? Shards { get; init; }

    /// <summary>Number of members that do not vote on failures, such as replicas. Default 0.</summary>
    public int NonVoters { get; init; }

    /// <summary>Whether the failure detection of the cluster can be simulated.</summary>
    public bool IsSimulated => UsesSwim || Protocol is not null;

    /// <summary>Whether the program is known to notice a death later than its simulation. Default false.</summary>
    public bool IsSlowerThanSimulated { get; init; }

    /// <summary>Whether a real death can be compared with simulated ones.</summary>
    public bool HasExpectation => IsSimulated && !IsSlowerThanSimulated;

    /// <summary>
    /// Returns the settings with which GossipLab can join the cluster as a member now, or the reason why it cannot.
    /// Null if it can never join a cluster of this program.
    /// </summary>
    internal Func<(GossipMembershipOptions? Options, string? Problem)>? Joining { get; init; }

    /// <summary>The words of the program for the states of members.</summary>
    internal virtual MemberWords Words => MemberWords.Default;

    /// <summary>The report of the reader; null if it has none, so that it is made from the observations.</summary>
    internal virtual WatchReport? Report => null;

    /// <summary>The settings of the cluster that are known, as names and texts.</summary>
    public IReadOnlyList<(string Name, string Text)> Settings { get; init; } = [];

    /// <summary>Creates the reader of the nodes.</summary>
    /// <param name="observations">Receives what the nodes report.</param>
    /// <param name="reach">The connection settings.</param>
    internal abstract IClusterReader Open(ChannelWriter<NodeObservation> observations, NodeReach reach);
}

/// <summary>A watched cluster of GossipLab nodes.</summary>
/// <param name="Members">The members of the cluster.</param>
/// <param name="Secret">The shared secret of the cluster; null if it has none.</param>
public sealed record WatchedNodes(IReadOnlyList<WatchedMember> Members, string? Secret) : WatchedCluster(Members)
{
    /// <inheritdoc/>
    public override string Program => "GossipLab";

    /// <inheritdoc/>
    public override bool HasValues => true;

    internal override IClusterReader Open(ChannelWriter<NodeObservation> observations, NodeReach reach) =>
        new NodeReader(this, reach, observations);
}

/// <summary>A member of a watched cluster.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Address">The host and port at which the member listens.</param>
/// <param name="IsAlive">Whether the member that described the cluster believes this member alive.</param>
public sealed record WatchedMember(string Name, string Address, bool IsAlive);
