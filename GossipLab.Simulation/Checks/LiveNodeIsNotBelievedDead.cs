using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// Expected to break: a node whose process runs is not believed dead (the accuracy of a failure detector). No detector
/// can guarantee this if messages may be late (SWIM section 2).
/// </summary>
public sealed class LiveNodeIsNotBelievedDead : ICheck
{
    private SimulatedCluster? _cluster;

    /// <inheritdoc/>
    public string Name => "a-live-node-is-not-believed-dead";

    /// <inheritdoc/>
    public string Description => "A running node is not believed dead.";

    /// <inheritdoc/>
    public string? FindReasonToSkip(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return !scenario.Node.MembershipKind.DetectsFailures
            ? "this run has a fixed list of members" : null;
    }

    /// <inheritdoc/>
    public Violation? Violation { get; private set; }

    /// <inheritdoc/>
    public void OnStarted(SimulatedCluster cluster) => _cluster = cluster;

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead } && _cluster is { } cluster
            && what.Rule != Rule.MemberReaped && cluster.Condition(what.Subject) is { IsUp: true, HasLeft: false })
        {
            Violation ??= new Violation(stamp.At,
                $"{stamp.Node} believes {what.Subject} dead, but {what.Subject} runs");
        }
    }

    /// <inheritdoc/>
    public void OnStepped()
    {
        // Beliefs are checked when they change.
    }

    /// <inheritdoc/>
    public ICheck Copy() => (ICheck)MemberwiseClone();
}
