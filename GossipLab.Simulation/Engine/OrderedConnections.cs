using System.Collections.Immutable;
using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// The lasting connections of <see cref="MessageType.IsOrdered"/>. They keep messages in order, send again what a
/// partition or loss has stopped, and tell a node when they have ended. Each of the two nodes has an end of its own.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="router">The router, which launches and loses the messages.</param>
internal sealed class OrderedConnections(SimulatedCluster cluster, MessageRouter router)
{
    /// <summary>The time for which a connection outlasts a partition, a cut link, or the loss of its packets.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    // For each node, the ends that its peers have. What a node sends in one turn then lies together in memory.
    private List<Dictionary<int, ConnectionEnd>> _farEnds = [];

    private Instant Now => cluster.Now;

    /// <summary>Decides what loss and latency do to a message. It cannot pass one that loss has stopped.</summary>
    public SimulatedNetwork.DeliveryOutcome Decide(NodeId from, NodeId to, int placeInTurn)
    {
        var outcome = cluster.Network.DecideOrdered(from, to, Now, placeInTurn, Timeout);
        var isStalled = FindEnd(from, to)?.Unsent is not null;
        return isStalled ? outcome with { IsLost = true } : outcome;
    }

    /// <summary>Sends a message after all earlier ones of the same sender to the same receiver.</summary>
    /// <param name="from">The sender.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="delay">The latency that the network has drawn.</param>
    /// <param name="reason">Why the network does not carry the message; null if it does.</param>
    public void Send(NodeId from, NodeId to, in Message message, TimeSpan delay, LossReason? reason)
    {
        ref var far = ref EndOf(to, from);
        if (far.IsEstablished && reason is null && cluster.Network.IsOpen)
        {
            router.Launch(from.Index, to, message, far.Append(Now + delay) - Now, null);
            return;
        }

        ref var own = ref EndOf(from, to);
        if (own.Closings > 0)
        {
            router.Launch(from.Index, to, message, delay, reason ?? LossReason.ReceiverDown);
            return;
        }

        own.IsOpen = true;
        if (!cluster.Network.IsOpen && IsBlocked(from, to))
        {
            Block(from, to);
        }

        if (reason is null && IsUp(to))
        {
            far.IsOpen = true;
            far.IsEstablished = true;
            router.Launch(from.Index, to, message, far.Append(Now + delay) - Now, null);
            return;
        }

        router.Launch(from.Index, to, message, delay, reason ?? LossReason.ReceiverDown);
        if (reason is LossReason.Partition or LossReason.Cut or LossReason.Network)
        {
            KeepUnsent(from, to, message);
            return;
        }

        End(from, to, Now + delay);
        End(to, from, Now + delay);
    }

    /// <inheritdoc cref="IEffects.Close"/>
    public void Close(NodeId node, NodeId peer)
    {
        // A message that is on its way would open the end again.
        if (FindEnd(node, peer) is not { } end || end.LastArrival > Now)
        {
            return;
        }

        Release(node, peer);
        if (IsUnused(end with { IsOpen = false }) && IsUnused(EndOf(peer, node)))
        {
            _farEnds[peer.Index].Remove(node.Index);
            _farEnds[node.Index].Remove(peer.Index);
        }
    }

    /// <summary>Ends the connections of a node that is killed. Its machine tells the peers that it can reach.</summary>
    public void AfterKill(NodeId node)
    {
        foreach (var peer in PeersOf(node))
        {
            var notice = cluster.Network.DecideOrdered(node, peer, Now, placeInTurn: 0, Timeout);
            var latency = notice.IsLost ? Timeout : notice.Delay;
            End(peer, node, EndOf(peer, node).TimesOutAt ?? Now + latency);
            EndOf(node, peer) = default;
        }
    }

    /// <summary>Loses the messages that are still on their way to the former process of a node.</summary>
    public void BeforeRestart(NodeId node)
    {
        foreach (var (arrival, _) in OnTheirWay().Where(one => one.Arrival.Target == node.Index))
        {
            router.Stop(arrival, LossReason.ReceiverDown);
        }
    }

    /// <summary>Stops and releases messages after a partition, a cut or a rate of loss has changed.</summary>
    public void AfterNetworkChange()
    {
        foreach (var (arrival, envelope) in OnTheirWay())
        {
            var from = new NodeId(arrival.Source);
            var to = new NodeId(arrival.Target);
            if (cluster.Network.Obstacle(from, to) is { } reason
                && !cluster.Commands.IsProtected(from, to, envelope.SentAt))
            {
                router.Stop(arrival, reason);
                KeepUnsent(from, to, envelope.Message);
            }
        }

        for (var index = 0; index < _farEnds.Count; index++)
        {
            var node = new NodeId(index);
            PeersOf(node).ForEach(peer => Review(node, peer));
        }
    }

    /// <summary>Ends a connection at both ends if it is still blocked by what set the timer.</summary>
    public void TimeOut(NodeId node, NodeId peer)
    {
        if (FindEnd(node, peer)?.TimesOutAt == Now)
        {
            End(node, peer, Now);
            End(peer, node, Now);
        }
    }

