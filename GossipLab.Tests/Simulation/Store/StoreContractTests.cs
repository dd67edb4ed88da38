using GossipLab.Analysis.Papers;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Store;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.KeyRuns;

namespace GossipLab.Tests.Simulation.Store;

/// <summary>
/// What the store guarantees. A random run has 6 nodes, 200 writes and deletions of 32 keys in a minute, packets of
/// 300 B, 20 % loss, duplicates, late packets, partitions and wrong clocks; then two minutes without a partition.
/// </summary>
public sealed class StoreContractTests
{
    private const string Vectors = "conflicts=version-vectors";
    private const string Expiry = "graceMs=10000";
    private const int KeyCount = 32;
    private const int End = 180;

    [Theory]
    [InlineData("exchange=full-state", null)]
    [InlineData("exchange=merkle-tree", null)]
    [InlineData("comparison=false", null)]
    [InlineData($"{Vectors} exchange=full-state", null)]
    [InlineData($"{Vectors} exchange=merkle-tree", null)]
    [InlineData($"{Vectors} comparison=false", null)]
    [InlineData($"{Vectors} {Expiry}", "without hash")]
    [InlineData($"{Vectors} {Expiry}", null)]
    public void All_nodes_end_with_the_merge_of_all_writes_in_100_random_runs(string settings, string? variant)
    {
        var payload = variant is null ? null : WrongStores.Of(variant);

        Assert.DoesNotContain(Seeds(100), seed => !HasMergeOfAllWrites(RandomRun(seed, settings, payload).After(End)));
    }

    /// <summary>A purged tombstone no longer beats a late write, so these cannot end with the merge of all.</summary>
    [Theory]
    [InlineData($"{Expiry} exchange=merkle-tree")]
    [InlineData($"{Vectors} {Expiry} exchange=merkle-tree")]
    [InlineData(Expiry)]
    public void All_nodes_end_equal_in_100_random_runs_although_tombstones_expire(string settings)
    {
        var ends = Seeds(100).Select(seed => RandomRun(seed, settings).After(End)).ToList();

        Assert.All(ends, cluster =>
            Assert.Single(cluster.Ids().Select(node => ValuesOf(cluster, node.Index)).Distinct()));
        Assert.Contains(ends, cluster => !HasMergeOfAllWrites(cluster));
    }

    [Theory]
    [InlineData(Expiry)]
    [InlineData($"{Vectors} {Expiry}")]
    public void Without_the_comparison_most_random_runs_with_expiry_end_with_different_nodes(string settings)
    {
        var ends = Seeds(20).Select(seed => RandomRun(seed, $"comparison=false {settings}").After(End));

        var equal = ends.Count(cluster => cluster.Ids().DistinctBy(node => ValuesOf(cluster, node.Index)).Count() == 1);

        Assert.InRange(equal, 0, 9);
    }

    [Theory]
    [InlineData("")]
    [InlineData(Vectors)]
    public void A_write_below_a_nodes_counter_is_held_there_or_superseded_somewhere(string settings) =>
        Assert.All(Seeds(10), seed => EverySecond(RandomRun(seed, $"comparison=false {settings}"), cluster =>
        {
            var replicas = cluster.Ids().Select(cluster.ReplicaOf).ToList();
            Assert.Empty(
                from entry in cluster.Keys().Writes.Cast<StoreEntry>()
                where replicas.Exists(replica => replica.Seen.Covers(entry.Dot) && !replica.Contains(entry))
                where !replicas.Exists(replica => replica.EntriesOf(entry.Item).Any(held => held.Supersedes(entry)))
                select entry.Write);
        }));

    /// <summary>
    /// Automerge 3.5.0 breaks this. A full packet can skip an entry before the one that replaces it is sent, so with
    /// small packets it holds among the nodes that have seen all writes.
    /// </summary>
    [Theory]
    [InlineData("", true)]
    [InlineData(Vectors, true)]
    [InlineData("conflicts=counter", true)]
    [InlineData("packetBytes=1000000", false)]
    [InlineData($"packetBytes=1000000 {Vectors}", false)]
    [InlineData("packetBytes=1000000 conflicts=counter", false)]
    public void Equal_versions_mean_equal_state(string settings, bool onlyWithAllWrites)
    {
        var compared = 0;
        Assert.All(Seeds(10), seed => EverySecond(RandomRun(seed, $"comparison=false {settings}"), cluster =>
        {
            var writes = cluster.Keys().Writes.Cast<StoreEntry>().ToList();
            var groups = cluster.Ids().Select(cluster.ReplicaOf)
                .Where(replica => !onlyWithAllWrites || writes.TrueForAll(entry => replica.Seen.Covers(entry.Dot)))
                .GroupBy(replica => string.Join(' ', replica.Seen.Dots)).Where(group => group.Count() > 1).ToList();
            compared += groups.Count;
            Assert.All(groups, group => Assert.All(group, one => Assert.Equal(group.First().Entries, one.Entries)));
        }));
        Assert.InRange(compared, 50, int.MaxValue);
    }

