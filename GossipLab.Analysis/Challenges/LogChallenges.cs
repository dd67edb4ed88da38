using GossipLab.Analysis.Challenges.Workloads;

namespace GossipLab.Analysis.Challenges;

/// <summary>The challenges 5a to 5c: logs as in Kafka.</summary>
internal static class LogChallenges
{
    private static readonly RunMix ShortRuns = new()
    {
        ClientsPerNode = [2, 4, 8],
        Rates = [100, 400, 1_000],
        Durations = [TimeSpan.FromSeconds(1)],
    };

    private static readonly Challenge OneNode = new("5a", "Log: one node", new LogWorkload(), 1)
    {
        Task =
        [
            "Keep a log for each key. `{type: 'send', key: 'a', msg: 9}` appends a message; reply with "
                + "`{type: 'send_ok', offset}`. The offsets of a log rise, and may have gaps.",
            "`{type: 'poll', offsets: {a: 2}}` asks for the messages from these offsets on. Reply with "
                + "`{type: 'poll_ok', msgs: {a: [[2, 9], [3, 5]]}}`. You may stop early, but never skip a message.",
            "With `{type: 'commit_offsets', offsets: {a: 3}}` a client notes how far it has come; reply with "
                + "`{type: 'commit_offsets_ok'}`. Answer `{type: 'list_committed_offsets', keys: ['a']}` with "
                + "`{type: 'list_committed_offsets_ok', offsets: {a: 3}}`, without the keys that have no commit.",
        ],
        Hints =
        [
            "The starter returns the whole log to each poll, and forgets commits.",
            "The place of a message in its list can be its offset. `slice(from)` drops the earlier ones.",
        ],
        Number = "5a",
        Rate = 1_000,
        ClientsPerNode = 2,
        Mix = ShortRuns,
        StatedEvery = 40,
        Seeds = 20,
        Maelstrom = "Maelstrom judges one run like seed 1 here. It does not look at committed offsets; here "
            + "they must not be invented, and a single node must not forget them.",
    };

    private static readonly Challenge Several = OneNode with
    {
        Name = "5b",
        Number = "5b",
        Title = "Log: two nodes",
        Nodes = 2,
        Continues = "5a",
        Task =
        [
            "Now two nodes serve the same logs. An offset must have the same message at both, and no acknowledged "
                + "message may be lost. A poll need not have the newest messages.",
            "The service `lin-kv` always answers from its newest state. It takes `read {key}`, `write {key, value}` "
                + "and `cas {key, from, to, create_if_not_exists}`. A missing key has code 20, a failed `cas` 22.",
        ],
        Hints =
        [
            "Both nodes give out the same offsets. Let the service decide which message is next.",
            "If a node takes an offset first and stores the message later, a poll can find a hole. It must stop there.",
            "Or keep a whole log under one key, and append with `cas`. After code 22, read it and try again.",
        ],
        HasServices = true,
        Mix = ShortRuns with { Nodes = [2, 2, 3], Latencies = [RunMix.Loopback, RunMix.DataCenter, RunMix.Region] },
    };

    private static readonly Challenge Efficient = Several with
    {
        Name = "5c",
        Number = "5c",
        Title = "Log: few messages",
        Continues = null,
        Task =
        [
            "The same task with fewer messages. There is no fixed goal: a right node passes. Compare its messages "
                + "per operation with those of your last solution.",
            "A `cas` fails when nodes compete for a log. The starter gives each log one owner, which needs no service. "
                + "But its nodes do not agree on who that is, and they answer polls alone.",
        ],
        Hints =
        [
            "All nodes must compute the same owner from a key. They need the same list of names for that.",
            "A poll can name keys of several owners. `atOwners` asks each of them, and joins the answers.",
        ],
    };

    public static IReadOnlyList<Challenge> All { get; } = [OneNode, Several, Efficient];
}
