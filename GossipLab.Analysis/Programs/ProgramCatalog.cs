using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Programs.Alertmanager;
using GossipLab.Analysis.Programs.Cassandra;
using GossipLab.Analysis.Programs.Consul;
using GossipLab.Analysis.Programs.Docker;
using GossipLab.Analysis.Programs.Dskit;
using GossipLab.Analysis.Programs.Memberlist;
using GossipLab.Analysis.Programs.Nomad;
using GossipLab.Analysis.Programs.Redis;
using GossipLab.Analysis.Programs.Serf;

namespace GossipLab.Analysis.Programs;

/// <summary>The real programs that GossipLab knows. Each has its definition in a folder of its own.</summary>
public static class ProgramCatalog
{
    /// <summary>All programs. Of two that fit a text equally well, the first is chosen.</summary>
    public static IReadOnlyList<ProgramDefinition> All { get; } =
    [
        new("memberlist", "memberlist") { Log = MemberlistLog.Format },
        new("consul", "Consul") { Log = ConsulLog.Format },
        new("nomad", "Nomad") { Log = NomadLog.Format },
        new("serf", "Serf") { Log = SerfLog.Format },
        new("loki", "Loki") { Log = DskitLog.Format },
        new("alertmanager", "Alertmanager") { Log = AlertmanagerLog.Format },
        new("docker", "Docker Swarm") { Log = DockerLog.Format },
        new("redis", "Redis") { Log = RedisLog.Format },
        new("cassandra", "Cassandra") { Log = CassandraLog.Format },
    ];

    /// <summary>The formats of all logs, each once.</summary>
    internal static IReadOnlyList<LogVocabulary> Logs { get; } =
        [.. All.Select(program => program.Log).OfType<LogVocabulary>().Distinct()];
}
