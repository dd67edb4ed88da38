using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// An invariant of the protocol or of the simulator. It observes a run from its first event, is evaluated after every
/// step, and reports when and how it was first violated. It must be cheap enough to run at every step.
/// </summary>
public interface ICheck : IMessageObserver
{
    /// <summary>Short name for links, files and expressions.</summary>
    string Name { get; }

    /// <summary>The property that must always hold, in one sentence.</summary>
    string Description { get; }

    /// <summary>Returns why the check does not apply to a run, or null if it does.</summary>
    /// <param name="scenario">The scenario of the run.</param>
    string? FindReasonToSkip(Scenario scenario) => null;

    /// <summary>The first violation; null as long as the invariant holds.</summary>
    Violation? Violation { get; }

    /// <summary>
    /// Called with the cluster to check after its first nodes have started and before anything else happens; on a copy,
    /// before it continues.
    /// </summary>
    /// <param name="cluster">The cluster; the check only reads it.</param>
    void OnStarted(SimulatedCluster cluster);

    /// <summary>Called after each step of the cluster.</summary>
    void OnStepped();

    /// <summary>
    /// Returns an independent check with the same state, for going back in time. Call <see cref="OnStarted"/> on it
    /// before it continues.
    /// </summary>
    ICheck Copy();

    /// <inheritdoc/>
    void IClusterObserver.OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }

    /// <inheritdoc/>
    void IMessageObserver.OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
    }

    /// <inheritdoc/>
    void IMessageObserver.OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
    }

    /// <inheritdoc/>
    void IMessageObserver.OnLost(
        in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
    }

    /// <inheritdoc/>
    void IClusterObserver.OnReported(in TraceStamp stamp, in NodeEvent what)
    {
    }
}

/// <summary>Describes how an invariant was violated.</summary>
/// <param name="At">Time of the violation.</param>
/// <param name="Description">Description of what happened, for people.</param>
public sealed record Violation(Instant At, string Description)
{
    /// <summary>Returns the time and the description.</summary>
    public override string ToString() => $"{At}: {Description}";
}
