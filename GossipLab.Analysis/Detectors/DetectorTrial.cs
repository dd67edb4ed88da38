using GossipLab.Analysis.Runs;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Detectors;

/// <summary>One node of a calm cluster on a local network is paused or killed.</summary>
/// <param name="Node">The protocol and its settings.</param>
/// <param name="Pause">The length of the pause; null for a kill.</param>
public sealed record DetectorTrial(GossipNodeOptions Node, TimeSpan? Pause)
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    // After the end of a pause, a cluster needs this time to show all its reactions.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan MaxTime = TimeSpan.FromHours(1);

    private static readonly LatencyOptions Local =
        new() { Base = TimeSpan.FromMilliseconds(0.5), Spread = TimeSpan.FromMilliseconds(1) };

    /// <summary>Number of nodes; at least 2. Default 6, as in the measurements of real programs.</summary>
    public int Nodes { get; init; } = 6;

    /// <summary>The seed of the run. Default 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>The age of the cluster at the fault. Default 20 s; 120 s for Cassandra, which learns first.</summary>
    public TimeSpan WarmUp { get; init; } =
        (Node.MembershipKind as ProtocolDefinition)?.WarmUp ?? ProtocolDefinition.UsualWarmUp;

    /// <summary>The node that is paused or killed; in a cluster with replicas, the second primary.</summary>
    public NodeId Victim =>
        Replicas > 0 ? ReplicaModel.FirstPrimaryOf(shard: 1, Replicas) : new(Math.Min(3, Nodes - 1));

    /// <summary>Time of the fault: at a random place in the second after the warm-up, which matters to Redis.</summary>
    public Instant FaultAt => Instant.Zero + WarmUp + TimeSpan.FromMilliseconds((long)(KeyedRandom.Mix(Seed) % 1_000));

    /// <summary>The scenario of the run, with a latency of 0.5 to 1.5 ms and no loss.</summary>
    public Scenario Scenario => new()
    {
        Name = Pause is null ? "one-crash" : "one-pause",
        Seed = Seed,
        Nodes = Nodes,
        Node = Node,
        Network = new NetworkOptions { Latency = Local },
        Commands = [new TimedCommand(FaultAt, Fault)],
    };

    private int Replicas => ReplicaModel.CountOf(Node);

    private ClusterCommand Fault => Pause is null ? new KillNode(Victim) : new PauseNode(Victim, Pause);

    private TimeSpan Aftermath =>
        (Node.MembershipKind as ProtocolDefinition)?.Aftermath ?? ProtocolDefinition.UsualAftermath;

    /// <summary>Returns <see cref="DetectorOutcome.FirstDeath"/>, and plays the run only that far.</summary>
    public TimeSpan? FindFirstDeath() => Play(IsDecided).FirstDeath;

    /// <summary>Kills the node in place of the pause, and plays until it is believed dead and replaced.</summary>
    public DetectorOutcome Kill()
    {
        var kill = this with { Pause = null };
        return kill.Play(kill.IsDecided);
    }

    /// <summary>Plays the warm-up once, for many runs that differ only in their pause.</summary>
    /// <returns>A function that plays a pause up to the first death, and null as <see cref="Kill"/> does.</returns>
    public Func<TimeSpan?, DetectorOutcome> Prepare()
    {
        var watch = new Watch(this);
        var cluster = new SimulatedCluster(Scenario with { Commands = [] }, watch);
        cluster.RunUntil(FaultAt - TimeSpan.FromMicroseconds(1));
        var calm = cluster.Save();
        return pause =>
        {
            var trial = this with { Pause = pause };
            watch.Reset();
            cluster.Restore(calm);
            cluster.Post(trial.Fault);
            return Play(cluster, watch, trial.IsDecided);
        };
    }

    /// <summary>Plays the run until the cluster has settled, for at most one hour of virtual time.</summary>
    public DetectorOutcome Run() => Play((watch, now) =>
    {
        if (Pause is not { } pause)
        {
            var removes = Node.MembershipKind is ProtocolDefinition { Downs: not null };
            return watch.IsUnanimous(removes ? MemberState.Left : MemberState.Dead) && IsReplaced(watch);
        }

        return now > FaultAt + pause + Settling && !watch.IsRefusingWrites
            && (watch.IsUnanimous(MemberState.Alive) || watch.IsUnanimous(MemberState.Left));
    });

    /// <summary>Returns the bytes that a node sends per second without a fault, over 30 s.</summary>
    public double MeasureIdleBytes()
    {
        var period = TimeSpan.FromSeconds(30);
        var cluster = new SimulatedCluster(Scenario with { Commands = [] });
        cluster.RunUntil(FaultAt);
        var before = cluster.Counters.Bytes;
        cluster.RunUntil(FaultAt + period);
        return (cluster.Counters.Bytes - before) / period.TotalSeconds / Nodes;
    }

    private bool IsReplaced(Watch watch) => Replicas == 0 || watch.Outcome.Failover is not null;

    private bool IsDecided(Watch watch, Instant now) => Pause is { } pause
        ? watch.Outcome.FirstDeath is not null || now > FaultAt + pause + Aftermath
        : watch.Outcome.FirstDeath is not null && IsReplaced(watch);

    private DetectorOutcome Play(Func<Watch, Instant, bool> isOver)
    {
        var watch = new Watch(this);
        return Play(new SimulatedCluster(Scenario, watch), watch, isOver);
    }

    private DetectorOutcome Play(SimulatedCluster cluster, Watch watch, Func<Watch, Instant, bool> isOver)
    {
        var now = FaultAt;
        do
        {
            now += Step;
            cluster.RunUntil(now);
        }
        while (!isOver(watch, now) && now < FaultAt + MaxTime);
        return watch.Outcome with { End = now };
    }

    private sealed class Watch(DetectorTrial trial) : IClusterObserver
    {
        private readonly MemberState[] _beliefs = new MemberState[trial.Nodes];
        private readonly Instant?[] _refusesSince = new Instant?[trial.Nodes];

        public DetectorOutcome Outcome { get; private set; } = new();

        public bool UsesEventNumbers => false;

        public bool IsRefusingWrites => Array.Exists(_refusesSince, since => since is not null);

        // The victim's own place in the list stays "alive".
        public bool IsUnanimous(MemberState state) =>
            _beliefs.AsSpan().Count(state) == trial.Nodes - (state == MemberState.Alive ? 0 : 1);

        public void Reset()
        {
            Array.Clear(_beliefs);
            Array.Clear(_refusesSince);
            Outcome = new();
        }

        public void OnCommand(in TraceStamp stamp, ClusterCommand command)
        {
            // The time of the only command is known.
        }

        public void OnReported(in TraceStamp stamp, in NodeEvent what)
        {
            var node = stamp.Node.Index;
            var isVictim = stamp.Node == trial.Victim;
            var rule = stamp.Protocols?.FindRule(what.Rule);
            var protocol = stamp.Protocols?.Membership;
            if (what.Kind == NodeEventKind.BeliefChanged && what.Subject == trial.Victim && !isVictim)
            {
                _beliefs[node] = what.State;
                Record(what.State, stamp.At - trial.FaultAt);
            }
            else if (what is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead })
            {
                Outcome = isVictim ? Outcome with { HasAccused = true } : Outcome with { IsAccusationBelieved = true };
            }
            else if (rule is not null && rule == protocol?.Replicas?.Promoted)
            {
                Outcome = Outcome with { Failover = Outcome.Failover ?? stamp.At - trial.FaultAt };
            }
            else if (rule is not null && rule == protocol?.Downs && what.Subject == trial.Victim)
            {
                Outcome = Outcome with { Downed = Outcome.Downed ?? stamp.At - trial.FaultAt };
            }
            else if (rule is not null && rule == protocol?.Outage?.Begins && !isVictim)
            {
                _refusesSince[node] = stamp.At;
                Outcome = Outcome with { RefusesWrites = true };
            }
            else if (rule is not null && rule == protocol?.Outage?.Ends
                && stamp.At - _refusesSince[node] is { } length)
            {
                _refusesSince[node] = null;
                Outcome = Outcome with { WritesRefusedFor = Outcome.WritesRefusedFor ?? length };
            }
        }

        private void Record(MemberState state, TimeSpan after)
        {
            var isUnanimous = IsUnanimous(state);
            Outcome = state switch
            {
                MemberState.Suspect => Outcome with { FirstSuspicion = Outcome.FirstSuspicion ?? after },
                MemberState.Dead => Outcome with
                {
                    FirstDeath = Outcome.FirstDeath ?? after,
                    LastDeath = Outcome.LastDeath ?? (isUnanimous ? after : null),
                },
                MemberState.Left when isUnanimous => Outcome with { Removed = after },
                MemberState.Alive when isUnanimous => Outcome with { Back = after - trial.Pause },
                _ => Outcome,
            };
        }
    }
}

