using System.Runtime.CompilerServices;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// Cluster membership of one node: failure detection and the spreading of membership updates. Implements SWIM (Das,
/// Gupta, Motivala 2002) with Lifeguard as in memberlist, and Serf's reconnect. Each event names the applied rule.
/// <code>
/// Alive --no answer--> Suspect --timeout--> Dead        Alive --leaves--> Left
///   ^---newer alive------'  ^ every accuser shortens it; only the accused raises its incarnation to refute
/// </code>
/// </summary>
[SkipLocalsInit] // Selected peers are written to the stack before they are read.
public sealed partial class SwimMembership : IFailureDetector
{
    private readonly NodeId _self;
    private MembershipOptions _options;
    private MemberTable _table;
    private LocalHealth _health;
    private RumorQueue? _rumors;
    private OptionalMembershipState? _optional;
    private uint _sequence;

    /// <summary>Creates a membership that has not started.</summary>
    /// <param name="self">The node.</param>
    /// <param name="address">The address at which the node listens.</param>
    /// <param name="options">The settings.</param>
    /// <param name="table">An empty member table; null to create one for this node only.</param>
    /// <exception cref="ArgumentOutOfRangeException">A setting or the number of the node is out of range.</exception>
    public SwimMembership(NodeId self, NodeAddress address, MembershipOptions options, MemberTable? table = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (table is null or DenseTable)
        {
            options.Validate(); // A simulation validates them once for all its nodes.
        }

        _self = self;
        Reset(address, options, table);
        ArgumentOutOfRangeException.ThrowIfEqual(_table.IsInRange(self), false, nameof(self));
    }

    /// <summary>The known members, the node itself included.</summary>
    public IRoster Roster => _table;

    /// <summary>The address at which the node listens. Changed only before the start.</summary>
    public NodeAddress Address { get; internal set; }

    /// <summary>Incarnation of the node itself; 0 before it starts.</summary>
    public Incarnation Incarnation { get; private set; }

    /// <summary>
    /// The settings. Only intervals, timeouts and multipliers may change after the start; timers that are set keep
    /// their time.
    /// </summary>
    internal MembershipOptions Options
    {
        get => _options;
        set => _options = value;
    }

    /// <summary>The queued membership updates.</summary>
    internal RumorQueue Rumors =>
        _rumors ??= _table.Updates is { } updates ? new RumorQueue(updates) : new RumorQueue();

    /// <summary>The queued membership updates, or null if there were none yet.</summary>
    internal RumorQueue? QueuedUpdates => _rumors;

    // The number of members from which limits and timeouts are computed.
    private int ClusterSize => Math.Max(_table.Count, _options.AssumedMembers);

    private OptionalMembershipState Optional => _optional ??= new OptionalMembershipState();

    /// <summary>Returns the state of a member; null if the member is unknown.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public MemberState? StateOf(NodeId id) => _table.StateOf(id);

    /// <summary>Looks up the record of a member.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    /// <param name="member">The record, if it exists.</param>
    /// <returns>Whether the record exists.</returns>
    public bool TryFind(NodeId id, out Member member) => _table.TryFind(id, out member);

    /// <summary>
    /// Returns whether the node stores any state about a member: a record, an update from another member, or a pending
    /// reconnect.
    /// </summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public bool Remembers(NodeId id) => _table.StateOf(id) is not null
        || (_optional is { } optional
            && (optional.Failed.Contains(id) || optional.UnverifiedMembers.TryFind(id, out _)));

    /// <summary>Returns the number of members in a state.</summary>
    /// <param name="state">The state.</param>
    public int CountOf(MemberState state) => _table.CountOf(state);

    /// <summary>Returns the time until which a suspect can refute; null for other members.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public Instant? SuspicionDeadline(NodeId id) => FindSuspicion(id)?.Deadline(_options);

