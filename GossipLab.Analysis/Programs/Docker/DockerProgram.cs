namespace GossipLab.Analysis.Programs.Docker;

/// <summary>The networks of Docker Swarm. They have no settings for gossip.</summary>
internal static class DockerProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("docker", "Docker Swarm")
    {
        Log = DockerLog.Format,
    };
}
