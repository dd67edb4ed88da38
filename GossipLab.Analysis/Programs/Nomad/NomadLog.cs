using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Analysis.Programs.Nomad;

/// <summary>The lines of Nomad, whose messages are those of Serf and of Raft.</summary>
internal static class NomadLog
{
    public static LogVocabulary Format { get; } = new()
    {
        Programs =
        [
            new("Nomad", NomadFormat.Instance.DefaultsOf(),
                ["nomad: memberlist", "nomad: serf", "\"@module\":\"nomad"]),
        ],
    };
}
