using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>The number of events that wait at a paused or slow node is limited, like the buffer of a socket.</summary>
public sealed class BacklogTests
{
    private static readonly NodeId Slow = new(0);
    private static readonly Scenario Crowd = ClusterRig.Calm(
        17, new DisseminationOptions { PushUnwritten = true, FanOut = 16 });

    [Fact]
    public void A_paused_node_keeps_messages_up_to_the_limit_and_loses_the_rest()
    {
        // Sixteen other nodes each send it one message per second.
        var rig = new ClusterRig(Crowd).Post(new PauseNode(Slow, null)).RunUntil(300.5);

        // The node's own timer also takes one place.
        Assert.Equal(300 * 16 - 4_095, rig.Cluster.Counters.LostTo(LossReason.BufferFull));
        Assert.Equal(4_095, rig.Cluster.Counters.InFlight);

        rig.Post(new ResumeNode(Slow));
        Assert.Equal(16, rig.Cluster.Counters.InFlight);
        Assert.Equal(4_095, rig.Entries.Count(entry => entry.Kind == TraceKind.Arrived && entry.Flight.To == Slow));
    }

    [Fact]
    public void Timers_of_a_paused_node_are_never_lost()
    {
        var rig = new ClusterRig(Crowd).Post(new PauseNode(Slow, null)).RunUntil(300.5);

        rig.Post(new ResumeNode(Slow)).RunFor(2);

        // The node ticks once for the timer that was due during the pause, then at each interval.
        Assert.Equal(3 * 16, rig.Sent(MessageKind.Push).Count(sent => sent.Flight.From == Slow));
    }

    [Fact]
    public void A_node_killed_while_paused_loses_all_waiting_messages()
    {
        var rig = new ClusterRig(Crowd).Post(new PauseNode(Slow, null)).RunUntil(10.5);
        var waiting = rig.Cluster.Counters.InFlight;

        rig.Post(new KillNode(Slow));

        Assert.Equal(160, waiting);
        Assert.Equal((0, 160), (rig.Cluster.Counters.InFlight, rig.Cluster.Counters.LostTo(LossReason.ReceiverDown)));
    }

    [Fact]
    public void A_slow_node_has_the_same_limit()
    {
        var rig = new ClusterRig(Crowd).Post(new SlowNode(Slow, TimeSpan.FromSeconds(60))).RunUntil(300.5);

        // The node handles one message per minute.
        Assert.Equal(300 * 16 - 4_096 - 4, rig.Cluster.Counters.LostTo(LossReason.BufferFull));
    }

    [Fact]
    public void A_node_that_is_fast_again_handles_waiting_messages_at_once_and_in_order()
    {
        var rig = new ClusterRig(Crowd).Post(new SlowNode(Slow, TimeSpan.FromSeconds(1))).RunUntil(5.5);
        Assert.Equal(5 * 16 - 4, rig.Cluster.Counters.InFlight);

        rig.Post(new SlowNode(Slow, TimeSpan.Zero));

        Assert.Equal(0, rig.Cluster.Counters.InFlight);
        var sentAt = rig.Entries.Where(entry => entry.Kind == TraceKind.Arrived && entry.Flight.To == Slow)
            .Select(entry => entry.Flight.SentAt).ToArray();
        Assert.Equal(80, sentAt.Length);
        Assert.Equal(sentAt.Order(), sentAt);
    }

    [Fact]
    public void A_node_that_gets_faster_takes_the_new_time_for_waiting_messages()
    {
        var rig = new ClusterRig(Crowd).Post(new SlowNode(Slow, TimeSpan.FromSeconds(60))).RunUntil(1.5);

        // The message in progress is finished after 60 s as before, each of the other 15 one second later.
        rig.Post(new SlowNode(Slow, TimeSpan.FromSeconds(1))).RunUntil(61.5);

        Assert.Equal(1, rig.Entries.Count(entry => entry.Kind == TraceKind.Arrived && entry.Flight.To == Slow));
        rig.RunUntil(76.5);
        Assert.Equal(16, rig.Entries.Count(entry => entry.Kind == TraceKind.Arrived && entry.Flight.To == Slow));
    }

    [Fact]
    public void Messages_waiting_at_a_slow_process_do_not_reach_the_next_one()
    {
        var rig = new ClusterRig(Crowd).Post(new SlowNode(Slow, TimeSpan.FromSeconds(1))).RunUntil(2.5);
        rig.Post(new KillNode(Slow), new RestartNode(Slow, KeepDisk: true), new SlowNode(Slow, TimeSpan.Zero));
        var before = rig.Cluster.Counters.Delivered;

        rig.RunUntil(2.9).RunUntil(60.5);

        // 32 messages were sent to the slow process. It handled the first; the next process receives none of the other
        // 31.
        Assert.Equal(31, rig.Cluster.Counters.LostTo(LossReason.ReceiverDown));
        Assert.True(rig.Cluster.Counters.Delivered > before);
    }
}
