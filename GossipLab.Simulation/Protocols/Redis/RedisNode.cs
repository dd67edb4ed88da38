using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>
/// A node on the cluster bus. Suspect stands for <c>fail?</c>, dead for <c>fail</c>. All members are primaries with
/// slots, unless <see cref="ReplicatedRedisNode"/> says otherwise.
/// </summary>
/// <param name="context">What the node is given.</param>
internal class RedisNode(NodeContext context) : FailureDetectorNode(context)
{
    private const int TicksPerRandomPing = 10;
    private const int RandomPingCandidates = 5;
    private const int ReconnectsPerTimeout = 20;
    private const LinkFlags Doubtful = LinkFlags.Waiting | LinkFlags.Closed;

    // Redis waits 100 ms after the end of a tick, in whole milliseconds: ten ticks took 1,017 ms (median, 7.0.15).
    // So a ping that is due 1 s after a pong leaves at the tenth tick, not the eleventh.
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(101.7);
    private static readonly TimeSpan MaxRejoinDelay = TimeSpan.FromSeconds(5);

    private readonly bool _requiresFullCoverage = (bool)RedisProtocol.RequiresFullCoverage.Get(context.Options);
    private readonly NodeId[] _savedMembers = (context.Disk.Stored as SavedCluster)?.Members ?? [];
    private LinkState[] _links = [];
    private LinkTimes[] _times = [];
    private FailureReports?[] _reports = [];
    private NodeId[] _contacts = [];
    private int _ticks;
    private Instant _inMinorityUntil;
    private Instant _wokeAt = Instant.Max;

    public override object Stored => new SavedCluster(KnownMembers());

    protected TimeSpan Timeout { get; } = RedisProtocol.TimeoutOf(context.Options);

    protected bool IsValkey { get; } = (bool)RedisProtocol.AsValkey.Get(context.Options);

    protected bool IsClusterDown { get; private set; }

    protected int Quorum => CountPrimaries(state: null) / 2 + 1;

    protected virtual ShardHeader? Header => null;

    protected virtual Gauge VoteGauge => RedisProtocol.Votes;

