using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>Shares of lost, duplicated and reordered messages, and the latencies between zones.</summary>
public sealed class SimulatedNetworkTests
{
    private static readonly Scenario Busy =
        ClusterRig.Calm(20, new DisseminationOptions { PushUnwritten = true, FanOut = 5 });

    [Theory]
    [InlineData(1)]
    [InlineData(25)]
    [InlineData(90)]
    public void The_share_of_lost_messages_is_the_loss_of_the_network(int percent)
    {
        var counters = Run(new NetworkOptions { Loss = Ratio.Percent((uint)percent) }).Cluster.Counters;

        ShouldBeShare(counters.LostTo(LossReason.Network), counters.Sent, percent / 100.0);
    }

    [Fact]
    public void Losses_of_network_link_and_nodes_are_combined()
    {
        var rig = new ClusterRig(ClusterRig.Calm(2, Busy.Node.Dissemination) with
        {
            Network = new NetworkOptions { Loss = Ratio.Percent(20) },
        });
        rig.Post(new SetLink(new(0), new(1), BothWays: true, Ratio.Percent(20), null));
        rig.Post(new SetNodeLoss(new(0), Ratio.Percent(20)));

        rig.RunFor(4_000);

        // Each of the three losses lets four of five messages pass.
        ShouldBeShare(rig.Cluster.Counters.Delivered, rig.Cluster.Counters.Sent, 0.8 * 0.8 * 0.8);
    }

    [Fact]
    public void Lost_messages_end_at_random_points_of_their_path()
    {
        var way = new Sample();
        var watch = new LossPoints(way);
        new SimulatedCluster(Busy with { Network = new NetworkOptions { Loss = Ratio.Percent(50) } }, watch)
            .RunUntil(Instant.FromMilliseconds(50_000));

        way.ShouldHaveMean(0.5, roundedBy: 0.001);
        Assert.InRange(way.Min, 0, 0.01);
        Assert.InRange(way.Max, 0.99, 1);
    }

    [Fact]
    public void The_share_of_duplicated_messages_is_the_chance_of_a_duplicate()
    {
        var rig = Run(new NetworkOptions { Duplicate = Ratio.Percent(10) });
        var twice = rig.Sent(MessageKind.Push).GroupBy(sent => (sent.Flight.From, sent.Flight.To, sent.Flight.SentAt))
            .Count(copies => copies.Count() == 2);

        ShouldBeShare(twice, rig.Cluster.Counters.Sent - twice, 0.1);
    }

    [Fact]
    public void A_lost_message_has_no_duplicate()
    {
        var counters = Run(new NetworkOptions { Loss = Ratio.One, Duplicate = Ratio.One }).Cluster.Counters;

        Assert.Equal((0, counters.Sent), (counters.Delivered, counters.Lost));
    }

    [Fact]
    public void Reordered_messages_arrive_within_the_maximum_delay()
    {
        var held = TimeSpan.FromMilliseconds(100);
        var rig = Run(ClusterRig.Fixed(10) with { Reorder = Ratio.Percent(30), ReorderBy = held });
        var taken = rig.Sent(MessageKind.Push).Select(sent => TakenMs(sent.Flight)).ToArray();

        ShouldBeShare(taken.Count(taken => taken > 10), taken.Length, 0.3);
        Assert.All(taken, taken => Assert.InRange(taken, 10, 110));
        Assert.InRange(taken.Where(taken => taken > 10).Average(), 57, 63);
    }

    [Fact]
    public void Messages_between_the_ends_of_a_chain_of_zones_cross_both_links()
    {
        int[] milliseconds = [0, 40, 0, 40, 0, 40, 0, 40, 0];

        var rig = Run(ClusterRig.Fixed(10) with
        {
            Zones = 3,
            ZoneLatency = [.. milliseconds.Select(one => TimeSpan.FromMilliseconds(one))],
        });

        var network = rig.Cluster.Network;
        var latencies = from sent in rig.Sent(MessageKind.Push)
                        let links = network.ZoneOf(sent.Flight.From) - network.ZoneOf(sent.Flight.To)
                        select (Math.Abs(links), (double)TakenMs(sent.Flight));
        Assert.Equal([(0, 10.0), (1, 50.0), (2, 90.0)], latencies.Distinct().Order());
    }

    [Fact]
    public void Zones_are_blocks_of_node_numbers_with_the_latencies_of_the_matrix()
    {
        var rig = Run(ClusterRig.Fixed(10) with
        {
            Zones = 2,
            ZoneLatency = [TimeSpan.Zero, TimeSpan.FromMilliseconds(80), TimeSpan.FromMilliseconds(40), TimeSpan.Zero],
        });

        Assert.Equal((0, 1), (rig.Cluster.Network.ZoneOf(new(9)), rig.Cluster.Network.ZoneOf(new(10))));
        foreach (var sent in rig.Sent(MessageKind.Push))
        {
            var expected = (sent.Flight.From.Index < 10, sent.Flight.To.Index < 10) switch
            {
                (true, false) => 90,
                (false, true) => 50,
                _ => 10,
            };
            Assert.Equal(expected, TakenMs(sent.Flight));
        }
    }

