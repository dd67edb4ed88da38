using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Simulation.Network;

/// <summary>
/// The network between simulated nodes: decides how long a message takes and whether it arrives. Its random draws
/// depend on the key of the message (sender, receiver, time, index in the sender's turn), so an additional message
/// never changes what happens to others.
/// </summary>
public sealed partial class SimulatedNetwork
{
    private const MessageKind OnOpenConnection = MessageKind.StreamAck;
    private const ulong NodeSalt = 0x5851F42D4C957F2D;

    private KeyedRandom _random;
    private NodeRandom _latencyRandom;
    private NodeRandom _lossRandom;
    private readonly NetworkOptions _options;
    private Dictionary<(int From, int To), LinkState> _links;
    private Dictionary<int, Ratio> _nodeLoss = [];
    private Dictionary<int, int> _uplinks = [];
    private List<(string Name, HashSet<int> Side)> _partitions = [];
    private LatencyOptions _latency;

    // For a network without faults and with a uniform latency: the minimum latency and the number of possible latencies
    // in microseconds. Otherwise the number is 0.
    private TimeSpan _minDelay;
    private long _delayCount;
    private long _maxDelay;

    // Whether some nodes or zones lose more datagrams than others.
    private bool _losesUnevenly;

    internal SimulatedNetwork(ulong seed, int nodes, NetworkOptions options)
    {
        Reseed(seed);
        _options = ZoneRoutes.Complete(options);
        _zones = ZonesOf(options, nodes);
        _firstLinks = LinksOf(options);
        _links = new Dictionary<(int From, int To), LinkState>(_firstLinks);
        _latency = options.Latency;
        Loss = options.Loss;
        HasUplinks = options.UplinkKbit > 0;
        NoteChange();
    }

    /// <summary>The special settings of one direction of a link.</summary>
    /// <param name="IsCut">Whether no message passes.</param>
    /// <param name="Loss">Share of datagrams lost, in addition to the loss of the network.</param>
    /// <param name="ExtraLatency">Latency added to that of the network.</param>
    public readonly record struct LinkState(bool IsCut, Ratio Loss, TimeSpan ExtraLatency);

    /// <summary>Share of datagrams that are lost at random now.</summary>
    public Ratio Loss { get; private set; }

    /// <summary>The current latency settings of the network.</summary>
    public LatencyOptions Latency => _latency;

    /// <summary>The current partitions by name, with the nodes of one side.</summary>
    public IReadOnlyList<(string Name, HashSet<int> Side)> Partitions => _partitions;

    /// <summary>The links with special settings, by direction.</summary>
    public IReadOnlyDictionary<(int From, int To), LinkState> Links => _links;

    /// <summary>The nodes with additional loss of datagrams.</summary>
    public IReadOnlyDictionary<int, Ratio> NodeLoss => _nodeLoss;

    /// <summary>Whether an uplink is limited, or ever was: messages may still wait in it.</summary>
    public bool HasUplinks { get; private set; }

    /// <summary>Whether there are no partitions and no links with special settings.</summary>
    internal bool IsOpen { get; private set; }

    /// <summary>Whether the network only delays messages: every message arrives exactly once.</summary>
    internal bool IsCalm { get; private set; }

    /// <summary>
    /// Whether every datagram arrives at most once, with a uniform latency that is equal for all senders and receivers.
    /// </summary>
    internal bool HasMaxDelay { get; private set; }

    /// <summary>Maximum latency of a datagram. Valid only with <see cref="HasMaxDelay"/>.</summary>
    internal TimeSpan MaxDelay => TimeSpan.FromMicroseconds(_maxDelay);

    /// <summary>Returns the rate at which a node can send, in kbit/s; 0 if there is no limit.</summary>
    /// <param name="node">The node.</param>
    public int UplinkKbitOf(NodeId node) => _uplinks.GetValueOrDefault(node.Index, _options.UplinkKbit);

    /// <summary>Returns the time that lies <see cref="MaxDelay"/> before another one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal Instant LatestSendThatArrived(Instant now) => new(now.Microseconds - _maxDelay);

    /// <summary>Uses another seed for all draws from now on. Messages on their way are not affected.</summary>
    internal void Reseed(ulong seed)
    {
        _random = new KeyedRandom(seed, -1);
        _latencyRandom = _random.Of(DrawPurpose.Latency);
        _lossRandom = _random.Of(DrawPurpose.Loss);
    }

    /// <summary>Returns an independent copy of the network.</summary>
    internal SimulatedNetwork Copy()
    {
        var copy = (SimulatedNetwork)MemberwiseClone();
        copy._links = new Dictionary<(int From, int To), LinkState>(_links);
        copy._nodeLoss = new Dictionary<int, Ratio>(_nodeLoss);
        copy._uplinks = new Dictionary<int, int>(_uplinks);
        copy._partitions = [.. _partitions]; // sides are immutable
        return copy;
    }

