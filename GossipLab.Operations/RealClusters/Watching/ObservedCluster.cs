using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// The observed state of a real cluster. Its input are facts about processes, and the states and events that nodes
/// report. Its output are frames, beliefs, a curve and a log. Data that no node reported stays unknown. All stored data
/// is bounded. Not thread-safe.
/// </summary>
public sealed partial class ObservedCluster : IStageSource
{
    /// <summary>Maximum number of events in the log.</summary>
    public const int LogCapacity = 10_000;

    /// <summary>Maximum number of nodes of a watched cluster, including those that join later.</summary>
    public const int MaxMembers = 1_000;

    private readonly List<ClusterNode> _nodes;
    private readonly Trace _log;
    private CurvePoints _curve = new();
    private Generation _generation = Generation.Zero;
    private long _events;

    /// <summary>Creates a cluster without observations.</summary>
    public ObservedCluster(int nodes, MemberWords? words = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        _nodes = [.. Enumerable.Range(0, nodes).Select(index => new ClusterNode(new NodeId(index)))];
        _log = new Trace(LogCapacity, LogRetentionFilter.For(nodes));
        Beliefs = new BeliefTable(nodes);
        Narration = new ObservedNarration(this, words ?? MemberWords.Default);
    }

    /// <inheritdoc/>
    public int NodeCount => _nodes.Count;

    /// <summary>All nodes.</summary>
    public IReadOnlyList<ClusterNode> Nodes => _nodes;

    /// <summary>The beliefs of the nodes about each other.</summary>
    public BeliefTable Beliefs { get; }

    /// <summary>The counts of the nodes that hold the newest values.</summary>
    public ObservedCensus Census { get; } = new();

    /// <summary>The moment up to which the cluster was observed.</summary>
    public Instant Now { get; private set; }

    /// <summary>The moment when the newest value was first observed.</summary>
    public Instant? SetAt { get; private set; }

    /// <summary>The moment when all running nodes were first known to hold the newest value.</summary>
    public Instant? InformedAt { get; private set; }

    /// <summary>The faults that the transports inject.</summary>
    public NetworkFaults Network { get; set; } = new();

    /// <summary>The stored events, oldest first.</summary>
    public IReadOnlyCollection<TraceEntry> Log => _log.Entries;

    /// <summary>Number of older events that were removed from the log.</summary>
    public long LogForgotten => _log.DroppedCount;

    /// <summary>The narrator, and the messages and timers that the nodes reported.</summary>
    public ObservedNarration Narration { get; }

    /// <summary>The last failed node and the number of nodes that believe it dead; null if none failed.</summary>
    public DeathCurve? Death { get; private set; }

    /// <inheritdoc/>
    public NodeId? Lens { get; set; }

    /// <inheritdoc/>
    public int InformedShown => Census.Informed;

    /// <inheritdoc/>
    public IReadOnlyList<FlightMark> SentMessages => Narration.Messages;

    /// <inheritdoc/>
    public int SentMessageCount => Narration.Messages.Count;

    /// <summary>Returns the known state of a node.</summary>
    public ClusterNode Node(NodeId id) => _nodes[id.Index];

    /// <inheritdoc/>
    public NodeMark MarkOf(NodeId id) => ObservedMarks.Of(this, id);

    /// <inheritdoc/>
    public IReadOnlyList<FlightMark> MessagesInFlight() => [];

    /// <inheritdoc/>
    public IEnumerable<SuspicionArc> SuspicionArcs() => Narration.ArcsOf(Lens);

    /// <summary>Advances the present moment.</summary>
    public void AdvanceTo(Instant now)
    {
        if (now > Now)
        {
            Now = now;
        }
    }

    /// <summary>Records the state of a process. When a process ends, its value and beliefs are cleared.</summary>
    public void SetProcessState(NodeId id, ProcessState state, ReachProblem? problem = null)
    {
        var before = Node(id);
        var isBirth = state == ProcessState.Starting;
        var node = before with { Process = state, Problem = problem?.Text, Starts = before.Starts + (isBirth ? 1 : 0) };
        if (isBirth || !node.IsUp)
        {
            node = node with
            {
                Value = null,
                LearnedFrom = null,
                Incarnation = null,
                Health = null,
                IsObserved = false,
            };
            Beliefs.Clear(id);
        }

        Change(node);
        NoteDeath(before, node);
        NoteOutage(before, node, problem);
    }

    /// <summary>Records the address of a node, and its process id if it has its own process.</summary>
    public void SetAddress(NodeId id, string address, int? processId) =>
        Change(Node(id) with { Address = address, ProcessId = processId });

    /// <summary>Records that the event stream of a node was opened.</summary>
    public void OnStreamOpened(NodeId id) =>
        Change(Node(id) with { IsObserved = true, LastObservedAt = Now, Problem = null });

    /// <summary>
    /// Records that the event stream of a node was interrupted. The known state is kept, but is no longer updated.
    /// </summary>
    public void OnStreamLost(NodeId id, string why) =>
        Change(Node(id) with
        {
            IsObserved = false,
            Problem = Node(id).IsUp || Node(id).Process == ProcessState.Unknown ? why : Node(id).Problem,
        });