    /// <summary>Starts the node: it announces itself and begins to probe. Must be the first call.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="known">The members that all nodes know from the start. The node itself may be included.</param>
    /// <param name="last">
    /// The incarnation on the node's disk; 0 for none. See <see cref="MembershipOptions.KeepIncarnation"/>.
    /// </param>
    /// <param name="together">
    /// Whether all members start at this time as a formed cluster, so that no announcement is needed.
    /// </param>
    /// <param name="meta">The metadata that the node announces; see <see cref="Announce"/>.</param>
    public void Start<TEffects>(
        in Turn<TEffects> turn, ReadOnlySpan<NodeId> known, Incarnation last, bool together, MemberMeta meta = default)
        where TEffects : struct, IEffects
    {
        if (Incarnation != Incarnation.Zero)
        {
            throw new InvalidOperationException("the membership has already started");
        }

        if (!_options.KeepIncarnation)
        {
            last = Incarnation.Zero;
        }

        Incarnation = last.Next;
        var self = new Member(_self, MemberState.Alive, Incarnation, turn.Now)
        {
            Address = Address,
            Meta = meta,
            Versions = ProtocolVersions.Current,
        };
        _table.AddFounders(known, turn.Now);
        if (_table.Contains(_self))
        {
            _table.Set(self);
        }
        else
        {
            _table.Add(self);
        }

        _order.Begin(turn.Draw(DrawPurpose.ProbePlacement).Next(), ProbePlaceCount);
        StartTimers(turn);
        if (_options.Rejoin)
        {
            Optional.Contacts = new KnownContacts(turn.Now);
        }

        if (!together || last != Incarnation.Zero)
        {
            Spread(turn, self.ToUpdate(_self));
        }
    }

    /// <summary>Handles a message. Never throws, whatever the message contains; invalid messages are refused.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="from">The sender of the message.</param>
    /// <param name="message">The message.</param>
    public void Receive<TEffects>(in Turn<TEffects> turn, NodeId from, in Message message)
        where TEffects : struct, IEffects
    {
        if (!_table.IsInRange(from))
        {
            Refuse(turn, from);
            return;
        }

        switch (message.Kind)
        {
            case MessageKind.Ping: HandlePing(turn, from, message); break;
            case MessageKind.Ack: HandleAck(turn, from, message.Sequence); break;
            case MessageKind.PingRequest: HandlePingRequest(turn, from, message); break;
            case MessageKind.Nack: HandleNack(turn, from, message.Sequence); break;
            case MessageKind.SyncRequest: HandleSyncRequest(turn, from, message); return;
            case MessageKind.SyncReply: HandleSyncReply(turn, from, message); return;
            case MessageKind.StreamPing: HandleStreamPing(turn, from, message); break;
            case MessageKind.StreamAck: HandleStreamAck(from, message.Sequence); break;
            case MessageKind.Gossip: break;
            default: return;
        }

        for (var cursor = 0; _table.TryNextUnprocessed(message.Updates, ref cursor, out var update);)
        {
            HandleUpdate(turn, from, update);
            if (update.Subject != _self)
            {
                _table.MarkProcessed(update); // Updates about the node itself are compared each time.
            }
        }
    }

    /// <summary>Handles a timer. An obsolete timer is ignored.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="timer">The timer as it was requested.</param>
    public void Fire<TEffects>(in Turn<TEffects> turn, in Timer timer)
        where TEffects : struct, IEffects
    {
        switch (timer.Kind)
        {
            case TimerKind.ProbeTick: TickProbe(turn); break;
            case TimerKind.ProbeTimeout: StartIndirectProbe(turn, timer.Token); break;
            case TimerKind.ProbeDeadline: EndProbe(turn, timer.Token); break;
            case TimerKind.RelayTimeout: EndRelay(turn, timer.Token); break;
            case TimerKind.Suspicion: EndSuspicion(turn, timer); break;
            case TimerKind.GossipTick: TickGossip(turn); break;
            case TimerKind.SyncTick: TickSync(turn, timer.Token); break;
            case TimerKind.ReconnectTick: TickReconnect(turn); break;
            case TimerKind.ConnectRetry: RetryConnect(turn, timer); break;
            case TimerKind.JoinRetry: RetryJoin(turn, timer.Token); break;
            case TimerKind.LeaveTimeout: FinishLeave(turn); break;
        }
    }

    private void HandleUpdate<TEffects>(in Turn<TEffects> turn, NodeId sender, in MemberUpdate update)
        where TEffects : struct, IEffects
    {
        if (!_table.IsInRange(update.Subject) || (update.State != MemberState.Alive && !_table.IsInRange(update.From)))
        {
            Refuse(turn, sender);
            return;
        }

        if (!IsPlausible(turn, sender, update))
        {
            return;
        }

        switch (update.State)
        {
            case MemberState.Alive: HandleAlive(turn, sender, update); break;
            case MemberState.Suspect: HandleSuspect(turn, update); break;
            case MemberState.Dead or MemberState.Left: HandleDead(turn, update); break;
            default: Refuse(turn, sender); break;
        }
    }

    private static void Refuse<TEffects>(in Turn<TEffects> turn, NodeId sender)
        where TEffects : struct, IEffects =>
        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.MessageRefused, turn.Self, from: sender));
}