    private int OwnReports => IsPrimary(Self) ? 1 : 0;

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, known.IsEmpty ? _savedMembers : known);
        var rng = turn.Draw(DrawPurpose.Protocol);
        foreach (var member in Members.AllMembers())
        {
            AddLink(member.Id, turn.Now);
            if (!known.IsEmpty)
            {
                // A formed cluster has old connections, and its pings are spread over time.
                _links[member.Id.Index].Set(LinkFlags.Closed, isOn: false);
                SetPong(member.Id.Index, turn.Now - TimeSpan.FromTicks(rng.Below(Timeout.Ticks / 2)));
                _times[member.Id.Index].Opened = turn.Now - Timeout;
            }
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
        else if (request is ClientRequest.Exit && IsValkey)
        {
            // Redis connects again at each tick, and so pings a killed node as it pings a frozen one.
            Broadcast(turn, RedisMessages.Close.Create());
        }
    }

    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        if (turn.Now > NextRound)
        {
            // After a pause, the event loop of Redis reads its sockets before it runs its timers.
            _wokeAt = turn.Now;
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

        CheckLinks(turn);
        OnTick(turn);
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

        if (!HasLink(from))
        {
            return;
        }

        _links[from.Index].Set(LinkFlags.Refused, message.Type == RedisMessages.Close);
        if (message.Type == RedisMessages.Close)
        {
            _times[from.Index].Refused = turn.Now;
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
            if (gossip.IsNewLink && _links[from.Index].HasAny(LinkFlags.Waiting))
            {
                _links[from.Index].Set(LinkFlags.Closed);
            }

            HandleSections(turn, from, gossip);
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
        _times = state.SyncArray(_times);
        _reports = state.Sync(_reports, static all => Array.ConvertAll(all, reports => reports?.Copy())) ?? [];
        _contacts = state.SyncArray(_contacts);
        _ticks = state.Sync(_ticks);
        IsClusterDown = state.Sync(IsClusterDown);
        _inMinorityUntil = state.Sync(_inMinorityUntil);
        _wokeAt = state.Sync(_wokeAt);
    }

    public override IReadOnlyList<NodeFact> Inspect() =>
    [
        new("Cluster state", IsClusterDown ? "fail (CLUSTERDOWN)" : "ok"),
        new("Majority", FormattableString.Invariant($"{Quorum} of {CountPrimaries(state: null)} primaries")),
    ];

    public override GaugeReading? ReadGauge(NodeId member, Instant now)
    {
        if (member == Self || !TryFind(member, out var known))
        {
            return null;
        }

        var isWaiting = _links[member.Index].HasAny(LinkFlags.Waiting);
        return known.State switch
        {
            MemberState.Alive when isWaiting => RedisProtocol.Silence.Read(UnansweredFor(member, now), Timeout),
            MemberState.Suspect => VoteGauge.Read(OwnReports + (_reports[member.Index]?.CountValid(now) ?? 0), Quorum),

            // The age of the flag decides nothing until the member answers again.
            MemberState.Dead when _links[member.Index].HasAny(LinkFlags.AnsweredSinceFail) =>
                RedisProtocol.FlagAge.Read(now - known.Since, 2 * Timeout),
            _ => null,
        };
    }

    protected virtual bool IsPrimary(NodeId member) => true;

    /// <summary>Counts the known primaries that are in a state; all of them for null.</summary>
    protected virtual int CountPrimaries(MemberState? state) => state is { } one ? Members.CountOf(one) : Members.Count;

    protected virtual void OnTick(in Turn<DriverEffects> turn)
    {
        // Only replicas have more to do.
    }

    protected virtual void OnFailed(in Turn<DriverEffects> turn)
    {
        // Only a replica acts on the flag "fail".
    }

    protected NodeId[] KnownMembers() => Array.ConvertAll(Members.AllMembers(), member => member.Id);

    /// <summary>Returns whether a pause has ended at this very moment.</summary>
    protected bool IsWakingUp(Instant now) => now > NextRound || now == _wokeAt;

    protected void Broadcast(in Turn<DriverEffects> turn, in Message message)
    {
        for (var place = 0; place < _links.Length; place++)
        {
            if (_links[place].HasAny(LinkFlags.Exists))
            {
                turn.Send(new NodeId(place), message);
            }
        }
    }

    // A primary that was in the minority waits before it accepts writes, in case it was replaced meanwhile.
    protected void UpdateClusterState(in Turn<DriverEffects> turn)
    {
        var isInMinority = CountPrimaries(MemberState.Alive) < Quorum;
        if (isInMinority && IsPrimary(Self))
        {
            _inMinorityUntil = turn.Now + (Timeout < MaxRejoinDelay ? Timeout : MaxRejoinDelay);
        }

        var isDown = isInMinority || (turn.Now < _inMinorityUntil && IsPrimary(Self))
            || (_requiresFullCoverage && CountPrimaries(MemberState.Dead) > 0);
        if (isDown != IsClusterDown)
        {
            IsClusterDown = isDown;
            turn.Report((isDown ? RedisProtocol.ClusterDown : RedisProtocol.ClusterOk).Create(Self));
        }
    }

    private TimeSpan UnansweredFor(NodeId member, Instant now)
    {
        var sincePing = now - _times[member.Index].PingSent;
        return sincePing < SilenceOf(member, now) ? sincePing : SilenceOf(member, now);
    }

    private void PingRandomMember(in Turn<DriverEffects> turn)
    {
        var rng = turn.Draw(DrawPurpose.PeerChoice, salt: 1);
        var oldest = NodeId.None;
        for (var draw = 0; draw < RandomPingCandidates; draw++)
        {
            var place = rng.Below(Members.PlaceCount);
            if (_links[place].ExistsWithout(Doubtful) && IsConnected(place, turn.Now)
                && (!oldest.IsValid || LastPong(place) < LastPong(oldest.Index)))
            {
                oldest = new NodeId(place);
            }
        }

        if (oldest.IsValid)
        {
            Ping(turn, oldest);
        }
    }

    private void CheckLinks(in Turn<DriverEffects> turn)
    {
        var pingDueBefore = turn.Now - Timeout / 2;
        var dueSecond = LinkState.SecondOf(pingDueBefore);
        var place = LinkState.Find(_links, start: 0, Doubtful, dueSecond);
        for (; place >= 0; place = LinkState.Find(_links, place + 1, Doubtful, dueSecond))
        {
            if (_links[place].HasAny(LinkFlags.Exists)
                && (_links[place].HasAny(Doubtful) || LastPong(place) < pingDueBefore))
            {
                CheckLink(turn, new NodeId(place));
            }
        }
    }

    private void CheckLink(in Turn<DriverEffects> turn, NodeId member)
    {
        ref var link = ref _links[member.Index];
        if (!link.HasAny(LinkFlags.Waiting) && !IsConnected(member.Index, turn.Now))
        {
            return;
        }

        if (link.HasAny(LinkFlags.Closed) || !link.HasAny(LinkFlags.Waiting))
        {
            Ping(turn, member);
        }

        var silence = UnansweredFor(member, turn.Now);
        link.Set(LinkFlags.Closed, silence > Timeout / 2 && turn.Now - _times[member.Index].Opened > Timeout);
        if (silence > Timeout && StateOf(member) == MemberState.Alive)
        {
            Flag(turn, member, MemberState.Suspect, RedisProtocol.TimedOut, Self);
            if (IsValkey && IsPrimary(Self))
            {
                CountReports(turn, member); // Redis counts them only when the next one arrives.
            }
        }
    }

    // Valkey retries a refused connection only now and then. It can send a ping only in the tick of such an attempt.
    private bool IsConnected(int place, Instant now)
    {
        if (!_links[place].HasAny(LinkFlags.Refused))
        {
            return true;
        }

        var ticksPerAttempt = (Timeout / ReconnectsPerTimeout).Ticks / TickInterval.Ticks + 1;
        return (now - _times[place].Refused).Ticks / TickInterval.Ticks % ticksPerAttempt == 0;
    }

    // The timeout counts from the oldest unanswered ping, also over a new connection.
    private void Ping(in Turn<DriverEffects> turn, NodeId member)
    {
        ref var link = ref _links[member.Index];
        Send(turn, member, RedisMessages.Ping, isNewLink: link.HasAny(LinkFlags.Closed));
        if (link.HasAny(LinkFlags.Closed))
        {
            _times[member.Index].Opened = turn.Now;
        }

        if (!link.HasAny(LinkFlags.Waiting))
        {
            _times[member.Index].PingSent = turn.Now;
        }

        link.Set(LinkFlags.Waiting);
        link.Set(LinkFlags.Closed, isOn: false);
    }

    private void Send(in Turn<DriverEffects> turn, NodeId to, MessageType type, bool isNewLink)
    {
        var second = LinkState.SecondOf(turn.Now);
        var rng = turn.Draw(DrawPurpose.GossipTargets, (ulong)to.Index);
        var sections = SectionChooser.Choose(_links, Members, second, rng);
        turn.Send(to, type.Create(new RedisGossip(sections, second, isNewLink) { Header = Header }));
    }

    private bool HasLink(NodeId member) =>
        (uint)member.Index < (uint)_links.Length && _links[member.Index].HasAny(LinkFlags.Exists);

    private Instant LastPong(int place) => _links[place].LastPong(_times[place]);

    private void SetPong(int place, Instant at)
    {
        _links[place].PongSecond = LinkState.SecondOf(at);
        _times[place].OwnPong = at;
    }

    private void HandlePong(in Turn<DriverEffects> turn, NodeId from)
    {
        SetPong(from.Index, turn.Now);
        ref var link = ref _links[from.Index];
        link.Set(LinkFlags.Waiting, isOn: false);
        if (!link.HasAny(LinkFlags.Suspected | LinkFlags.Failed) || !TryFind(from, out var member))
        {
            return;
        }

        var rule = member.State switch
        {
            MemberState.Suspect => RedisProtocol.Answered,
            _ when !IsPrimary(from) => RedisFailover.ReplicaCleared,
            _ when turn.Now - member.Since > 2 * Timeout => RedisProtocol.Cleared,
            _ => null,
        };
        if (rule is not null)
        {
            Flag(turn, from, MemberState.Alive, rule, from);
            UpdateClusterState(turn);
        }
        else if (!link.HasAny(LinkFlags.AnsweredSinceFail))
        {
            link.Set(LinkFlags.AnsweredSinceFail);
            turn.Report(RedisProtocol.FailKept.Create(from, from: from));
        }
    }

    private void HandleSections(in Turn<DriverEffects> turn, NodeId from, RedisGossip gossip)
    {
        _ = LinkState.Preload(_links);
        var next = SectionReader.TakeRoutine(_links, gossip, start: 0);
        while (next < gossip.Sections.Length)
        {
            HandleSection(turn, from, gossip.Sections[next], gossip.Second);
            next = SectionReader.TakeRoutine(_links, gossip, next + 1);
        }
    }

    private void HandleSection(in Turn<DriverEffects> turn, NodeId from, GossipSection section, int second)
    {
        var member = section.Member;
        if (!HasLink(member))
        {
            AddMember(turn, member);
            return;
        }

        ref var reports = ref _reports[member.Index];
        ref var link = ref _links[member.Index];
        if (section.IsFailing && !IsPrimary(from))
        {
            return;
        }

        if (section.IsFailing)
        {
            reports ??= new();
            reports.Add(from, turn.Now + 2 * Timeout);
            link.Set(LinkFlags.Reported);
            CountReports(turn, member);
            return;
        }

        // A pong that another node received saves a ping, but only if it is from a later second of the clock.
        reports?.Withdraw(from);
        if (reports?.IsEmpty(turn.Now) != false)
        {
            reports = null;
            link.Set(LinkFlags.Reported, isOn: false);
            link.RaisePong(second - section.PongAge);
        }
    }

    private void CountReports(in Turn<DriverEffects> turn, NodeId member)
    {
        if (!_links[member.Index].HasAny(LinkFlags.Suspected))
        {
            return;
        }

        var reports = _reports[member.Index];
        var needed = Quorum - OwnReports;
        if ((reports?.Count ?? 0) >= needed && (reports?.CountValid(turn.Now) ?? 0) >= needed)
        {
            FlagAsFailed(turn, member, RedisProtocol.Majority, Self);
            Broadcast(turn, RedisMessages.Fail.Create(new RedisFail(member)));
        }
    }

    private void FlagAsFailed(in Turn<DriverEffects> turn, NodeId member, ProtocolRule rule, NodeId from)
    {
        if (Flag(turn, member, MemberState.Dead, rule, from))
        {
            _links[member.Index].Set(LinkFlags.AnsweredSinceFail, isOn: false);
            UpdateClusterState(turn);
            OnFailed(turn);
        }
    }

    // Every change of a belief goes through here, so that the link has the same flag as the member table.
    private bool Flag(in Turn<DriverEffects> turn, NodeId member, MemberState state, ProtocolRule rule, NodeId from)
    {
        if (!Believe(turn, member, state, rule.Id, from))
        {
            return false;
        }

        _links[member.Index].Set(LinkFlags.Suspected, state == MemberState.Suspect);
        _links[member.Index].Set(LinkFlags.Failed, state == MemberState.Dead);
        return true;
    }

    private void AddMember(in Turn<DriverEffects> turn, NodeId member)
    {
        if (Meet(turn, member))
        {
            AddLink(member, turn.Now);
        }
    }

    private void AddLink(NodeId member, Instant now)
    {
        if (_links.Length < Members.PlaceCount)
        {
            Array.Resize(ref _links, Members.PlaceCount);
            Array.Resize(ref _times, Members.PlaceCount);
            Array.Resize(ref _reports, Members.PlaceCount);
        }

        _links[member.Index].Set(LinkFlags.Exists | LinkFlags.Closed, member != Self);
        _times[member.Index].Opened = now;
    }
}
