using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using static System.FormattableString;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>
/// A node of a cluster with replicas. It adds roles, elections and the data to the cluster bus. The value of the run is
/// a key of the first shard.
/// </summary>
/// <param name="context">What the node is given.</param>
internal sealed class ReplicatedRedisNode(NodeContext context) : RedisNode(context), INode
{
    private const int ShardOfKey = 0;

    // The defaults of cluster-replica-validity-factor and repl-ping-replica-period.
    private const int ValidityFactor = 10;
    private static readonly TimeSpan ReplicaPingPeriod = TimeSpan.FromSeconds(10);

    // Valkey's best replica does not wait, but was elected 45 ms after the flag (median, 9.1.0). Here it asks at the
    // first tick after this time, so that its request does not overtake the flag on the way to the primaries.
    private static readonly TimeSpan ShortestDelay = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan ElectionDelay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan MinElectionTimeout = TimeSpan.FromSeconds(2);

    private Epochs _epochs = (context.Disk.Stored as SavedCluster)?.Epochs ?? new(0, 0);
    private ShardMap _map = (context.Disk.Stored as SavedCluster)?.Map
        ?? new(ReplicaModel.CountOf(context.Options), []);

    private ShardCopy _data = new(new(context.Options.Value.InitialValue, Generation.Zero, NodeId.None));

    // By the place in the own shard.
    private Generation[] _offsets = new Generation[ReplicaModel.CountOf(context.Options) + 1];
    private (NodeId Replaced, Instant At)[] _recentVotes = [];
    private Election? _election;

    public override object Stored => new SavedCluster(KnownMembers()) { Map = _map, Epochs = _epochs };

    public override string Role => (IsPrimary(Self), _data.Lost) switch
    {
        (true, _) => "primary",
        (_, { } lost) => Invariant($"replica; {lost} is lost"),
        _ when Members.Contains(OwnClaim.Primary) => $"replica of {OwnClaim.Primary}",
        _ => "no primary",
    };

    public VersionedValue? Value => _data.Value;

    public Rule? OverwritingRule => _data.Lost is null ? null : RedisFailover.WriteLost.Id;

    protected override ShardHeader Header => new(OwnClaim, _epochs.Current, _data.Value.Generation);

    protected override Gauge VoteGauge => RedisFailover.Reports;

    private ShardClaim OwnClaim => _map.ClaimOf(Self);

