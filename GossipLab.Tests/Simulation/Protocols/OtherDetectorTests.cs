using GossipLab.Analysis.Detectors;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Protocols;

/// <summary>What Redis Cluster, Akka and Cassandra do besides noticing a crash.</summary>
public sealed class OtherDetectorTests
{
    public static TheoryData<string> Keys => ["redis5", "akka", "cassandra"];

    [Theory]
    [MemberData(nameof(Keys))]
    public void The_value_reaches_nodes_that_were_added_or_restarted(string key)
    {
        var rig = Start(key).Post(new KillNode(N(2)), new AddNode(N(0))).RunFor(10)
            .Post(new RestartNode(N(2), KeepDisk: false), new SetValue(N(1), 7)).RunFor(60);

        Assert.Equal([7, 7, 7, 7, 7, 7, 7], rig.Values);
        Assert.All(rig.Ids, observer => Assert.Equal("AAAAAAA", BeliefsOf(rig, observer)));
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public void Nodes_that_start_alone_find_each_other_through_their_contacts(string key)
    {
        var scenario = ScenarioOf(key) with
        {
            Contacts = [.. Enumerable.Range(0, 6).Select(node => new GossipLab.Simulation.Topology.JoinContact(
                N(node), N(node == 0 ? 1 : 0)))],
        };

        var rig = new ClusterRig(scenario).RunFor(40);

        Assert.All(rig.Ids, observer => Assert.Equal("AAAAAA", BeliefsOf(rig, observer)));
    }

    [Theory]
    [InlineData("redis5")]
    [InlineData("cassandra")]
    public void A_partition_heals(string key)
    {
        var rig = Start(key).Post(new CreatePartition("wall", [N(0), N(1)])).RunFor(60);
        Assert.Equal("DDAAAA", BeliefsOf(rig, N(4)));

        rig.Post(new HealNetwork()).RunFor(30);

        Assert.All(rig.Ids, observer => Assert.Equal("AAAAAA", BeliefsOf(rig, observer)));
    }

    [Theory]
    [InlineData(new[] { 0, 1 }, new[] { 2, 3, 4, 5 })]
    [InlineData(new[] { 1, 2, 3 }, new[] { 0, 4, 5 })]
    public void Akka_keeps_the_majority_and_in_a_tie_the_lowest_address(int[] side, int[] survivors)
    {
        var rig = Start("akka").Post(new CreatePartition("wall", Array.ConvertAll(side, N))).RunFor(45);

        Assert.Equal(survivors, rig.Ids.Where(node => rig.Cluster.Condition(node).IsUp).Select(node => node.Index));
    }

    [Fact]
    public void Akka_downs_both_ends_of_a_cut_link()
    {
        var rig = Start("akka").Post(new CutLink(N(3), N(4), BothWays: true)).RunFor(45);

        Assert.Equal("AAALLA", BeliefsOf(rig, N(0)));
    }

    [Theory]
    [InlineData("akka", "AAALAA")]
    [InlineData("cassandra", "AAALAA")]
    [InlineData("redis5", "AAADAA")]
    public void Only_Redis_takes_a_leave_for_a_failure(string key, string beliefs) =>
        Assert.Equal(beliefs, BeliefsOf(Start(key).Post(new LeaveNode(N(3))).RunFor(40), N(0)));

    [Fact]
    public void Without_full_coverage_the_other_Redis_primaries_accept_writes()
    {
        var pause = TimeSpan.FromSeconds(9);

        var refused = new DetectorTrial(ComparedDetector.RedisWith(5), pause).Run().WritesRefusedFor;

        Assert.InRange(refused?.TotalSeconds ?? 0, 10, 12.6);
        Assert.False(new DetectorTrial(ComparedDetector.RedisWith(5, false), pause).Run().RefusesWrites);
    }

    private static NodeId N(int index) => new(index);

    private static Scenario ScenarioOf(string key) =>
        new() { Nodes = 6, Node = ComparedDetector.All.Single(detector => detector.Key == key).Node };

    private static ClusterRig Start(string key) => new ClusterRig(ScenarioOf(key)).RunFor(20);

    private static string BeliefsOf(ClusterRig rig, NodeId observer) => string.Concat(
        rig.Ids.Select(member => rig.Cluster.Node(observer).Detector?.StateOf(member)?.ToString()[0] ?? '-'));
}
