using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Analysis.Programs;

/// <summary>All that GossipLab knows about one real program. Other code asks it, and never for its name.</summary>
/// <param name="Key">The name on the command line and in links, such as "consul".</param>
/// <param name="Name">The name in sentences.</param>
public sealed record ProgramDefinition(string Key, string Name)
{
    /// <summary>The lines that it writes; null if they are not read. Programs with one library share them.</summary>
    internal LogVocabulary? Log { get; init; }
}
