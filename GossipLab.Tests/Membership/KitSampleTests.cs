using GossipLab.Core.Protocol;
using GossipLab.Membership;
using GossipLab.Membership.Testing;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Membership;

/// <summary>The test in docs/guide/LIBRARY.md.</summary>
public sealed class KitSampleTests
{
    [Fact]
    public void Both_sides_of_a_partition_continue_and_find_each_other_again()
    {
        using var network = new GossipTestNetwork(seed: 1);
        var members = Enumerable.Range(0, 10).Select(number => network.Start($"web-{number}")).ToList();
        var failed = new HashSet<string>();
        network.StartTask(async () => // Your own code.
        {
            await foreach (var change in members[0].WatchAsync())
            {
                if (change.Kind == GossipMemberChangeKind.Failed)
                {
                    failed.Add(change.Member.Name);
                }
            }
        });
        network.Run(TimeSpan.FromSeconds(10));

        network.Partition(members[7..]);
        network.Run(TimeSpan.FromMinutes(5));
        Assert.Equal(["web-7", "web-8", "web-9"], failed.Order());

        network.Heal();
        Assert.True(network.RunUntil(
            () => members.All(one => one.Members.Values.Count(other => other.State == MemberState.Alive) == 10),
            limit: TimeSpan.FromMinutes(2)));
    }

    [Fact]
    public void The_guide_shows_this_test()
    {
        var test = Repository.Read("GossipLab.Tests/Membership/KitSampleTests.cs").Split("\n\n    [Fact]")[0];

        Assert.Contains(test[test.IndexOf("\n    [Fact]")..].Replace("\n    ", "\n"),
            Repository.Read("docs/guide/LIBRARY.md"));
    }
}
