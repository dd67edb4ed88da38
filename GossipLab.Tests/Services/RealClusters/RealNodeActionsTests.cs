using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The commands that are possible for real nodes, and the reasons why others are not.</summary>
public sealed class RealNodeActionsTests
{
    private static readonly NodeId First = new(0);
    private static readonly RealClusterOptions Processes = new() { Nodes = 3 };

    [Fact]
    public void A_stopped_node_can_only_be_started()
    {
        var cluster = new ObservedCluster(3);

        Assert.Equal("n0 is not running; start it first", Error(cluster, new KillNode(First)));
        Assert.Equal("n0 is not running; start it first", Error(cluster, new SetValue(First, 1)));
        Assert.Null(Error(cluster, new RestartNode(First, KeepDisk: true)));
    }

    [Fact]
    public void A_paused_node_accepts_no_commands_except_resume()
    {
        var cluster = new ObservedCluster(3);
        cluster.SetProcessState(First, ProcessState.Paused);

        Assert.Equal(
            "n0 is paused; resume it first", Error(cluster, new SetValue(First, 1)));
        Assert.Null(Error(cluster, new KillNode(First)));
        Assert.Null(Error(cluster, new ResumeNode(First)));
    }

    [Fact]
    public void Commands_for_simulated_nodes_are_rejected()
    {
        var cluster = new ObservedCluster(3);
        cluster.SetProcessState(First, ProcessState.Running);

        Assert.Equal(
            "this command is available only for simulated nodes", Error(cluster, new SlowNode(First, TimeSpan.Zero)));
        Assert.Equal("this command is available only for simulated nodes", Error(cluster, new DropMessage(1)));
        Assert.Equal("there is no n7: nodes are n0 to n2", Error(cluster, new KillNode(new NodeId(7))));
    }

    [Fact]
    public void A_partition_needs_nodes_on_both_sides()
    {
        var cluster = new ObservedCluster(2);

        Assert.NotNull(Error(cluster, new CreatePartition("wall", [])));
        Assert.NotNull(Error(cluster, new CreatePartition("wall", [First, new NodeId(1)])));
        Assert.Null(Error(cluster, new CreatePartition("wall", [First])));
    }

    [Fact]
    public void Each_node_gets_its_part_of_the_faults()
    {
        var faults = RealNodeActions.Apply(new NetworkFaults(), new CreatePartition("wall", [new NodeId(2), First]));
        faults = RealNodeActions.Apply(faults, new SetNetwork(Ratio.Percent(50), null));
        faults = RealNodeActions.Apply(faults, new SetNodeLoss(First, Ratio.Percent(50)));

        string[] addresses = ["a:0", "a:1", "a:2", "a:3"];
        var (inside, outside) = (
            NodeFaults.Of(faults, First, addresses), NodeFaults.Of(faults, new NodeId(1), addresses));

        Assert.Equal(["a:1", "a:3"], inside.Blocked);
        Assert.Equal(["a:0", "a:2"], outside.Blocked);
        Assert.Equal((0.75, 0.5), (inside.Loss, outside.Loss));
        Assert.True(RealNodeActions.Apply(faults, new HealNetwork()).IsEmpty);
    }

    private static string? Error(ObservedCluster cluster, ClusterCommand command) =>
        RealNodeActions.ErrorOf(cluster, Processes, command);
}
