using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class FaultPlanTests
{
    private static readonly Scenario Cluster = TopologyTemplate.Even(nodes: 6, zones: 2, latencyMs: 40);
    private static readonly Instant Start = Instant.FromMilliseconds(5_000);
    private static readonly Instant End = Instant.FromMilliseconds(9_000);

    [Theory]
    [InlineData(PlannedFault.Kill, "Kill Zone 2", "Restart Zone 2")]
    [InlineData(PlannedFault.Pause, "Pause Zone 2 for 4 s", null)]
    [InlineData(PlannedFault.CutOff, "Cut off Zone 2", "Reconnect Zone 2")]
    [InlineData(PlannedFault.SlowLink, "500 ms slower: Zone 2 – Zone 1", "Normal latency: Zone 2 – Zone 1")]
    public void A_fault_of_a_zone_begins_and_ends(PlannedFault kind, string first, string? last)
    {
        var plan = new FaultPlan(kind, Cluster.NodesOf(1), Start) { Until = End, Others = Cluster.NodesOf(0) };

        var scenario = plan.AddTo(Cluster);

        var rows = FaultRow.Of(scenario);
        Assert.Null(plan.FindError(Cluster));
        Assert.Empty(ScenarioValidator.Validate(scenario));
        Assert.Equal(last is null ? [first] : [first, last], rows.Select(row => row.Text));
        Assert.Equal(last is null ? [Start] : [Start, End], rows.Select(row => row.At));
    }

    [Fact]
    public void A_fault_can_be_moved_and_removed()
    {
        var scenario = new FaultPlan(PlannedFault.Kill, Cluster.NodesOf(0), Start).AddTo(Cluster);

        var later = FaultRow.Of(scenario)[0].MoveTo(scenario, End);

        Assert.Equal([End, End, End], later.Commands.Select(timed => timed.At));
        Assert.Empty(FaultRow.Of(later)[0].RemoveFrom(later).Commands);
    }

    [Fact]
    public void A_partition_leaves_at_least_one_node_outside()
    {
        var plan = new FaultPlan(PlannedFault.CutOff, Cluster.FirstNodes(), Start);

        Assert.Equal("At least one node must remain outside of the partition.", plan.FindError(Cluster));
    }

    [Fact]
    public void At_most_1000_links_can_be_slow()
    {
        var large = TopologyTemplate.Even(nodes: 80, zones: 2, latencyMs: 0);
        var plan = new FaultPlan(PlannedFault.SlowLink, large.NodesOf(0), Start) { Others = large.NodesOf(1) };

        Assert.Equal("At most 1,000 links can be slow. Choose fewer nodes.", plan.FindError(large));
    }

    [Fact]
    public void The_role_of_a_node_is_not_listed_as_a_fault_and_can_be_changed()
    {
        var slow = Cluster.WithRole([2, 3], NodeRole.Slow);
        var paused = slow.WithRole([2], NodeRole.Paused);

        Assert.Empty(FaultRow.Of(paused));
        Assert.Equal(NodeRole.Paused, NodeRoles.Of(paused)[2]);
        Assert.Equal(NodeRole.Slow, NodeRoles.Of(paused)[3]);
        Assert.Empty(paused.WithRole([2, 3], NodeRole.Normal).Commands);
    }

    [Fact]
    public void A_line_between_two_zones_separates_them()
    {
        var (left, right) = (new TopologyDraft(Cluster).Zones[0].Area, new TopologyDraft(Cluster).Zones[1].Area);
        var middle = (left.X + left.Width + right.X) / 2;

        var scenario = new PartitionLine(new(middle, -100), new(middle, 500)).AddTo(Cluster);
        var beside = new PartitionLine(new(-500, -100), new(-500, 500)).AddTo(Cluster);

        Assert.Equal(3, Assert.IsType<CreatePartition>(scenario.Commands[0].Command).Side.Count);
        Assert.Same(Cluster, beside);
    }
}