    internal void BuildPartition(string name, IReadOnlyList<NodeId> side)
    {
        RemovePartition(name);
        var indexes = new HashSet<int>(side.Count);
        foreach (var id in side)
        {
            indexes.Add(id.Index);
        }

        _partitions.Add((name, indexes));
        NoteChange();
    }

    internal void RemovePartition(string name)
    {
        _partitions.RemoveAll(partition => partition.Name == name);
        NoteChange();
    }

    internal void Cut(NodeId from, NodeId to)
    {
        Change(_links, from, to, state => state with { IsCut = true });
        NoteChange();
    }

    internal void SetLink(NodeId from, NodeId to, Ratio? loss, TimeSpan? extraLatency)
    {
        Change(_links, from, to, state => With(state, loss, extraLatency));
        NoteChange();
    }

    internal void SetNodeLoss(NodeId node, Ratio loss)
    {
        if (loss.IsZero)
        {
            _nodeLoss.Remove(node.Index);
        }
        else
        {
            _nodeLoss[node.Index] = loss;
        }

        NoteChange();
    }

    internal void SetUplink(NodeId node, int kbit)
    {
        _uplinks[node.Index] = kbit;
        HasUplinks = true;
        NoteChange();
    }

    internal void Set(Ratio? loss, LatencyOptions? latency)
    {
        Loss = loss ?? Loss;
        _latency = latency ?? _latency;
        NoteChange();
    }

    internal void Heal()
    {
        _partitions.Clear();
        _links = new Dictionary<(int From, int To), LinkState>(_firstLinks);
        _nodeLoss.Clear();
        _uplinks.Clear();
        NoteChange();
    }

    /// <summary>Returns why no message can pass between two nodes now; null if messages can pass.</summary>
    internal LossReason? Obstacle(NodeId from, NodeId to)
    {
        foreach (var (_, side) in _partitions)
        {
            if (side.Contains(from.Index) != side.Contains(to.Index))
            {
                return LossReason.Partition;
            }
        }

        return _links.Count > 0 && _links.TryGetValue((from.Index, to.Index), out var link) && link.IsCut
            ? LossReason.Cut : null;
    }

    /// <summary>Returns the latency of a message that is sent now, if the network only delays messages.</summary>
    internal TimeSpan DelayWhenCalm(NodeId from, NodeId to, Instant now, int placeInTurn, MessageKind kind)
    {
        var key = KeyOf(from, to, placeInTurn);
        if (_delayCount == 0 || kind.OpensStream())
        {
            return Delay(from, to, now, key, kind);
        }

        var micros = _latencyRandom.Draw(now, key).Below(_delayCount);
        return _minDelay + new TimeSpan(micros * TimeSpan.TicksPerMicrosecond);
    }

    /// <summary>Decides what happens to a message that is sent now.</summary>
    internal DeliveryOutcome Decide(NodeId from, NodeId to, Instant now, int placeInTurn, MessageKind kind)
    {
        var key = KeyOf(from, to, placeInTurn);
        var link = default(LinkState);
        if (_links.Count > 0)
        {
            _links.TryGetValue((from.Index, to.Index), out link);
        }

        var delay = Delay(from, to, now, key, kind) + link.ExtraLatency;
        if (kind.IsStream())
        {
            var waited = _options.LossDelaysStreams
                ? new TcpRetransmission(this, from, to, now, key).Wait(kind) : TimeSpan.Zero;
            return new DeliveryOutcome(delay + (waited ?? TimeSpan.Zero), waited is null, null);
        }

        var isLost = IsLostAtRandom(from, to, now, placeInTurn) || IsLost(now, ~key, link.Loss);
        if (Rolls(DrawPurpose.Reorder, now, key, _options.Reorder))
        {
            var most = _options.ReorderBy.Ticks / TimeSpan.TicksPerMicrosecond;
            delay += TimeSpan.FromMicroseconds(_random.Draw(DrawPurpose.Reorder, now, ~key).Below(most + 1));
        }

        TimeSpan? second = Rolls(DrawPurpose.Duplicate, now, key, _options.Duplicate)
            ? Delay(from, to, now, ~key, kind) + link.ExtraLatency : null;
        return new DeliveryOutcome(delay, isLost, second);
    }

    /// <summary>
    /// Decides what happens to a message of a lasting connection. Loss always delays it, because a run with such
    /// connections may have no other messages. It counts as lost if its packets do not pass within a time.
    /// </summary>
    internal DeliveryOutcome DecideOrdered(NodeId from, NodeId to, Instant now, int placeInTurn, TimeSpan maxWait)
    {
        var link = _links.GetValueOrDefault((from.Index, to.Index));
        var delay = Delay(from, to, now, KeyOf(from, to, placeInTurn), OnOpenConnection) + link.ExtraLatency;
        return RepeatWaitOf(from, to, now) is { } waited && waited < maxWait
            ? new DeliveryOutcome(delay + waited, IsLost: false, SecondDelay: null)
            : new DeliveryOutcome(delay, IsLost: true, SecondDelay: null);
    }

