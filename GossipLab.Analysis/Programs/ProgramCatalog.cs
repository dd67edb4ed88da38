using System.Diagnostics.CodeAnalysis;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Programs.Akka;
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
        MemberlistProgram.Definition, ConsulProgram.Definition, NomadProgram.Definition, SerfProgram.Definition,
        DskitProgram.Loki, DskitProgram.Tempo, AlertmanagerProgram.Definition, DockerProgram.Definition,
        AkkaProgram.Akka, AkkaProgram.Pekko, RedisProgram.Definition, CassandraProgram.Definition,
    ];

    /// <summary>The entry for programs on memberlist that have none of their own.</summary>
    public static ProgramDefinition Library => MemberlistProgram.Definition;

    /// <summary>The programs whose configuration can be read.</summary>
    public static IReadOnlyList<ProgramDefinition> Configurable { get; } =
        [.. All.Where(program => program.Settings is not null)];

    /// <summary>The formats of all configurations.</summary>
    internal static IReadOnlyList<ConfigurationFormat> Formats { get; } =
        [.. All.Select(program => program.Settings).OfType<ConfigurationFormat>()];

    /// <summary>The formats of all logs, each once.</summary>
    internal static IReadOnlyList<LogVocabulary> Logs { get; } =
        [.. All.Select(program => program.Log).OfType<LogVocabulary>().Distinct()];

    /// <summary>Returns the program with a key, in upper or lower case; null if there is none.</summary>
    /// <param name="key">Its key, or one of its other keys.</param>
    public static ProgramDefinition? Find(string? key) => All.FirstOrDefault(
        program => program.OtherKeys.Prepend(program.Key).Contains(key, StringComparer.OrdinalIgnoreCase));

    /// <summary>Returns the program with a format of configurations.</summary>
    [return: NotNullIfNotNull(nameof(format))]
    internal static ProgramDefinition? Of(ConfigurationFormat? format) =>
        format is null ? null : All.First(program => program.Settings == format);
}
