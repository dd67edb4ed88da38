using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>A primary with slots on the cluster bus. Suspect stands for <c>fail?</c>, dead for <c>fail</c>.</summary>
/// <param name="context">What the node is given.</param>
internal sealed class RedisNode(NodeContext context) : FailureDetectorNode(context)
{
    private const int TicksPerRandomPing = 10;
    private const int RandomPingCandidates = 5;
    private const int MinSections = 3;

    // Redis waits 100 ms after the end of a tick, in whole milliseconds: ten ticks took 1,017 ms (median, 7.0.15).
    // So a ping that is due 1 s after a pong leaves at the tenth tick, not the eleventh.
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(101.7);
    private static readonly TimeSpan MaxRejoinDelay = TimeSpan.FromSeconds(5);

    private readonly TimeSpan _timeout = RedisProtocol.TimeoutOf(context.Options);
    private readonly bool _requiresFullCoverage = (bool)RedisProtocol.RequiresFullCoverage.Get(context.Options);
    private readonly NodeId[] _savedMembers = context.Disk.Stored as NodeId[] ?? [];
    private readonly List<GossipSection> _sections = [];
    private Link[] _links = [];
    private FailureReports?[] _reports = [];
    private NodeId[] _contacts = [];
    private int _ticks;
    private bool _isClusterDown;
    private Instant _inMinorityUntil;

    /// <summary>The members, as in <c>nodes.conf</c>.</summary>
    public override object Stored => Array.ConvertAll(Members.AllMembers(), member => member.Id);

