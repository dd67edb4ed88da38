using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// The probabilities and costs that a search does not simulate, because the events are too rare or the cluster is too
/// large. docs/reference/TUNING.md derives them and compares them with long runs.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="options">Its settings.</param>
internal sealed class GossipFormulas(TuningCluster cluster, MembershipOptions options)
{
    // Overloaded nodes are believed alive, and so chosen for an exchange, for about this share of the time.
    private const double SlowAliveShare = 0.5;

    // Share of the nodes that hear a suspicion before its refutation; measured 0.8 to 0.95.
    private const double SuspicionFirstShare = 0.9;

    private const int Steps = 16; // Of a numerical integral.

    private readonly double _arrives = 1 - cluster.Loss.Value;
    private readonly int _peers = cluster.Nodes - 1;
    private readonly int _healthy = cluster.Nodes - cluster.SlowNodes;

    /// <summary>Number of times that each node sends an update.</summary>
    public int Copies { get; } = RumorQueue.LimitFor(options.RetransmitMultiplier, cluster.Nodes);

    /// <summary>Number of nodes that can falsely believe a healthy node dead.</summary>
    public int Observers => _healthy - 1;

    /// <summary>Number of probes per second between healthy nodes, while their local health is good.</summary>
    public double ProbesPerSecond => (double)_healthy * Observers / _peers / options.ProbeInterval.TotalSeconds;

    /// <summary>Bytes that each node sends for one suspicion and its refutation.</summary>
    public double BytesPerSuspicion
    {
        get
        {
            var node = new NodeId(_peers);
            var suspect = MemberUpdate.Suspect(node, Incarnation.Zero.Next, node);
            return Copies * (MessageSize.Of(suspect) + MessageSize.Of(suspect with { State = MemberState.Alive }));
        }
    }

    /// <summary>Maximum number of bytes of updates that a node can send per second.</summary>
    public double Capacity => PacketsPerSecond * MessageSize.MaxPacketBytes;

    /// <summary>Rate per second at which the number of informed nodes grows exponentially.</summary>
    public double Growth
    {
        get
        {
            // Solves growth = rate * exp(-growth * latency) by Newton's method.
            var rate = PacketsPerSecond * _arrives;
            var latency = cluster.MaxLatency.TotalSeconds;
            var growth = 0.0;
            for (var step = 0; step < 30; step++)
            {
                var delayed = rate * Math.Exp(-growth * latency);
                growth += (delayed - growth) / (1 + latency * delayed);
            }

            return growth;
        }
    }

    /// <summary>Whether being late is much less likely for a refutation than missing a node.</summary>
    public bool IsRefutationInTime => Growth * options.SuspicionTime(cluster.Nodes, cluster.Nodes).TotalSeconds
        >= Math.Log(cluster.Nodes) + Copies * _arrives + 3;

    private int GossipTargets => options.GossipInterval > TimeSpan.Zero ? Math.Min(options.GossipNodes, _peers) : 0;

    // Each ping and each ack carries updates, too.
    private double PiggybacksPerSecond => (1 + _arrives) / options.ProbeInterval.TotalSeconds;

    private double PacketsPerSecond =>
        PiggybacksPerSecond + (GossipTargets > 0 ? GossipTargets / options.GossipInterval.TotalSeconds : 0);

    /// <summary>
    /// Returns the probability that a healthy node receives no copy of an update. In a large cluster it is about
    /// exp(-copies x (1 - loss)).
    /// </summary>
    public double Miss()
    {
        var ofOne = MissOfOneSender();
        var miss = 0.0;
        for (var step = 0; step < 30; step++)
        {
            // The other nodes send only if they have received the update.
            miss = ofOne * Math.Pow(miss + (1 - miss) * ofOne, Observers - 1);
        }

        return miss;
    }

