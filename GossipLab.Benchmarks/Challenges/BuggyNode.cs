using GossipLab.Analysis.Challenges;
using GossipLab.UserNodes;

namespace GossipLab.Benchmarks.Challenges;

/// <summary>A node with one typical bug.</summary>
/// <param name="Bug">The bug in words.</param>
/// <param name="Challenge">The name of the challenge that must find it.</param>
/// <param name="Kind">The failure that it must cause.</param>
/// <param name="Script">The source code.</param>
public sealed record BuggyNode(string Bug, string Challenge, FailureKind Kind, string Script)
{
    private const string CounterWithRetries = """
        const node = createNode();
        let value = 0;
        const tell = (peer, delta) => node.call(peer, { type: 'added', delta }).catch(() => tell(peer, delta));
        node.on('add', (request) => {
          value += request.body.delta;
          for (const peer of node.peers) tell(peer, request.body.delta);
          node.reply(request, { type: 'add_ok' });
        });
        node.on('added', (request) => {
          value += request.body.delta;
          node.reply(request, { type: 'added_ok' });
        });
        node.on('read', (request) => node.reply(request, { type: 'read_ok', value }));
        """;

    /// <summary>The nodes that each check must catch.</summary>
    public static IReadOnlyList<BuggyNode> All { get; } =
    [
        new("no retry", "3c", FailureKind.LostValue, ExampleNodes.SolutionOf("3b")),
        new("gives up after 5 attempts", "3c", FailureKind.LostValue, Change("3c",
            ("function tell(neighbor, message)", "function tell(neighbor, message, left = 4)"),
            ("    tell(neighbor, message);\n  }", "    if (left > 0) tell(neighbor, message, left - 1);\n  }"))),
        new("passes known values on", "3b", FailureKind.UserCodeError,
            Change("3b", ("if (values.has(message)) return;", ""))),
        new("state lost at restart", "restarts", FailureKind.LostValue, ExampleNodes.SolutionOf("3c")),
        new("retry without deduplication", "g-counter", FailureKind.TooHigh,
            ExampleNodes.WithLibrary(CounterWithRetries)),
        new("stale read of a counter", "g-counter", FailureKind.TooLow,
            Change("g-counter", ("await store({ type: 'write', key: node.id, value: ++reads });", ""))),
        new("write in place of cas", "g-counter", FailureKind.TooLow,
            Change("g-counter", ("type: 'cas', from, to, create_if_not_exists: true", "type: 'write', value: to"))),
        new("ids from the clock", "unique-ids", FailureKind.WrongReply,
            Change("unique-ids", ("`${node.id}-${count}`", "Date.now()"))),
        new("no tie-break", "database", FailureKind.Disagreement, Change("database", (" || winsTie", ""))),
        new("timeout too short", "failure-detector", FailureKind.FalseDeath,
            ExampleNodes.StarterOf("failure-detector", null)),
        new("silent leave", "membership", FailureKind.MissedLeave, Change("membership", ("own.hasLeft = true;", ""))),
        new("old entries as signs of life", "membership", FailureKind.MissedCrash,
            Change("membership", ("entry.count > (", "entry.count >= ("))),
        new("gossip as a register", "lin-kv", FailureKind.NotLinearizable, ExampleNodes.StarterOf("lin-kv", null)),
    ];

    /// <summary>The number of requests to which its failure must shrink. Default 3.</summary>
    public int MaxRequests { get; init; } = 3;

    internal static string Change(string solution, params (string Right, string Wrong)[] changes) => changes.Aggregate(
        ExampleNodes.SolutionOf(solution),
        (script, change) => script.Contains(change.Right, StringComparison.Ordinal)
            ? script.Replace(change.Right, change.Wrong, StringComparison.Ordinal)
            : throw new ArgumentException($"the solution of {solution} has no {change.Right}", nameof(changes)));
}
