using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Operations.RealClusters;

/// <summary>The primaries and replicas of a watched cluster, as the simulator needs them.</summary>
/// <param name="Names">The members in the order of <see cref="ReplicaModel"/>.</param>
/// <param name="Protocol">The settings, with the number of replicas.</param>
public sealed record WatchedShards(IReadOnlyList<string> Names, GossipNodeOptions Protocol)
{
    /// <summary>Returns the shards; null unless all members are alive and form shards of one size.</summary>
    /// <param name="members">The members of the cluster.</param>
    /// <param name="findProtocol">Returns the settings for some primaries, or null.</param>
    internal static WatchedShards? Find(
        IReadOnlyList<PolledMember> members, Func<IReadOnlyList<PolledMember>, GossipNodeOptions?> findProtocol)
    {
        var alive = members.Where(member => member.State == MemberState.Alive).ToList();
        var primaries = alive.FindAll(member => member.HasSlots);
        var replicas = alive.ToLookup(member => member.Primary, member => member.Name);
        var counts = primaries.Select(primary => replicas[primary.Name].Count()).Distinct().ToList();
        var names = primaries.SelectMany(primary => replicas[primary.Name].Append(primary.Name)).ToList();
        if (counts is not [> 0 and var count] || names.Count != members.Count)
        {
            return null;
        }

        return findProtocol(primaries) is { } protocol ? new(names, ReplicaModel.With(protocol, count)) : null;
    }
}
