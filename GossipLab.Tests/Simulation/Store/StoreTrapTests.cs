using GossipLab.Analysis.Papers;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Store;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.KeyRuns;

namespace GossipLab.Tests.Simulation.Store;

/// <summary>Each test runs the store, and beside it the obvious implementation that fails.</summary>
public sealed class StoreTrapTests
{
    [Theory]
    [InlineData("newest first")]
    [InlineData("by key")]
    [InlineData("range up to the sender's counter")]
    public void A_full_packet_loses_nothing_only_if_it_is_filled_in_the_order_of_the_counters(string wrong)
    {
        static double MissingShare(PayloadDefinition? payload)
        {
            var rng = new Rng(1);
            var writes = Enumerable.Range(0, 1_024).OrderBy(_ => rng.Next())
                .Select(key => new PutKey(N(key % 16), key, 1));
            var scenario = KeyScenario.Of(16, 1, "keys=1024 initialWriters=0 comparison=false", payload);
            return scenario.Then(1, writes).After(40).Keys().StaleCopies / (16.0 * 1_024);
        }

        Assert.Equal(0, MissingShare(null));
        Assert.InRange(MissingShare(WrongStores.Of(wrong)), 0.75, 0.9);
    }

    [Fact]
    public void Writes_after_the_loss_of_a_disk_spread_because_they_have_a_new_origin()
    {
        static int Spread(PayloadDefinition? payload)
        {
            var cluster = KeyScenario.Of(8, 1, "initialWriters=0 comparison=false", payload)
                .Then(1, Enumerable.Range(0, 5).Select(key => new PutKey(N(0), key, 1)))
                .Then(10, new KillNode(N(0)), new RestartNode(N(0), KeepDisk: false))
                .Then(10, Enumerable.Range(5, 5).Select(key => new PutKey(N(0), key, 2))).After(30);
            return Enumerable.Range(5, 5).Count(key => cluster.Holders(key) == 8);
        }

        Assert.Equal(5, Spread(null));
        Assert.Equal(0, Spread(WrongStores.Of("same origin")));
    }

    /// <summary>The npm package scuttlebutt 5.6.15 counts with the clock, and drops such a write.</summary>
    [Fact]
    public void A_write_spreads_after_the_clock_was_set_back()
    {
        static int Holders(PayloadDefinition? payload) =>
            KeyScenario.Of(8, 1, "initialWriters=0 comparison=false", payload).Then(20, new PutKey(N(0), 0, 1))
                .Then(30, new SetClock(N(0), TimeSpan.FromSeconds(-15)), new PutKey(N(0), 1, 1)).After(50).Holders(1);

        Assert.Equal(8, Holders(null));
        Assert.Equal(1, Holders(WrongStores.Of("clock as counter")));
    }

    /// <summary>Cortex, pull request 4420: old tombstones counted as changes, and went around for ever.</summary>
    [Theory]
    [InlineData("full-state", 16)]
    [InlineData("merkle-tree", 16)]
    [InlineData("digest", 0)]
    public void A_tombstone_ends_because_its_grace_time_starts_at_the_deletion(string exchange, int fromReceipt)
    {
        Scenario Deleted(string start) => KeyScenario
            .Of(16, 1, $"exchange={exchange} graceMs=30000 graceFromReceipt={start}").Then(1, new DeleteKey(N(0), 3));

        var wrong = Deleted("true").After(599);
        var most = Enumerable.Range(600, 10).Max(second => wrong.After(second).Tombstones(3));

        Assert.Equal(0, Deleted("false").After(32).Tombstones(3));
        Assert.Equal(fromReceipt, most);
    }

    /// <summary>chitchat, issue 119: a new node waited for the metadata of a small member.</summary>
    [Fact]
    public void A_small_origin_does_not_wait_behind_a_large_one()
    {
        static int SecondsUntilItArrives(PayloadDefinition? payload)
        {
            var cluster = new SimulatedCluster(KeyScenario.Of(4, 1, "keys=3000 initialWriters=1", payload)
                .Then(1, new PutKey(N(1), 0, 7)).Then(10, new AddNode(N(0)))).After(10);
            return Enumerable.Range(1, 100).First(second => cluster.After(10 + second).Holders(0) == 5);
        }

        Assert.Equal(1, SecondsUntilItArrives(null));
        Assert.InRange(SecondsUntilItArrives(WrongStores.Of("most entries first")), 45, 65);
    }

    [Fact]
    public void A_digest_that_does_not_fit_is_not_sent_because_a_missing_line_asks_for_everything()
    {
        static long EntriesOfAnIdleCluster(PayloadDefinition? payload)
        {
            var traffic = new PayloadTraffic();
            new SimulatedCluster(KeyScenario.Of(86, 1, "keys=86 initialWriters=86", payload), traffic).After(5);
            return traffic.VersionsReceived;
        }

        Assert.Equal(0, EntriesOfAnIdleCluster(null));
        Assert.InRange(EntriesOfAnIdleCluster(WrongStores.Of("cut digest")), 800, 860);
    }

    /// <summary>Quickwit, pull request 6653: dead nodes stayed in the digest until it outgrew the packet.</summary>
    [Fact]
    public void The_write_of_the_86th_origin_is_the_last_that_spreads_and_the_nodes_say_why()
    {
        var scenario = KeyScenario.Of(8, 1, "keys=87 initialWriters=0");
        for (var origin = 0; origin < 87; origin++)
        {
            var node = N(origin % 8);
            scenario = scenario.Then(
                10 * origin, new KillNode(node), new RestartNode(node, KeepDisk: false), new PutKey(node, origin, 1));
        }

        var rig = new ClusterRig(scenario).RunUntil(859);
        var before = rig.Cluster.Holders(85);
        rig.RunUntil(900);

        Assert.Equal((8, 1), (before, rig.Cluster.Holders(86)));
        Assert.Equal(86, rig.Reported(StoreRules.DigestTooLarge.Id)[0].What.Number);
    }

    /// <summary>Mimir, issue 11275, and Cassandra's guide to repair. The figures are the nodes with the key.</summary>
    [Theory]
    [InlineData("exchange=full-state", null, 0, 8, 8)]
    [InlineData("exchange=merkle-tree", null, 0, 8, 8)]
    [InlineData("comparison=false", null, 0, 1, 1)]
    [InlineData("", "reset", 0, 0, 1)]
    [InlineData("", null, 0, 0, 0)]
    public void Only_a_comparison_keeps_a_key_deleted_after_its_tombstone_has_expired(
        string settings, string? wrong, int shortCut, int byWriter, int byOther)
    {
        var payload = wrong is null ? null : WrongStores.Of(wrong);
        int Holders(ulong seed, int away, int deleter) => KeyScenario.Of(8, seed, $"graceMs=30000 {settings}", payload)
            .Then(1, new CreatePartition("cut", [N(7)])).Then(1, new DeleteKey(N(deleter), 0))
            .Then(1 + away, new HealNetwork()).After(61 + away).Holders(0);

        Assert.All(Enumerable.Range(1, 20).Select(seed => (ulong)seed), seed => Assert.Equal(
            (shortCut, byWriter, byOther), (Holders(seed, 20, 0), Holders(seed, 60, 0), Holders(seed, 60, 1))));
    }
}
