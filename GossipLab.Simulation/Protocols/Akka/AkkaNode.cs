using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Akka;

/// <summary>A member of Akka.Cluster. Dead stands for unreachable or down, left for removed.</summary>
/// <param name="context">What the node is given.</param>
internal sealed class AkkaNode(NodeContext context) : FailureDetectorNode(context)
{
    private const int GossipsBeforeShutdown = 5;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SeedNodeTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan JoinRetryAfterAck = TimeSpan.FromSeconds(10);

    // After a pause the tick waits behind other messages, so that some heartbeat responses can come first. The node
    // then gossips its accusations to these members. This time is calibrated: they were believed in 5 of 23 real runs.
    private static readonly TimeSpan MaxMailboxTime = TimeSpan.FromMilliseconds(2);
    private static readonly Ratio PrefersOtherView = new(4, 5);

    private readonly HeartbeatMonitor _monitor = new(context.Self, context.Options);
    private readonly SplitBrainResolver _resolver =
        new(context.Self, (TimeSpan)AkkaProtocol.StableAfter.Get(context.Options));

    private AkkaUid _process = new(0);
    private MembershipState _state = MembershipState.Empty;
    private bool[] _seen = []; // Replaced and never changed: messages share it.
    private NodeId[] _seeds = [];
    private Instant _nextTick;
    private Instant _nextJoin;
    private bool _hasFoundCluster;

    private bool HasJoined => _state.Count > 0;

    private AkkaStatus Status => _state[Self].Status;

