using GossipLab.Analysis.Papers;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Nodes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.KeyRuns;

namespace GossipLab.Tests.Simulation.Store;

/// <summary>What clients of the store see. "As in Akka" was measured with Akka.DistributedData 1.5.75.</summary>
public sealed class StoreTests
{
    private const string Vectors = "conflicts=version-vectors";

    public static TheoryData<string> Exchanges => ["full-state", "digest", "merkle-tree"];

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void Keys_spread_over_SWIM_and_reach_a_node_that_has_lost_its_disk(string exchange)
    {
        var scenario = KeyScenario.Of(8, 1, $"exchange={exchange}").Then(1, new KillNode(N(3)))
            .Then(2, new PutKey(N(0), 5, 7), new DeleteKey(N(1), 6)).Then(20, new RestartNode(N(3), KeepDisk: false));
        var cluster = new SimulatedCluster(
            scenario with { Node = scenario.Node with { MembershipKind = MembershipKind.Swim } });

        Assert.True(cluster.After(19).Keys().IsConverged);
        Assert.Equal(15, cluster.After(20).Keys().CountStale(N(3)));
        Assert.Equal(["7"], cluster.After(40).Reads(5));
        Assert.Equal((0, 8), (cluster.Holders(6), cluster.Tombstones(6)));
    }

    [Theory]
    [InlineData("", "5", 4)]
    [InlineData(Vectors, "1 | 2 | 3 | 4 | 5", 0)]
    [InlineData("conflicts=counter", "15", 0)]
    public void Of_five_concurrent_additions_the_last_writer_keeps_one(string settings, string read, int lost)
    {
        var cluster = KeyScenario.Of(5, 1, settings)
            .Then(1, Enumerable.Range(0, 5).Select(node => new AddToKey(N(node), 0, node + 1))).After(10);

        Assert.Equal([read], cluster.Reads(0));
        Assert.Equal(lost, cluster.Keys().LostWrites);
    }

    [Fact]
    public void A_write_replaces_the_siblings_that_its_node_holds() => Assert.Equal(["3"],
        KeyScenario.Of(4, 1, Vectors).Then(1, new PutKey(N(0), 0, 1), new PutKey(N(1), 0, 2))
            .Then(10, new PutKey(N(2), 0, 3)).After(20).Reads(0));

    [Theory]
    [InlineData(true, 4)]
    [InlineData(false, 0)]
    public void An_element_stays_in_a_set_only_if_it_is_added_beside_its_removal_as_in_Akka(bool adds, int holders)
    {
        var removed = KeyScenario.Of(4, 1, Vectors).Then(1, new DeleteKey(N(0), 0));

        Assert.Equal(holders, (adds ? removed.Then(1, new PutKey(N(1), 0, 1)) : removed).After(10).Holders(0));
    }

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void A_counter_adds_each_writers_total_once_however_often_it_is_merged_as_in_Akka(string exchange) =>
        Assert.Equal(["7"], KeyScenario.Of(4, 1, $"conflicts=counter exchange={exchange}")
            .Then(1, new AddToKey(N(0), 0, 5), new AddToKey(N(1), 0, 3), new AddToKey(N(1), 0, -1)).After(30).Reads(0));

    [Fact]
    public void A_counter_can_be_set_and_deleted_and_keeps_the_total_of_a_lost_disk()
    {
        var cluster = KeyScenario.Of(4, 1, "conflicts=counter").Then(1, new AddToKey(N(1), 0, 5))
            .Then(10, new KillNode(N(1)), new RestartNode(N(1), KeepDisk: false), new AddToKey(N(1), 0, 2))
            .Then(20, new PutKey(N(2), 0, 100)).Then(30, new DeleteKey(N(3), 0)).Then(40, new AddToKey(N(1), 0, 1))
            .After(19);

        Assert.Equal(["7"], cluster.Reads(0));
        Assert.Equal(["100"], cluster.After(29).Reads(0));
        Assert.Equal([""], cluster.After(39).Reads(0));
        Assert.Equal(["1"], cluster.After(49).Reads(0));
    }

