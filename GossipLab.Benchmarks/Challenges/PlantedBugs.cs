using GossipLab.Analysis.Challenges;
using GossipLab.UserNodes;
using static GossipLab.Benchmarks.Challenges.BuggyNode;

namespace GossipLab.Benchmarks.Challenges;

/// <summary>Bugs for the checkers of logs, transactions, sets and counters that subtract.</summary>
public static class PlantedBugs
{
    private const string Timer = "setInterval(gossip, 1000);";
    private const string AddOk = "node.reply(request, { type: 'add_ok' });";

    /// <summary>The nodes. Each failure must shrink to 4 requests.</summary>
    public static IReadOnlyList<BuggyNode> All { get; } =
    [
        .. new[] { Logs(), Transactions(), Sets(), Counters() }.SelectMany(nodes => nodes)
            .Select(node => node with { MaxRequests = 4 }),
    ];

    private static BuggyNode[] Logs() =>
    [
        new("poll ignores its offset", "5a", FailureKind.ReorderedOffset, Change("5a", (".slice(from)", ""))),
        new("poll begins one too late", "5a", FailureKind.SkippedOffset, Change("5a", ("(from)", "(from + 1)"))),
        new("poll holds back the newest", "5a", FailureKind.LostValue, Change("5a", ("(from)", "(from, -1)"))),
        new("lists the end of the log as committed", "5a", FailureKind.WrongCommit, Change("5a",
            ("if (key in committed) offsets[key] = committed[key];", "offsets[key] = logs[key]?.length;"))),
        new("each node has its own log", "5b", FailureKind.OffsetConflict, ExampleNodes.SolutionOf("5a")),
        new("appends with write", "5b", FailureKind.OffsetConflict,
            Change("5b", ("type: 'cas', from, to, create_if_not_exists: true", "type: 'write', value: to"))),
    ];

    private static BuggyNode[] Transactions() =>
    [
        new("a missing key reads as 0", "6a", FailureKind.WrongReply, Change("6a", ("?? null", "?? 0"))),
        new("reads from a snapshot without its writes", "6a", FailureKind.OwnWriteMissed, Change("6a",
            ("const txn =", "const old = request.body.txn.map(([, key]) => values.get(key));\n  const txn ="),
            ("value]) =>", "value], step) =>"),
            ("values.get(key) ?? null", "kind === 'w' ? value : old[step] ?? null"))),
        new("no replication", "6b", FailureKind.LostValue, ExampleNodes.SolutionOf("6a")),
        new("replicates once", "6b", FailureKind.LostValue, Change("6b", ("return; // They are sent again.", ""))),
        new("a version for each key", "6b", FailureKind.DirtyWrite,
            Change("6b", ("value, time, writer", "value, time: (held.get(key)?.time ?? 0) + 1, writer"))),
        new("sends each write at once", "6c", FailureKind.IntermediateRead, ExampleNodes.StarterOf("6c", null)),
    ];

    private static BuggyNode[] Sets() =>
    [
        new("set without gossip", "g-set", FailureKind.LostValue, ExampleNodes.StarterOf("g-set", null)),
        new("gossips only after an add", "g-set", FailureKind.LostValue,
            Change("g-set", (Timer, ""), (AddOk, $"gossip();\n  {AddOk}"))),
        new("replaces its set", "g-set", FailureKind.LostValue,
            Change("g-set", ("for (const element of", "elements.clear();\n  for (const element of"))),
        new("takes 0 for no element", "g-set", FailureKind.LostValue,
            Change("g-set", ("value: [...elements]", "value: [...elements].filter(Boolean)"))),
        new("merges places in place of elements", "g-set", FailureKind.InvalidReply,
            Change("g-set", ("const element of", "const element in"))),
    ];

    private static BuggyNode[] Counters() =>
    [
        new("keeps the higher sum", "pn-counter", FailureKind.TooHigh, ExampleNodes.StarterOf("pn-counter", null)),
        new("drops the sign", "pn-counter", FailureKind.TooHigh, Change("pn-counter", ("? -sum", "? sum"))),
        new("never falls below 0", "pn-counter", FailureKind.TooHigh, Change("pn-counter",
            ("'read_ok', value", "'read_ok', value: Math.max(0, value)"))),
        new("gossips no additions", "pn-counter", FailureKind.TooLow, Change("pn-counter",
            ("sums[name] = Math.max", "if (name.endsWith('-')) sums[name] = Math.max"))),
        new("subtracts a negative sum", "pn-counter", FailureKind.TooHigh,
            Change("pn-counter", ("Math.abs(delta)", "delta"))),
    ];
}
