using GossipLab.Analysis.Detectors;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>Redis Cluster and Valkey.</summary>
public static class RedisProgram
{
    /// <summary>The question <c>CLUSTER NODES</c> at the port for clients.</summary>
    public static ProgramQuery Query { get; } =
        new(6379) { UsesPassword = true, VotesBySlots = true, Words = ComparedDetector.Redis15.Words };

    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("redis", "Redis")
    {
        Query = Query,
        Log = RedisLog.Format,
        Settings = RedisFormat.Instance,
        Title = "Redis or Valkey",
        OtherKeys = ["valkey"],
    };
}