    /// <summary>prolly-trees 1.0.4 breaks this.</summary>
    [Fact]
    public void The_root_hash_depends_only_on_the_content_also_after_a_checkpoint()
    {
        static void IsAsIfBuiltAtOnce(SimulatedCluster cluster) => Assert.All(
            cluster.Ids().Select(cluster.ReplicaOf),
            replica => Assert.Equal(new Replica(replica.Shape, [.. replica.Entries.Reverse()]).Hashes, replica.Hashes));

        Assert.All(Seeds(5), seed =>
        {
            var scenario = RandomRun(seed, $"{Vectors} {Expiry} exchange=merkle-tree treeDepth=2");
            var saved = Assert.NotNull(ClusterCopier.Save(scenario.After(30)));
            var restored = new SimulatedCluster(scenario);
            ClusterCopier.Restore(restored, saved.Copy);

            IsAsIfBuiltAtOnce(restored);
            EverySecond(scenario, IsAsIfBuiltAtOnce);
            Assert.Equal(scenario.After(50).ReplicaOf(N(0)).Hashes, restored.After(50).ReplicaOf(N(0)).Hashes);
        });
    }

    [Fact]
    public void The_census_shows_exactly_what_the_nodes_hold_under_all_faults() => Assert.All(Seeds(60), seed =>
        EverySecond(KeyRuns.Random(seed, StoreProtocol.Definition), until: 35, check: cluster =>
        {
            var census = cluster.Keys();
            var holdings = cluster.Ids().ToDictionary(
                node => node, node => Enumerable.Range(0, census.Count).Select(key => census.Of(node, key)).ToList());
            Assert.All(holdings, node => Assert.Equal(
                cluster.ReplicaOf(node.Key).Entries.ToHashSet<ItemVersion>(),
                node.Value.SelectMany(holding => holding.Versions).ToHashSet()));
            var running = holdings.Where(node => cluster.Condition(node.Key).IsUp).SelectMany(node => node.Value);
            Assert.Equal(running.Count(holding => !holding.IsUpToDate), census.StaleCopies);
            Assert.Equal(census.Writes.Count(census.IsLost), census.LostWrites);
        }));

    private static IEnumerable<ulong> Seeds(int count) => Enumerable.Range(1, count).Select(seed => (ulong)seed);

    private static void EverySecond(Scenario scenario, Action<SimulatedCluster> check, int until = 80)
    {
        var cluster = new SimulatedCluster(scenario);
        for (var second = 1; second <= until; second++)
        {
            check(cluster.After(second));
        }
    }

    private static string ValuesOf(SimulatedCluster cluster, int node) => string.Join(' ',
        from key in Enumerable.Range(0, KeyCount)
        from version in cluster.Keys().Of(N(node), key).Versions
        where !version.IsTombstone
        orderby version.Write.Number
        select version.Write.Number);

    private static bool HasMergeOfAllWrites(SimulatedCluster cluster)
    {
        var byKey = cluster.Keys().Writes.ToLookup(version => version.Item);
        var merge = string.Join(' ',
            from version in cluster.Keys().Writes
            where !version.IsTombstone && !byKey[version.Item].Any(other => other.Supersedes(version))
            select version.Write.Number);
        return cluster.Ids().All(node => ValuesOf(cluster, node.Index) == merge);
    }

    private static Scenario RandomRun(ulong seed, string settings, PayloadDefinition? payload = null)
    {
        var rng = new Rng(seed);
        var clocks = Enumerable.Range(0, 6).Select(at => new SetClock(N(at), TimeSpan.FromSeconds(rng.Below(11) - 5)));
        var scenario = KeyScenario.Of(6, seed, $"keys={KeyCount} initialWriters=0 packetBytes=300 {settings}", payload)
            .Then(0, clocks);
        for (var write = 0; write < 200; write++)
        {
            var node = N(rng.Below(6));
            var key = rng.Below(KeyCount);
            if (write % 50 == 0)
            {
                scenario = scenario.Then(0.3 * write, new CreatePartition("cut", [node, N((node.Index + 1) % 6)]));
            }
            else if (rng.Below(60) == 0)
            {
                scenario = scenario.Then(0.3 * write, new HealNetwork());
            }

            scenario = scenario.Then(
                0.3 * write, rng.Below(3) == 0 ? new DeleteKey(node, key) : new PutKey(node, key, write));
        }

        var network = scenario.Network with
        {
            Loss = Ratio.Percent(20),
            Duplicate = Ratio.Percent(10),
            Reorder = Ratio.Percent(10),
            ReorderBy = TimeSpan.FromSeconds(5),
        };
        return scenario.Then(60, new HealNetwork()) with { Network = network };
    }
}
