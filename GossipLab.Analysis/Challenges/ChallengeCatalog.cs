using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;

namespace GossipLab.Analysis.Challenges;

/// <summary>The challenges, in the order of the path. Those with a counterpart in Maelstrom have its numbers.</summary>
public static class ChallengeCatalog
{
    private const string OneRun = "Maelstrom judges one run, in real time and without latency between nodes. ";
    private const string LastRead = "It judges only the very last read; here every node's final read counts.";
    private const string OnlyFigures = "Maelstrom prints these figures for one run in real time, and does not judge "
        + "them. Its latencies include the time that nodes compute.";

    // What a node that passes messages between its peers must stand. Its clients do not wait for each other.
    private static readonly RunMix AnyNetwork = new()
    {
        Nodes = [3, 5, 7],
        ClientsPerNode = [1, 4],
        Latencies = [RunMix.Loopback, RunMix.DataCenter, RunMix.Region, RunMix.Internet],
        MaxPartitions = RunMix.AllPartitions,
        Reorders = true,
    };

    private static readonly Challenge Echo = new("echo", "Echo", new EchoWorkload(), 1)
    {
        Task =
        [
            "A node is code that reads messages and writes messages. Each has a sender, a receiver and a `body`.",
            "A client sends `{type: 'echo', echo: 'hello 7'}`. Reply with `{type: 'echo_ok', echo: 'hello 7'}`.",
        ],
        Hints = ["Press Run first, and read what is wrong.", "The text of the request is `request.body.echo`."],
        Duration = TimeSpan.FromSeconds(10),
        Number = "1",
        Rate = 5,
        Availability = Ratio.One,
        Seeds = 5,
        Maelstrom = "Maelstrom applies the same rule.",
    };

    private static readonly Challenge UniqueIds = new("unique-ids", "Unique ids", new UniqueIdWorkload(), 3)
    {
        Task =
        [
            "Three nodes give out ids. Answer `{type: 'generate'}` with `{type: 'generate_ok', id}`. An id is any JSON "
                + "value, and none may occur twice in the cluster.",
            "The network has partitions, and every request must still succeed.",
        ],
        Hints =
        [
            "Asking other nodes cannot work during a partition. The clock does not help: requests share a millisecond.",
            "One thing differs between nodes from the start: `node.id`. Combine it with the counter.",
        ],
        Number = "2",
        Duration = TimeSpan.FromSeconds(30),
        Rate = 1_000,
        Availability = Ratio.One,
        Mix = AnyNetwork with { Nodes = [3, 5, 11], Durations = [TimeSpan.FromSeconds(2)] },
        Faults = ChallengeFaults.Partitions,
        Seeds = 4,
        Maelstrom = "Maelstrom applies the same rule to one run of 30 s, which is seed 1 here.",
    };

    private static readonly Challenge OneNode = new("3a", "Broadcast: one node", new BroadcastWorkload(), 1)
    {
        Task =
        [
            "Keep every number that clients send. Answer `{type: 'broadcast', message: 7}` with "
                + "`{type: 'broadcast_ok'}`, and `{type: 'read'}` with `{type: 'read_ok', messages: [7]}`.",
            "At its start the node is told its neighbors in `topology`. You will need them in the next challenge.",
        ],
        Hints = ["Add `request.body.message` to the set.", "JSON has no sets. `[...values]` makes a list."],
        Number = "3a",
        Availability = Ratio.One,
        Seeds = 5,
        Maelstrom = "Maelstrom also passes a node that invents values.",
    };

