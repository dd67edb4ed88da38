using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// Connects a narrator to a real cluster, and keeps the messages and timers that the events of its nodes prove. Nodes
/// do not report routine pings, redundant values, or who forwarded an update, so these are not drawn.
/// </summary>
public sealed class ObservedNarration : IClusterFacts
{
    /// <summary>Time for which a reported message is drawn. Its real flight is over by then.</summary>
    public static readonly TimeSpan DrawnFor = TimeSpan.FromMilliseconds(700);

    private readonly ObservedCluster _cluster;
    private readonly List<FlightMark> _messages = [];
    private readonly Dictionary<(NodeId Observer, NodeId Subject), SuspicionArc> _timers = [];
    private long _lastMessage;

    /// <summary>Creates the narration of a cluster without observations.</summary>
    public ObservedNarration(ObservedCluster cluster, MemberWords words)
    {
        _cluster = cluster;
        Narrator = new Narrator(this, words);
    }

    /// <summary>The narrator.</summary>
    public Narrator Narrator { get; }

    /// <summary>The messages that were reported since <see cref="ClearMessages"/>; at most those of a frame.</summary>
    public IReadOnlyList<FlightMark> Messages => _messages;

    /// <inheritdoc/>
    public Instant Now => _cluster.Now;

    /// <inheritdoc/>
    public int NodeCount => _cluster.NodeCount;

    /// <inheritdoc/>
    public (Generation Newest, IReadOnlyList<ValueCensus.HeldValue> Values, int Informed, int Running) Holders =>
        (_cluster.Census.Newest, _cluster.Census.Values, _cluster.Census.Informed, _cluster.Census.Running);

    /// <inheritdoc/>
    public NodeId? Lens => _cluster.Lens;

    /// <inheritdoc/>
    public bool DetectsFailures => true;

    /// <inheritdoc/>
    public TieBreak? TieBreak { get; set; }

    /// <inheritdoc/>
    public long? ValueMessages => null;

    /// <inheritdoc/>
    public int? RoundOf(Instant setAt, Instant at) => null;

    /// <inheritdoc/>
    public ProcessState ProcessOf(NodeId node) => _cluster.Node(node).Process;

    /// <inheritdoc/>
    public VersionedValue? ValueOf(NodeId node) => _cluster.Node(node).Value;

    /// <inheritdoc/>
    public ObservedBelief? BeliefOf(NodeId observer, NodeId member) =>
        _cluster.Node(observer).IsUp ? _cluster.Beliefs.Of(observer, member) : null;

    /// <summary>Removes the messages that were drawn.</summary>
    public void ClearMessages() => _messages.Clear();

    /// <summary>Returns the reported suspicion that ends first for each member, of one observer or of all.</summary>
    public IEnumerable<SuspicionArc> ArcsOf(NodeId? lens) => _timers.Count == 0 ? [] :
        from arc in _timers.Values
        where (lens ?? arc.Observer) == arc.Observer && BeliefOf(arc.Observer, arc.Subject) == ObservedBelief.Suspect
        group arc by arc.Subject into arcs
        select arcs.MinBy(arc => arc.End);

    /// <summary>Takes an event of a node, after the cluster has recorded it.</summary>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        Narrator.OnReported(stamp, what, NodeId.None);
        NoteTimer(stamp, what);
        var node = stamp.Node;
        var subject = Narrator.Subject;
        var isLearned = what.Kind == NodeEventKind.ValueChanged && what.Rule != Rule.ValueSet;
        var showsMember = subject.IsAllMessages || subject.Member == what.Subject;
        if ((isLearned || what.Rule == Rule.ValueTieLost) && (subject.Member ?? node) == node)
        {
            var value = new VersionedValue(what.Value, new Generation(what.Number), what.Subject);
            var slot = _cluster.Census.SlotOf(value);
            Add(what.From, node, MessageKind.Push, color: slot > 0 ? (byte)slot : NodeMark.Stale);
        }
        else if (what.Rule == Rule.ProbeIndirect && showsMember)
        {
            Add(node, what.Subject, MessageKind.Ping);
        }
        else if (what.Rule == Rule.ProbeNacked && showsMember)
        {
            Add(what.From, node, MessageKind.Nack);
        }
        else if (what.Rule == Rule.JoinTried && (subject.Member ?? node) == node)
        {
            Add(node, what.Subject, MessageKind.SyncRequest, traits: FlightMark.Joins);
        }
    }

    private void Add(NodeId from, NodeId to, MessageKind kind, byte color = 0, byte traits = 0)
    {
        if (IsNode(from) && IsNode(to) && from != to && _messages.Count < FrameBuilder.MaxFlights)
        {
            var now = _cluster.Now;
            var mark = new FlightMark(
                ++_lastMessage, from, to, now, now + DrawnFor, kind, color, 0, FlightFate.Arrives, byte.MaxValue);
            _messages.Add(mark with { Traits = traits });
        }
    }

    private bool IsNode(NodeId id) => id.IsValid && id.Index < NodeCount;

    private void NoteTimer(in TraceStamp stamp, in NodeEvent what)
    {
        var pair = (stamp.Node, what.Subject);
        var end = stamp.At + TimeSpan.FromMicroseconds(Math.Clamp(what.Value, 0, TimeSpan.MicrosecondsPerDay));
        if (what is { Rule: Rule.SuspectAccepted, Value: > 0 } && IsNode(what.Subject)
            && NodeCount <= FrameBuilder.MaxLabelled)
        {
            _timers[pair] = new SuspicionArc(what.Subject, stamp.Node, stamp.At, end);
        }
        else if (what.Rule == Rule.SuspectConfirmed && _timers.TryGetValue(pair, out var arc))
        {
            _timers[pair] = arc with { End = end };
        }
        else if (what.Kind == NodeEventKind.BeliefChanged)
        {
            _timers.Remove(pair);
        }
    }
}
