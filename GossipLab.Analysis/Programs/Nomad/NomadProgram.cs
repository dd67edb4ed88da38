namespace GossipLab.Analysis.Programs.Nomad;

/// <summary>The servers of Nomad.</summary>
internal static class NomadProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("nomad", "Nomad")
    {
        Log = NomadLog.Format,
        Settings = NomadFormat.Instance,
    };
}