    [Fact]
    public void Zones_have_sizes_of_their_own()
    {
        var options = new NetworkOptions { Zones = 3, ZoneSizes = [4, 1, 300] };

        Assert.Equal((0, 1, 2, 2), (
            options.ZoneOf(3, 305), options.ZoneOf(4, 305), options.ZoneOf(5, 305), options.ZoneOf(999, 305)));
        Assert.Equal((0, 1, 2), (options.ZoneOf(39, 3_050), options.ZoneOf(49, 3_050), options.ZoneOf(50, 3_050)));
    }

    [Fact]
    public void Zones_without_sizes_have_the_same_size()
    {
        var plain = new NetworkOptions { Zones = 5 };
        var sized = plain with { ZoneSizes = [1, 1, 1, 1, 1] };

        Assert.Equal(Enumerable.Range(0, 40).Select(node => plain.ZoneOf(node, 33)),
            Enumerable.Range(0, 40).Select(node => sized.ZoneOf(node, 33)));
    }

    [Fact]
    public void Each_direction_between_two_zones_has_its_own_loss()
    {
        var rig = Run(new NetworkOptions
        {
            Zones = 2,
            ZoneLoss = [Ratio.Zero, Ratio.Percent(40), Ratio.Percent(10), Ratio.Zero],
        });
        var sent = rig.Sent(MessageKind.Push).ToLookup(ZonesOf);
        var lost = rig.Entries.Where(entry => entry.Kind == TraceKind.Lost).ToLookup(ZonesOf);

        Assert.Empty(lost[(0, 0)].Concat(lost[(1, 1)]));
        ShouldBeShare(lost[(0, 1)].Count(), sent[(0, 1)].Count(), 0.4);
        ShouldBeShare(lost[(1, 0)].Count(), sent[(1, 0)].Count(), 0.1);

        static (int From, int To) ZonesOf(TraceEntry entry) =>
            (entry.Flight.From.Index / 10, entry.Flight.To.Index / 10);
    }

    [Fact]
    public void Links_have_loss_and_latency_from_the_start_and_again_after_the_network_is_healed()
    {
        var link = new SetLink(new(0), new(1), BothWays: false, Ratio.One, TimeSpan.FromMilliseconds(200));
        var rig = new ClusterRig(ClusterRig.Calm(2, Busy.Node.Dissemination) with
        {
            Network = ClusterRig.Fixed(10) with
            {
                Links = [link, link with { From = new(1), To = new(0), Loss = null }],
            },
        });

        rig.RunUntil(10.5).Post(new SetLink(new(0), new(1), BothWays: true, Ratio.Zero, TimeSpan.Zero)).RunUntil(20.5);
        rig.Post(new HealNetwork()).RunUntil(30.5);

        var forth = rig.Sent(MessageKind.Push).Where(sent => sent.Flight.From.Index == 0);
        var back = rig.Sent(MessageKind.Push).Where(sent => sent.Flight.From.Index == 1);
        var slow = Enumerable.Repeat(210.0, 10);
        double[] delays = [.. slow, .. Enumerable.Repeat(10.0, 10), .. slow];
        Assert.Equal(delays, forth.Select(sent => TakenMs(sent.Flight)));
        Assert.Equal(delays, back.Select(sent => TakenMs(sent.Flight)));
        Assert.Equal(20, rig.Cluster.Counters.LostTo(LossReason.Network));
    }

    [Fact]
    public void Streams_are_slower_and_never_lost_at_random()
    {
        var network = new SimulatedNetwork(1, 4, ClusterRig.Fixed(10) with { Loss = Ratio.One });

        var stream = network.Decide(new(0), new(1), Instant.Zero, 0, MessageKind.StreamPing);
        var answer = network.Decide(new(0), new(1), Instant.Zero, 0, MessageKind.StreamAck);
        var datagram = network.Decide(new(0), new(1), Instant.Zero, 0, MessageKind.Ping);

        Assert.Equal((TimeSpan.FromMilliseconds(30), false), (stream.Delay, stream.IsLost));
        Assert.Equal((TimeSpan.FromMilliseconds(10), false), (answer.Delay, answer.IsLost));
        Assert.Equal((TimeSpan.FromMilliseconds(10), true), (datagram.Delay, datagram.IsLost));
    }

    private static ClusterRig Run(NetworkOptions network) =>
        new ClusterRig(Busy with { Network = network }).RunUntil(80.5);

    private static double TakenMs(in Flight flight) => (flight.DueAt - flight.SentAt).TotalMilliseconds;

    // Allows four standard deviations of a count of independent draws.
    private static void ShouldBeShare(long count, long total, double share)
    {
        var slack = 4 * Math.Sqrt(share * (1 - share) / total);
        Assert.InRange((double)count / total, share - slack, share + slack);
    }

    private sealed class LossPoints(Sample way) : ICheck
    {
        public string Name => "loss-points";

        public string Description => "";

        public GossipLab.Simulation.Checks.Violation? Violation => null;

        public void OnStarted(SimulatedCluster cluster)
        {
        }

        public ICheck Copy() => (ICheck)MemberwiseClone();

        public void OnStepped()
        {
        }

        public void OnLost(
            in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
            way.Add((lostAt - flight.SentAt) / (flight.DueAt - flight.SentAt));
    }
}