/// <summary>What the other nodes made of a pause or a kill. Times count from the fault; null means never.</summary>
public sealed record DetectorOutcome
{
    /// <summary>The first suspicion; for Redis, the first <c>fail?</c>.</summary>
    public TimeSpan? FirstSuspicion { get; init; }

    /// <summary>The first node believes it dead: <c>fail</c>, unreachable or DOWN.</summary>
    public TimeSpan? FirstDeath { get; init; }

    /// <summary>All other nodes believe it dead.</summary>
    public TimeSpan? LastDeath { get; init; }

    /// <summary>A replica has taken its place, so that writes work again.</summary>
    public TimeSpan? Failover { get; init; }

    /// <summary>The split-brain resolver has downed it for good.</summary>
    public TimeSpan? Downed { get; init; }

    /// <summary>All other nodes have removed it.</summary>
    public TimeSpan? Removed { get; init; }

    /// <summary>All other nodes believe it alive again. Counts from the end of the pause.</summary>
    public TimeSpan? Back { get; init; }

    /// <summary>Whether a healthy node refused writes.</summary>
    public bool RefusesWrites { get; init; }

    /// <summary>How long the first healthy node that accepted writes again had refused them.</summary>
    public TimeSpan? WritesRefusedFor { get; init; }

    /// <summary>Whether the paused node believed a healthy one dead.</summary>
    public bool HasAccused { get; init; }

    /// <summary>Whether a healthy node believed another healthy one dead.</summary>
    public bool IsAccusationBelieved { get; init; }

    /// <summary>The time in the run at which the cluster had settled.</summary>
    public Instant End { get; init; }

    /// <summary>Returns the median of the times that are known; null if none is.</summary>
    /// <param name="times">One time of each run.</param>
    public static TimeSpan? MedianOf(IEnumerable<TimeSpan?> times)
    {
        List<double> seconds = [.. times.OfType<TimeSpan>().Select(time => time.TotalSeconds)];
        return seconds.Count == 0 ? null : TimeSpan.FromSeconds(Band.Of(seconds).Median);
    }
}
