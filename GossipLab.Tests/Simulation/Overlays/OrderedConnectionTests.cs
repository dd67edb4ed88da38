using GossipLab.Analysis.Papers;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Analysis.Papers.OverlayScenario;
using static GossipLab.Tests.TestKit.KeyRuns;

namespace GossipLab.Tests.Simulation.Overlays;

/// <summary>Lasting connections, seen through a flood between two nodes.</summary>
public sealed class OrderedConnectionTests
{
    private static readonly Scenario Connected = Of(2, 1, "payload.kind=flood").Then(1, new SetValue(N(0), 1));

    [Fact]
    public void Messages_arrive_in_the_order_in_which_they_were_sent()
    {
        var cluster = Of(2, 1, "payload.kind=flood").Publishing(1, 50, interval: 0.001, senders: 1).After(2);

        var arrivals = Enumerable.Range(1, 50).Select(message => cluster.GotAt(1, message)).ToList();
        Assert.Equal(arrivals.Order(), arrivals);
        Assert.DoesNotContain(null, arrivals);
    }

    [Fact]
    public void A_peer_learns_of_a_kill_after_one_latency()
    {
        var scenario = Connected.Then(2, new KillNode(N(1)));

        Assert.Single(scenario.After(2.009).Links().Of(N(0)));
        Assert.Empty(scenario.After(2.031).Links().Of(N(0)));
    }

    [Fact]
    public void Without_a_connection_a_node_learns_of_a_kill_only_when_it_sends()
    {
        var scenario = Of(2, 1, "payload.kind=flood").Then(1, new KillNode(N(1))).Then(5, new SetValue(N(0), 1));

        Assert.Single(scenario.After(5).Links().Of(N(0)));
        Assert.Empty(scenario.After(5.031).Links().Of(N(0)));
    }

    [Fact]
    public void The_connections_of_a_frozen_node_stay_open_and_it_gets_its_messages_when_it_wakes()
    {
        var cluster = Connected.Then(2, new PauseNode(N(1), TimeSpan.FromSeconds(60))).Then(3, new SetValue(N(0), 2))
            .After(61);

        Assert.Single(cluster.Links().Of(N(0)));
        Assert.Equal(62, cluster.After(63).GotAt(1, message: 2));
    }

    [Fact]
    public void What_a_short_partition_stops_arrives_in_order_when_it_ends()
    {
        var cluster = Connected.Then(1.995, new SetValue(N(0), 2)).Then(2, new CreatePartition("cut", [N(1)]))
            .Then(3, new SetValue(N(0), 3)).Then(6.9, new HealNetwork()).After(20);

        Assert.InRange(cluster.GotAt(1, message: 2) ?? 0, 6.91, 6.93);
        Assert.True(cluster.GotAt(1, message: 3) > cluster.GotAt(1, message: 2));
        Assert.Single(cluster.Links().Of(N(0)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_cut_of_5_seconds_closes_both_ends_and_loses_what_it_has_stopped(bool bothWays)
    {
        var scenario = Connected.Then(2, new CutLink(N(0), N(1), bothWays)).Then(3, new SetValue(N(0), 2))
            .Then(8, new HealNetwork());

        Assert.Equal((2, 0), (scenario.After(6.99).Links().Count, scenario.After(7.01).Links().Count));
        Assert.Null(scenario.After(30).GotAt(1, message: 2));
        Assert.Equal(2, scenario.After(30).Links().Count);
    }

    [Fact]
    public void What_a_node_answers_on_a_connection_that_ended_while_it_was_frozen_is_lost()
    {
        var cluster = Of(3, 1, "payload.kind=flood overlay.kind=line").Then(1, new SetValue(N(0), 1))
            .Then(2, new PauseNode(N(1), TimeSpan.FromSeconds(8))).Then(2.5, new SetValue(N(0), 2))
            .Then(3, new CutLink(N(1), N(2), BothWays: true)).Then(9, new HealNetwork()).After(11);

        Assert.Equal((10, null), (cluster.GotAt(1, message: 2), cluster.GotAt(2, message: 2)));
    }

    [Fact]
    public void Loss_delays_messages_by_the_timeouts_of_TCP_and_keeps_their_order()
    {
        var cluster = Of(2, 1, "payload.kind=flood network.loss=0.2").Publishing(1, 30, interval: 0.1, senders: 1)
            .After(10);

        var arrivals = Enumerable.Range(1, 30).Select(message => cluster.GotAt(1, message)).ToList();
        var delays = arrivals.Select((at, index) => at - 1 - 0.1 * index).ToList();
        Assert.DoesNotContain(null, arrivals);
        Assert.Equal(arrivals.Order(), arrivals);
        Assert.Contains(delays, delay => delay < 0.031);
        Assert.Contains(delays, delay => delay > 0.2);
    }

    [Fact]
    public void Nothing_crosses_a_network_that_loses_all_packets_and_the_connection_ends_after_5_seconds()
    {
        var scenario = Connected.Then(2, LossOf(100)).Then(3, new SetValue(N(0), 2));

        Assert.Equal((2, 0), (scenario.After(7.99).Links().Count, scenario.After(8.01).Links().Count));
        Assert.Null(scenario.After(60).GotAt(1, message: 2));
    }

    [Fact]
    public void What_a_short_loss_of_all_packets_stops_arrives_in_order_when_it_ends()
    {
        var cluster = Connected.Then(2, LossOf(100)).Then(3, new SetValue(N(0), 2)).Then(4, new SetValue(N(0), 3))
            .Then(6, LossOf(0)).After(20);

        Assert.InRange(cluster.GotAt(1, message: 2) ?? 0, 6.01, 6.03);
        Assert.True(cluster.GotAt(1, message: 3) > cluster.GotAt(1, message: 2));
        Assert.Single(cluster.Links().Of(N(0)));
    }

    [Fact]
    public void A_kill_is_noticed_only_by_the_timeout_while_all_packets_are_lost()
    {
        var scenario = Connected.Then(2, LossOf(100)).Then(3, new KillNode(N(1)));

        Assert.Single(scenario.After(7.99).Links().Of(N(0)));
        Assert.Empty(scenario.After(8.01).Links().Of(N(0)));
    }

    [Fact]
    public void A_kill_behind_a_partition_is_noticed_only_by_the_timeout()
    {
        var scenario = Connected.Then(2, new CreatePartition("cut", [N(1)])).Then(3, new KillNode(N(1)));

        Assert.Single(scenario.After(6.99).Links().Of(N(0)));
        Assert.Empty(scenario.After(7.01).Links().Of(N(0)));
    }

    [Fact]
    public void A_node_that_restarts_at_once_gets_nothing_of_its_old_connection_and_keeps_the_new_one()
    {
        var rig = new ClusterRig(Connected.Then(1.999, new SetValue(N(0), 2)).Then(2, new KillNode(N(1)))
            .Then(2.001, new RestartNode(N(1), KeepDisk: true)).Then(3, new SetValue(N(0), 3))).RunUntil(4);

        Assert.Null(rig.Cluster.GotAt(1, message: 2));
        Assert.Equal(1, rig.Cluster.Counters.LostTo(LossReason.ReceiverDown));
        Assert.NotNull(rig.Cluster.GotAt(1, message: 3));
    }

    private static SetNetwork LossOf(uint percent) => new(Ratio.Percent(percent), Latency: null);
}
