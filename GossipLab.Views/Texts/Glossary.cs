namespace GossipLab.Views.Texts;

/// <summary>
/// The glossary, with one entry per term. Terms that docs/reference/PROTOCOL.md also explains have the same definition
/// there, word for word; a test compares them.
/// </summary>
public static class Glossary
{
    /// <summary>All terms in alphabetical order.</summary>
    public static IReadOnlyList<GlossaryTerm> All { get; } =
    [
        .. Spread().Concat(Members()).Concat(Overlays()).Concat(Experiments())
            .OrderBy(term => term.Word, StringComparer.OrdinalIgnoreCase),
    ];

    /// <summary>Returns the term for a word or one of its forms; null if the glossary has none.</summary>
    public static GlossaryTerm? Find(string word) => All.FirstOrDefault(term =>
        term.Word.Equals(word, StringComparison.OrdinalIgnoreCase)
        || term.Forms.Contains(word, StringComparer.OrdinalIgnoreCase));

    private static IEnumerable<GlossaryTerm> Spread() =>
    [
        new("node", "a process that takes part in the cluster, named n0, n1, …", ["nodes"], "peer", "member"),
        new("peer", "another node, from the point of view of one node", ["peers"], "node"),
        new("value", "the data that the cluster spreads: a 64-bit number with a generation", ["values"], "generation"),
        new("generation",
            "the version of a value: the number of sets that led to it, counted by its writer; 0 is the initial value",
            ["generations"], "value", "tie"),
        new("tie", "two different values with the same generation", ["ties"], "tie-break"),
        new("tie-break", "the rule that decides a tie, for example keep the own value, the highest writer, or both",
            ["tie-breaks"], "tie"),
        new("informed",
            "holding a value of the newest generation; if these conflict, curves count only the most common one",
            [], "value"),
        new("fan-out", "the number of peers that a node sends to at each interval", ["fan-outs"], "round"),
        new("round", "the time until every live node has gossiped once more", ["rounds"], "fan-out"),
        new("push", "a node sends its value to peers that did not ask for it", ["pushes"], "pull", "push-pull"),
        new("pull", "a node asks peers for their value", ["pulls"], "push", "push-pull"),
        new("push-pull", "a node sends its value and receives the value of its peer in the answer", [], "push", "pull"),
        new("rumor", "an update that each node sends a limited number of times", ["rumors"], "piggyback"),
        new("residue", "the share of nodes that never receive a rumor because all senders stopped", [], "rumor"),
        new("coverage", "the share of nodes that a rumor reached", [], "residue"),
    ];

    private static IEnumerable<GlossaryTerm> Members() =>
    [
        new("member", "a node as another node sees it: alive, suspect, dead or left", ["members"], "suspicion"),
        new("incarnation",
            "a number that orders the statements about a node; only the node itself raises it, to refute an accusation",
            ["incarnations"], "refute"),
        new("probe",
            "a check whether a member responds: a ping, then ping requests to helpers, then a ping over a stream",
            ["probes", "probing"], "nack", "suspicion"),
        new("nack", "the reply of a helper that received no answer either", ["nacks"], "probe", "local health"),
        new("suspicion", "the time that a suspect has to refute before it is declared dead",
            ["suspicions"], "refute", "confirmation"),
        new("confirmation", "an independent accusation of a suspect by another node; it shortens the suspicion",
            ["confirmations"], "suspicion"),
        new("refute", "to answer an accusation of oneself with a higher incarnation",
            ["refutes", "refuted", "refutation", "refutations"], "incarnation"),
        new("local health",
            "how unreliable a node rates itself, from 0 (healthy) to 7; a high score makes it slower to accuse others",
            [], "suspicion"),
        new("piggyback", "to send an update with a message that is sent anyway",
            ["piggybacks", "piggybacked"], "rumor"),
        new("sync", "an exchange of all records with one member (memberlist's push/pull, anti-entropy)",
            ["syncs"], "member"),
        new("reap", "to remove a member that has been dead or left for long enough", ["reaps", "reaped"], "member"),
        new("SWIM",
            "a failure detector: each node probes one random member per period and spreads the results as rumors",
            [], "probe", "suspicion"),
        new("Lifeguard",
            "extensions of SWIM that make a slow node accuse others less often: local health and confirmations",
            [], "SWIM", "local health", "confirmation"),
        new("heartbeat", "a message that a node sends regularly to show that it runs; it replaces probes",
            ["heartbeats"], "probe"),
        new("phi",
            "how unusual a member's silence is: at phi 1, a running member would be silent so long in 1 of 10 cases, "
                + "at phi 8 in 1 of 100 million. It is an estimate from earlier heartbeats",
            [], "heartbeat"),
        new("false verdict", "a running node is declared dead", ["false verdicts"], "suspicion", "Lifeguard"),
    ];

