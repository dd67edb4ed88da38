using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.TestUpdates;

namespace GossipLab.Tests.Core.Membership;

/// <summary>
/// A faulty member cannot exclude others: its claims about incarnations and new members need confirmation
/// (docs/reference/PROTOCOL.md, "Faulty members").
/// </summary>
public sealed class ConfirmingTests
{
    private const uint Last = uint.MaxValue;

    private static readonly MembershipOptions Confirming = new() { ConfirmNewMembers = true };

    public static TheoryData<MemberUpdate> Lies =>
        [Suspect(1, Last, from: 2), Dead(1, Last, from: 2), Left(1, Last), Alive(1, Last), Alive(1, (1u << 31) + 1)];

    [Theory]
    [MemberData(nameof(Lies))]
    public void An_implausible_incarnation_from_a_single_member_changes_nothing(MemberUpdate lie)
    {
        var rig = new NodeRig(known: [1, 2, 3]);

        for (var time = 0; time < 100; time++)
        {
            rig.Receive(2, Message.Gossip(MemberUpdates.Of(lie)));
        }

        Assert.Equal((MemberState.Alive, 1u), (rig.Member(1).State, rig.Member(1).Incarnation.Number));
        Assert.Equal(100, rig.RulesAbout(1).Count(rule => rule == Rule.IncarnationRefused));
        Assert.Empty(rig.Rumors);
    }

    [Fact]
    public void An_accusation_at_the_last_incarnation_leaves_the_accused_able_to_refute()
    {
        var rig = new NodeRig(known: [1, 2, 3]);

        rig.Receive(2, Message.Gossip(MemberUpdates.Of(Suspect(0, Last, from: 2))));
        rig.Receive(2, Message.Gossip(MemberUpdates.Of(Suspect(0, 1, from: 2))));

        Assert.Equal(2u, rig.Node.Incarnation.Number);
    }

    [Fact]
    public void An_implausible_incarnation_is_accepted_from_two_members_or_the_member_itself()
    {
        var rig = new NodeRig(known: [1, 2, 3]);

        rig.Receive(1, Message.Gossip(MemberUpdates.Of(Alive(1, Last - 1))));
        rig.Receive(2, Message.Gossip(MemberUpdates.Of(Alive(3, Last - 20))));
        rig.Receive(1, Message.Gossip(MemberUpdates.Of(Alive(3, Last - 10))));

        Assert.Equal(Last - 1, rig.Member(1).Incarnation.Number);
        Assert.Equal(Last - 10, rig.Member(3).Incarnation.Number);
    }

    [Fact]
    public void A_member_known_only_from_others_is_added_after_it_answers_a_ping()
    {
        var rig = new NodeRig(options: Confirming, known: [1]);

        rig.Hear(Alive(5, 3));
        var ping = Assert.Single(rig.SentOf(MessageKind.Ping));
        Assert.Equal((5, null), (ping.To.Index, rig.StateOf(5)));
        rig.Receive(5, Message.Ack(ping.Message.Sequence));

        Assert.Equal((MemberState.Alive, 3u), (rig.Member(5).State, rig.Member(5).Incarnation.Number));
        Assert.Equal(Rule.AliveJoined, rig.RulesAbout(5)[^1]);
    }

    [Fact]
    public void A_member_that_announces_itself_is_added_immediately()
    {
        var rig = new NodeRig(options: Confirming, known: [1]);

        rig.Receive(5, Message.SyncRequest(MemberUpdates.Of(Alive(5, 1)), joins: true));

        Assert.Equal(MemberState.Alive, rig.StateOf(5));
    }

    [Fact]
    public void Forged_members_are_never_added_and_few_are_pinged_at_the_same_time()
    {
        var rig = new NodeRig(options: Confirming, known: [1, 2]);

        rig.Receive(2, Message.Gossip(MemberUpdates.Of(
            [.. Enumerable.Range(100, 800).Select(subject => Alive(subject, 1))])));
        Assert.Equal(64, rig.SentOf(MessageKind.Ping).Length);
        rig.Run(milliseconds: 60_000);

        Assert.Equal(800, rig.SentOf(MessageKind.Ping).Length);
        Assert.Equal(3, rig.Node.Roster.Count);
        Assert.False(rig.Node.Remembers(new NodeId(100)));
    }

    [Fact]
    public void Members_that_join_one_after_the_other_all_get_to_know_each_other()
    {
        var rig = new ClusterRig(ClusterRig.Swim(3) with
        {
            Node = GossipNodeOptions.Swim with { Membership = Confirming },
        }).RunUntil(2);

        rig.Post(new AddNode(new NodeId(0)), new AddNode(new NodeId(1)), new AddNode(new NodeId(2))).RunFor(60);

        Assert.All(rig.Ids, id => Assert.Equal(6, rig.Cluster.Node(id).Swim!.CountOf(MemberState.Alive)));
    }
}
