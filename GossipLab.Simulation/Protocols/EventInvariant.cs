using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Protocols;

/// <summary>
/// An invariant that each reported event must keep. For one that remembers earlier events or reads the cluster,
/// implement <see cref="ICheck"/>.
/// </summary>
/// <param name="name">The name in expressions and lessons: lowercase words with dashes.</param>
/// <param name="description">What must always hold, in one sentence.</param>
/// <param name="holds">Returns whether an event that a node reported keeps the invariant.</param>
public sealed class EventInvariant(string name, string description, Func<NodeId, NodeEvent, bool> holds) : ICheck
{
    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public string Description => description;

    /// <inheritdoc/>
    public Violation? Violation { get; private set; }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (Violation is null && !holds(stamp.Node, what))
        {
            Violation = new Violation(stamp.At, stamp.Protocols?.FindRule(what.Rule)?.Describe(stamp, what)
                ?? $"{stamp.Node} used {RuleNames.Of(what.Rule)} for {what.Subject}");
        }
    }

    /// <inheritdoc/>
    public void OnStarted(SimulatedCluster cluster)
    {
        // Only events are checked.
    }

    /// <inheritdoc/>
    public void OnStepped()
    {
        // Events are checked when they are reported.
    }

    /// <inheritdoc/>
    public ICheck Copy() => (ICheck)MemberwiseClone();
}
