using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Clusters;

/// <summary>The data that the panels show of any cluster at one moment; immutable.</summary>
public record ClusterView
{
    /// <summary>What the source of the cluster knows and can do.</summary>
    public ClusterCapabilities Capabilities { get; init; } = new();

    /// <summary>The moment that is shown.</summary>
    public Instant Now { get; init; }

    /// <summary>Number of nodes.</summary>
    public int Nodes { get; init; }

    /// <summary>Number of running nodes, including the paused ones.</summary>
    public int Running { get; init; }

    /// <summary>Number of paused nodes.</summary>
    public int Paused { get; init; }

    /// <summary>The first node that runs and is not paused; null if there is none.</summary>
    public NodeId? FirstAwake
    {
        get => field ?? NodeRows.FirstOrDefault(row => row.Process == ProcessState.Running)?.Id;
        init;
    }

    /// <summary>The nodes that have no process, in the order of their ids.</summary>
    public IReadOnlyList<NodeId> Stopped
    {
        get => field ?? [.. NodeRows.Where(row => !row.IsUp).Select(row => row.Id)];
        init;
    }

    /// <summary>Number of running nodes that are known to hold a newest value, all keys or the message.</summary>
    public int Informed { get; init; }

    /// <summary>Number of running nodes whose value is unknown.</summary>
    public int Unknown { get; init; }

    /// <summary>Number of nodes whose reports are being received.</summary>
    public int ObservedNodes { get; init; }

    /// <summary>The words of a watched program for the states of members; null for any other cluster.</summary>
    public MemberWords? WatchedWords { get; init; }

    /// <summary>The newest known generation.</summary>
    public Generation Newest { get; init; }

    /// <summary>Whether a running node holds a value that was set.</summary>
    public bool IsWritten => Newest != Generation.Zero;

    /// <summary>Whether a value was set or will be set. Otherwise the cluster is about failures only.</summary>
    public virtual bool ExpectsValue => Capabilities.HasValues;

    /// <summary>The newest values and the number of nodes that hold each.</summary>
    public IReadOnlyList<ValueCensus.HeldValue> Values { get; init; } = [];

    /// <summary>The keys of a payload; null with the one value.</summary>
    public ItemsView? Items { get; init; }

    /// <summary>The shown message of a broadcast; null for any other payload.</summary>
    public BroadcastView? Broadcast { get; init; }

    /// <summary>The estimates of an aggregate; null for any other payload.</summary>
    public EstimateSummary? Estimates { get; init; }

    /// <summary>The links of partial views; null for any other membership.</summary>
    public LinkSummary? Links { get; init; }

    /// <summary>The failure detector of the nodes.</summary>
    public virtual MembershipKind Membership => MembershipKind.Swim;

    /// <summary>Whether nodes hold a value before one is set. Those of other protocols than SWIM hold none.</summary>
    public bool HasInitialValue => Membership is not Simulation.Protocols.ProtocolDefinition;

    /// <summary>Whether each node exchanges messages only with its neighbors in an overlay.</summary>
    public virtual bool HasNeighbors => false;

    /// <summary>
    /// The number of members that are suspected or believed dead, and the number of nodes that believe so.
    /// </summary>
    public BeliefSummary Beliefs { get; init; } = new(0, 0, NodeId.None, 0, 0);

    /// <summary>
    /// Number of running nodes that could believe <see cref="BeliefSummary.MostBelievedDead"/> dead: all except that
    /// node itself.
    /// </summary>
    public int Observers { get; init; }

    /// <summary>All nodes; empty for a simulated run with more than 64 nodes.</summary>
    public IReadOnlyList<ClusterNode> NodeRows { get; init; } = [];

    /// <summary>The names that the cluster gives its members.</summary>
    public MemberNames Names { get; init; } = MemberNames.None;

    /// <summary>The node whose view is shown; null for the actual state.</summary>
    public NodeId? Lens { get; init; }

    /// <summary>The selected node.</summary>
    public ClusterNode? Selected { get; init; }

    /// <summary>The beliefs of the selected node about all others, in the order of their ids.</summary>
    public IReadOnlyList<BeliefRow> SelectedBeliefs { get; init; } = [];

    /// <summary>The complete protocol state of the selected node; null if only its reports are known.</summary>
    public NodeView? SelectedState { get; init; }

    /// <summary>What the stage and the narrator are about.</summary>
    public StageSubject Subject { get; init; }

    /// <summary>What the narrator says.</summary>
    public StageSentence Sentence { get; init; } = StageSentence.None;

    /// <summary>What the narrator says, as plain text.</summary>
    public string Caption => Sentence.Text;

    /// <summary>The named moments, oldest first. In a run that was rewound they include later ones.</summary>
    public IReadOnlyList<Moment> Moments { get; init; } = [];

    /// <summary>The rule that a node ran last for the subject; null if none ran since the last command.</summary>
    public RunningRule? RunningRule { get; init; }

    /// <summary>The present share of datagrams that the network loses, 0 to 1.</summary>
    public double Loss { get; init; }

    /// <summary>The present latency of the network; for real nodes the injected one.</summary>
    public LatencyOptions Latency { get; init; } = new();

    /// <summary>The active partitions.</summary>
    public IReadOnlyList<PartitionView> Partitions { get; init; } = [];

    /// <summary>Number of links and nodes with network settings of their own.</summary>
    public int LinksChanged { get; init; }

    /// <summary>A value to set that differs from the present ones: the newest plus one, or 7 as the first.</summary>
    public long ProposedValue =>
        !IsWritten || Values.Count == 0 ? 7 + (Items?.Writes ?? 0) : unchecked(Values[0].Value + 1);

    /// <summary>Returns a node; null if it is not known. In a large simulation only the selected one is.</summary>
    public ClusterNode? Find(NodeId node) => Selected?.Id == node ? Selected : NodeRows.ElementAtOrDefault(node.Index);

    /// <summary>Returns whether the process of a node exists; true if that is not known.</summary>
    public bool IsUp(NodeId node) => Find(node)?.IsUp ?? true;
}

/// <summary>A partition and the nodes on one of its sides.</summary>
public sealed record PartitionView(string Name, IReadOnlyList<NodeId> Side);