    /// <summary>Records the complete state that a node reported.</summary>
    public void OnStateReported(NodeId id, NodeReport report)
    {
        var isSame = Node(id).Value == report.Value;
        var known = new HashSet<int>();
        foreach (var member in report.Members)
        {
            if (IsMember(member.Subject))
            {
                known.Add(member.Subject.Index);
                Beliefs.Set(id, member.Subject, ObservedBeliefs.Of(member.State), member.Incarnation, Now);
            }
        }

        for (var index = 0; index < _nodes.Count; index++)
        {
            if (!known.Contains(index))
            {
                Beliefs.Set(id, new NodeId(index), ObservedBelief.Absent, 0, Now);
            }
        }

        Death?.Record(Now, Beliefs.CountsOf(Death.Node).Dead, Census.Running);

        Change(Node(id) with
        {
            Value = report.Value,
            LearnedFrom = isSame ? Node(id).LearnedFrom : null,
            Incarnation = report.Incarnation,
            Health = report.Health,
            LastObservedAt = Now,
        });
    }

    /// <summary>Records an event that a node reported.</summary>
    /// <param name="id">The node.</param>
    /// <param name="at">The moment of the event.</param>
    /// <param name="what">The event.</param>
    public void OnEventReported(NodeId id, Instant at, in NodeEvent what)
    {
        var stamp = new TraceStamp(++_events, at, id, CauseKind.Start, 0, default);
        _log.OnReported(stamp, what);
        var node = Node(id) with { LastObservedAt = Now };
        if (what.Kind == NodeEventKind.ValueChanged)
        {
            var value = new VersionedValue(what.Value, new Generation(what.Number), what.Subject);
            node = node with { Value = value, LearnedFrom = what.Rule == Rule.ValueSet ? id : what.From };
        }
        else if (what.Kind == NodeEventKind.BeliefChanged && IsMember(what.Subject))
        {
            var belief = what.Rule == Rule.MemberReaped
                ? ObservedBelief.Absent : ObservedBeliefs.Of(what.State);
            Beliefs.Set(id, what.Subject, belief, (uint)Math.Clamp(what.Number, 0, uint.MaxValue), at);
            Death?.Record(at, Beliefs.CountsOf(Death.Node).Dead, Census.Running);
        }
        else if (what.Rule is Rule.SelfRefuted)
        {
            node = node with { Incarnation = (uint)Math.Clamp(what.Number, 0, uint.MaxValue) };
        }
        else if (what.Rule is Rule.HealthChanged)
        {
            node = node with { Health = (int)Math.Clamp(what.Number, 0, int.MaxValue) };
        }

        Change(node, at);
        Narration.OnReported(stamp, what);
    }

    /// <summary>Records a command that a visitor applied to the cluster.</summary>
    public void OnCommand(ClusterCommand command)
    {
        var stamp = new TraceStamp(++_events, Now, CommandValidator.NodeOf(command), CauseKind.Command, 0, default);
        _log.OnCommand(stamp, command);
        Narration.Narrator.OnCommand(Now, command);
    }

    /// <summary>
    /// Returns the number of informed nodes since the newest value was set; the last point is the present state.
    /// </summary>
    public IReadOnlyList<CurvePoint> Curve(int most)
    {
        var points = _curve.Sample(most - 1);
        points.Add(new CurvePoint(Now, Census.Agreeing, Census.Running));
        return points;
    }

    /// <summary>Returns a copy of the known beliefs and values.</summary>
    public BeliefSnapshot CopyBeliefs()
    {
        var copy = new BeliefSnapshot(NodeCount) { IsObserved = true };
        foreach (var node in _nodes.Where(node => node.IsUp))
        {
            copy.SetUp(node.Id.Index, node.Value);
            foreach (var row in Beliefs.RowsOf(node.Id))
            {
                copy.Set(node.Id.Index, row.Subject.Index, row.Belief,
                    row.Belief == ObservedBelief.Unknown || node.Incarnation is null && row.Incarnation == 0
                        ? null : row.Incarnation);
            }

            copy.Set(node.Id.Index, node.Id.Index, ObservedBelief.Alive, node.Incarnation);
        }

        return copy;
    }

    private void NoteDeath(ClusterNode before, ClusterNode node)
    {
        if (before.IsUp && node.Process == ProcessState.Ended)
        {
            Death = new DeathCurve(node.Id, Now);
        }
        else if (node.IsUp && Death?.Node == node.Id)
        {
            Death.End(Now);
        }
    }

    private bool IsMember(NodeId id) => id.Index >= 0 && id.Index < _nodes.Count;

    private void Change(ClusterNode node, Instant? at = null)
    {
        var before = _nodes[node.Id.Index];
        _nodes[node.Id.Index] = node;
        if (before.Value != node.Value || before.IsUp != node.IsUp)
        {
            Census.Count(_nodes);
            NoteCurve(Latest(at ?? Now, _curve.Last?.At));
        }
    }

    // Observations of different nodes can arrive out of order, but the points of the curve must not.
    private static Instant Latest(Instant at, Instant? last) => last is { } before && before > at ? before : at;

    private void NoteCurve(Instant at)
    {
        if (Census.Newest != _generation)
        {
            _generation = Census.Newest;
            SetAt = _generation > Generation.Zero ? at : null;
            InformedAt = null;
            _curve = new CurvePoints();
        }

        if (Census.IsConverged)
        {
            InformedAt ??= at;
        }

        if (_curve.Last is not { } last || last.Informed != Census.Agreeing || last.Running != Census.Running)
        {
            _curve.Add(new CurvePoint(at, Census.Agreeing, Census.Running));
        }
    }
}
