namespace GossipLab.Analysis.Programs.Cassandra;

/// <summary>Apache Cassandra.</summary>
internal static class CassandraProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("cassandra", "Cassandra")
    {
        Log = CassandraLog.Format,
        Settings = CassandraFormat.Instance,
    };
}