    [Theory]
    [InlineData("true", 10, "2")]
    [InlineData("true", 1.001, "1")]
    [InlineData("false", 10, "1")]
    public void A_write_beats_one_from_a_fast_clock_only_if_a_hybrid_clock_has_seen_it_as_in_Akka(
        string isHybrid, double second, string read) => Assert.Equal([read],
        KeyScenario.Of(4, 1, $"hybridClock={isHybrid}")
            .Then(1, new SetClock(N(0), TimeSpan.FromMinutes(1)), new PutKey(N(0), 0, 1))
            .Then(second, new PutKey(N(1), 0, 2)).After(20).Reads(0));

    [Fact]
    public void A_machine_keeps_its_clock_through_the_loss_of_its_disk()
    {
        var cluster = KeyScenario.Of(4, 1, "").Then(1, new SetClock(N(0), TimeSpan.FromMinutes(-1)))
            .Then(2, new KillNode(N(0)), new PutKey(N(1), 0, 1))
            .Then(9, new RestartNode(N(0), KeepDisk: false), new PutKey(N(0), 0, 2)).After(20);

        Assert.Equal(["1"], cluster.Reads(0));
        Assert.Equal(1, cluster.Keys().LostWrites);
    }

    [Fact]
    public void A_write_that_only_a_stopped_node_has_is_awaited_until_its_disk_is_lost()
    {
        var cluster = KeyScenario.Of(4, 1, "").Then(1, new PutKey(N(0), 0, 7), new KillNode(N(0)))
            .Then(10, new RestartNode(N(0), KeepDisk: false)).After(9);
        var whileStopped = (cluster.Keys().StaleCopies, cluster.Keys().LostWrites);

        Assert.Equal((3, 0), whileStopped);
        Assert.Equal((0, 1), (cluster.After(20).Keys().StaleCopies, cluster.Keys().LostWrites));
    }

    [Fact]
    public void A_load_writes_the_keys_in_turn_and_skips_stopped_nodes()
    {
        var load = new ApplyLoad(10, TimeSpan.FromSeconds(2), Keys: 3, Writers: 2);
        var writes = KeyScenario.Of(4, 1, "").Then(1, load).After(9).Keys().Writes.Select(one => one.Write).ToList();
        var withKill = KeyScenario.Of(4, 1, "").Then(1, new KillNode(N(0)), load).After(9).Keys().Writes;

        Assert.Equal(Enumerable.Range(0, 20).Select(at => (1_000 + 100.0 * at, at % 3)),
            writes.Select(write => (write.At.Milliseconds, write.Item)));
        Assert.Equal([0, 1], writes.Select(write => write.Node.Index).Distinct().Order());
        Assert.Equal(writes.Count(write => write.Node == N(1)), withKill.Count);
    }

    [Fact]
    public void A_set_of_the_value_puts_the_first_key() =>
        Assert.Equal(["7"], KeyScenario.Of(4, 1, "").Then(1, new SetValue(N(2), 7)).After(10).Reads(0));

    [Theory]
    [InlineData("keys-full-state")]
    [InlineData("keys-digest")]
    [InlineData("keys-merkle")]
    public void Two_puts_and_a_deletion_reach_all_five_nodes(string name)
    {
        var cluster = Library(name).After(5);

        Assert.Equal((3, true, 5), (cluster.Keys().Writes.Count, cluster.Keys().IsConverged, cluster.Tombstones(10)));
    }

    [Fact]
    public void A_packet_of_300_bytes_holds_five_entries()
    {
        var traffic = new PayloadTraffic();

        Assert.True(new SimulatedCluster(Library("keys-full-packet"), traffic).After(15).Keys().IsConverged);
        Assert.Equal(5, traffic.Sent.Max(sent => sent.Body.Versions.Count));
    }

    [Fact]
    public void Version_vectors_keep_both_concurrent_values() =>
        Assert.Equal(["7 | 9"], Library("keys-siblings").After(5).Reads(5));

