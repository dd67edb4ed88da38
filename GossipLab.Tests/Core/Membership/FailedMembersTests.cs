using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Tests.Core.Membership;

/// <summary>The members that a node tries to reconnect to (Serf's failed members).</summary>
public sealed class FailedMembersTests
{
    private FailedMembers _failed;

    public FailedMembersTests()
    {
        for (var id = 1; id <= 4; id++)
        {
            _failed.Add(new NodeId(id), new Instant(id));
        }
    }

    [Fact]
    public void Returned_members_are_removed_in_any_order()
    {
        _failed.Remove(new NodeId(1));
        _failed.Remove(new NodeId(4));
        _failed.Remove(new NodeId(9));

        Assert.Equal([2, 3], Ids());
    }

    [Fact]
    public void Members_that_failed_too_long_ago_are_removed()
    {
        _failed.RemoveFailedBefore(before: new Instant(3));

        Assert.Equal([3, 4], Ids());
    }

    [Fact]
    public void A_member_that_fails_again_is_listed_once()
    {
        _failed.Add(new NodeId(2), new Instant(9));
        _failed.RemoveFailedBefore(before: new Instant(9));

        Assert.Equal([2], Ids());
    }

    [Theory]
    [InlineData(1L << 43)]
    [InlineData(1L << 44)]
    public void Times_are_exact_in_a_node_that_has_run_for_months(long now)
    {
        _failed.Clear();
        _failed.Add(new NodeId(999_999), new Instant(now - 1));
        _failed.Add(new NodeId(999_998), new Instant(now));

        _failed.RemoveFailedBefore(new Instant(now));

        Assert.Equal([999_998], Ids());
    }

    private IEnumerable<int> Ids() =>
        Enumerable.Range(0, _failed.Count).Select(place => _failed[place].Index).Order();
}
