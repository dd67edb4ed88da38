namespace GossipLab.Analysis.Programs.Redis;

/// <summary>Redis Cluster and Valkey.</summary>
internal static class RedisProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("redis", "Redis")
    {
        Log = RedisLog.Format,
        Settings = RedisFormat.Instance,
        Title = "Redis or Valkey",
        OtherKeys = ["valkey"],
    };
}