    private TimeSpan ElectionTimeout => 2 * Timeout > MinElectionTimeout ? 2 * Timeout : MinElectionTimeout;

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, known);
        if (known.IsEmpty)
        {
            _data.Restart(turn.Now);
        }
    }

    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        base.Execute(turn, request);
        if (request is ClientRequest.Write(var value))
        {
            Write(turn, value);
        }
    }

    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        // A node that wakes up serves its clients before it has accepted the connections that the others have opened
        // meanwhile. It hears of a new primary one round trip later.
        if (Members.Contains(from) && !IsWakingUp(turn.Now))
        {
            HandleRoles(turn, from, message);
        }

        base.Receive(turn, from, message);
        if (message.Type == RedisMessages.CopyRequest && IsPrimary(Self))
        {
            turn.Send(from, RedisMessages.Copy.Create(new RedisCopy(_data.Value, turn.Now, IsRequested: true)));
        }
        else if (message.Body is RedisCopy copy && from == OwnClaim.Primary)
        {
            _data.Take(copy);
        }
    }

    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        _epochs = state.Sync(_epochs, static same => same) ?? _epochs;
        _map = state.Sync(_map, static same => same) ?? _map;
        _data = state.Sync(_data, static data => data.Copy()) ?? _data;
        _offsets = state.SyncArray(_offsets);
        _recentVotes = state.SyncArray(_recentVotes);
        _election = state.Sync(_election, static same => same);
    }

    public override IReadOnlyList<NodeFact> Inspect() =>
    [
        new("Role", IsPrimary(Self) ? "primary" : $"replica of {OwnClaim.Primary}"),
        .. base.Inspect(),
        new("Config epoch", Invariant($"{OwnClaim.Epoch}")),
        new("Current epoch", Invariant($"{_epochs.Current}")),
    ];

    public override GaugeReading? ReadGauge(NodeId member, Instant now)
    {
        if (member != Self || _election is not { } election || !MayTakeOver(now)
            || now - election.StartsAt > ElectionTimeout)
        {
            return base.ReadGauge(member, now);
        }

        return election.Epoch is null
            ? RedisFailover.Delay.Read(now - election.PlannedAt, election.StartsAt - election.PlannedAt)
            : RedisFailover.Ballots.Read(election.Voters.Length, Quorum);
    }

    protected override bool IsPrimary(NodeId member) => _map.ClaimOf(member).Primary == member;

    protected override int CountPrimaries(MemberState? state)
    {
        var count = 0;
        for (var shard = _map.ShardOf(new NodeId(Members.PlaceCount - 1)); shard >= 0; shard--)
        {
            if (StateOf(_map.ClaimOf(shard).Primary) is { } own && own == (state ?? own))
            {
                count++;
            }
        }

        return count;
    }

    protected override void OnTick(in Turn<DriverEffects> turn)
    {
        if (!IsPrimary(Self) && StateOf(OwnClaim.Primary) == MemberState.Alive && _data.TryRequest(turn.Now))
        {
            turn.Send(OwnClaim.Primary, RedisMessages.CopyRequest.Create());
        }

        RunElection(turn);
    }

    // Redis looks at its primary only at its ticks.
    protected override void OnFailed(in Turn<DriverEffects> turn)
    {
        if (IsValkey)
        {
            RunElection(turn);
        }
    }

    // The client has its answer before any replica has the write.
    private void Write(in Turn<DriverEffects> turn, long value)
    {
        var owner = _map.ClaimOf(ShardOfKey).Primary;
        if (IsClusterDown || !Members.Contains(owner))
        {
            turn.Report(RedisFailover.WriteRefused.Create(Self, value));
            return;
        }

        if (owner != Self)
        {
            turn.Report(RedisFailover.WriteMoved.Create(Self, value, owner));
            return;
        }

        _data.Write(value, Self);
        var copy = RedisMessages.Copy.Create(new RedisCopy(_data.Value, turn.Now, IsRequested: false));
        for (var place = 0; place <= _map.Replicas; place++)
        {
            var replica = _map.MemberOf(ShardOfKey, place);
            if (replica != Self && Members.Contains(replica))
            {
                turn.Send(replica, copy);
            }
        }
    }

    private void HandleRoles(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        switch (message.Body)
        {
            case RedisGossip { Header: { } header }:
                HandleHeader(turn, from, header);
                break;
            case RedisNewPrimary news:
                Accept(turn, news.Claim);
                break;
            case RedisBallot request when message.Type == RedisMessages.VoteRequest:
                HandleVoteRequest(turn, from, request);
                break;
            case RedisBallot vote:
                HandleVote(turn, from, vote);
                break;
        }
    }

    private void HandleHeader(in Turn<DriverEffects> turn, NodeId from, ShardHeader header)
    {
        SeeEpoch(header.CurrentEpoch);
        var known = _map.ClaimOf(from);
        if (header.Claim.Epoch < known.Epoch)
        {
            turn.Send(from, RedisMessages.NewPrimary.Create(new RedisNewPrimary(known)));
            return;
        }

        if (header.Claim.Primary == from)
        {
            Accept(turn, header.Claim);
        }

        if (_map.ShardOf(from) == _map.ShardOf(Self))
        {
            _offsets[_map.PlaceOf(from)] = header.Offset;
        }

        if (from == OwnClaim.Primary)
        {
            _data.Compare(header.Offset, turn.Now);
        }
    }

    private void Accept(in Turn<DriverEffects> turn, in ShardClaim claim)
    {
        if (claim.Epoch <= _map.ClaimOf(claim.Primary).Epoch || !Members.Contains(claim.Primary))
        {
            return;
        }

        var wasPrimary = IsPrimary(Self);
        _map = _map.With(claim);
        SeeEpoch(claim.Epoch);
        if (claim == OwnClaim && claim.Primary != Self)
        {
            _election = null;
            _data.Follow(claim, turn.Now);
        }

        if (wasPrimary && !IsPrimary(Self))
        {
            turn.Report(RedisFailover.Demoted.Create(Self, from: claim.Primary));
        }

        UpdateClusterState(turn);
    }

    private void SeeEpoch(long epoch)
    {
        if (epoch > _epochs.Current)
        {
            _epochs = _epochs with { Current = epoch };
        }
    }

    private bool MayTakeOver(Instant now) => StateOf(OwnClaim.Primary) == MemberState.Dead && _data.IsAttached
        && SilenceOf(OwnClaim.Primary, now) - Timeout <= ReplicaPingPeriod + ValidityFactor * Timeout;

    private void RunElection(in Turn<DriverEffects> turn)
    {
        if (!MayTakeOver(turn.Now))
        {
            return;
        }

        if (_election is null || turn.Now - _election.StartsAt > 2 * ElectionTimeout)
        {
            _election = new Election(turn.Now, turn.Now + ChooseDelay(turn));
        }

        if (_election.Epoch is null && turn.Now >= _election.StartsAt
            && turn.Now - _election.StartsAt <= ElectionTimeout)
        {
            SeeEpoch(_epochs.Current + 1);
            _election = _election with { Epoch = _epochs.Current };
            turn.Report(RedisFailover.VotesRequested.Create(OwnClaim.Primary));
            Broadcast(turn, RedisMessages.VoteRequest.Create(new RedisBallot(_epochs.Current, OwnClaim)));
        }
    }

    // The fixed part lets the flag reach all primaries. The replica with the most data goes first.
    private TimeSpan ChooseDelay(in Turn<DriverEffects> turn)
    {
        var unit = IsValkey && Timeout / 30 < ElectionDelay ? Timeout / 30 : ElectionDelay;
        var turns = 2 * CountBetterReplicas() + (IsValkey ? CountEarlierFailedShards() : 0);
        if (IsValkey && turns == 0)
        {
            return ShortestDelay;
        }

        var rng = turn.Draw(DrawPurpose.Protocol);
        return (1 + turns) * unit + TimeSpan.FromMilliseconds(rng.Below((int)unit.TotalMilliseconds));
    }

    // Valkey breaks a tie by the node id.
    private int CountBetterReplicas() => Enumerable.Range(0, _offsets.Length).Count(place =>
    {
        var other = _map.MemberOf(_map.ShardOf(Self), place);
        var winsTie = IsValkey && _offsets[place] == _data.Value.Generation && other.Index < Self.Index;
        return other != Self && !IsPrimary(other) && Members.Contains(other)
            && (_offsets[place] > _data.Value.Generation || winsTie);
    });

    private int CountEarlierFailedShards() => Enumerable.Range(0, _map.ShardOf(Self))
        .Count(shard => StateOf(_map.ClaimOf(shard).Primary) == MemberState.Dead);

    private void HandleVoteRequest(in Turn<DriverEffects> turn, NodeId from, RedisBallot request)
    {
        SeeEpoch(request.Epoch);
        var known = _map.ClaimOf(from);
        if (!IsPrimary(Self) || request.Epoch < _epochs.Current || _epochs.LastVote == _epochs.Current
            || request.Replaced.Epoch < known.Epoch || StateOf(request.Replaced.Primary) != MemberState.Dead)
        {
            return;
        }

        // Redis gives the winner two node timeouts to spread the news. Valkey has dropped this rule.
        var since = turn.Now - 2 * Timeout;
        _recentVotes = Array.FindAll(_recentVotes, vote => vote.At > since);
        if (!IsValkey && Array.Exists(_recentVotes, vote => vote.Replaced == request.Replaced.Primary))
        {
            return;
        }

        _recentVotes = [.. _recentVotes, (request.Replaced.Primary, turn.Now)];
        _epochs = _epochs with { LastVote = _epochs.Current };
        turn.Report(RedisFailover.Voted.Create(from, request.Epoch, from));
        turn.Send(from, RedisMessages.Vote.Create(request));
    }

    private void HandleVote(in Turn<DriverEffects> turn, NodeId from, RedisBallot vote)
    {
        if (_election is not { } election || election.Epoch != vote.Epoch || election.Voters.Contains(from))
        {
            return;
        }

        _election = election with { Voters = [.. election.Voters, from] };
        if (_election.Voters.Length < Quorum || !MayTakeOver(turn.Now)
            || turn.Now - election.StartsAt > ElectionTimeout)
        {
            return;
        }

        _election = null;
        _map = _map.With(new ShardClaim(Self, vote.Epoch, _data.Value.Generation));
        UpdateClusterState(turn);
        turn.Report(RedisFailover.Promoted.Create(Self, vote.Epoch, vote.Replaced.Primary));
        Broadcast(turn, RedisMessages.NewPrimary.Create(new RedisNewPrimary(OwnClaim)));
    }

    // One attempt of this replica to take over.
    private sealed record Election(Instant PlannedAt, Instant StartsAt)
    {
        // Null until it has asked for votes.
        public long? Epoch { get; init; }

        public NodeId[] Voters { get; init; } = [];
    }
}
