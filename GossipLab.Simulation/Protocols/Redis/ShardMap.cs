using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>The primary of each shard, as one node knows it. Immutable; a node never changes its shard.</summary>
/// <param name="Replicas">Number of replicas of each primary.</param>
/// <param name="Claims">The claims of the first shards. Later ones have had no election.</param>
internal sealed record ShardMap(int Replicas, ShardClaim[] Claims)
{
    public int ShardOf(NodeId node) => node.Index / (Replicas + 1);

    /// <summary>Returns the place of a node in its shard.</summary>
    public int PlaceOf(NodeId node) => node.Index % (Replicas + 1);

    public NodeId MemberOf(int shard, int place) => new(shard * (Replicas + 1) + place);

    public ShardClaim ClaimOf(int shard) => shard < Claims.Length
        ? Claims[shard]
        : new(ReplicaModel.FirstPrimaryOf(shard, Replicas), 0, Generation.Zero);

    /// <summary>Returns the claim for the shard of a node.</summary>
    public ShardClaim ClaimOf(NodeId node) => ClaimOf(ShardOf(node));

    public ShardMap With(ShardClaim claim)
    {
        var shard = ShardOf(claim.Primary);
        ShardClaim[] claims = [.. Enumerable.Range(0, Math.Max(Claims.Length, shard + 1)).Select(ClaimOf)];
        claims[shard] = claim;
        return this with { Claims = claims };
    }
}

/// <summary>Who serves the slots of a shard. Of two claims, the one with the higher epoch holds.</summary>
/// <param name="Primary">The primary.</param>
/// <param name="Epoch">Its config epoch: that of the election which it has won, or 0.</param>
/// <param name="Inherited">The generation of the value that it had when it won.</param>
internal readonly record struct ShardClaim(NodeId Primary, long Epoch, Generation Inherited);
