using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Simulation.Causes;

/// <summary>Kind of a node in a causal graph; selects its symbol.</summary>
public enum CauseForm : byte
{
    /// <summary>An event in a node: a change of a belief or a value, or a step of a probe.</summary>
    Effect,

    /// <summary>A message that arrived.</summary>
    Message,

    /// <summary>A message that should have arrived by then but did not.</summary>
    Absence,

    /// <summary>A timer that fired, or the random choice of a node made at that time.</summary>
    Timer,

    /// <summary>A setting of the run.</summary>
    Setting,

    /// <summary>Result of a random draw.</summary>
    Chance,

    /// <summary>A command that was applied to the cluster.</summary>
    Command,

    /// <summary>Actual state of a machine or of the network, caused by a command.</summary>
    ActualState,

    /// <summary>Initial state of the run or of a node.</summary>
    Start,

    /// <summary>Placeholder for earlier causes that are left out.</summary>
    More,
}

/// <summary>A node in a causal graph: an effect and its causes.</summary>
public sealed record CauseNode
{
    private readonly List<int> _causes = [];

    /// <summary>Index in <see cref="CauseGraph.Nodes"/>.</summary>
    public int Id { get; internal set; }

    /// <summary>Kind of the node.</summary>
    public required CauseForm Form { get; init; }

    /// <summary>Key that identifies the same cause in every run that contains it.</summary>
    public required string Key { get; init; }

    /// <summary>Description: a sentence without its period.</summary>
    public required string Text { get; set; }

    /// <summary>Simulated time of the effect.</summary>
    public Instant At { get; init; }

    /// <summary>Node where it happened; <see cref="NodeId.None"/> for the network and for settings.</summary>
    public NodeId Node { get; init; } = NodeId.None;

    /// <summary>The protocol rule that was applied (see docs/reference/PROTOCOL.md); null if none was.</summary>
    public Rule? Rule { get; init; }

    /// <summary>The description of <see cref="Rule"/>, if it is a protocol's own; otherwise null.</summary>
    public ProtocolRule? OwnRule { get; init; }

    /// <summary>The new state of the member, if the effect is a changed belief; otherwise null.</summary>
    public MemberState? Belief { get; init; }

    /// <summary>Number of the event; 0 if it is not an event.</summary>
    public long Event { get; init; }

    /// <summary>Number of steps from the root.</summary>
    public int Depth { get; internal set; }

    /// <summary>Indexes of the causes in <see cref="CauseGraph.Nodes"/>. All of them were necessary.</summary>
    public IReadOnlyList<int> Causes => _causes;

    /// <summary>
    /// Change that removes this cause, or its first obstacle if it is a missing message; null if no single change does.
    /// </summary>
    public RunChange? Removal { get; set; }

    /// <summary>
    /// Whether the effects would not have happened without this cause; a run without it confirms that. False for random
    /// draws, settings and timers, which are listed as an explanation.
    /// </summary>
    public bool IsNeeded { get; init; }

    internal void Add(CauseNode cause)
    {
        if (!_causes.Contains(cause.Id))
        {
            _causes.Add(cause.Id);
        }
    }
}
