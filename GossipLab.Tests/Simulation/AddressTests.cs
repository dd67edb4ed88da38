using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>A member has a name, an address and contacts, and each can change without the others.</summary>
public sealed class AddressTests
{
    private static readonly NodeId N0 = new(0);
    private static readonly NodeId N1 = new(1);
    private static readonly NodeId N2 = new(2);
    private static readonly NodeId N3 = new(3);

    [Fact]
    public void A_new_node_whose_contact_is_down_is_alone_and_keeps_asking()
    {
        var rig = new ClusterRig(ClusterRig.Swim(2)).Post(new KillNode(N0), new AddNode(N0)).RunFor(20);

        Assert.Equal(3, rig.Cluster.NodeCount);
        Assert.Equal(1, rig.Cluster.Node(N2).Roster.Count);
        Assert.Equal(5, rig.Reported(Rule.JoinTried).Count);

        rig.Post(new RestartNode(N0, KeepDisk: true)).RunFor(30);

        Assert.Equal(MemberState.Alive, StateOf(rig, N1, N2));
    }

    [Fact]
    public void A_new_node_with_several_contacts_joins_through_one_that_runs()
    {
        var rig = new ClusterRig(ClusterRig.Swim(2)).Post(new KillNode(N0));

        rig.Post(new AddNode(N0) { OtherContacts = [N1] }).RunFor(1);

        Assert.Equal(MemberState.Alive, StateOf(rig, N1, N2));
    }

    [Theory]
    [InlineData(10, 14, 30)]
    [InlineData(30, 34, 50)]
    public void A_node_that_restarts_at_a_new_address_waits_until_its_name_is_free(
        int reclaimSeconds, int blocked, int accepted)
    {
        var rig = new ClusterRig(Swim(reclaimSeconds)).RunUntil(5).Post(new KillNode(N3));

        rig.Post(new RestartNode(N3, KeepDisk: false) { NewAddress = true }).RunFor(1);
        var conflict = rig.Cluster.Node(N3).Swim!.NameConflict!;
        rig.RunUntil(5 + blocked);

        Assert.Equal(NodeAddress.Of(N3), conflict.Address);
        Assert.False(conflict.IsDead);
        Assert.Equal(MemberState.Dead, StateOf(rig, N0, N3));

        rig.RunUntil(5 + accepted);

        Assert.Equal(MemberState.Alive, StateOf(rig, N0, N3));
        Assert.False(rig.Cluster.Node(N3).Swim!.IsJoining);
    }

    [Fact]
    public void A_node_that_left_may_return_at_a_new_address_at_once()
    {
        var rig = new ClusterRig(Swim(30)).Post(new LeaveNode(N3)).RunFor(8);

        rig.Post(new RestartNode(N3, KeepDisk: true) { NewAddress = true }).RunFor(2);

        Assert.Equal(MemberState.Alive, StateOf(rig, N0, N3));
    }

    [Fact]
    public void Contacts_are_asked_at_their_old_address_while_the_name_service_returns_it()
    {
        var scenario = Swim(30);
        scenario = scenario with
        {
            Network = scenario.Network with { DnsDelay = TimeSpan.FromSeconds(10) },
            Contacts = [new JoinContact(N1, N0), new JoinContact(N2, N0), new JoinContact(N3, N0)],
        };
        var rig = new ClusterRig(scenario).RunUntil(5).Post(new KillNode(N0), new KillNode(N3));

        rig.Post(
            new RestartNode(N0, KeepDisk: true) { NewAddress = true }, new RestartNode(N3, KeepDisk: true)).RunFor(9);

        Assert.True(rig.Cluster.Counters.LostTo(LossReason.OldAddress) > 0);
        Assert.True(rig.Cluster.Node(N3).Swim!.IsJoining);

        rig.RunFor(10);

        Assert.False(rig.Cluster.Node(N3).Swim!.IsJoining);
    }

    private static Scenario Swim(int reclaimSeconds)
    {
        var scenario = ClusterRig.Swim(4);
        var membership = scenario.Node.Membership with { DeadNodeReclaimTime = TimeSpan.FromSeconds(reclaimSeconds) };
        return scenario with { Node = scenario.Node with { Membership = membership } };
    }

    private static MemberState? StateOf(ClusterRig rig, NodeId at, NodeId subject) =>
        rig.Cluster.Node(at).Swim!.StateOf(subject);
}