    private static IEnumerable<GlossaryTerm> Overlays() =>
    [
        new("overlay", "the graph of the links over which nodes talk to each other", ["overlays"], "partial view"),
        new("partial view", "the few peers that a node knows if it does not know all members",
            ["partial views"], "overlay"),
        new("peer sampling", "keeping each partial view close to a random sample of all nodes, as Cyclon does",
            [], "partial view", "shuffle"),
        new("shuffle", "two nodes swap some of the addresses that they know", ["shuffles"], "peer sampling"),
        new("in-degree", "the number of running nodes that have a node in their views", [], "partial view"),
        new("broadcast", "a way to bring each message to all nodes", ["broadcasts"], "flood", "Plumtree", "mesh"),
        new("hop", "the number of links that the first copy of a message has passed", ["hops"], "broadcast"),
        new("flood", "a broadcast in which each node sends a new message to all its peers except the sender",
            ["floods"], "broadcast"),
        new("Plumtree", "a broadcast that prunes a flood to a tree, and repairs the tree with grafts",
            [], "prune", "graft"),
        new("eager link", "a link that carries whole messages", ["eager links"], "lazy link", "graft"),
        new("lazy link", "a link that carries only the ids of messages", ["lazy links"], "eager link", "prune"),
        new("prune", "to make a link one that carries only ids",
            ["prunes", "pruned"], "lazy link", "graft"),
        new("graft", "to make a link one that carries whole messages",
            ["grafts", "grafted"], "eager link", "prune"),
        new("mesh", "the few links on which a node of gossipsub sends whole messages; unlike a tree, it has cycles",
            [], "broadcast", "flood publishing"),
        new("flood publishing", "the author of a message sends it to all its peers, and not only to its mesh",
            [], "mesh", "uplink"),
        new("uplink", "the line over which a node sends; all its connections share the rate", ["uplinks"], "latency"),
        new("averaging", "nodes even out their numbers in pairs and keep the sum, until each holds the average",
            [], "push-sum"),
        new("epoch", "the rounds after which nodes that average start anew from their values", ["epochs"], "averaging"),
        new("push-sum", "averaging in which a node sends half of its sum and its weight to a peer in each round",
            [], "averaging"),
    ];

    private static IEnumerable<GlossaryTerm> Experiments() =>
    [
        new("seed", "the number that determines all random draws of a run: the same seed gives the same run",
            ["seeds"], "run"),
        new("run", "a scenario simulated with one seed", ["runs"], "seed", "scenario"),
        new("scenario", "everything that defines a run: the options, the seed, and the commands with their times",
            ["scenarios"], "run"),
        new("band", "the range from the 5th to the 95th percentile of many runs; 90 % of the runs lie within it",
            ["bands"], "seed"),
        new("model", "a formula that predicts a result of a run without simulating it", ["models"], "band"),
        new("virtual time", "the time within a run; the playback speed does not affect it", [], "run"),
        new("partition", "a split of the network that messages cannot cross, in both directions or in one",
            ["partitions", "partitioned"], "loss"),
        new("loss", "the probability that the network drops a message", [], "partition"),
        new("latency", "the time that a message needs from sender to receiver", ["latencies"], "loss"),
        new("quorum", "more than half of all nodes in a fixed list; two separate groups cannot both have one",
            ["quorums"], "partition"),
    ];
}

/// <summary>A term of the glossary with its definition.</summary>
/// <param name="Word">The term.</param>
/// <param name="Meaning">The definition, as a phrase.</param>
/// <param name="Forms">Other forms of the term that occur in texts, such as the plural.</param>
/// <param name="Related">Related terms.</param>
public sealed record GlossaryTerm(
    string Word, string Meaning, IReadOnlyList<string> Forms, params IReadOnlyList<string> Related)
{
    /// <summary>The definition as a sentence.</summary>
    public string Sentence => char.ToUpperInvariant(Meaning[0]) + Meaning[1..] + (Meaning.EndsWith('…') ? "" : ".");

    /// <summary>The anchor of the term on the glossary page.</summary>
    public string Anchor => Word.Replace(' ', '-').ToLowerInvariant();
}
