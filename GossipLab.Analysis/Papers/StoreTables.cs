using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>Compares the store of many keys with an independent simulation and with a real library.</summary>
internal static class StoreTables
{
    private const int Nodes = 16;
    private const int Keys = 1_000;
    private const string NoPacketLimit = "packetBytes=1000000";
    private const string Reference =
        "An independent simulation of the rules in PROTOCOL.md, written in JavaScript before this code.";

    private static readonly string[] Exchanges = ["full-state", "digest", "merkle-tree"];
    private static readonly NodeId N0 = new(0);

    /// <summary>Returns the bytes and messages of one exchange.</summary>
    /// <param name="runs">Number of runs per line; ten times as many if one key differs.</param>
    public static PaperTable OneExchange(int runs)
    {
        (int Keys, double[] Bytes)[] cases =
        [
            (0, [48_017, 562, 25]), (1, [48_017, 643, 510]), (10, [48_017, 1_075, 3_586]),
            (100, [48_017, 5_395, 26_266]), (Keys, [48_017, 48_595, 100_183]),
        ];
        var lines = cases.Select(one => LineOf(FormattableString.Invariant($"bytes, {one.Keys:N0} keys differ"),
            one.Bytes, one.Keys == 1 ? 10 * runs : runs, (exchange, seed) => Exchange(exchange, one.Keys, seed).Bytes));
        var messages = LineOf(
            "messages, 1 key differs", [1, 3, 7], runs, (exchange, seed) => Exchange(exchange, 1, seed).Messages);
        var entries = LineOf("entries in the first message with any, 1 key differs", [Keys, 1, 4.9], 10 * runs,
            (exchange, seed) => Exchange(exchange, 1, seed).FirstEntries);
        return new PaperTable(
            "Many keys: one exchange", Reference,
            "16 nodes hold 1,000 keys. One node changes random keys and starts an exchange. Digests have no packet "
            + "limit, and the tree has 256 leaves. Lines with 1 key have ten times the runs.",
            "measured", ["full state", "digest", "Merkle tree"], [.. lines, messages, entries], runs,
            "A changed key shares its leaf with 999 / 256 others on average, and then travels back: 558 B are "
            + "expected for the tree. The reference has 510 B from 10 runs, whose mean is uncertain by 30 B.");
    }

    /// <summary>Returns the time until all nodes have the writes of one node.</summary>
    /// <param name="runs">Number of runs for 1,000 writes; ten times as many for one.</param>
    public static PaperTable Burst(int runs) => new(
        "Many keys: time until all nodes have a write", Reference,
        "16 nodes, 1,000 keys, an exchange every second, packets of 1,400 B. The line with one write has ten times "
        + "the runs.",
        "seconds", ["full state", "digest", "Merkle tree"],
        [
            LineOf("1 write", [2.83, 2.77, 3.13], 10 * runs, (exchange, seed) => SecondsFor(exchange, 1, seed)),
            LineOf("1,000 writes of one node", [2.44, 63.4, 2.86], runs,
                (exchange, seed) => SecondsFor(exchange, Keys, seed)),
        ],
        runs,
        "A packet holds 28 entries, so digests need a minute for 1,000. A full state carries 1,000 writes exactly as "
        + "it carries one, so both lines have the same expected time; the reference has only 5 runs in the second.");

    /// <summary>Returns the rounds and copies of digests if each node writes one key.</summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable Scuttlebutt(int runs)
    {
        (int Nodes, double Rounds)[] cases = [(16, 3.59), (64, 5.12), (128, 5.81)];
        var lines = from one in cases
                    let results = Seeds.Play(runs, seed => Everybody(one.Nodes, seed))
                    select new PaperLine($"{one.Nodes}",
                    [
                        PaperFigure.Of(one.Rounds, [.. results.Select(result => result.Rounds)]),
                        PaperFigure.Of(1, [.. results.Select(result => result.Copies)]),
                    ]);
        return new PaperTable(
            "Many keys: digests and the library scuttlebutt",
            "The npm package scuttlebutt 5.6.15, measured: in each round every node completes one exchange.",
            "Each node writes one key. Digests without a packet limit, an exchange every second.",
            "nodes", ["rounds until all have all", "copies of an entry that a node receives"], [.. lines], runs,
            "Here messages take 10 to 30 ms, so exchanges end later, and some overlap and send an entry twice.");
    }

    /// <summary>Returns how far digests fall behind a steady load.</summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable Backlog(int runs)
    {
        (int Rate, double Early, double Late)[] cases =
            [(20, 30, 30), (40, 105, 110), (50, 227, 339), (80, 891, 1_678)];
        var lines = from one in cases
                    let results = Seeds.Play(runs, seed => Lacked(one.Rate, seed))
                    select new PaperLine($"{one.Rate}",
                    [
                        PaperFigure.Of(one.Early, [.. results.Select(result => result.Early)]),
                        PaperFigure.Of(one.Late, [.. results.Select(result => result.Late)]),
                    ]);
        return new PaperTable(
            "Many keys: the load that digests can carry", Reference,
            "16 nodes write new keys; packets of 1,400 B, an exchange every second.",
            "writes a second", ["entries that a node lacks after 30 s", "after 60 s"], [.. lines], runs,
            "A node receives two packets a second with at most 28 entries each, less the heads of their ranges. The "
            + "backlog is steady at 40 writes a second and grows at 50. The reference has 2 runs per line.");
    }

