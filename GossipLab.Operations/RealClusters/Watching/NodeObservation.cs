using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>An observation of a node, queued for the model of the cluster.</summary>
/// <param name="Node">The observed node.</param>
/// <param name="Life">
/// The number of the node's run, counted by its starts. Late observations of an earlier run are ignored.
/// </param>
public abstract record NodeObservation(NodeId Node, int Life);

/// <summary>The node replied.</summary>
public sealed record NodeAnswered(NodeId Node, int Life) : NodeObservation(Node, Life);

/// <summary>The process of the node ended.</summary>
public sealed record NodeEnded(NodeId Node, int Life, bool HasLeft, string Problem) : NodeObservation(Node, Life);

/// <summary>The event stream of the node was opened.</summary>
public sealed record StreamOpened(NodeId Node, int Life) : NodeObservation(Node, Life);

/// <summary>The event stream of the node was interrupted.</summary>
public sealed record StreamLost(NodeId Node, int Life, ReachProblem Why) : NodeObservation(Node, Life);

/// <summary>The node reported its complete state.</summary>
public sealed record StateStated(NodeId Node, int Life, NodeReport Report) : NodeObservation(Node, Life);

/// <summary>The node reported an event.</summary>
public sealed record EventReported(NodeId Node, int Life, Instant At, NodeEvent What) : NodeObservation(Node, Life);

/// <summary>The process of the node was started.</summary>
public sealed record NodePlaced(NodeId Node, int Life, string Address, int? ProcessId) : NodeObservation(Node, Life);

/// <summary>
/// Another member joined a watched cluster. It gets the next free number; other observations of it follow.
/// </summary>
public sealed record MemberFound(NodeId Node, string Name, string Address) : NodeObservation(Node, 0);

/// <summary>The log of an agent is being read, or cannot be read.</summary>
/// <param name="Address">The host and port of the agent's RPC interface.</param>
/// <param name="Agent">The name of the agent; null if its log cannot be read.</param>
/// <param name="Problem">The reason why it cannot be read; null if it is read.</param>
public sealed record AgentLogOpened(string Address, string? Agent, string? Problem) : NodeObservation(NodeId.None, 0);

/// <summary>An agent wrote a line about the cluster to its log.</summary>
/// <param name="Agent">The name of the agent.</param>
/// <param name="Line">What the line reports.</param>
/// <param name="Text">The line.</param>
/// <param name="IsNew">Whether the agent wrote the line while its log was read, not before.</param>
public sealed record AgentLogged(string Agent, LogLine Line, string Text, bool IsNew) : NodeObservation(NodeId.None, 0);

/// <summary>The node tells why it suspects others, or that it suspects nobody.</summary>
/// <param name="Node">The node.</param>
/// <param name="Reasons">The reason for each suspected node.</param>
public sealed record SuspicionsExplained(NodeId Node, IReadOnlyList<(NodeId Subject, string Text)> Reasons)
    : NodeObservation(Node, 0);

/// <summary>The complete state that a node reported at one moment.</summary>
/// <param name="Value">The value of the node; null while the node does not know it.</param>
/// <param name="Incarnation">The node's own incarnation.</param>
/// <param name="Health">The node's local health score; null if it was not reported.</param>
/// <param name="Members">The members that the node lists. It does not know any other node.</param>
public sealed record NodeReport(
    VersionedValue? Value, uint? Incarnation, int? Health, IReadOnlyList<MemberReport> Members)
{
    /// <summary>The version of the node's program or protocol; null if it is unknown.</summary>
    public string? Version { get; init; }

    /// <summary>The data center or rack of the node; null if it is unknown.</summary>
    public string? Zone { get; init; }

    /// <summary>Members that the node lists as alive at another address than the one at which they answer.</summary>
    public IReadOnlyList<(NodeId Member, string Address)> OtherAddresses { get; init; } = [];
}

/// <summary>The belief of a node about a member.</summary>
public readonly record struct MemberReport(NodeId Subject, MemberState State, uint Incarnation);
