using GossipLab.Analysis.Detectors;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Redis;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Protocols;

/// <summary>Redis and Valkey with replicas. With one each, n1 and its replica n0 hold the key.</summary>
public sealed class FailoverTests
{
    private static readonly TimedCommand[] WakingPrimary =
    [
        At(1, new SetValue(N(1), 7)), At(2, new PauseNode(N(1), null)), At(3, new SetValue(N(0), 8)),
        At(12, new ResumeNode(N(1))), At(12, new SetValue(N(1), 9)),
    ];

    private static readonly TimedCommand[] TwoPrimariesKilled =
        [At(1, new KillNode(N(3))), At(1, new KillNode(N(5))), At(10, new SetValue(N(1), 7))];

    /// <summary>Two scenarios that use all rules, and random ones with 1 or 2 replicas of both programs.</summary>
    internal static IEnumerable<Scenario> Scenarios(int count) =>
    [
        ScenarioOf(WakingPrimary), ScenarioOf(TwoPrimariesKilled),
        .. from number in Enumerable.Range(1, count)
           select RandomScenarios.Of((ulong)number) with { Node = NodeOf(1 + number % 2, isValkey: number % 3 == 0) },
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replaced_primary_acknowledges_a_waiting_write_and_loses_it(bool isValkey)
    {
        var scenario = ScenarioOf(WakingPrimary) with { Node = NodeOf(1, isValkey) };

        Assert.Equal(["primary: 7", "primary: 9"], StatesOf(Play(scenario, 12))[..2]);
        Assert.Equal(["primary: 7", "replica of n0: 9"], StatesOf(Play(scenario, 13))[..2]);
        Assert.Equal(["primary: 7", "replica; 9 is lost: 7"], StatesOf(Play(scenario, 18))[..2]);
    }

    [Fact]
    public void No_replica_takes_over_without_a_majority_of_the_primaries() => Assert.Equal(
        ["replica of n1", "primary", "replica of n3", "down", "replica of n5", "down"],
        StatesOf(Play(ScenarioOf(TwoPrimariesKilled), 60)));

    [Fact]
    public void A_killed_replica_stops_no_write() => Assert.Equal(
        "primary: 7", StatesOf(Play(ScenarioOf(At(1, new KillNode(N(0))), At(10, new SetValue(N(1), 7))), 11))[1]);

    [Fact]
    public void A_primary_that_restarts_before_the_failover_empties_its_replica()
    {
        var scenario = ScenarioOf(
            At(1, new SetValue(N(1), 7)), At(2, new KillNode(N(1))), At(2.5, new RestartNode(N(1), KeepDisk: true)));

        Assert.Equal(["replica; 7 is lost", "primary"], StatesOf(Play(scenario, 10))[..2]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_primary_that_restarts_after_the_failover_becomes_a_replica(bool keepsDisk)
    {
        var scenario = ScenarioOf(
            At(1, new SetValue(N(1), 7)), At(2, new KillNode(N(1))), At(12, new RestartNode(N(1), keepsDisk)));

        Assert.Equal(["primary: 7", "replica of n0: 7"], StatesOf(Play(scenario, 25))[..2]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void The_replica_with_the_most_data_wins(int behind)
    {
        var scenario = ScenarioOf(
            At(1, new CutLink(N(2), N(behind), BothWays: true)), At(1.1, new SetValue(N(2), 7)),
            At(1.5, new KillNode(N(2)))) with { Nodes = 9, Node = NodeOf(2, isValkey: false) };

        Assert.All(Enumerable.Range(1, 10), seed =>
        {
            var states = StatesOf(Play(scenario with { Seed = (ulong)seed }, 12));
            Assert.Equal(("primary: 7", $"replica of n{1 - behind}: 7"), (states[1 - behind], states[behind]));
        });
    }

    [Fact]
    public void Random_faults_break_no_invariant_except_that_a_copy_can_lower_a_generation() =>
        Assert.All(Scenarios(60), scenario =>
        {
            var run = new CheckedCluster(
                scenario, [.. CheckedCluster.All(scenario).Where(check => check is not GenerationNeverFalls)]);

            Assert.True(run.RunUntil(Instant.FromMilliseconds(40_000)),
                $"{run.ViolatedCheck?.Violation}\n{ScenarioJson.Write(scenario)}");
        });

    private static NodeId N(int index) => new(index);

    private static TimedCommand At(double seconds, ClusterCommand command) =>
        new(Instant.Zero + TimeSpan.FromSeconds(seconds), command);

    private static GossipNodeOptions NodeOf(int replicas, bool isValkey) =>
        RedisProtocol.AsValkey.With(ReplicaModel.With(ComparedDetector.RedisWith(3), replicas), isValkey);

    private static Scenario ScenarioOf(params TimedCommand[] commands) =>
        new() { Nodes = 6, Node = NodeOf(1, isValkey: false), Commands = commands };

    private static SimulatedCluster Play(Scenario scenario, double seconds)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.Zero + TimeSpan.FromSeconds(seconds));
        return cluster;
    }

    private static string[] StatesOf(SimulatedCluster cluster) =>
    [
        .. from index in Enumerable.Range(0, cluster.NodeCount)
           let node = cluster.Node(N(index))
           let value = node.Store.IsWritten ? $": {node.Store.Current.Value}" : ""
           select cluster.Condition(N(index)).IsUp ? (node.Protocol as FailureDetectorNode)?.Role + value : "down",
    ];
}
