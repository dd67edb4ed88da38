using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// Only a node itself raises its incarnation (SWIM section 4.2): no other node believes or sends an incarnation that
/// its owner has never announced.
/// </summary>
public sealed class OnlyOwnerRaisesIncarnation : ICheck
{
    private List<Incarnation> _announced = [];
    private SimulatedCluster? _cluster;

    /// <inheritdoc/>
    public string Name => "only-owner-raises-incarnation";

    /// <inheritdoc/>
    public string Description => "Only its owner raises an incarnation.";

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
        ArgumentNullException.ThrowIfNull(cluster);
        _cluster = cluster;
        for (var index = 0; index < cluster.NodeCount; index++)
        {
            RecordAnnounced(new NodeId(index), cluster.Node(new NodeId(index)).Disk.Incarnation);
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        if (_cluster is not { } cluster || message.Updates.Count == 0)
        {
            return;
        }

        RecordAnnounced(flight.From, cluster.Node(flight.From).Disk.Incarnation);
        foreach (ref readonly var update in message.Updates.Items)
        {
            Check(stamp.At, flight.From, update.Subject, update.Incarnation);
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (_cluster is not { } cluster)
        {
            return;
        }

        RecordAnnounced(stamp.Node, cluster.Node(stamp.Node).Disk.Incarnation);
        if (what.Kind == NodeEventKind.BeliefChanged)
        {
            Check(stamp.At, stamp.Node, what.Subject, new Incarnation((uint)what.Number));
        }
    }

    /// <inheritdoc/>
    public void OnStepped()
    {
        // Messages and beliefs are checked when they occur.
    }

    /// <inheritdoc/>
    public ICheck Copy()
    {
        var copy = (OnlyOwnerRaisesIncarnation)MemberwiseClone();
        copy._announced = [.. _announced];
        return copy;
    }

    private void RecordAnnounced(NodeId owner, Incarnation incarnation)
    {
        while (_announced.Count <= owner.Index)
        {
            _announced.Add(Incarnation.Zero);
        }

        if (incarnation > _announced[owner.Index])
        {
            _announced[owner.Index] = incarnation;
        }
    }

    private void Check(Instant at, NodeId speaker, NodeId subject, Incarnation incarnation)
    {
        var announced = subject.Index < _announced.Count ? _announced[subject.Index] : Incarnation.Zero;
        if (incarnation > announced)
        {
            Violation ??= new Violation(at,
                $"{speaker} refers to {subject} at incarnation {incarnation}; {subject} announced at most {announced}");
        }
    }
}
