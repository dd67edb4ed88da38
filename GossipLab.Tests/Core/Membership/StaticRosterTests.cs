using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;

namespace GossipLab.Tests.Core.Membership;

/// <summary>The fixed list of members.</summary>
public sealed class StaticRosterTests
{
    [Fact]
    public void A_static_roster_lists_the_first_node_numbers_as_alive()
    {
        var roster = new StaticRoster(3);

        Assert.Equal([0, 1, 2], Enumerable.Range(0, roster.Count).Select(place => roster[place].Index));
        Assert.Equal([false, true, true, false], new[] { -1, 0, 2, 3 }.Select(id => roster.IsLive(new NodeId(id))));
        Assert.Throws<ArgumentOutOfRangeException>(() => roster[3]);
    }

    [Fact]
    public void A_static_roster_can_grow_by_one_member()
    {
        var roster = new StaticRoster(3);

        roster.Add(new NodeId(0));

        Assert.Equal((4, 3), (roster.Count, roster[3].Index));
    }

    [Fact]
    public void In_an_overlay_the_contact_of_a_new_member_is_its_only_neighbor()
    {
        var before = new Overlay(3, [new(0, 1), new(1, 2)]);
        var roster = new StaticRoster(3, before);

        roster.Add(new NodeId(1));

        Assert.Equal([1], roster.Overlay!.NeighborsOf(3).ToArray());
        Assert.Equal([0, 2, 3], roster.Overlay.NeighborsOf(1).ToArray());
        Assert.Equal([0, 2], before.NeighborsOf(1).ToArray());
    }
}