    /// <summary>Returns how often the later of two writes loses because of the clocks.</summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable Skew(int runs)
    {
        (double Gap, double Formula, double Hybrid)[] cases = [(0.1, 49.0, 48.6), (1, 40.5, 20.8), (5, 12.5, 0)];
        PaperFigure Share(double published, double gap, bool isHybrid) => PaperFigure.Share(
            published, Seeds.Play(runs, seed => LaterLoses(gap, isHybrid, seed) ? 1.0 : 0), lost => lost > 0);
        var lines = cases.Select(one => new PaperLine(FormattableString.Invariant($"{one.Gap}"),
            [Share(one.Formula, one.Gap, isHybrid: false), Share(one.Hybrid, one.Gap, isHybrid: true)]));
        return new PaperTable(
            "Many keys: the later write loses",
            "For a gap g and clocks within ±s, the formula (1 - g / 2s)² / 2. For the hybrid clock: " + Reference,
            "Two of 8 nodes write one key. Their clocks are wrong by a random time within ±5 s.",
            "gap between the writes, s", ["last writer wins, %", "with a hybrid clock, %"], [.. lines], runs,
            "A hybrid clock helps only if the second writer has received the first write. That depends on the number "
            + "of nodes, which the reference does not state.");
    }

    private static PaperLine LineOf(string name, double[] published, int runs, Func<string, ulong, double> measure) =>
        new(name, [.. Exchanges.Select((exchange, column) =>
            PaperFigure.Of(published[column], Seeds.Play(runs, seed => measure(exchange, seed))))]);

    // With an hour between the exchanges of a node, none overlaps another. The keys change just before that of n0.
    private static (int Bytes, int Messages, int FirstEntries) Exchange(string exchange, int differing, ulong seed)
    {
        const int Hour = 3_600;
        var settings = $"exchange={exchange} intervalMs={Hour * 1_000} {NoPacketLimit}";
        var idle = new PayloadTraffic();
        new SimulatedCluster(KeyScenario.Of(Nodes, seed, settings), idle).RunUntil(KeyScenario.At(Hour));
        var id = idle.Sent.Select(sent => sent.Body.Exchange).First(one => one.Initiator == N0);

        var rng = new Rng(seed);
        var keys = Enumerable.Range(0, Keys).OrderBy(_ => rng.Next()).Take(differing);
        var scenario = KeyScenario.Of(Nodes, seed, $"{settings} keys={Keys}")
            .Then(id.StartedAt.Seconds, keys.Select(key => new PutKey(N0, key, 1)));
        var traffic = new PayloadTraffic();
        new SimulatedCluster(scenario, traffic).RunUntil(id.StartedAt + TimeSpan.FromSeconds(1));
        var sent = traffic.Sent.FindAll(one => one.Body.Exchange == id);
        var entries = sent.Select(one => one.Body.Versions.Count).FirstOrDefault(count => count > 0);
        return (sent.Sum(one => one.Bytes), sent.Count, entries);
    }

    private static double SecondsFor(string exchange, int writes, ulong seed) => new SimulatedCluster(
        KeyScenario.Of(Nodes, seed, $"exchange={exchange} keys={Keys}")
            .Then(2, Enumerable.Range(0, writes).Select(key => new PutKey(N0, key, 1)))).SecondsUntilUpToDate();

    private static (double Rounds, double Copies) Everybody(int nodes, ulong seed)
    {
        var traffic = new PayloadTraffic();
        var scenario = KeyScenario.Of(nodes, seed, $"keys={nodes} initialWriters=0 {NoPacketLimit}")
            .Then(2, KeyScenario.OneKeyEach(nodes));
        var rounds = new SimulatedCluster(scenario, traffic).SecondsUntilUpToDate();
        return (rounds, (double)traffic.VersionsReceived / (nodes * (nodes - 1)));
    }

    private static (double Early, double Late) Lacked(int rate, ulong seed)
    {
        var cluster = new SimulatedCluster(KeyScenario.Of(Nodes, seed, $"keys={60 * rate} initialWriters=0")
            .Then(0, new ApplyLoad(rate, TimeSpan.FromSeconds(60), 60 * rate, Nodes)));
        double After(int seconds)
        {
            cluster.RunUntil(KeyScenario.At(seconds));
            return (double)(cluster.Items?.StaleCopies ?? 0) / Nodes;
        }

        return (After(30), After(60));
    }

    private static bool LaterLoses(double gap, bool isHybrid, ulong seed)
    {
        var rng = new Rng(seed);
        var other = new NodeId(1);
        TimeSpan Offset() => TimeSpan.FromMilliseconds(rng.Below(10_001) - 5_000);
        var cluster = new SimulatedCluster(
            KeyScenario.Of(8, seed, $"keys=1 initialWriters=0 hybridClock={(isHybrid ? "true" : "false")}")
                .Then(2, new SetClock(N0, Offset()), new SetClock(other, Offset()), new PutKey(N0, 0, 1))
                .Then(2 + gap, new PutKey(other, 0, 2)));
        cluster.SecondsUntilUpToDate();
        return cluster.Items?.Of(other, 0).Values is [1];
    }
}