    /// <summary>Lets a node open a new connection, because it now learns that the last one has ended.</summary>
    public void BeforeClosed(NodeId node, NodeId peer) => EndOf(node, peer).Closings--;

    /// <summary>Writes the connections to a serializer, or reads them from one.</summary>
    public void SyncState(StateSerializer state) => _farEnds = state.Sync(
        _farEnds.Count > 0 ? _farEnds : null, static all => all.ConvertAll(ends => ends.ToDictionary())) ?? [];

    private ConnectionEnd? FindEnd(NodeId owner, NodeId peer) =>
        peer.Index < _farEnds.Count && _farEnds[peer.Index].TryGetValue(owner.Index, out var end) ? end : null;

    // The reference is valid until an end of another owner is added for the same peer.
    private ref ConnectionEnd EndOf(NodeId owner, NodeId peer)
    {
        while (_farEnds.Count <= peer.Index)
        {
            _farEnds.Add([]);
        }

        return ref CollectionsMarshal.GetValueRefOrAddDefault(_farEnds[peer.Index], owner.Index, out _);
    }

    // In rising order. The two ends of a connection are added and removed together.
    private List<NodeId> PeersOf(NodeId node) => node.Index < _farEnds.Count
        ? [.. _farEnds[node.Index].Keys.Order().Select(peer => new NodeId(peer))] : [];

    private bool IsUnused(in ConnectionEnd end) =>
        end is { IsOpen: false, Closings: 0, TimesOutAt: null } && end.LastArrival < Now;

    private bool IsUp(NodeId node) => cluster.Nodes.FindMachine(node.Index)?.IsUp ?? true;

    // Acknowledgments travel against the data, so a cut in one direction ends a connection too.
    private bool IsBlocked(NodeId node, NodeId peer) =>
        cluster.Network.Obstacle(node, peer) is not null || cluster.Network.Obstacle(peer, node) is not null;

    private List<(ScheduledEvent Arrival, MessageStore.Envelope Envelope)> OnTheirWay() => _farEnds.Count == 0 ? [] :
    [
        .. from arrival in router.QueuedArrivals()
           let envelope = router.Messages[arrival.Place]
           where envelope.Message.IsOrdered && !envelope.WasProcessed
           orderby envelope.FlightId
           select (arrival, envelope),
    ];

    private void Block(NodeId node, NodeId peer)
    {
        ref var end = ref EndOf(node, peer);
        if (end.TimesOutAt is null)
        {
            end.TimesOutAt = Now + Timeout;
            cluster.Schedule(node.Index, Timeout, new Timer(TimerKind.Transport, 0, peer));
        }
    }

    private void KeepUnsent(NodeId from, NodeId to, in Message message)
    {
        ref var end = ref EndOf(from, to);
        if (IsUp(from) && end.Closings == 0)
        {
            end.Unsent = (end.Unsent ?? []).Enqueue(message);
            Block(from, to);
        }
    }

    private void Review(NodeId node, NodeId peer)
    {
        ref var end = ref EndOf(node, peer);
        if (!IsBlocked(node, peer))
        {
            end.TimesOutAt = null;
        }
        else if (end.IsOpen)
        {
            Block(node, peer);
        }

        if (end.Unsent is not { } unsent || cluster.Network.Obstacle(node, peer) is not null)
        {
            return;
        }

        end.Unsent = null;
        foreach (var (index, message) in unsent.Index())
        {
            router.Transmit(node.Index, peer, message, index);
        }
    }

    // Tells a node after the last message of the connection. Until then, what it sends on it is lost.
    private void End(NodeId node, NodeId peer, Instant earliest)
    {
        ref var end = ref EndOf(node, peer);
        end.Unsent = null;
        end.TimesOutAt = null;
        if (end.IsOpen)
        {
            Release(node, peer);
            end.Closings++;
            cluster.Schedule(node.Index, end.Append(earliest) - Now, new Timer(TimerKind.ConnectionClosed, 0, peer));
        }
    }

    private void Release(NodeId node, NodeId peer)
    {
        ref var end = ref EndOf(node, peer);
        end.IsOpen = false;
        end.IsEstablished = false;
        EndOf(peer, node).IsEstablished = false;
    }

    private struct ConnectionEnd
    {
        /// <summary>Whether both ends have been open since the last message to this one.</summary>
        public bool IsEstablished;

        /// <summary>Whether the node is told when the connection ends.</summary>
        public bool IsOpen;

        /// <summary>The time at which the last message reaches this end.</summary>
        public Instant LastArrival;

        /// <summary>Number of ended connections that the node has yet to learn of, also while it is paused.</summary>
        public int Closings;

        /// <summary>The time at which a blocked connection ends; null if nothing blocks it.</summary>
        public Instant? TimesOutAt;

        /// <summary>What a partition, a cut or loss has stopped, in order; null for nothing.</summary>
        public ImmutableQueue<Message>? Unsent;

        /// <summary>Returns the time of the next arrival, which follows all earlier ones.</summary>
        public Instant Append(Instant earliest)
        {
            LastArrival = earliest > LastArrival ? earliest : LastArrival + Microsecond;
            return LastArrival;
        }
    }
}
