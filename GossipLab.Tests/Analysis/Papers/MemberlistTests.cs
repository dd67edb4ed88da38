using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.TestUpdates;

namespace GossipLab.Tests.Analysis.Papers;

/// <summary>
/// Compares the simulation with measurements of memberlist and Serf with their LAN settings. The measurements are in
/// docs/reference/PROTOCOL.md, "Measured against memberlist".
/// </summary>
public sealed class MemberlistTests
{
    private const int Runs = 60;

    [Fact]
    public void Four_deaths_among_ten_are_known_to_all_after_11_5_seconds()
    {
        var seconds = Measure(seed => SecondsUntil(
            ClusterRig.Swim(10, seed), 5 + seed * 0.017, AllAgree,
            [.. Enumerable.Range(6, 4).Select(index => new KillNode(new NodeId(index)))]));

        Assert.InRange(seconds.Mean, 10.5, 12.5);
    }

    [Fact]
    public void A_partition_of_20_seconds_heals_within_two_seconds()
    {
        var seconds = Measure(seed =>
        {
            var scenario = ClusterRig.Swim(10, seed) with
            {
                Commands =
                [
                    new TimedCommand(Instant.FromMilliseconds(5_000),
                        new CreatePartition("split", [.. Enumerable.Range(0, 5).Select(index => new NodeId(index))])),
                ],
            };
            return SecondsUntil(scenario, 25 + seed * 0.017, AllAgree, new RemovePartition("split"));
        });

        Assert.InRange(seconds.Mean, 1.2, 2.2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_restarted_node_is_alive_to_all_within_a_third_of_a_second(bool keepsIncarnation)
    {
        var seconds = Measure(seed =>
        {
            var scenario = ClusterRig.Swim(10, seed);
            return SecondsUntil(scenario with
            {
                Node = scenario.Node with
                {
                    Membership = new MembershipOptions { KeepIncarnation = keepsIncarnation },
                },
                Commands = [new TimedCommand(Instant.FromMilliseconds(5_000), new KillNode(new NodeId(9)))],
            }, 20 + seed * 0.017, AllAgree, new RestartNode(new NodeId(9), KeepDisk: true));
        });

        // Occasionally a node learns it only from a push/pull exchange.
        Assert.InRange(seconds.Percentile(50), 0.1, 0.4);
    }

    /// <summary>A ping over a stream takes three latencies and its answer one: 400 ms of the remaining 500.</summary>
    [Fact]
    public void Where_all_datagrams_are_lost_and_messages_take_100_ms_nobody_is_suspected()
    {
        var scenario = ClusterRig.Swim(8);
        var rig = new ClusterRig(scenario with { Network = ClusterRig.Fixed(100) with { Loss = Ratio.One } });

        rig.RunUntil(20);

        Assert.NotEmpty(rig.Reported(Rule.ProbeStreamAcked));
        Assert.Empty(rig.Reported(Rule.SuspectAccepted));
    }

    /// <summary>
    /// A tick gives up after one pass over the member list, and the end of the list counts as a step.
    /// </summary>
    [Theory]
    [InlineData(2, 0.571)]
    [InlineData(3, 0.95)]
    [InlineData(4, 1)]
    public void In_the_smallest_clusters_not_every_tick_probes(int nodes, double share)
    {
        const int Ticks = 2_000;
        var rig = new NodeRig(known: [.. Enumerable.Range(1, nodes - 1)]);
        for (var tick = 0; tick < Ticks; tick++)
        {
            rig.Run(1000);
            var before = rig.Sent.Count;
            rig.Tick(TimerKind.ProbeTick);
            if (rig.Sent.Count > before)
            {
                rig.Receive(rig.Sent[^1].To.Index, Message.Ack(rig.Sent[^1].Message.Sequence));
            }
        }

        Assert.InRange((double)rig.SentOf(MessageKind.Ping).Length / Ticks, share - 0.03, share + 0.03);
    }

    [Fact]
    public void The_first_full_exchange_of_a_joiner_waits_for_an_interval_of_the_whole_cluster()
    {
        var rig = NodeRig.Fresh(isTicking: true);
        rig.Join(1);
        rig.Receive(1, Message.SyncReply(
            MemberUpdates.Of([.. Enumerable.Range(1, 999).Select(index => Alive(index, 1))]), joins: true));

        while (!rig.Sent.Exists(sending => sending is { Kind: MessageKind.SyncRequest, Message.Flag: false }))
        {
            rig.FireNext();
        }

        Assert.InRange(rig.Now.Microseconds / 1e6, 180, 210);
    }

    [Theory]
    [InlineData(5_000, 0.4, 1.2)] // Its announcement has been sent often enough.
    [InlineData(300, 0.3, 0.301)]
    public void A_leaving_node_stops_when_its_leave_has_spread_or_at_its_timeout(
        int timeout, double earliest, double latest)
    {
        var scenario = ClusterRig.Swim(10);
        var options = new MembershipOptions { LeaveTimeout = TimeSpan.FromMilliseconds(timeout) };
        var rig = new ClusterRig(scenario with { Node = scenario.Node with { Membership = options } }).RunUntil(5);
        rig.Post(new LeaveNode(new NodeId(3))).RunFor(6);

        var end = rig.Entries.Single(entry => entry.Command is KillNode).Stamp.At - Instant.FromMilliseconds(5_000);

        Assert.InRange(end.TotalSeconds, earliest, latest);
    }

    private static Sample Measure(Func<ulong, double> run)
    {
        var sample = new Sample();
        for (var seed = 1ul; seed <= Runs; seed++)
        {
            sample.Add(run(seed));
        }

        TestContext.Current.TestOutputHelper?.WriteLine(sample.ToString());
        return sample;
    }

    // Seconds from the time of the commands until the condition is true.
    private static double SecondsUntil(
        Scenario scenario, double at, Func<SimulatedCluster, bool> holds, params ClusterCommand[] commands)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.FromMilliseconds(at * 1000));
        foreach (var command in commands)
        {
            cluster.RunUntil(cluster.Post(command).At);
        }

        var start = cluster.Now;
        do
        {
            cluster.RunUntil(cluster.Now + TimeSpan.FromMilliseconds(20));
        }
        while (!holds(cluster) && cluster.Now - start < TimeSpan.FromMinutes(2));
        return (cluster.Now - start).TotalSeconds;
    }

    private static bool AllAgree(SimulatedCluster cluster)
    {
        for (var observer = 0; observer < cluster.NodeCount; observer++)
        {
            if (!cluster.Condition(new NodeId(observer)).IsUp)
            {
                continue;
            }

            for (var subject = 0; subject < cluster.NodeCount; subject++)
            {
                var state = cluster.Node(new NodeId(observer)).Swim!.StateOf(new NodeId(subject));
                if (state == MemberState.Alive != cluster.Condition(new NodeId(subject)).IsUp
                    || state == MemberState.Suspect)
                {
                    return false;
                }
            }
        }

        return true;
    }
}
