using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// The causes of an event, a belief, a value or a message, followed back to the commands, settings and random draws
/// that led to it. The graph is acyclic, because causes precede effects. Every cause of a node was necessary for it,
/// unless the graph <see cref="HasPossibleCauses"/>.
/// </summary>
public sealed record CauseGraph
{
    /// <summary>
    /// Maximum number of nodes in a graph. Causes farther back are left out, and <see cref="IsTruncated"/> is set.
    /// </summary>
    public const int MaxNodes = 160;

    /// <summary>Maximum number of steps from the root to a cause.</summary>
    public const int MaxDepth = 48;

    /// <summary>All nodes. The first is the effect in question; causes follow later in the list.</summary>
    public required IReadOnlyList<CauseNode> Nodes { get; init; }

    /// <summary>The effect in question.</summary>
    public CauseNode Root => Nodes[0];

    /// <summary>The answer in a few sentences without their periods; empty if the root says enough.</summary>
    public IReadOnlyList<string> Summary { get; init; } = [];

    /// <summary>What has contributed to the answer, one line each without its period; often empty.</summary>
    public IReadOnlyList<string> Contributions { get; init; } = [];

    /// <summary>
    /// The changes that verify the answer, in their order; null if they follow from the causes and their rules.
    /// </summary>
    public IReadOnlyList<RunChange>? Trials { get; init; }

    /// <summary>The questions that fit the node and its item; null if the run has no items.</summary>
    public IReadOnlyList<CauseQuestion>? Related { get; init; }

    /// <summary>Whether the graph lists what may have contributed, so that only a trial shows what mattered.</summary>
    public bool HasPossibleCauses { get; init; }

    /// <summary>Whether causes were left out because the graph reached its maximum size.</summary>
    public bool IsTruncated { get; init; }

    /// <summary>
    /// Nodes along which the information traveled, from its source to the node in question; empty if no message carried
    /// it.
    /// </summary>
    public IReadOnlyList<NodeId> Path { get; init; } = [];

    /// <summary>
    /// Actual state of the member at the time of the effect; empty if the question is not about a member.
    /// </summary>
    public string ActualState { get; init; } = "";

    /// <summary>Whether the belief was wrong when it was formed; null if the effect is not a belief.</summary>
    public bool? IsFalse { get; init; }

    /// <summary>
    /// The moment of the question and the actual state of the member then, if a belief that was right has become wrong
    /// by that moment; otherwise null.
    /// </summary>
    public (Instant At, string ActualState)? OutdatedBy { get; init; }

    /// <summary>Whether the belief was wrong when it was formed, or has become wrong since.</summary>
    public bool IsOrWasFalse => IsFalse is true || OutdatedBy is not null;

    /// <summary>
    /// Time at which the suspicion behind a correct belief began, if the member was still running then; otherwise null.
    /// </summary>
    public Instant? SuspectedTooEarlyAt { get; init; }

    /// <summary>Later events that contradict the belief, one sentence each.</summary>
    public IReadOnlyList<string> LaterRefutations { get; init; } = [];

    /// <summary>Returns whether a node is a command that counts as a cause only if a run without it differs.</summary>
    /// <param name="node">One of <see cref="Nodes"/>.</param>
    public bool NeedsTrial(CauseNode node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return HasPossibleCauses && Trials is { } trials && trials.Any(trial => trial.Text == node.Removal?.Text);
    }

    /// <summary>
    /// Returns the graph as an indented list: the root, then each cause followed by its own causes. A node that is
    /// already in the list is repeated without its causes.
    /// </summary>
    public IReadOnlyList<CauseLine> Lines()
    {
        var lines = new List<CauseLine>();
        var told = new HashSet<int>();
        AddLines(Root, 0, lines, told);
        return lines;
    }

    private void AddLines(CauseNode node, int depth, List<CauseLine> lines, HashSet<int> told)
    {
        var isNew = told.Add(node.Id);
        lines.Add(new CauseLine(depth, node, isNew));
        foreach (var cause in isNew ? node.Causes : [])
        {
            AddLines(Nodes[cause], depth + 1, lines, told);
        }
    }
}

/// <summary>A line of the indented list of causes.</summary>
/// <param name="Depth">Indentation level; 0 for the root.</param>
/// <param name="Node">The node that the line shows.</param>
/// <param name="IsNew">Whether the node appears in the list for the first time.</param>
public sealed record CauseLine(int Depth, CauseNode Node, bool IsNew);