    /// <summary>
    /// Returns the time that repeated packets add on a lasting connection; null if TCP gives up. Messages of one
    /// moment share their packet.
    /// </summary>
    internal TimeSpan? RepeatWaitOf(NodeId from, NodeId to, Instant now) =>
        new TcpRetransmission(this, from, to, now, KeyOf(from, to, placeInTurn: 0)).Wait(OnOpenConnection);

    /// <summary>
    /// Returns whether the network, one of two nodes or their zones lose a datagram at random that is sent now.
    /// </summary>
    internal bool IsLostAtRandom(NodeId from, NodeId to, Instant now, int placeInTurn)
    {
        var key = KeyOf(from, to, placeInTurn);
        return IsLost(now, key, Loss) || (_losesUnevenly && IsLostByPlace(from, to, now, key));
    }

    /// <summary>Returns whether random loss certainly has no effect on a message that is sent now.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal bool IsSpared(NodeId from, NodeId to, Instant now, int placeInTurn, MessageKind kind) =>
        kind.IsStream() ? !_options.LossDelaysStreams : !IsLostAtRandom(from, to, now, placeInTurn);

    /// <summary>Returns whether one packet of a stream is lost at random.</summary>
    internal bool IsPacketLost(NodeId from, NodeId to, Instant now, ulong key) =>
        IsLost(now, key, Loss) || (_losesUnevenly && IsLostByPlace(from, to, now, key))
        || (_links.TryGetValue((from.Index, to.Index), out var link) && IsLost(now, ~key, link.Loss));

    private bool IsLostByPlace(NodeId from, NodeId to, Instant now, ulong key) =>
        IsLostAtNode(from, now, key) || IsLostAtNode(to, now, key + 1)
        || IsLost(now, key ^ ZoneSalt, ZoneLoss(from, to));

    /// <summary>Returns the time at which a message that is lost at random is lost on its way.</summary>
    internal Instant LossPoint(NodeId from, NodeId to, Instant now, TimeSpan delay)
    {
        var key = (ulong)(uint)from.Index << 32 | (uint)to.Index;
        var micros = delay.Ticks / TimeSpan.TicksPerMicrosecond;
        return now + TimeSpan.FromMicroseconds(_random.Draw(DrawPurpose.LossPoint, now, key + 1).Below(micros + 1));
    }

    private static ulong KeyOf(NodeId from, NodeId to, int placeInTurn) =>
        ((ulong)(uint)from.Index << 32 | (uint)to.Index) + 1 + ((ulong)placeInTurn << 56);

    private bool IsLostAtNode(NodeId node, Instant now, ulong key) =>
        _nodeLoss.Count > 0 && _nodeLoss.TryGetValue(node.Index, out var loss)
        && IsLost(now, key ^ NodeSalt, loss);

    private bool IsLost(Instant now, ulong key, Ratio chance) =>
        !chance.IsZero && _lossRandom.Draw(now, key).Happens(chance);

    private bool Rolls(DrawPurpose stream, Instant now, ulong key, Ratio chance) =>
        !chance.IsZero && _random.Draw(stream, now, key).Happens(chance);

    private TimeSpan Delay(NodeId from, NodeId to, Instant now, ulong key, MessageKind kind)
    {
        var rng = _latencyRandom.Draw(now, key);
        var delay = _latency.Sample(ref rng);
        delay += ZoneLatency(from, to);

        // A message that opens a connection takes three times the latency: one way, back, and there again.
        return kind.OpensStream() ? delay * 3 : delay;
    }

    // Prepares what every message needs: the state of the network, and the draw of LatencyOptions.Sample for a uniform
    // latency.
    private void NoteChange()
    {
        var isPlain = _latency.Kind == LatencyKind.Uniform && _latency.Base + _latency.Spread < LatencyOptions.Max
            && (_options.Zones <= 1 || _options.ZoneLatency.Count == 0);
        _minDelay = _latency.Base;
        _delayCount = isPlain ? 1 + _latency.Spread.Ticks / TimeSpan.TicksPerMicrosecond : 0;
        IsOpen = _partitions.Count == 0 && _links.Count == 0;
        _losesUnevenly = _nodeLoss.Count > 0 || _options.ZoneLoss.Count > 0;
        var isInOrder = IsOpen && _options.Reorder.IsZero && _options.Duplicate.IsZero;
        IsCalm = isInOrder && Loss.IsZero && _nodeLoss.Count == 0 && _options.ZoneLoss.Count == 0;
        HasMaxDelay = _delayCount > 0 && isInOrder && !HasUplinks;
        _maxDelay = _minDelay.Ticks / TimeSpan.TicksPerMicrosecond + _delayCount - 1;
    }

    /// <summary>What the random draws decide about one message.</summary>
    /// <param name="Delay">Time until the message arrives.</param>
    /// <param name="IsLost">Whether the message is lost at random.</param>
    /// <param name="SecondDelay">Time until its duplicate arrives; null if it is not duplicated.</param>
    internal readonly record struct DeliveryOutcome(TimeSpan Delay, bool IsLost, TimeSpan? SecondDelay);
}
