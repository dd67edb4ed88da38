using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// The incarnation that a node has recorded for another node never decreases, unless it forgot the other node or
/// that node returns at a new address. As in memberlist, a reclaimed name is accepted with any incarnation.
/// </summary>
public sealed class RecordedIncarnationNeverFalls : ICheck
{
    private Dictionary<(NodeId Observer, NodeId Subject), long> _recorded = [];
    private HashSet<NodeId> _moved = [];

    /// <inheritdoc/>
    public string Name => "recorded-incarnation-never-falls";

    /// <inheritdoc/>
    public string Description => "The incarnation that a node has recorded of another never falls.";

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
    public void OnStarted(SimulatedCluster cluster)
    {
        // The reports contain all that is needed.
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        if (command is KillNode kill)
        {
            Forget(kill.Node);
        }
        else if (command is RestartNode { NewAddress: true } restart)
        {
            _moved.Add(restart.Node);
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        var pair = (stamp.Node, what.Subject);
        if (what.Rule == Rule.MemberReaped)
        {
            _recorded.Remove(pair);
        }
        else if (what.Kind == NodeEventKind.BeliefChanged)
        {
            var mayBeReclaimed = what.Rule == Rule.AliveRevives && _moved.Contains(what.Subject);
            if (!mayBeReclaimed && _recorded.TryGetValue(pair, out var before) && what.Number < before)
            {
                Violation ??= new Violation(stamp.At,
                    $"{stamp.Node} recorded incarnation {what.Number} of {what.Subject} after {before}");
            }

            _recorded[pair] = what.Number;
        }
    }

    /// <inheritdoc/>
    public void OnStepped()
    {
        // Reports are checked when they arrive.
    }

    /// <inheritdoc/>
    public ICheck Copy()
    {
        var copy = (RecordedIncarnationNeverFalls)MemberwiseClone();
        copy._recorded = new(_recorded);
        copy._moved = [.. _moved];
        return copy;
    }

    private void Forget(NodeId observer)
    {
        foreach (var pair in _recorded.Keys.Where(pair => pair.Observer == observer).ToArray())
        {
            _recorded.Remove(pair);
        }
    }
}
