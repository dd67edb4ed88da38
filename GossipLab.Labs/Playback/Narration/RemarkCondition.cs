using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>The condition under which the sentence of a remark is true.</summary>
/// <param name="Holds">
/// Returns whether the present state agrees with the sentence. It captures values only, because checkpoints share it.
/// </param>
public sealed record RemarkCondition(Func<IClusterFacts, bool> Holds)
{
    /// <summary>Returns whether a later command makes the sentence false. Default: none does.</summary>
    public Func<ClusterCommand, bool> IsEndedBy { get; init; } = static _ => false;

    /// <summary>The node that makes the sentence false by reporting one of <see cref="EndingRules"/>.</summary>
    public NodeId Reporter { get; init; } = NodeId.None;

    /// <summary>The dotted names of these rules. Default none.</summary>
    public IReadOnlyList<string> EndingRules { get; init; } = [];

    /// <summary>
    /// Whether the nodes can make the sentence false at any moment. Time then stands still while it is read.
    /// </summary>
    public bool IsFleeting { get; init; }

    /// <summary>Returns the condition that no later command has undone what the sentence says.</summary>
    internal static RemarkCondition Until(Func<ClusterCommand, bool> undoes) =>
        new(static _ => true) { IsEndedBy = undoes };

    /// <summary>Returns the condition that the process of a node is in a state. One that starts runs.</summary>
    internal static RemarkCondition ProcessIs(NodeId node, ProcessState state) =>
        new(facts => ProcessOf(facts, node) == state);

    /// <summary>Returns the condition that the process of a node is in the same state as now.</summary>
    internal static RemarkCondition ProcessStays(IClusterFacts present, NodeId node) =>
        ProcessIs(node, ProcessOf(present, node));

    /// <summary>Returns whether an event is about another member than the node that reports it.</summary>
    internal static bool IsAboutOther(in TraceStamp stamp, in NodeEvent what) =>
        what.Kind is not (NodeEventKind.ValueChanged or NodeEventKind.ValueIgnored)
        && what.Subject.IsValid && what.Subject != stamp.Node;

    /// <summary>Returns the condition of the sentence that a rule has for an event.</summary>
    internal static RemarkCondition Of(IClusterFacts present, ProtocolRule rule, TraceStamp stamp, NodeEvent what)
    {
        var node = stamp.Node;
        if (rule.EndsProcess)
        {
            return new(facts => ProcessOf(facts, node) is ProcessState.Ended or ProcessState.Left);
        }

        // SWIM lets a silent member wait for seconds. One that runs may answer at once, and of other protocols the
        // narrator knows nothing.
        var isAboutOther = IsAboutOther(stamp, what);
        var condition = ProcessStays(present, node) with
        {
            IsFleeting = stamp.Protocols?.FindRule(what.Rule) is not null
                || (isAboutOther && ProcessOf(present, what.Subject) == ProcessState.Running),
        };
        if (what.Kind == NodeEventKind.BeliefChanged)
        {
            return condition.And(facts => IsBelieved(facts, node, what));
        }

        if (isAboutOther)
        {
            condition = condition.And(ProcessStays(present, what.Subject).Holds);
        }

        if (rule.Validity.Belief is { } state)
        {
            condition = condition.And(facts => facts.BeliefOf(node, what.Subject) == ObservedBeliefs.Of(state));
        }

        if (rule.Validity.Duration is { } duration)
        {
            condition = condition.And(facts => facts.Now - stamp.At <= duration);
        }

        return condition with { Reporter = node, EndingRules = rule.Validity.EndingRules };
    }

    /// <summary>Returns this condition with a further demand on the present state.</summary>
    internal RemarkCondition And(Func<IClusterFacts, bool> holds)
    {
        var first = Holds;
        return this with { Holds = facts => first(facts) && holds(facts) };
    }

    private static ProcessState ProcessOf(IClusterFacts facts, NodeId node)
    {
        if (!node.IsValid || node.Index >= facts.NodeCount)
        {
            return ProcessState.NotStarted;
        }

        var state = facts.ProcessOf(node);
        return state == ProcessState.Starting ? ProcessState.Running : state;
    }

    // The sentence may name the accuser instead of the node that has heard of the accusation.
    private static bool IsBelieved(IClusterFacts facts, NodeId node, NodeEvent what)
    {
        var belief = ObservedBeliefs.Of(what.State);
        var accuser = what.From.IsValid && what.From.Index < facts.NodeCount ? what.From : node;
        return facts.BeliefOf(node, what.Subject) == belief
            && (accuser == what.Subject || facts.BeliefOf(accuser, what.Subject) is ObservedBelief.Unknown
                || facts.BeliefOf(accuser, what.Subject) == belief);
    }
}
