using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.TestUpdates;

namespace GossipLab.Tests.Core.Membership;

/// <summary>A node asks its contacts again while it is alone or a contact is not a live member.</summary>
public sealed class RejoinTests
{
    private static readonly NodeId N0 = new(0);
    private static readonly NodeId N1 = new(1);
    private static readonly NodeId N2 = new(2);

    // The test answers no probe. Its members stay alive for at least 32 s.
    private static readonly MembershipOptions Rejoining = new()
    {
        Rejoin = true,
        SyncInterval = TimeSpan.Zero,
        SuspicionMultiplier = 32,
        SuspicionMaxMultiplier = 32,
    };

    [Theory]
    [InlineData(true, true, 1, 7)]
    [InlineData(true, true, 600, 7)]
    [InlineData(true, false, 0.1, 7)]
    [InlineData(true, false, 600, 7)]
    [InlineData(false, true, 1, 42)]
    public void A_contact_that_returns_alone_has_the_value_within_15_seconds(
        bool rejoins, bool leaves, double downSeconds, long expected)
    {
        var rig = new ClusterRig(Pair(rejoins)).Post(new KillNode(N2)).RunFor(5);
        rig.Post(leaves ? new LeaveNode(N0) : new KillNode(N0)).RunFor(leaves ? 6 : 0);
        rig.Post(new SetValue(N1, 7)).RunFor(downSeconds);

        rig.Post(new RestartNode(N0, KeepDisk: false)).RunFor(15);

        Assert.Equal([expected, 7], rig.Values);
        Assert.Equal(rejoins, rig.Cluster.Node(N0).Roster.IsLive(N1));
    }

    [Fact]
    public void A_frozen_contact_has_the_value_within_15_seconds_after_it_resumes()
    {
        var rig = new ClusterRig(Pair(rejoins: true)).Post(new KillNode(N2)).RunFor(5);
        rig.Post(new PauseNode(N0, null), new SetValue(N1, 7)).RunFor(600);

        rig.Post(new ResumeNode(N0)).RunFor(15);

        Assert.Equal([7, 7], rig.Values);
    }

    [Fact]
    public void The_pauses_grow_to_8_seconds()
    {
        var rig = new ClusterRig(Pair(rejoins: true)).Post(new KillNode(N2)).RunFor(5);

        rig.Post(new LeaveNode(N0)).RunFor(40);

        var times = rig.Reported(Rule.JoinTried).Where(entry => entry.Stamp.Node == N1).Skip(1)
            .Select(entry => entry.Stamp.At).Take(6).ToArray();
        Assert.Equal([1, 2, 4, 8, 8], times.Zip(times.Skip(1), (before, after) => (after - before).TotalSeconds));
    }

    [Fact]
    public void Only_missing_contacts_are_asked_again()
    {
        var rig = Joined(rig => Array.ForEach([1, 2, 3], rig.Join));

        rig.Run(30_000);

        Assert.Equal([3], Asked(rig).Distinct());
    }

    [Fact]
    public void A_contact_with_the_address_of_a_live_member_is_not_asked_again()
    {
        var rig = Joined(rig => rig.Join(50, NodeAddress.Of(N2)));

        rig.Run(30_000);

        Assert.Empty(Asked(rig));
    }

    [Fact]
    public void A_host_name_is_asked_until_it_answers_and_again_when_a_member_is_gone()
    {
        var rig = Joined(rig => rig.Join(50, NodeAddress.Of(new NodeId(50))));
        rig.Run(1_000);
        rig.Receive(1, Message.SyncReply(default, joins: true));
        rig.Run(20_000);
        Assert.Equal([50], Asked(rig));

        rig.Hear(MemberUpdate.Dead(N1, new Incarnation(1), N1));
        rig.Run(1_000);

        Assert.Equal([50, 50], Asked(rig));
    }

    [Fact]
    public void Pings_of_unknown_members_cause_one_request_in_4_seconds_for_a_minute()
    {
        var rig = new NodeRig(options: Rejoining);

        for (var sender = 1; sender <= 120; sender++)
        {
            rig.Receive(sender, Message.Ping(N0, 1));
            rig.Run(1_000);
        }

        Assert.Equal(15, Asked(rig).Length);
    }

    private static int[] Asked(NodeRig rig) =>
        [.. rig.SentOf(MessageKind.SyncRequest).Select(request => request.To.Index)];

    private static NodeRig Joined(Action<NodeRig> join)
    {
        var rig = new NodeRig(options: Rejoining, isTicking: true);
        join(rig);
        rig.Receive(1, Message.SyncReply(MemberUpdates.Of(Alive(1, 1), Alive(2, 1)), joins: true));
        rig.Clear();
        return rig;
    }

    // The only contact of n0 is killed. Without a contact, the simulator would give it a running node at its restart.
    private static Scenario Pair(bool rejoins)
    {
        var scenario = ClusterRig.Swim(3);
        return scenario with
        {
            Node = scenario.Node with { Membership = new MembershipOptions { Rejoin = rejoins } },
            Contacts = [new JoinContact(N1, N0), new JoinContact(N0, N2)],
        };
    }
}