    private static readonly Challenge Several = OneNode with
    {
        Name = "3b",
        Number = "3b",
        Title = "Broadcast: five nodes",
        Nodes = 5,
        Continues = "3a",
        Task =
        [
            "Now there are five nodes, and a client gives each number to only one of them. In the end, `read` at every "
                + "node must return all numbers.",
            "Send your own messages with `node.send(name, body)`, and handle them with `node.on(type, handler)`. "
                + "`node.peers` names all other nodes.",
        ],
        Hints =
        [
            "When a number arrives, send it on: `node.send(peer, {type: 'gossip', message})`.",
            "If receivers pass it on too, they must do so only for numbers that are new to them.",
        ],
        Mix = AnyNetwork with { Nodes = [3, 4, 5, 6], Rates = [1, 2, 5] },
        Seeds = 10,
        Maelstrom = OneRun + LastRead,
    };

    private static readonly Challenge Partitioned = Several with
    {
        Name = "3c",
        Number = "3c",
        Title = "Broadcast: partitions",
        Continues = "3b",
        Task =
        [
            "The same task, but partitions come and go: the network splits into two sides for a while. A message to "
                + "the other side is lost, and nobody is told.",
            "After the last partition your nodes have 10 s. Then every node must have every acknowledged number.",
        ],
        Hints =
        [
            "Run your last solution, and read why a node does not have the value.",
            "A sender cannot know that a message arrived unless the receiver says so. `await node.call(name, body)` "
                + "waits for a reply, and throws an error after 1 s.",
            "Repeat the call until it succeeds. Or use `setInterval` to send all your numbers again and again.",
        ],
        Faults = ChallengeFaults.Partitions,
        Availability = Ratio.Zero,
        Seeds = 20,
    };

    private static readonly Challenge Fast = Several with
    {
        Name = "3d",
        Number = "3d",
        Title = "Broadcast: fast",
        Nodes = 25,
        Continues = "3c",
        Task =
        [
            "There are 25 nodes, and a message takes 100 ms. Use fewer than 30 messages per request of a client.",
            "The latency of a number lasts until no read lacks it. Its median must be below 400 ms, and its maximum "
                + "below 600 ms. The goals hold for runs without partitions. With partitions, no number may be lost.",
        ],
        Hints =
        [
            "The suggested neighbors form a grid. From corner to corner that is 8 hops, and most nodes hear a number "
                + "several times.",
            "You may ignore the topology. How many hops and messages does it take if the first node tells all others?",
        ],
        Rate = 100,
        Latency = new LatencyOptions { Kind = LatencyKind.Fixed, Base = TimeSpan.FromMilliseconds(100) },
        Goals = [new(RunFigure.Messages, 30), new(RunFigure.MedianLatency, 400), new(RunFigure.MaxLatency, 600)],
        Mix = new RunMix { Rates = [5], MaxPartitions = RunMix.AllPartitions, AddsPartitions = true },
        Seeds = 5,
        Maelstrom = OnlyFigures,
    };

    private static readonly Challenge Frugal = Fast with
    {
        Name = "3e",
        Number = "3e",
        Title = "Broadcast: few messages",
        Continues = "3d",
        Task =
        [
            "The same 25 nodes, with another trade: fewer than 20 messages per request of a client.",
            "In return, the median latency may be up to 1 s, and the maximum up to 2 s.",
        ],
        Hints =
        [
            "One message can carry many numbers. Collect them, and send them from a timer.",
            "Batches fill faster if they pass through one node.",
        ],
        Goals = [new(RunFigure.Messages, 20), new(RunFigure.MedianLatency, 1_000), new(RunFigure.MaxLatency, 2_000)],
    };

    private static readonly Challenge Restarts = Partitioned with
    {
        Name = "restarts",
        Number = null,
        Title = "Broadcast: restarts",
        Continues = "3c",
        Task =
        [
            "Five nodes and no partitions. But from time to time one node is killed, and later starts again with empty "
                + "memory. It gets `init` and `topology` again.",
            "In the end, every node must have every acknowledged number.",
        ],
        Hints =
        [
            "An acknowledgment says that a node had a number once. It does not say that the node still has it.",
            "Let a node ask the others when it starts, or let nodes compare what they have from time to time.",
        ],
        Faults = ChallengeFaults.Restarts,
        Maelstrom = "The usual broadcast challenges of Maelstrom kill no node. " + LastRead,
    };