    private bool NeedsSpeedup => _seen.Count(hasSeen => hasSeen) < _state.Count / 2
        || Array.Exists(_state.Current, member => _state[member].Status == AkkaStatus.Down);

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, known);
        _process = new(turn.Now.Microseconds + 1);
        if (!known.IsEmpty)
        {
            _state = MembershipState.Formed(known, _process.Uid);
            _seen = [.. Enumerable.Repeat(true, _state.PlaceCount)];
            _monitor.Follow(_state, turn.Now, isFormed: true);
            _resolver.Observe(_state, turn.Now);
        }

        var rng = turn.Draw(DrawPurpose.Protocol);
        ScheduleRound(turn, TimeSpan.FromTicks(rng.Below(_monitor.Interval.Ticks)), AkkaMessages.HeartbeatTick);
        ScheduleTick(turn, TimeSpan.FromTicks(rng.Below(Second.Ticks)));
        turn.After(TimeSpan.FromTicks(rng.Below(Second.Ticks)), AkkaMessages.ResolverTick.Create());
    }

    /// <summary>A contact becomes a seed node. A leave is complete when the leader has seen it.</summary>
    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is ClientRequest.Join(var contact) && !HasJoined && contact != Self)
        {
            _seeds = [.. _seeds, contact];
            _nextJoin = turn.Now + SeedNodeTimeout;
            turn.Send(contact, AkkaMessages.Join.Create(_process));
        }
        else if (request is ClientRequest.Leave && Status is AkkaStatus.Joining or AkkaStatus.Up)
        {
            Move(turn, [Self], AkkaStatus.Leaving, AkkaProtocol.Heard);
        }
    }

    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        if (timer.Kind == AkkaMessages.HeartbeatTick.Kind)
        {
            ScheduleRound(turn, _monitor.Interval, AkkaMessages.HeartbeatTick);
            _monitor.SendHeartbeats(turn, AkkaMessages.Heartbeat.Create(_process));
        }
        else if (timer.Kind == AkkaMessages.ClusterTick.Kind && turn.Now > _nextTick)
        {
            ScheduleTick(turn, TimeSpan.FromTicks(turn.Draw(DrawPurpose.Protocol).Below(MaxMailboxTime.Ticks)));
        }
        else if (timer.Kind == AkkaMessages.ClusterTick.Kind)
        {
            ScheduleTick(turn, Second);
            Tick(turn);
        }
        else if (timer.Kind == AkkaMessages.ResolverTick.Kind)
        {
            turn.After(Second, timer);
            Down(turn, _resolver.Decide(_state, _seen, turn.Now), AkkaProtocol.Downed);
        }
        else if (NeedsSpeedup)
        {
            Gossip(turn);
        }
    }

    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Body is AkkaGossip gossip)
        {
            HandleGossip(turn, from, gossip);
        }
        else if (message.Body is not AkkaUid process)
        {
            _hasFoundCluster = true;
            _nextJoin = turn.Now + JoinRetryAfterAck;
        }
        else if (message.Type == AkkaMessages.Heartbeat)
        {
            turn.Send(from, _state[from] == new AkkaMember(process.Uid, AkkaStatus.Removed)
                ? AkkaMessages.Quarantine.Create(process) : AkkaMessages.Response.Create(_process));
        }
        else if (message.Type == AkkaMessages.Response)
        {
            _monitor.Record(from, process.Uid, turn.Now);
        }
        else if (message.Type == AkkaMessages.Join)
        {
            HandleJoin(turn, from, process.Uid);
        }
        else if (process.Uid == _process.Uid)
        {
            turn.Report(AkkaProtocol.ShutDown.Create(Self, from: from));
        }
    }

    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        _monitor.SyncState(state);
        _resolver.SyncState(state);
        _process = state.Sync(_process, static process => process) ?? _process;
        _state = state.Sync(_state, static immutable => immutable) ?? _state;
        _seen = state.SyncArray(_seen);
        _seeds = state.SyncArray(_seeds);
        _nextTick = state.Sync(_nextTick);
        _nextJoin = state.Sync(_nextJoin);
        _hasFoundCluster = state.Sync(_hasFoundCluster);
    }

    public override IReadOnlyList<NodeFact> Inspect() =>
    [
        new("Status", DescribeStatus()),
        new("Observes", string.Join(", ", _monitor.Receivers.Order())),
        new("Seen by", string.Create(CultureInfo.InvariantCulture,
            $"{_state.Current.Count(member => _seen[member.Index])} of {_state.Count} members")),
    ];

    public override GaugeReading? ReadGauge(NodeId member, Instant now) =>
        member == Self ? _resolver.ReadWait(_state, now) : _monitor.ReadPhi(member, now);

    private void ScheduleTick(in Turn<DriverEffects> turn, TimeSpan delay)
    {
        _nextTick = turn.Now + delay;
        turn.After(delay, AkkaMessages.ClusterTick.Create());
    }

    // Akka starts the three timers together, in this order.
    private void Tick(in Turn<DriverEffects> turn)
    {
        if (!HasJoined)
        {
            RetryJoin(turn);
            return;
        }

        Gossip(turn);
        if (NeedsSpeedup)
        {
            turn.After(Second / 3, AkkaMessages.SpeedupTick.Create());
            turn.After(2 * Second / 3, AkkaMessages.SpeedupTick.Create());
        }

        var unavailable = _monitor.FindUnavailable(turn.Now);
        if (!unavailable.SequenceEqual(_state.UnreachableFrom(Self)))
        {
            Adopt(turn, _state.WithUnreachable(Self, unavailable), seen: [], AkkaProtocol.Unreachable, Self);
        }

        if (_state.IsLeader(Self) && HasConverged())
        {
            Lead(turn);
        }

        if (Status is AkkaStatus.Exiting or AkkaStatus.Down)
        {
            ShutDown(turn);
        }
    }

    // The first seed node founds a cluster if no other answers.
    private void RetryJoin(in Turn<DriverEffects> turn)
    {
        if (turn.Now < _nextJoin)
        {
            return;
        }

        if (!_hasFoundCluster && Array.TrueForAll(_seeds, seed => seed.Index > Self.Index))
        {
            Adopt(turn, _state.With(Self, (Self, new(_process.Uid, AkkaStatus.Up))), [], AkkaProtocol.Heard, Self);
            return;
        }

        _nextJoin = turn.Now + SeedNodeTimeout;
        foreach (var seed in _seeds)
        {
            turn.Send(seed, AkkaMessages.Join.Create(_process));
        }
    }

    private void HandleJoin(in Turn<DriverEffects> turn, NodeId from, long uid)
    {
        if (!HasJoined || Status > AkkaStatus.Leaving || !Members.IsInRange(from))
        {
            return;
        }

        if (!_state.IsMember(from) && uid > _state[from].Uid)
        {
            Adopt(turn, _state.With(Self, (from, new(uid, AkkaStatus.Joining))), [], AkkaProtocol.Heard, from);
        }

        if (_state.IsMember(from, uid))
        {
            SendState(turn, from);
            return;
        }

        turn.Send(from, AkkaMessages.JoinAck.Create());
        if (uid > _state[from].Uid && _state[from].Status != AkkaStatus.Down)
        {
            Down(turn, [from], AkkaProtocol.Restarted);
        }
    }

    private void Gossip(in Turn<DriverEffects> turn)
    {
        var rng = turn.Draw(DrawPurpose.GossipTargets);
        var peers = FindPeers();
        var behind = rng.Happens(PrefersOtherView) ? Array.FindAll(peers, peer => !_seen[peer.Index]) : [];
        if (behind.Length > 0)
        {
            peers = behind;
        }

        if (peers.Length == 0)
        {
            return;
        }

        var target = peers[rng.Below(peers.Length)];
        if (_seen[target.Index])
        {
            SendStatus(turn, target);
        }
        else
        {
            SendState(turn, target);
        }
    }

    // A node neither gossips to a member that it has found unreachable itself, nor listens to it.
    private NodeId[] FindPeers()
    {
        var unreachable = _state.UnreachableFrom(Self);
        return Array.FindAll(_state.Current, member => member != Self && !unreachable.Contains(member));
    }

    private void HandleGossip(in Turn<DriverEffects> turn, NodeId from, AkkaGossip gossip)
    {
        if (!gossip.State.IsMember(Self, _process.Uid)
            || (HasJoined && (!_state.IsMember(from, gossip.Uid) || _state.UnreachableFrom(Self).Contains(from))))
        {
            return;
        }

        var isAhead = _state.IsAheadOf(gossip.State);
        var isBehind = !HasJoined || gossip.State.IsAheadOf(_state);
        if (gossip.Seen is not { } seen)
        {
            if (isAhead)
            {
                SendState(turn, from);
            }
            else if (isBehind)
            {
                SendStatus(turn, from);
            }

            return;
        }

        if (isBehind)
        {
            var state = isAhead ? _state.Merge(gossip.State) : gossip.State;
            Adopt(turn, state, isAhead ? [] : seen, AkkaProtocol.Heard, from);
        }
        else if (!isAhead)
        {
            _seen = [.. _seen.Select((hasSeen, place) => hasSeen || seen.ElementAtOrDefault(place))];
        }

        if (isAhead || !seen[Self.Index])
        {
            SendState(turn, from);
        }
    }

    private bool HasConverged() => Array.TrueForAll(_state.Current, member =>
        _state[member].Status is AkkaStatus.Exiting or AkkaStatus.Down || member == Self
        || (!_state.IsUnreachable(member) && (_seen[member.Index] || _state[member].Status == AkkaStatus.Joining)));

    private void Lead(in Turn<DriverEffects> turn)
    {
        var gone = Array.FindAll(_state.Current, member => _state[member].Status == AkkaStatus.Down
            || (_state[member].Status == AkkaStatus.Exiting && (_seen[member.Index] || _state.IsUnreachable(member))));
        var joining = Array.FindAll(_state.Current, member => _state[member].Status == AkkaStatus.Joining);
        var leaving = Array.FindAll(_state.Current, member => _state[member].Status == AkkaStatus.Leaving);
        Move(turn, gone, AkkaStatus.Removed, AkkaProtocol.Removed);
        Move(turn, leaving, AkkaStatus.Exiting, AkkaProtocol.Heard);
        Move(turn, joining, AkkaStatus.Up, AkkaProtocol.Heard);
        foreach (var member in joining)
        {
            turn.Report(AkkaProtocol.Admitted.Create(member));
        }
    }

    private void Down(in Turn<DriverEffects> turn, NodeId[] members, ProtocolRule rule)
    {
        foreach (var member in members)
        {
            turn.Report(rule.Create(member));
        }

        Move(turn, members, AkkaStatus.Down, rule);
        foreach (var member in members.Length > 0 ? FindPeers().Intersect(members) : [])
        {
            SendState(turn, member);
        }
    }

    private void ShutDown(in Turn<DriverEffects> turn)
    {
        var rng = turn.Draw(DrawPurpose.Protocol);
        var peers = FindPeers();
        for (var left = peers.Length; left > Math.Max(0, peers.Length - GossipsBeforeShutdown); left--)
        {
            var place = rng.Below(left);
            SendState(turn, peers[place]);
            peers[place] = peers[left - 1];
        }

        turn.Report(AkkaProtocol.ShutDown.Create(Self));
    }

    private void Move(in Turn<DriverEffects> turn, NodeId[] members, AkkaStatus status, ProtocolRule rule)
    {
        if (members.Length > 0)
        {
            var changes = Array.ConvertAll(members, member => (member, _state[member] with { Status = status }));
            Adopt(turn, _state.With(Self, changes), seen: [], rule, Self);
        }
    }

    private void Adopt(in Turn<DriverEffects> turn, MembershipState state, bool[] seen, ProtocolRule rule, NodeId from)
    {
        _state = state;
        _seen = new bool[state.PlaceCount];
        seen.CopyTo(_seen, 0);
        _seen[Self.Index] = true;
        _monitor.Follow(state, turn.Now, isFormed: false);
        _resolver.Observe(state, turn.Now);
        for (var place = 0; place < state.PlaceCount; place++)
        {
            var member = new NodeId(place);
            if (member == Self || !(state.IsMember(member) || Members.Contains(member)))
            {
                continue;
            }

            var belief = BeliefOf(state, member);
            var isLifted = rule == AkkaProtocol.Unreachable && belief == MemberState.Alive;
            Meet(turn, member);
            Believe(turn, member, belief, (isLifted ? AkkaProtocol.Reachable : rule).Id, from);
        }
    }

    private static MemberState BeliefOf(MembershipState state, NodeId member)
    {
        if (!state.IsMember(member))
        {
            return MemberState.Left;
        }

        var isGone = state.IsUnreachable(member) || state[member].Status == AkkaStatus.Down;
        return isGone ? MemberState.Dead : MemberState.Alive;
    }

    private string DescribeStatus()
    {
        if (!HasJoined)
        {
            return "not a member";
        }

        return _state.IsLeader(Self) ? $"{Status}, leader" : $"{Status}";
    }

    private void SendState(in Turn<DriverEffects> turn, NodeId to) =>
        turn.Send(to, AkkaMessages.Gossip.Create(new AkkaGossip(_process.Uid, _state, _seen)));

    private void SendStatus(in Turn<DriverEffects> turn, NodeId to) =>
        turn.Send(to, AkkaMessages.Status.Create(new AkkaGossip(_process.Uid, _state, Seen: null)));
}
