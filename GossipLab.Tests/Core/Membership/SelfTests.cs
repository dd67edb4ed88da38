using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.TestUpdates;

namespace GossipLab.Tests.Core.Membership;

/// <summary>Updates about the node itself, received and sent.</summary>
public sealed class SelfTests
{
    private static readonly MembershipOptions Keeping = new() { KeepIncarnation = true };

    [Fact]
    public void A_restarted_node_announces_1_or_the_incarnation_after_the_one_it_kept()
    {
        var restarted = NodeRig.Fresh(last: 5);
        var keeping = NodeRig.Restarted(5, Keeping);

        Assert.Equal("alive n0 inc 1 from n0", Assert.Single(restarted.Rumors).Update.ToString());
        Assert.Equal("alive n0 inc 6 from n0", Assert.Single(keeping.Rumors).Update.ToString());
    }

    [Fact]
    public void Nodes_that_start_together_know_each_other_and_send_no_updates()
    {
        var rig = new NodeRig(self: 1, known: [0, 1, 2]);

        Assert.Equal(3, rig.Node.CountOf(MemberState.Alive));
        Assert.All(Enumerable.Range(0, 3), index => Assert.Equal(1u, rig.Member(index).Incarnation.Number));
        Assert.Empty(rig.Rumors);
        Assert.Empty(rig.Reports);
    }

    [Fact]
    public void A_node_that_starts_with_the_others_at_a_higher_incarnation_announces_it()
    {
        var rig = NodeRig.Restarted(5, Keeping, known: [0, 1]);

        Assert.Equal("alive n0 inc 6 from n0", Assert.Single(rig.Rumors).Update.ToString());
        Assert.Equal(2, rig.Node.Roster.Count);
    }

    [Fact]
    [Trait("row", "S5")]
    public void A_node_refutes_false_announcements_in_its_name()
    {
        var rig = new NodeRig();

        rig.Hear(Alive(0, 2) with { Meta = new MemberMeta("foo") });

        Assert.Equal(MemberState.Alive, rig.StateOf(0));
        Assert.Null(rig.Member(0).Meta.Text);
        Assert.Equal("alive n0 inc 3 from n0", Assert.Single(rig.Rumors).Update.ToString());
    }

    [Fact]
    public void A_node_ignores_its_own_announcement()
    {
        var rig = new NodeRig();
        rig.Announce("me");
        rig.ClearRumors();

        rig.Hear(Alive(0, 2) with { Meta = new MemberMeta("me") }, Alive(0, 1) with { Meta = new MemberMeta("old") });

        Assert.Equal(2u, rig.Node.Incarnation.Number);
        Assert.Empty(rig.Rumors);
    }

    [Fact]
    public void A_node_refutes_its_own_incarnation_with_other_content()
    {
        var rig = new NodeRig();

        rig.Hear(Alive(0, 1) with { Meta = new MemberMeta("not mine") });
        rig.Hear(Alive(0, 2) with { Versions = new ProtocolVersions(1, 4, 2) });

        Assert.Equal(3u, rig.Node.Incarnation.Number);
        Assert.Equal(2, rig.Health);
    }

    [Fact]
    public void An_announcement_of_itself_from_another_address_is_a_conflict()
    {
        var rig = new NodeRig();

        rig.Hear(Alive(0, 9) with { Address = new NodeAddress(7, 7) });

        Assert.Equal(Rule.AliveConflict, Assert.Single(rig.Reports).Rule);
        Assert.Equal(1u, rig.Node.Incarnation.Number);
    }

    [Fact]
    [Trait("row", "A0")]
    public void A_leaving_node_ignores_updates_about_itself()
    {
        var rig = new NodeRig(known: [1]);
        rig.Leave();
        rig.ClearRumors();
        rig.Clear();

        rig.Hear(Alive(0, 9), Suspect(0, 9, from: 1), Dead(0, 9, from: 1));

        Assert.Equal((MemberState.Left, 1u), (rig.Member(0).State, rig.Member(0).Incarnation.Number));
        Assert.Empty(rig.Reports);
    }

    [Fact]
    public void New_metadata_is_announced_with_the_next_incarnation()
    {
        var rig = new NodeRig();

        rig.Announce("role=db");

        var update = Assert.Single(rig.Rumors).Update;
        Assert.Equal((2u, "role=db"), (update.Incarnation.Number, update.Meta.Text));
        Assert.Throws<ArgumentOutOfRangeException>(() => rig.Announce(new string('x', 513)));
    }

    [Fact]
    public void Six_accusations_cause_six_refutations()
    {
        var rig = new NodeRig();

        for (var incarnation = 1u; incarnation <= 6; incarnation++)
        {
            rig.Hear(Suspect(0, incarnation, from: 2));
        }

        Assert.Equal(7u, rig.Node.Incarnation.Number);
        Assert.Equal(6, rig.Health);
        Assert.Single(rig.Rumors);
    }

    [Fact]
    [Trait("row", "F2")]
    public void The_last_incarnation_cannot_be_refuted_and_never_wraps()
    {
        var rig = new NodeRig();

        Tell(uint.MaxValue - 1);
        Assert.Equal(uint.MaxValue, rig.Node.Incarnation.Number);
        rig.ClearRumors();
        Tell(uint.MaxValue);

        Assert.Equal(uint.MaxValue, rig.Node.Incarnation.Number);
        Assert.Equal(Rule.MessageRefused, rig.Reports[^1].Rule);
        Assert.Empty(rig.Rumors);

        // A claim by a single member is not accepted.
        void Tell(uint incarnation)
        {
            rig.Receive(2, Message.Gossip(MemberUpdates.Of(Suspect(0, incarnation, from: 2))));
            rig.Receive(3, Message.Gossip(MemberUpdates.Of(Suspect(0, incarnation, from: 2))));
        }
    }

    [Fact]
    public void A_membership_can_start_only_once()
    {
        var rig = new NodeRig();

        Assert.Throws<InvalidOperationException>(() => rig.StartAgain());
    }
}