    private int Quorum => Members.Count / 2 + 1;

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, known.IsEmpty ? _savedMembers : known);
        var rng = turn.Draw(DrawPurpose.Protocol);
        foreach (var member in Members.AllMembers())
        {
            // A formed cluster has old connections, and its pings are spread over time.
            AddLink(member.Id, known.IsEmpty ? Link.New(turn.Now) : Link.Open(turn.Now - _timeout) with
            {
                PongReceived = turn.Now - TimeSpan.FromTicks(rng.Below(_timeout.Ticks / 2)),
            });
        }

        _ticks = rng.Below(TicksPerRandomPing);
        ScheduleRound(turn, TimeSpan.FromTicks(rng.Below(TickInterval.Ticks)), RedisMessages.Tick);
    }

    /// <summary>A join is <c>CLUSTER MEET</c>. Redis has no way to announce a leave.</summary>
    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is ClientRequest.Join(var contact) && Members.IsInRange(contact) && !Members.Contains(contact))
        {
            _contacts = [.. _contacts, contact];
            Send(turn, contact, RedisMessages.Meet, isNewLink: true);
        }
    }

    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        if (turn.Now > NextRound)
        {
            // After a pause, the event loop of Redis reads its sockets before it runs its timers.
            ScheduleRound(turn, TimeSpan.FromMilliseconds(1), RedisMessages.Tick);
            return;
        }

        ScheduleRound(turn, TickInterval, RedisMessages.Tick);
        if (++_ticks % TicksPerRandomPing == 0)
        {
            PingRandomMember(turn);
            foreach (var contact in _contacts)
            {
                Send(turn, contact, RedisMessages.Meet, isNewLink: true);
            }
        }

        var pingDueBefore = turn.Now - _timeout / 2;
        for (var place = 0; place < _links.Length; place++)
        {
            ref readonly var link = ref _links[place];
            if (link.Exists && (link.IsWaiting || link.IsClosed || link.PongReceived < pingDueBefore))
            {
                CheckLink(turn, new NodeId(place));
            }
        }

        UpdateClusterState(turn);
    }

    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Type == RedisMessages.Meet || (message.Type == RedisMessages.Pong && _contacts.Contains(from)))
        {
            _contacts = Array.FindAll(_contacts, contact => contact != from);
            AddMember(turn, from);
        }

        if (message.Type == RedisMessages.Ping || message.Type == RedisMessages.Meet)
        {
            Send(turn, from, RedisMessages.Pong, isNewLink: false);
        }

        if (from == Self || !Members.Contains(from))
        {
            return;
        }

        ResetSilence(from, turn.Now);
        if (message.Type == RedisMessages.Pong)
        {
            HandlePong(turn, from);
        }

        if (message.Body is RedisGossip gossip)
        {
            // The sender accepts connections again, so the next attempt to reconnect succeeds.
            _links[from.Index].IsClosed |= gossip.IsNewLink && _links[from.Index].IsWaiting;
            foreach (var section in gossip.Sections)
            {
                HandleSection(turn, from, section);
            }
        }
        else if (message.Body is RedisFail fail && fail.Member != Self)
        {
            FlagAsFailed(turn, fail.Member, RedisProtocol.FailReceived, from);
        }
    }

    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        _links = state.SyncArray(_links);
        _reports = state.Sync(_reports, static all => Array.ConvertAll(all, reports => reports?.Copy())) ?? [];
        _contacts = state.SyncArray(_contacts);
        _ticks = state.Sync(_ticks);
        _isClusterDown = state.Sync(_isClusterDown);
        _inMinorityUntil = state.Sync(_inMinorityUntil);
    }

    public override IReadOnlyList<NodeFact> Inspect() =>
    [
        new("Cluster state", _isClusterDown ? "fail (CLUSTERDOWN)" : "ok"),
        new("Majority", string.Create(CultureInfo.InvariantCulture, $"{Quorum} of {Members.Count} primaries")),
    ];

    public override GaugeReading? ReadGauge(NodeId member, Instant now)
    {
        if (member == Self || !TryFind(member, out var known))
        {
            return null;
        }

        var isWaiting = _links[member.Index].IsWaiting;
        return known.State switch
        {
            MemberState.Alive when isWaiting => RedisProtocol.Silence.Read(UnansweredFor(member, now), _timeout),
            MemberState.Suspect => RedisProtocol.Votes.Read(1 + (_reports[member.Index]?.CountValid(now) ?? 0), Quorum),

            // The age of the flag decides nothing until the member answers again.
            MemberState.Dead when _links[member.Index].HasAnsweredSinceFail =>
                RedisProtocol.FlagAge.Read(now - known.Since, 2 * _timeout),
            _ => null,
        };
    }

    private TimeSpan UnansweredFor(NodeId member, Instant now)
    {
        var sincePing = now - _links[member.Index].PingSent;
        return sincePing < SilenceOf(member, now) ? sincePing : SilenceOf(member, now);
    }

    private void PingRandomMember(in Turn<DriverEffects> turn)
    {
        var rng = turn.Draw(DrawPurpose.PeerChoice, salt: 1);
        var oldest = NodeId.None;
        for (var draw = 0; draw < RandomPingCandidates; draw++)
        {
            var place = rng.Below(Members.PlaceCount);
            if (_links[place] is { Exists: true, IsClosed: false, IsWaiting: false }
                && (!oldest.IsValid || _links[place].PongReceived < _links[oldest.Index].PongReceived))
            {
                oldest = new NodeId(place);
            }
        }

        if (oldest.IsValid)
        {
            Ping(turn, oldest);
        }
    }

    private void CheckLink(in Turn<DriverEffects> turn, NodeId member)
    {
        ref var link = ref _links[member.Index];
        if (link.IsClosed || !link.IsWaiting)
        {
            Ping(turn, member);
        }

        var silence = UnansweredFor(member, turn.Now);
        link.IsClosed = silence > _timeout / 2 && turn.Now - link.Opened > _timeout;
        if (silence > _timeout && StateOf(member) == MemberState.Alive)
        {
            Believe(turn, member, MemberState.Suspect, RedisProtocol.TimedOut.Id, Self);
        }
    }

    // The timeout counts from the oldest unanswered ping, also over a new connection.
    private void Ping(in Turn<DriverEffects> turn, NodeId member)
    {
        ref var link = ref _links[member.Index];
        Send(turn, member, RedisMessages.Ping, isNewLink: link.IsClosed);
        if (link.IsClosed)
        {
            link.Opened = turn.Now;
        }

        if (!link.IsWaiting)
        {
            link.PingSent = turn.Now;
        }

        link.IsWaiting = true;
        link.IsClosed = false;
    }

    private void Send(in Turn<DriverEffects> turn, NodeId to, MessageType type, bool isNewLink)
    {
        var rng = turn.Draw(DrawPurpose.GossipTargets, (ulong)to.Index);
        var wanted = Math.Min(Math.Max(MinSections, Members.Count / 10), Members.Count - 2);
        _sections.Clear();
        for (var draw = 0; draw < 3 * wanted && _sections.Count < wanted; draw++)
        {
            var member = new NodeId(rng.Below(Members.PlaceCount));
            if (_links[member.Index].Exists && StateOf(member) != MemberState.Suspect && !HasSection(member))
            {
                AddSection(member);
            }
        }

        for (var place = 0; Members.CountOf(MemberState.Suspect) > 0 && place < Members.PlaceCount; place++)
        {
            if (StateOf(new NodeId(place)) == MemberState.Suspect)
            {
                AddSection(new NodeId(place));
            }
        }

        turn.Send(to, type.Create(new RedisGossip([.. _sections], isNewLink)));
    }

    private bool HasSection(NodeId member)
    {
        foreach (var section in _sections)
        {
            if (section.Member == member)
            {
                return true;
            }
        }

        return false;
    }

    private void AddSection(NodeId member)
    {
        var second = (long)Math.Floor(_links[member.Index].PongReceived.Seconds);
        _sections.Add(new(member, StateOf(member) != MemberState.Alive, new Instant(second * 1_000_000)));
    }

    private void HandlePong(in Turn<DriverEffects> turn, NodeId from)
    {
        ref var link = ref _links[from.Index];
        link.PongReceived = turn.Now;
        link.IsWaiting = false;
        if (!TryFind(from, out var member) || member.State == MemberState.Alive)
        {
            return;
        }

        if (member.State == MemberState.Suspect || turn.Now - member.Since > 2 * _timeout)
        {
            var rule = member.State == MemberState.Suspect ? RedisProtocol.Answered : RedisProtocol.Cleared;
            Believe(turn, from, MemberState.Alive, rule.Id, from);
            UpdateClusterState(turn);
        }
        else if (!link.HasAnsweredSinceFail)
        {
            link.HasAnsweredSinceFail = true;
            turn.Report(RedisProtocol.FailKept.Create(from, from: from));
        }
    }

    private void HandleSection(in Turn<DriverEffects> turn, NodeId from, in GossipSection section)
    {
        var member = section.Member;
        if (member == Self || AddMember(turn, member) || !Members.Contains(member))
        {
            return;
        }

        ref var reports = ref _reports[member.Index];
        if (section.IsFailing)
        {
            reports ??= new();
            reports.Add(from, turn.Now + 2 * _timeout);
            if (StateOf(member) == MemberState.Suspect && reports.Count + 1 >= Quorum
                && reports.CountValid(turn.Now) + 1 >= Quorum)
            {
                FlagAsFailed(turn, member, RedisProtocol.Majority, Self);
                Broadcast(turn, RedisMessages.Fail.Create(new RedisFail(member)));
            }

            return;
        }

        // A pong that another node received saves a ping, but only if it is from a later second of the clock.
        reports?.Withdraw(from);
        if (reports?.IsEmpty(turn.Now) != false)
        {
            reports = null;
        }

        ref var link = ref _links[member.Index];
        if (reports is null && !link.IsWaiting && section.LastPong > link.PongReceived)
        {
            link.PongReceived = section.LastPong;
        }
    }

    private void FlagAsFailed(in Turn<DriverEffects> turn, NodeId member, ProtocolRule rule, NodeId from)
    {
        if (Believe(turn, member, MemberState.Dead, rule.Id, from))
        {
            _links[member.Index].HasAnsweredSinceFail = false;
            UpdateClusterState(turn);
        }
    }

    private void Broadcast(in Turn<DriverEffects> turn, in Message message)
    {
        for (var place = 0; place < _links.Length; place++)
        {
            if (_links[place].Exists)
            {
                turn.Send(new NodeId(place), message);
            }
        }
    }

    // A primary that was in the minority waits before it accepts writes, in case it was replaced meanwhile.
    private void UpdateClusterState(in Turn<DriverEffects> turn)
    {
        if (Members.CountOf(MemberState.Alive) < Quorum)
        {
            _inMinorityUntil = turn.Now + (_timeout < MaxRejoinDelay ? _timeout : MaxRejoinDelay);
        }

        var isDown = turn.Now < _inMinorityUntil || (_requiresFullCoverage && Members.CountOf(MemberState.Dead) > 0);
        if (isDown != _isClusterDown)
        {
            _isClusterDown = isDown;
            turn.Report((isDown ? RedisProtocol.ClusterDown : RedisProtocol.ClusterOk).Create(Self));
        }
    }

    private bool AddMember(in Turn<DriverEffects> turn, NodeId member)
    {
        var isNew = Meet(turn, member);
        if (isNew)
        {
            AddLink(member, Link.New(turn.Now));
        }

        return isNew;
    }

    private void AddLink(NodeId member, in Link link)
    {
        if (_links.Length < Members.PlaceCount)
        {
            Array.Resize(ref _links, Members.PlaceCount);
            Array.Resize(ref _reports, Members.PlaceCount);
        }

        _links[member.Index] = member == Self ? default : link;
    }

    // The connection to one other member.
    private record struct Link(bool Exists, bool IsClosed, Instant Opened)
    {
        public bool IsWaiting { get; set; }

        public Instant PingSent { get; set; }

        public Instant PongReceived { get; set; }

        public bool HasAnsweredSinceFail { get; set; }

        public static Link New(Instant now) => new(Exists: true, IsClosed: true, now);

        public static Link Open(Instant since) => new(Exists: true, IsClosed: false, since);
    }
}