    /// <summary>
    /// Returns the probability that a node which missed a refutation learns it in no other way before its suspicion
    /// ends: by an exchange that it starts, by one that another node starts, or by a later refutation.
    /// </summary>
    /// <param name="confirmed">Probability that a suspicion gets one more confirmation, which shortens it.</param>
    /// <param name="refutationsPerSecond">Refutations of the whole cluster.</param>
    public double NoRescue(double confirmed, double refutationsPerSecond)
    {
        var useless = Math.Min(1, Miss() + SlowAliveShare * cluster.SlowNodes / _peers);
        var between = options.SyncInterval.TotalSeconds * SwimMembership.SyncIntervalFactor(cluster.Nodes);
        var wanted = SuspicionTimeout.WantedFor(options, cluster.Nodes);
        var again = refutationsPerSecond / _healthy;
        return Enumerable.Range(0, wanted + 1).Sum(confirmations =>
        {
            var share = Math.Pow(confirmed, confirmations) * (confirmations < wanted ? 1 - confirmed : 1);
            var timeout = Timeout(confirmations);
            var shortened = Timeout(confirmations + 1);

            // A later suspicion of the same member confirms the old one. If that comes late, the node declares the
            // member dead at once, unless the new refutation reaches it first.
            var step = (timeout - shortened) / Steps;
            var early = Enumerable.Range(0, Steps).Sum(index => Waiting(shortened + (index + 0.5) * step));
            return share * (Waiting(timeout) + early * step * again * SuspicionFirstShare);
        });

        double Timeout(int confirmations) => options.SuspicionTime(cluster.Nodes, confirmations).TotalSeconds;

        // A node starts exchanges at a fixed interval, and other nodes choose it at random times.
        double Waiting(double seconds)
        {
            var exchanges = between > 0 ? seconds / between : 0;
            var own = Math.Pow(useless, Math.Floor(exchanges)) * (1 - exchanges % 1 * (1 - useless));
            return own * Math.Exp(-exchanges * (1 - useless) - seconds * again);
        }
    }

    /// <summary>Returns the probability that a probe of a healthy node fails because packets are lost.</summary>
    /// <param name="latency">Latency of each message.</param>
    public double ProbeFailure(TimeSpan latency)
    {
        var left = options.ProbeInterval - options.ProbeTimeout;
        var direct = 2 * latency < options.ProbeInterval ? _arrives * _arrives : 0;
        var helper = 4 * latency < left && 2 * latency < options.ProbeTimeout ? Math.Pow(_arrives, 4) : 0;
        var helpers = Math.Min(options.IndirectChecks, _peers - 1);
        var healthyShare = (double)(_healthy - 2) / (_peers - 1);
        return (1 - direct) * Math.Pow(1 - helper * healthyShare, helpers)
            * (1 - (options.UseStreamPing ? StreamSuccess(left - 4 * latency) : 0));
    }

    // The connection, the ping and the ack each wait for their repeated packets.
    private double StreamSuccess(TimeSpan time) => (
        from connect in Waits(TcpRetransmission.ConnectTimeout, _arrives * _arrives)
        from ping in Waits(TcpRetransmission.DataTimeout, _arrives)
        from ack in Waits(TcpRetransmission.DataTimeout, _arrives)
        where connect.Time + ping.Time + ack.Time < time
        select connect.Chance * ping.Chance * ack.Chance).Sum();

    private static IEnumerable<(TimeSpan Time, double Chance)> Waits(TimeSpan timeout, double success) =>
        Enumerable.Range(0, 6).Select(lost => (timeout * ((1 << lost) - 1), Math.Pow(1 - success, lost) * success));

    // A gossip tick chooses different nodes, so that in a small cluster it reaches nearly all. Copies on pings and acks
    // come in between as a Poisson process, and each goes to any node.
    private double MissOfOneSender()
    {
        var single = 1 - _arrives / _peers;
        if (GossipTargets == 0)
        {
            return Math.Pow(single, Copies);
        }

        var perTick = PiggybacksPerSecond * options.GossipInterval.TotalSeconds;
        var byCopiesLeft = new double[Copies + 1];
        byCopiesLeft[0] = 1;
        for (var left = 1; left <= Copies; left++)
        {
            var mean = left == Copies ? perTick / 2 : perTick; // The first tick comes after half an interval.
            var chance = Math.Exp(-mean);
            var rest = 1.0;
            for (var carried = 0; carried < left; carried++)
            {
                var targets = Math.Min(GossipTargets, left - carried);
                byCopiesLeft[left] += chance * Math.Pow(single, carried) * (1 - _arrives * targets / _peers)
                    * byCopiesLeft[left - carried - targets];
                rest -= chance;
                chance *= mean / (carried + 1);
            }

            byCopiesLeft[left] += Math.Max(0, rest) * Math.Pow(single, left);
        }

        return byCopiesLeft[Copies];
    }
}