    private static readonly Challenge Counter = new("g-counter", "Counter", new CounterWorkload(), 3)
    {
        Task =
        [
            "Three nodes keep one counter, with partitions. Answer `{type: 'add', delta: 3}` with `{type: 'add_ok'}`, "
                + "and `{type: 'read'}` with `{type: 'read_ok', value}`. The final reads must be the sum.",
            "The service `seq-kv` is never cut off. It takes `read {key}`, `write {key, value}` and "
                + "`cas {key, from, to, create_if_not_exists}`. A read may return an old state, but none older than "
                + "what that node has seen.",
        ],
        Hints =
        [
            "Two nodes can read the same value and both write. `cas` fails with code 22 if the value has changed; then "
                + "read again. A missing key has code 20.",
            "A write always sees the newest state. So write a new value to some other key before the read that counts.",
            "You can also do without the service: each node counts its own additions and gossips all counts.",
        ],
        Number = "4",
        Rate = 100,
        Faults = ChallengeFaults.Partitions,
        Mix = AnyNetwork with
        {
            Nodes = [2, 3, 5],
            Rates = [10, 100],
            Latencies = [RunMix.Loopback, RunMix.DataCenter, RunMix.Region],
            MaxPartitions = [TimeSpan.FromMilliseconds(200), TimeSpan.FromMilliseconds(500), .. RunMix.AllPartitions],
        },
        HasServices = true,
        Seeds = 10,
        Maelstrom = OneRun + "Its rule for the final reads is the same.",
    };

    private static readonly Challenge GrowingSet = new("g-set", "Grow-only set", new BroadcastWorkload(isSet: true), 5)
    {
        Task =
        [
            "Five nodes keep one set, with partitions. Answer `{type: 'add', element: 7}` with `{type: 'add_ok'}`, and "
                + "`{type: 'read'}` with `{type: 'read_ok', value: [7]}`.",
            "After the last partition your nodes have 10 s. Then every node must have every acknowledged element.",
        ],
        Hints =
        [
            "A message that is sent once can be lost. What can a node send again and again without harm?",
            "The union of two sets is the same in any order, and however often it is taken. Send the whole set from a "
                + "timer, and add what arrives. Such a data type is called a CRDT.",
        ],
        Faults = ChallengeFaults.Partitions,
        Mix = AnyNetwork,
        Seeds = 10,
        Maelstrom = OneRun + LastRead,
    };

    private static readonly Challenge SignedCounter =
        new("pn-counter", "Counter that also subtracts", new CounterWorkload(subtracts: true), 5)
    {
        Task =
        [
            "Five nodes keep one counter, with partitions. Answer `{type: 'add', delta: -3}` with `{type: 'add_ok'}`, "
                + "and `{type: 'read'}` with `{type: 'read_ok', value}`. The final reads must be the sum.",
            "The starter gossips the sum of each node, and keeps the higher one. That is right as long as no delta is "
                + "negative.",
        ],
        Hints =
        [
            "The higher of two sums is the newer one only if sums never fall.",
            "Keep two sums for each node that only rise: what it has added, and what it has subtracted.",
        ],
        Faults = ChallengeFaults.Partitions,
        Mix = AnyNetwork,
        Seeds = 10,
        Maelstrom = OneRun + "Its rule for the final reads is the same.",
    };

    private static readonly Challenge Database = new("database", "One-value database", new DatabaseWorkload(), 5)
    {
        Task =
        [
            "Build the database of the story. Answer `{type: 'write', value}` with `{type: 'write_ok'}`, and "
                + "`{type: 'read'}` with `{type: 'read_ok', value}`; at first the value is `null`.",
            "Every request must succeed, also during partitions. In the end all nodes must agree, and a value must "
                + "never win against one that replaced it.",
        ],
        Hints =
        [
            "Give each write a generation, one more than the node has seen. Gossip both, and keep the higher one.",
            "Two nodes can give out the same generation. All nodes need one rule for such a tie, such as the name of "
                + "the writer.",
        ],
        Duration = TimeSpan.FromSeconds(10),
        Faults = ChallengeFaults.Partitions,
        Availability = Ratio.One,
        Mix = AnyNetwork,
        Seeds = 30,
    };

