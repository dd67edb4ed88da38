using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Challenges;

/// <summary>The challenges 6a to 6c: transactions that are always available.</summary>
internal static class TransactionChallenges
{
    private static readonly RunMix ShortRuns = new()
    {
        ClientsPerNode = [2, 4],
        Rates = [20, 200],
        Durations = [TimeSpan.FromSeconds(2)],
    };

    private static readonly Challenge OneNode =
        new("6a", "Transactions: one node", new TransactionWorkload(readsCommitted: false), 1)
    {
        Task =
        [
            "A transaction is a list of reads and writes: `{type: 'txn', txn: [['r', 1, null], ['w', 1, 6]]}`. Carry "
                + "them out in order, and reply with the same list and the values that were read: "
                + "`{type: 'txn_ok', txn: [['r', 1, 3], ['w', 1, 6]]}`.",
            "A key that was never written reads as `null`. Every transaction must succeed.",
        ],
        Hints =
        [
            "The starter stores nothing. Keep the values in a `Map`.",
            "A read must see the writes before it, also those of its own transaction.",
        ],
        Number = "6a",
        Rate = 1_000,
        ClientsPerNode = 2,
        Availability = Ratio.One,
        Mix = ShortRuns,
        StatedEvery = 40,
        Seeds = 20,
        Maelstrom = "Maelstrom judges one run like seed 1 here. It has no final reads, so it also passes a "
            + "node that stores or replicates nothing.",
    };

    private static readonly Challenge Uncommitted = OneNode with
    {
        Name = "6b",
        Number = "6b",
        Title = "Transactions: read uncommitted",
        Nodes = 2,
        Continues = "6a",
        Task =
        [
            "Two nodes, with partitions. Every transaction must still succeed, and writes must reach all nodes: 10 s "
                + "after the last partition, a key that was written must have a value at each of them.",
            "Reads may be old. The one forbidden anomaly is the dirty write (G0): if two transactions write the same "
                + "keys, one must not win on one key and lose on another.",
        ],
        Hints =
        [
            "Answer at once, and tell the other nodes afterwards. Repeat that until they acknowledge it.",
            "Give all writes of a transaction one stamp: a counter above all that the node has seen, and its name. For "
                + "each key, the higher stamp wins.",
        ],
        Faults = ChallengeFaults.Partitions,
        Mix = ShortRuns with
        {
            Nodes = [2, 2, 3],
            Latencies = [RunMix.DataCenter, RunMix.Region, RunMix.Internet],
            MaxPartitions = [TimeSpan.FromMilliseconds(300), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5)],
            Reorders = true,
        },
    };

    private static readonly Challenge Committed = Uncommitted with
    {
        Name = "6c",
        Number = "6c",
        Title = "Transactions: read committed",
        Workload = new TransactionWorkload(readsCommitted: true),
        Continues = null,
        Task =
        [
            "The task of 6b with three more rules. Nobody may read a value of a transaction that was aborted (G1a), "
                + "or a value that its transaction went on to replace (G1b). And transactions must not read from each "
                + "other in a cycle (G1c).",
            "The starter passes 6b. To be fast, it also sends each write to the other nodes at once.",
        ],
        Hints =
        [
            "A transaction can write one key twice. What does the other node hold between the two messages?",
            "Collect the writes of a transaction, and send them in one message at its end.",
        ],
    };

    public static IReadOnlyList<Challenge> All { get; } = [OneNode, Uncommitted, Committed];
}