    [Fact]
    public void A_deleted_key_has_returned_at_the_nodes_that_knew_of_its_deletion()
    {
        var census = Library("keys-deleted-returns").After(70).Keys();
        var result = MeasuredRun.Measure(Library("keys-deleted-returns"), TimeSpan.FromSeconds(70), () => false);

        Assert.Equal([.. Enumerable.Repeat(ItemStatus.Returned, 7), ItemStatus.Stale],
            Enumerable.Range(0, 8).Select(node => census.Of(N(node), 10).Status));
        Assert.Equal([1, 8, 0, double.PositiveInfinity],
            new[] { RunMetric.ReturnedKeys, RunMetric.StaleItems, RunMetric.LostWrites, RunMetric.SecondsToAll }
                .Select(metric => result?.Read(metric)));
    }

    [Fact]
    public void A_sweep_waits_for_the_last_write_of_a_load_and_for_all_keys()
    {
        var scenario = KeyScenario.Of(8, 1, "").Then(1, new ApplyLoad(1, TimeSpan.FromSeconds(20), 16, 8));

        var result = MeasuredRun.Measure(scenario, TimeSpan.FromMinutes(10), () => false);

        Assert.Equal(20, result?.Items?.Writes);
        Assert.Equal(new SimulatedCluster(scenario).SecondsUntilUpToDate(), result?.Read(RunMetric.RoundsToAll));
        Assert.Equal(result?.Bytes / 20.0, result?.Read(RunMetric.BytesPerWrite));
    }

    [Theory]
    [InlineData("", """ "do": "put-key", "node": 0, "key": "q", "value": 1 """,
        "$.commands[0].key: there is no key q: keys are a to p")]
    [InlineData("", """ "do": "delete-key", "node": 0, "key": "apple" """,
        "$.commands[0].key: \"apple\" is not a key: a letter, or a number from 0")]
    [InlineData("", """ "do": "add-to-key", "node": 16, "key": 3, "amount": 1 """,
        "$.commands[0].node: there is no node 16: nodes are n0 to n15")]
    [InlineData("", """ "do": "set-clock", "node": 0, "offsetMs": -86400001 """,
        "$.commands[0].offsetMs: offset is -86400001 ms, not -86400000 to 86400000 ms")]
    [InlineData("", """ "do": "apply-load", "rate": 0, "durationMs": 1000, "keys": 1, "writers": 1 """,
        "$.commands[0].rate: rate is 0, not 1 to 1000000")]
    [InlineData("", """ "do": "apply-load", "rate": 1, "durationMs": 1000, "keys": 17, "writers": 1 """,
        "$.commands[0].keys: keys is 17, not 1 to 16")]
    [InlineData("", """ "do": "apply-load", "rate": 1000, "durationMs": 100001, "keys": 1, "writers": 1 """,
        "$.commands[0].durationMs: the loads of a run have 100001 writes, not 1 to 100000")]
    [InlineData(""", "keys": 62501""", """ "do": "heal-network" """, "$.nodes: 16 is not in 1 to 15 with 62501 keys")]
    [InlineData(""", "treeDepth": 9""", """ "do": "heal-network" """, "$.payload.treeDepth: 9 is not in 1 to 8")]
    [InlineData(""", "exchange": "tree" """, """ "do": "heal-network" """,
        "$.payload.exchange: \"tree\" is not one of digest, full-state, merkle-tree")]
    public void Bad_input_names_its_field_and_range(string settings, string command, string error) => Assert.Equal(
        error, ErrorOf($$""" "payload": { "kind": "store"{{settings}} }, "commands": [{ "atMs": 1, {{command}} }] """));

    [Fact]
    public void A_key_needs_a_payload_and_a_payload_needs_a_membership_that_leaves_it_the_writes()
    {
        Assert.Equal("$.commands[0].do: the run has only one value: set payload.kind to store",
            ErrorOf(""" "commands": [{ "atMs": 1, "do": "delete-key", "node": 0, "key": "a" }] """));
        Assert.Equal("$.payload.kind: must be value: this membership handles the writes itself", ErrorOf(
            """ "nodes": 6, "membership": { "kind": "redis", "redisReplicas": 1 }, "payload": { "kind": "store" } """));
    }

    private static Scenario Library(string name) => Assert.IsType<LibraryScenario>(ScenarioLibrary.Find(name)).Scenario;

    private static string ErrorOf(string members)
    {
        Assert.False(ScenarioJson.TryRead($$"""{ "gossiplab": 1, {{members}} }""", out _, out var errors));
        return Assert.Single(errors).ToString();
    }
}
