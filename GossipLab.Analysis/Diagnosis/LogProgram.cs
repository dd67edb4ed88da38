using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Programs;
using GossipLab.Analysis.Configuration.Syntax;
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
    internal bool SendsOverTcp { get; private init; }

    /// <summary>The program that is assumed if no other is recognized.</summary>
    public static LogProgram Memberlist { get; } = new("memberlist, LAN", MembershipOptions.Lan, []);

    internal static LogProgram Tempo { get; } =
        new("Tempo", DefaultsOf(GossipProgram.Tempo), ["Starting Tempo", "[pod/tempo-"]) { SendsOverTcp = true };

    internal static LogProgram Loki { get; } = new(
        "Loki, Mimir or Cortex", DefaultsOf(GossipProgram.Loki),
        ["memberlist_logger.go", "memberlist_client.go", "tcp_transport.go", "[pod/loki-", "[pod/mimir-"])
    {
        SendsOverTcp = true,
    };

    internal static LogProgram Docker { get; } =
        new("Docker Swarm", MembershipOptions.Lan, ["New memberlist node", " gossip cluster", "NetworkDB stats"]);

    internal static LogProgram Alertmanager { get; } = new(
        "Alertmanager", DefaultsOf(GossipProgram.Alertmanager),
        ["Starting Alertmanager", "component=cluster", "\"component\":\"cluster\""]);

    /// <summary>The programs with marks. Of two that fit equally well, the first is chosen.</summary>
    public static IReadOnlyList<LogProgram> All { get; } =
    [
        new("Consul, LAN", DefaultsOf(GossipProgram.Consul), ["memberlist.lan", "serf.lan", "Consul agent running"]),
        new("Consul, WAN", DefaultsOf(GossipProgram.Consul, GossipPool.Wan), ["memberlist.wan", "serf.wan"]),
        new("Nomad", DefaultsOf(GossipProgram.Nomad), ["nomad: memberlist", "nomad: serf", "\"@module\":\"nomad"]),
        new("Serf agent, WAN", MembershipOptions.Wan, ["Profile: wan"]),
        new("Serf agent, local", MembershipOptions.Local, ["Profile: local"]),
        new("Serf agent", MembershipOptions.Lan, ["Serf agent starting"]),
        Tempo,
        Loki,
        Alertmanager,
        Docker,
    ];

    private static MembershipOptions DefaultsOf(GossipProgram program, GossipPool pool = GossipPool.Lan) =>
        ProgramFormat.Of(program, ConfigurationSyntax.Flags, pool).Defaults;
}

/// <summary>Recognizes the program of a log. Of several programs or pools, it chooses the one with problems.</summary>
internal sealed class ProgramMarks
{
    private static readonly (string Text, string Program)[] Marks =
        [.. LogProgram.All.SelectMany(program => program.Marks.Select(mark => (mark, program.Name)))];

    private static readonly PhraseSearch Search = new(Marks.Select(mark => mark.Text));

    // Programs with other protocols. The first that fits is chosen.
    private static readonly (string Program, string[] Marks)[] Others =
    [
        ("Redis Cluster", ["Cluster state changed", "as failing (quorum", "FAIL message received", "Clear FAIL state"]),
        ("Redis Sentinel", ["+sdown ", "+odown "]),
        ("ScyllaDB", ["] gossip - "]),
        ("Cassandra", ["Gossiper.java", "GossipStage", "GossipTasks", "FailureDetector.java"]),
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

    /// <summary>Looks for a mark in a line.</summary>
    public void Add(ReadOnlySpan<char> line, bool isProblem)
    {
        var first = (Start: int.MaxValue, Mark: -1);
        foreach (var (mark, start) in Search.In(line))
        {
            if (start < first.Start && line[start..].StartsWith(Marks[mark].Text))
            {
                first = (start, mark);
            }
        }

        if (first.Mark >= 0)
        {
            _problems[first.Mark] = _problems[first.Mark].GetValueOrDefault() + (isProblem ? 1 : 0);
        }
    }

    /// <summary>Returns the program that fits the lines best.</summary>
    public LogProgram Choose()
    {
        var seen = Marks.Zip(_problems).Where(one => one.Second is not null)
            .ToLookup(one => one.First.Program, one => one.Second);
        var best = LogProgram.All.Where(one => seen.Contains(one.Name)).MaxBy(one => seen[one.Name].Sum());

        // After its start, Tempo writes the same lines as Loki.
        return best == LogProgram.Loki && seen.Contains(LogProgram.Tempo.Name)
            ? LogProgram.Tempo : best ?? LogProgram.Memberlist;
    }
}
