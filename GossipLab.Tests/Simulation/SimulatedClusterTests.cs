using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Protocols.Heartbeat;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>Steps through virtual time, and the counters of a cluster.</summary>
public sealed class SimulatedClusterTests
{
    private static readonly NodeId N0 = new(0);

    [Fact]
    public void An_invalid_scenario_is_rejected_with_its_first_error()
    {
        var refused = Assert.Throws<ArgumentException>(() => new SimulatedCluster(new Scenario { Nodes = 0 }));

        Assert.StartsWith("$.nodes: 0 is not in 1 to 1000000", refused.Message);
    }

    [Theory]
    [InlineData("static", 1_000_000)]
    [InlineData("swim", 100_000)]
    [InlineData("heartbeat", 2_000)]
    public void The_maximum_number_of_nodes_depends_on_the_membership(string kind, int most)
    {
        var options = new GossipNodeOptions { MembershipKind = RandomScenarios.KindOf(kind) };

        Assert.Empty(ScenarioValidator.Validate(new Scenario { Nodes = most, Node = options }));
        Assert.Single(ScenarioValidator.Validate(new Scenario { Nodes = most + 1, Node = options }));
    }

    [Fact]
    public void Nodes_added_later_count_toward_the_maximum()
    {
        var cluster = new SimulatedCluster(new Scenario
        {
            Nodes = 2_000,
            Node = new GossipNodeOptions { MembershipKind = HeartbeatProtocol.Definition },
        });

        Assert.Equal("a cluster with this membership has at most 2000 nodes", cluster.ErrorOf(new AddNode(N0)));
    }

    [Fact]
    public void An_error_in_the_membership_has_its_path_in_the_file()
    {
        var options = new MembershipOptions { ProbeTimeout = TimeSpan.FromSeconds(2), IndirectChecks = 99 };
        var errors = ScenarioValidator.Validate(
            new Scenario { Node = GossipNodeOptions.Swim with { Membership = options } });

        string[] paths = ["$.membership.probeTimeoutMs", "$.membership.indirectChecks"];
        Assert.Equal(paths, errors.Select(error => error.Path));
    }

    [Fact]
    public void A_cluster_of_one_node_sends_nothing()
    {
        var rig = new ClusterRig(ClusterRig.Calm(1)).Post(new SetValue(N0, 7)).RunUntil(5);

        Assert.Equal(0, rig.Cluster.Counters.Sent);
        Assert.True(rig.Cluster.Census.IsConverged);
    }

    [Fact]
    public void A_step_handles_one_event_and_moves_time_to_it()
    {
        var cluster = new SimulatedCluster(ClusterRig.Calm(2));
        Assert.Equal((Instant.Zero, Instant.FromMilliseconds(1_000)), (cluster.Now, cluster.NextDue));

        Assert.True(cluster.Step());

        Assert.Equal(Instant.FromMilliseconds(1_000), cluster.Now);
    }

    [Fact]
    public void Running_to_a_past_time_changes_nothing()
    {
        var cluster = new SimulatedCluster(ClusterRig.Calm(2));
        cluster.RunUntil(Instant.FromMilliseconds(5_000));

        Assert.True(cluster.RunUntil(Instant.FromMilliseconds(1)));

        Assert.Equal(Instant.FromMilliseconds(5_000), cluster.Now);
    }

    [Fact]
    public void A_run_stops_when_its_event_budget_is_used_up()
    {
        var cluster = new SimulatedCluster(ClusterRig.Calm(10));

        Assert.False(cluster.RunUntil(Instant.FromMilliseconds(5_000), budget: 15));

        Assert.Equal(Instant.FromMilliseconds(2_000), cluster.Now);
    }

    [Fact]
    public void Messages_are_counted_by_kind_with_their_bytes()
    {
        var counters = new ClusterRig(ClusterRig.Calm(2)).Post(new SetValue(N0, 7)).RunUntil(3.5).Cluster.Counters;

        // n0 pushes three times, n1 twice. Only the first push contains something new.
        Assert.Equal((5, 5, 0), (counters.Sent, counters.SentOf(MessageKind.Push), counters.SentOf(MessageKind.Pull)));
        Assert.Equal((5, 0, 0), (counters.Delivered, counters.Lost, counters.InFlight));
        Assert.Equal((1, 4), (counters.ValuesAccepted, counters.ValuesIgnored));
        Assert.Equal(5 * 38, counters.BytesOf(MessageKind.Push));
        Assert.Equal((counters.Bytes, counters.Sent), (counters.BytesOf(MessageKind.Push), counters.SentAboutValue()));
    }
}
