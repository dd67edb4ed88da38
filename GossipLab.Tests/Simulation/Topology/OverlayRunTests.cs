using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Topology;

/// <summary>Runs on an overlay: who contacts whom, how nodes join, and what happens to faults.</summary>
public sealed class OverlayRunTests
{
    private static readonly OverlayOptions Ring = new() { Kind = OverlayKind.Ring };

    [Theory]
    [InlineData(PeerSelection.Uniform)]
    [InlineData(PeerSelection.ShuffledRoundRobin)]
    [InlineData(PeerSelection.Consecutive)]
    [InlineData(PeerSelection.SamePeerTwice)]
    public void The_value_moves_between_neighbors_only(PeerSelection peers)
    {
        var spread = new DisseminationOptions { Peers = peers, FanOut = 3 };
        var rig = new ClusterRig(ClusterRig.Calm(12, spread) with { Overlay = Ring }).Post(new SetValue(new(0), 7));

        rig.RunFor(40);

        Assert.Equal(7, rig.Values.Distinct().Single());
        Assert.All(rig.Sent(MessageKind.Push), AssertNeighbors);
    }

    [Fact]
    public void Probes_gossip_and_push_pull_go_to_neighbors_only()
    {
        var rig = new ClusterRig(ClusterRig.Swim(12) with { Overlay = Ring });

        rig.RunFor(100);

        Assert.All(rig.Entries.Where(entry => entry.Kind == TraceKind.Sent), AssertNeighbors);
        Assert.NotEmpty(rig.Sent(MessageKind.Ping));
        Assert.NotEmpty(rig.Sent(MessageKind.SyncRequest));
    }

    [Fact]
    public void A_crash_is_known_on_the_other_side_of_the_ring()
    {
        var rig = new ClusterRig(ClusterRig.Swim(12) with { Overlay = Ring }).RunUntil(3).Post(new KillNode(new(6)));

        rig.RunFor(60);

        Assert.All(rig.Ids.Where(id => id.Index != 6),
            id => Assert.False(rig.Cluster.Node(id).Roster.IsLive(new(6))));
        Assert.All(rig.Entries.Where(entry => entry.Kind == TraceKind.Sent), AssertNeighbors);
    }

    [Fact]
    public void A_helper_is_a_neighbor_of_both_sides()
    {
        // n0 is the neighbor of all; n1 and n2 are also neighbors of each other.
        var overlay = new OverlayOptions
        {
            Kind = OverlayKind.Edges, Edges = [new(0, 1), new(0, 2), new(0, 3), new(1, 2)],
        };
        var rig = new ClusterRig(ClusterRig.Swim(4) with { Overlay = overlay }).Post(new KillNode(new(1)));

        rig.RunFor(20);

        Assert.NotEmpty(rig.Sent(MessageKind.PingRequest));
        Assert.All(rig.Sent(MessageKind.PingRequest), sent =>
            Assert.Equal((1, true), (sent.Message.Subject.Index, sent.Flight.To.Index is 0 or 2)));
    }

    [Fact]
    public void A_partition_across_the_ring_heals()
    {
        var rig = new ClusterRig(ClusterRig.Swim(12) with { Overlay = Ring });
        rig.Post(new CreatePartition("half", [.. Enumerable.Range(0, 6).Select(index => new NodeId(index))]));
        rig.RunFor(60).Post(new RemovePartition("half"));

        rig.RunFor(200);

        Assert.All(rig.Ids, id => Assert.Equal(12, AliveFor(rig, id)));
    }

    [Fact]
    public void A_new_node_has_its_contact_as_its_neighbor()
    {
        var rig = new ClusterRig(ClusterRig.Swim(12) with { Overlay = Ring }).Post(new AddNode(new(4)));

        rig.RunFor(60);

        Assert.All(rig.Ids, id => Assert.Equal(13, AliveFor(rig, id)));
        Assert.All(rig.Entries.Where(entry => entry.Kind == TraceKind.Sent && entry.Flight.From.Index == 12),
            sent => Assert.Equal(4, sent.Flight.To.Index));
    }

    [Theory]
    [InlineData("swim")]
    [InlineData("heartbeat")]
    public void Nodes_that_start_alone_find_each_other_through_their_contacts(string kind)
    {
        var scenario = ClusterRig.Swim(20) with
        {
            Node = new GossipNodeOptions { MembershipKind = RandomScenarios.KindOf(kind) },
            Contacts = [.. Enumerable.Range(1, 19).Select(index => new JoinContact(new(index), new((index - 1) / 2)))],
        };
        var rig = new ClusterRig(scenario);

        Assert.All(rig.Ids, id => Assert.Equal(1, rig.Cluster.Node(id).Roster.Count));
        rig.RunUntil(400); // With heartbeats, nodes exchange their lists every 30 s.

        Assert.All(rig.Ids, id => Assert.Equal(20, rig.Cluster.Node(id).Roster.Count));
    }

    [Fact]
    public void A_restarted_node_asks_its_own_contact()
    {
        var scenario = ClusterRig.Swim(4) with
        {
            Contacts = [new(new(1), new(0)), new(new(2), new(0)), new(new(3), new(2))],
        };
        var rig = new ClusterRig(scenario).RunUntil(5).Post(new KillNode(new(3))).RunFor(1);

        rig.Post(new RestartNode(new(3), KeepDisk: true)).RunFor(1);

        Assert.Equal(2, rig.Reported(Rule.JoinTried)[^1].What.Subject.Index);
    }

    [Fact]
    public void A_run_on_a_random_graph_continues_from_a_checkpoint()
    {
        var scenario = ClusterRig.Swim(40, seed: 3) with
        {
            Overlay = new OverlayOptions { Kind = OverlayKind.RandomRegular },
            Commands =
            [
                new TimedCommand(Instant.FromMilliseconds(1_000), new AddNode(new(7))),
                new TimedCommand(Instant.FromMilliseconds(12_000), new SetValue(new(3), 9)),
            ],
        };
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.FromMilliseconds(10_000));
        var saved = cluster.Save();
        cluster.RunUntil(Instant.FromMilliseconds(30_000));
        var (events, informed) = (cluster.EventCount, cluster.Census.Informed);

        cluster.Restore(saved);
        cluster.RunUntil(Instant.FromMilliseconds(30_000));

        Assert.Equal((events, informed), (cluster.EventCount, cluster.Census.Informed));
    }

    private static int AliveFor(ClusterRig rig, NodeId id) =>
        rig.Cluster.Node(id).Swim!.CountOf(MemberState.Alive); // These scenarios use SWIM.

    private static void AssertNeighbors(TraceEntry sent)
    {
        var distance = Math.Abs(sent.Flight.From.Index - sent.Flight.To.Index);
        Assert.True(distance is 1 or 11, $"{sent.Flight.From} sent {sent.Message.Kind} to {sent.Flight.To}");
    }
}
