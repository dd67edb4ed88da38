using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Programs.Memberlist;
using GossipLab.Analysis.Programs.Redis;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;

namespace GossipLab.Operations.RealClusters;

/// <summary>A kind of cluster that can be watched, with the way in which its members are asked.</summary>
public sealed class WatchedProgram
{
    private WatchedProgram(ProgramQuery query, Func<WatchRequest, GuardedConnections, IMemberQuery>? connect)
    {
        Query = query;
        Connect = connect;
    }

    /// <summary>Serf, Consul and other programs that use memberlist.</summary>
    public static WatchedProgram Memberlist { get; } = new(MemberlistProgram.Query, ConnectWithKey);

    /// <summary>Redis Cluster and Valkey.</summary>
    public static WatchedProgram Redis { get; } = new(RedisProgram.Query, RedisQuery.For);

    /// <summary>The nodes of GossipLab, which report by themselves.</summary>
    public static WatchedProgram GossipLab { get; } = new(new ProgramQuery(8080), null);

    /// <summary>What its members need to be asked.</summary>
    public ProgramQuery Query { get; }

    /// <summary>Creates the query, or throws a FormatException for an invalid secret; null without polling.</summary>
    internal Func<WatchRequest, GuardedConnections, IMemberQuery>? Connect { get; }

    private static MemberlistQuery ConnectWithKey(WatchRequest request, GuardedConnections connections)
    {
        EncryptionKey? key = null;
        if (!string.IsNullOrWhiteSpace(request.Secret) && !EncryptionKey.TryParse(request.Secret, out key))
        {
            throw new FormatException("Key: must be 16, 24 or 32 bytes in Base64, as \"serf keygen\" prints it.");
        }

        return new(connections, new MemberlistAccess { Label = request.Label, Keys = key is null ? [] : [key] });
    }
}
