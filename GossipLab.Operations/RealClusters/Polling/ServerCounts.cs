using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Compares the servers of each datacenter or region with the number that they expect.</summary>
/// <param name="cluster">What the members announce.</param>
/// <param name="members">What gossip says about each of them.</param>
internal sealed class ServerCounts(PolledCluster cluster, IReadOnlyList<MemberReading> members)
{
    private readonly List<(MemberReading Member, ServerGroup Group)> _all =
    [
        .. from one in LoneMembers.WithoutStray(members)
           let servers = cluster.Member(one.Index).Servers
           where servers is not null
           select (one.Item, servers),
    ];

    /// <summary>Whether the servers of one cluster name different groups: only together they are enough.</summary>
    public bool AreMisnamed => Present.DistinctBy(one => one.Group.Name).Count() > 1
        && Present.All(one => one.Group.Expected == Present.Count());

    /// <summary>The number of servers that are expected, and not listed.</summary>
    public int Missing => Present.GroupBy(one => GroupOf(one.Group))
        .Sum(same => Math.Max(0, same.Max(one => one.Group.Expected) - same.Count()));

    /// <summary>The group with the smallest share of servers that answer; null if all do.</summary>
    public ServerShortage? Shortage => _all.GroupBy(one => GroupOf(one.Group))
        .Select(same => new ServerShortage(same.Count(one => one.Member.Answers), same.Max(one => one.Group.Expected)))
        .Where(count => count.Answering < count.Expected).MinBy(count => (double)count.Answering / count.Expected);

    private IEnumerable<(MemberReading Member, ServerGroup Group)> Present =>
        _all.Where(one => one.Member.Condition != MemberCondition.Gone);

    /// <summary>Returns the name of the group in which a server counts.</summary>
    public string GroupOf(ServerGroup? servers) => AreMisnamed ? "" : servers?.Name ?? "";

    /// <summary>Says which servers name which group if they <see cref="AreMisnamed"/>; otherwise null.</summary>
    public string? DescribeMisnamed()
    {
        var groups = Present.GroupBy(one => one.Group.Name, one => one.Member.Name)
            .Select(same => $"{PollText.Clean(same.Key)} ({ClusterVerdict.Join([.. same])})");
        return !AreMisnamed ? null : $"The servers name different datacenters: {string.Join(", ", groups)}. Only "
            + "together they are as many as they expect, so check that setting.";
    }
}