    private static readonly Challenge Detector = new("failure-detector", "Failure detector", new DetectorWorkload(), 5)
    {
        Task =
        [
            "One of five nodes will crash, and the network loses 10 % of all messages. Clients ask each node twice a "
                + "second: `{type: 'status'}`. Reply with `{type: 'status_ok', dead: ['n3']}`.",
            "List the crashed node within 6 s, and never a running one. Send fewer than 3 messages per request, "
                + "which is 6 per node and second.",
        ],
        Hints =
        [
            "A node is probably dead if you have not heard of it for a while. `Date.now()` is the simulated time.",
            "With one message per second and peer, four losses in a row are common. Let others vouch for a node.",
            "Each node counts up a number of its own, and gossips the highest numbers that it knows of all nodes. A "
                + "number that stops rising belongs to a dead node.",
        ],
        Duration = TimeSpan.FromSeconds(30),
        Faults = ChallengeFaults.CrashAndLoss,
        Latency = RunMix.DataCenter,
        Availability = Ratio.One,
        Goals = [new(RunFigure.Messages, 3)],
    };

    private static readonly Challenge Register = new("lin-kv", "Linearizable register", new RegisterWorkload(), 3)
    {
        Task =
        [
            "Three nodes must look like one, also during partitions: once a write is acknowledged, no node may return "
                + "an older value. Requests are `read {key}`, `write {key, value}` and `cas {key, from, to}`.",
            "Errors have the code 20 for a missing key, 22 if `from` differs, 11 if a request was not carried out, and "
                + "0 if nobody knows. The starter is the database of the story. Run it, and see why it fails.",
        ],
        Hints =
        [
            "A node that is cut off cannot know of newer writes. So it must refuse: no gossip can be both always "
                + "available and linearizable.",
            "One fixed leader is linearizable, but nothing works without it. To do better, the nodes must agree on "
                + "each step. That problem is consensus.",
            "Any two majorities share a node. Ask a majority for its newest value and for a promise to ignore older "
                + "attempts; then store the result at a majority. This is Paxos.",
        ],
        Duration = TimeSpan.FromSeconds(15),
        Rate = 20,
        ClientsPerNode = 2,
        Faults = ChallengeFaults.Partitions,
        Mix = AnyNetwork with
        {
            Nodes = [3, 3, 5],
            ClientsPerNode = [2, 8],
            Rates = [5, 10, 30],
            Durations = [TimeSpan.FromSeconds(20)],
            Latencies = [RunMix.Loopback, RunMix.DataCenter, RunMix.Region, RunMix.Internet, RunMix.Internet],
            MaxPartitions =
                [TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(10)],
        },
        Seeds = 20,
        Maelstrom = OneRun + "It does not check what the errors 20 and 22 say about a key.",
    };

    /// <summary>All challenges, from the first to the last.</summary>
    public static IReadOnlyList<Challenge> All { get; } =
    [
        Echo, UniqueIds, OneNode, Several, Partitioned, Fast, Frugal, Counter, .. LogChallenges.All,
        .. TransactionChallenges.All, Restarts, GrowingSet, SignedCounter, Database, Detector,
        MembershipChallenge.Definition, Register,
    ];

    /// <summary>Returns the challenge with a name or a number; null if there is none.</summary>
    /// <param name="name">The name, such as <c>3c</c>, <c>g-counter</c> or <c>4</c>.</param>
    public static Challenge? Find(string? name) =>
        name is null ? null : All.FirstOrDefault(challenge => challenge.Name == name || challenge.Number == name);
}
