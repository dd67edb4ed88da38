using GossipLab.Analysis.Programs;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A program that can be recognized by its log.</summary>
/// <param name="Name">Name of the program, with its pool or profile.</param>
/// <param name="Options">Its default settings. Logs do not tell whether a configuration changes them.</param>
/// <param name="Marks">Texts by which its lines are recognized.</param>
public sealed record LogProgram(string Name, MembershipOptions Options, IReadOnlyList<string> Marks)
{
    /// <summary>
    /// Whether each packet is a TCP connection, as with dskit. An answer is a new connection to the announced address,
    /// and of a connection that fails only a timeout is reported.
    /// </summary>
    internal bool SendsOverTcp { get; init; }

    /// <summary>The program that is assumed if no other is recognized.</summary>
    public static LogProgram Memberlist { get; } = new("memberlist, LAN", MembershipOptions.Lan, []);

    /// <summary>The programs with marks. Of two that fit equally well, the first is chosen.</summary>
    public static IReadOnlyList<LogProgram> All => [.. ProgramCatalog.Logs.SelectMany(format => format.Programs)];

    /// <summary>Whether its name is that of a preset of the search for settings. Default true.</summary>
    public bool IsTunable { get; init; } = true;

    /// <summary>
    /// Whether a member writes whom it suspects itself. Otherwise the logs have only verdicts, which are the same for
    /// every cause, and <see cref="Options"/> has no meaning. Default true.
    /// </summary>
    public bool ReportsProbes { get; init; } = true;

    /// <summary>False for lines of a single server, which has no gossip.</summary>
    internal bool HasCluster { get; init; } = true;

    /// <summary>Whether it is the pool between data centers of a program with two pools.</summary>
    internal bool IsSecondPool { get; init; }

    /// <summary>Whether it reports failed attempts to join, but not the one that succeeds.</summary>
    internal bool HidesJoinSuccess { get; init; }

    /// <summary>Whether it reports only its first attempt to join, and makes it when the contact runs.</summary>
    internal bool ReportsJoinOnce { get; init; }

    /// <summary>Whether it tries to reconnect also to members that have left, or run under a new name.</summary>
    internal bool ReconnectsToAll { get; init; }

    /// <summary>The program whose lines it writes after its start; null if there is none.</summary>
    internal LogProgram? WritesLike { get; init; }

    /// <summary>What to do if its default level hides failed probes; null if that level shows them.</summary>
    internal string? QuietLevel { get; init; }

    /// <summary>What to do if a node is known only by its id; null if it has no such ids.</summary>
    internal string? UnknownNode { get; init; }

    /// <summary>The note for a member that stays failed, if its removal would not be seen; otherwise null.</summary>
    internal string? UnseenRemoval { get; init; }

    /// <summary>What follows if a member returns under a new id unnoticed; null if members have no such ids.</summary>
    internal string? UnflaggedOldId { get; init; }

    /// <summary>Tells whether a line was written by a replica; null if its lines have no role.</summary>
    /// <remarks>It returns null for a line without a role, as in syslog.</remarks>
    internal Func<string, bool?>? IsOfReplica { get; init; }

    /// <summary>Whether its members are primaries and replicas, so that the rules on their data apply.</summary>
    internal bool HasReplicas => IsOfReplica is not null;

    /// <summary>Tells whether a line about the return of a node says that it is a replica.</summary>
    internal Func<string, bool>? IsReturnOfReplica { get; init; }

    /// <summary>Returns the epoch of a line with a vote for a replica; null for another line.</summary>
    internal Func<string, string?>? EpochOfVote { get; init; }

    /// <summary>Tells whether a line about a finished synchronization shows that the replica kept its data.</summary>
    internal Func<string, bool>? IsPartialResync { get; init; }

    /// <summary>Returns the age of a snapshot from a line about the start of its load; null if it has none.</summary>
    internal Func<string, TimeSpan?>? SnapshotAge { get; init; }

    /// <summary>Returns whether a line says that its author follows a node that has taken its slots.</summary>
    internal Func<string, bool>? IsDemotion { get; init; }

    /// <summary>Its words for a member that others take for failed, as in "n1 was listed as failed".</summary>
    internal string FailedWord { get; init; } = "listed as failed";

    /// <summary>Its own advice for some causes, with the names of its settings.</summary>
    internal IReadOnlyDictionary<FaultKind, string> Advice { get; init; } = new Dictionary<FaultKind, string>();
}

/// <summary>Recognizes the program of a log. Of several programs or pools, it chooses the one with problems.</summary>
internal sealed class ProgramMarks
{
    private static readonly (string Text, LogProgram Program)[] Marks =
        [.. LogProgram.All.SelectMany(program => program.Marks.Select(mark => (mark, program)))];

    private static readonly PhraseSearch Search = new(Marks.Select(mark => mark.Text));

    // Programs with other protocols. The first that fits is chosen.
    private static readonly (string Program, string[] Marks)[] Others =
    [
        ("Redis Sentinel", ["+sdown ", "+odown "]),
        ("Akka Cluster", ["akka://", "akka.tcp://", "akka.cluster"]),
        ("Apache Pekko", ["pekko://"]),
        ("Elasticsearch", ["[o.e.", "org.elasticsearch"]),
        ("OpenSearch", ["[o.o.", "org.opensearch"]),
        ("etcd", ["etcdserver", "rafthttp"]),
        ("CockroachDB", ["gossip/gossip.go", "gossip/client.go"]),
        ("Hazelcast", ["com.hazelcast"]),
        ("Corosync", ["[TOTEM ]", "[KNET  ]"]),
        ("RabbitMQ", ["rabbit@"]),
        ("Orleans", ["Orleans.Runtime"]),
        ("ZooKeeper", ["QuorumPeer"]),
    ];

    private readonly long?[] _problems = new long?[Marks.Length]; // By mark; null if it was not seen.

    /// <summary>Returns the program with another protocol that wrote a line; null if none is recognized.</summary>
    public static string? FindOther(string line) => Array.Find(
        Others, other => Array.Exists(other.Marks, mark => line.Contains(mark, StringComparison.Ordinal))).Program;

    /// <summary>Looks for a mark in a line, and returns its program; null if the line has none.</summary>
    public LogProgram? Add(ReadOnlySpan<char> line, bool isProblem)
    {
        var first = (Start: int.MaxValue, Mark: -1);
        foreach (var (mark, start) in Search.In(line))
        {
            if (start < first.Start && line[start..].StartsWith(Marks[mark].Text))
            {
                first = (start, mark);
            }
        }

        if (first.Mark < 0)
        {
            return null;
        }

        _problems[first.Mark] = _problems[first.Mark].GetValueOrDefault() + (isProblem ? 1 : 0);
        return Marks[first.Mark].Program;
    }

    /// <summary>Returns the program that fits the lines best.</summary>
    public LogProgram Choose()
    {
        var seen = Marks.Zip(_problems).Where(one => one.Second is not null)
            .ToLookup(one => one.First.Program.Name, one => one.Second);
        var programs = LogProgram.All.Where(one => seen.Contains(one.Name)).ToList();

        // What fails in the first pool also fails in the second, but not the other way round.
        var best = programs.MaxBy(one => (!one.IsSecondPool && seen[one.Name].Sum() > 0, seen[one.Name].Sum()));
        return best is null ? LogProgram.Memberlist : programs.Find(one => one.WritesLike == best) ?? best;
    }
}
