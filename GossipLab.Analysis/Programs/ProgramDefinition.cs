using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Analysis.Programs;

/// <summary>All that GossipLab knows about one real program. Other code asks it, and never for its name.</summary>
/// <param name="Key">The name on the command line and in links, such as "consul".</param>
/// <param name="Name">The name in sentences.</param>
public sealed record ProgramDefinition(string Key, string Name)
{
    /// <summary>The name for its configuration, with the programs that share it. Default <see cref="Name"/>.</summary>
    public string Title { get; init; } = Name;

    /// <summary>Keys of programs with the same configuration, such as "valkey". Default none.</summary>
    public IReadOnlyList<string> OtherKeys { get; init; } = [];

    /// <summary>What a user should know about its settings, in sentences. Default empty.</summary>
    public string SettingsNote { get; init; } = "";

    /// <summary>What it gossips beside membership, which is not simulated; null (default) if that is little.</summary>
    public string? OtherTraffic { get; init; }

    /// <summary>How a running cluster is asked; null (default) if that is not known.</summary>
    public ProgramQuery? Query { get; init; }

    /// <summary>What a visiting member changes in its cluster, in sentences; null (default) if unknown.</summary>
    public string? JoinEffect { get; init; }

    /// <summary>Whether it has a second pool between data centers, with settings of its own.</summary>
    public bool HasPools => Settings is GossipFormat { HasPools: true };

    /// <summary>How its configuration is recognized, read and written; null if it has none for gossip.</summary>
    internal ConfigurationFormat? Settings { get; init; }

    /// <summary>The lines that it writes; null if they are not read. Programs with one library share them.</summary>
    internal LogVocabulary? Log { get; init; }
}
