using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Cassandra;

/// <summary>A node of Cassandra. Dead stands for DOWN. Seeds are its contacts, or else the first node.</summary>
/// <param name="context">What the node is given.</param>
internal sealed class CassandraNode(NodeContext context) : FailureDetectorNode(context)
{
    private const int MaxSamples = 1_000;
    private const double Ln10 = 2.302585092994046;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxInterval = 2 * Interval;
    private static readonly TimeSpan MaxLocalPause = TimeSpan.FromSeconds(5);

    private readonly int _threshold = CassandraProtocol.ThresholdOf(context.Options);
    private EndpointState[] _states = [];
    private ArrivalWindow[] _windows = [];
    private NodeId[] _seeds = [];
    private Instant _lastCheck;
    private Instant _judgesFrom;

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, known);
        MakeRoom();
        foreach (var member in known)
        {
            _states[member.Index] = new(member, turn.Now.Microseconds + 1, 0, HasLeft: false);
            _windows[member.Index] = ArrivalWindow.First;
        }

        _states[Self.Index] = new(Self, turn.Now.Microseconds + 1, 0, HasLeft: false);
        _seeds = known.IsEmpty || known[0] == Self ? [] : [known[0]];
        _lastCheck = turn.Now;
        var rng = turn.Draw(DrawPurpose.Protocol);
        ScheduleRound(turn, TimeSpan.FromTicks(rng.Below(Interval.Ticks)), CassandraMessages.Round);
    }

    /// <summary>A contact becomes a seed. A leave is a decommission, which spreads with the node's record.</summary>
    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is ClientRequest.Join(var contact) && contact != Self && !_seeds.Contains(contact))
        {
            _seeds = [.. _seeds, contact];
        }
        else if (request is ClientRequest.Leave)
        {
            ref var own = ref _states[Self.Index];
            own = own with { Version = own.Version + 1, HasLeft = true };
        }
    }

    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        ScheduleRound(turn, Interval, CassandraMessages.Round);
        ref var own = ref _states[Self.Index];
        own = own with { Version = own.Version + 1 };
        SendDigests(turn);
        CheckMembers(turn);
    }

    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Type == CassandraMessages.Echo)
        {
            turn.Send(from, CassandraMessages.EchoReply.Create());
        }
        else if (message.Body is not CassandraGossip gossip)
        {
            if (Members.Contains(from) && !_states[from.Index].HasLeft)
            {
                Believe(turn, from, MemberState.Alive, CassandraProtocol.Echoed.Id, from);
            }
        }
        else if (message.Type == CassandraMessages.Syn)
        {
            turn.Send(from, CassandraMessages.Ack.Create(Compare(gossip.Digests)));
        }
        else
        {
            foreach (var state in gossip.States)
            {
                Apply(turn, from, state);
            }

            if (message.Type == CassandraMessages.Ack)
            {
                EndpointState[] wanted = [.. gossip.Digests.Select(digest => RecordOf(digest.Member))];
                turn.Send(from, CassandraMessages.Ack2.Create(new CassandraGossip([], wanted)));
            }
        }
    }

    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        _states = state.SyncArray(_states);
        _windows = state.SyncArray(_windows);
        _seeds = state.SyncArray(_seeds);
        _lastCheck = state.Sync(_lastCheck);
        _judgesFrom = state.Sync(_judgesFrom);
    }

    public override IReadOnlyList<NodeFact> Inspect() =>
    [
        new("Heartbeat version", _states[Self.Index].Version.ToString(CultureInfo.InvariantCulture)),
        new("Seeds", _seeds.Length == 0 ? "itself" : string.Join(", ", _seeds)),
    ];

    public override GaugeReading? ReadGauge(NodeId member, Instant now)
    {
        if (member == Self)
        {
            var remaining = _judgesFrom - now;
            return remaining > TimeSpan.Zero
                ? CassandraProtocol.Grace.Read(MaxLocalPause - remaining, MaxLocalPause) : null;
        }

        var phi = SilenceOf(member, now) / _windows[member.Index].Mean / Ln10;
        return StateOf(member) == MemberState.Left ? null : CassandraProtocol.Phi.Read(phi, _threshold);
    }

    private void SendDigests(in Turn<DriverEffects> turn)
    {
        var syn = CassandraMessages.Syn.Create(
            new CassandraGossip(Array.FindAll(_states, static state => state.Generation > 0), []));
        var rng = turn.Draw(DrawPurpose.GossipTargets);
        var up = Members.CountOf(MemberState.Alive) - 1;
        var down = Members.CountOf(MemberState.Dead);
        var peer = up > 0 ? OtherMember(MemberState.Alive, rng.Below(up)) : NodeId.None;
        if (peer.IsValid)
        {
            turn.Send(peer, syn);
        }

        if (rng.Below(up + 1) < down)
        {
            turn.Send(OtherMember(MemberState.Dead, rng.Below(down)), syn);
        }

        if (_seeds.Length > 0 && (!_seeds.Contains(peer) || up < _seeds.Length)
            && (up == 0 || rng.Below(up + down) < _seeds.Length))
        {
            turn.Send(_seeds[rng.Below(_seeds.Length)], syn);
        }
    }

    private NodeId OtherMember(MemberState state, int number)
    {
        for (var place = 0; ; place++)
        {
            var member = new NodeId(place);
            if (member != Self && StateOf(member) == state && number-- == 0)
            {
                return member;
            }
        }
    }

    private void CheckMembers(in Turn<DriverEffects> turn)
    {
        if (turn.Now - _lastCheck > MaxLocalPause)
        {
            _judgesFrom = turn.Now + MaxLocalPause;
            turn.Report(CassandraProtocol.LocalPause.Create(Self));
        }

        _lastCheck = turn.Now;
        for (var place = 0; place < _states.Length && turn.Now >= _judgesFrom; place++)
        {
            var member = new NodeId(place);
            if (member != Self && StateOf(member) == MemberState.Alive
                && SilenceOf(member, turn.Now) > _threshold * Ln10 * _windows[place].Mean)
            {
                Believe(turn, member, MemberState.Dead, CassandraProtocol.Convicted.Id, Self);
            }
        }
    }

    // As in Cassandra, the answer covers only the members that the digests name. A node that knows none gets all.
    private CassandraGossip Compare(EndpointState[] digests)
    {
        var outdated = new List<EndpointState>();
        var newer = new List<EndpointState>();
        foreach (var digest in digests)
        {
            var own = RecordOf(digest.Member);
            if (digest.IsNewerThan(own))
            {
                outdated.Add(own);
            }
            else if (own.IsNewerThan(digest))
            {
                newer.Add(own);
            }
        }

        return new([.. outdated], digests.Length > 1 ? [.. newer] : Array.FindAll(_states, own => own.Generation > 0));
    }

    private void Apply(in Turn<DriverEffects> turn, NodeId from, in EndpointState state)
    {
        var member = state.Member;
        var old = RecordOf(member);
        if (member == Self || !state.IsNewerThan(old) || !(Meet(turn, member) || Members.Contains(member)))
        {
            return;
        }

        MakeRoom();
        var isUp = StateOf(member) == MemberState.Alive;
        var silence = SilenceOf(member, turn.Now);
        ref var window = ref _windows[member.Index];
        if (old.Generation == 0 || (state.Generation > old.Generation && !isUp))
        {
            window = ArrivalWindow.First;
        }
        else if (silence <= MaxInterval)
        {
            window = window.With(silence);
        }

        _states[member.Index] = state;
        ResetSilence(member, turn.Now);
        if (state.HasLeft)
        {
            Believe(turn, member, MemberState.Left, CassandraProtocol.Decommissioned.Id, from);
        }
        else if (!isUp)
        {
            turn.Send(member, CassandraMessages.Echo.Create());
        }
    }

    private EndpointState RecordOf(NodeId member) =>
        (member.Index < _states.Length ? _states[member.Index] : default) with { Member = member };

    private void MakeRoom()
    {
        Array.Resize(ref _states, Members.PlaceCount);
        Array.Resize(ref _windows, Members.PlaceCount);
    }

    // Cassandra keeps the last 1,000 intervals. Here a new interval replaces an average one, which needs no list.
    private readonly record struct ArrivalWindow(TimeSpan Sum, int Count)
    {
        public static ArrivalWindow First => new(MaxInterval, 1);

        public TimeSpan Mean => Sum / Count;

        public ArrivalWindow With(TimeSpan interval) =>
            Count < MaxSamples ? new(Sum + interval, Count + 1) : new(Sum - Mean + interval, Count);
    }
}
