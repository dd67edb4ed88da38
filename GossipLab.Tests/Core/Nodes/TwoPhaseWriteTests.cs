using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Nodes;

/// <summary>Writes in two phases (Attiya, Bar-Noy, Dolev 1995). Every message takes 2 ms.</summary>
public sealed class TwoPhaseWriteTests
{
    private static readonly NodeId N0 = new(0);
    private static readonly NodeId N1 = new(1);
    private static readonly NodeId N2 = new(2);

    [Fact]
    public void A_write_is_done_when_a_majority_holds_it()
    {
        var rig = Rig().Post(new KillNode(N2), new SetValue(N0, 7)).RunFor(0.007);
        Assert.Equal(WriteState.Storing, rig.Cluster.Node(N0).Write?.State);

        rig.RunFor(0.002);

        Assert.Single(rig.Reported(Rule.ValueQuorumStored));
        Assert.Equal([7, 7], rig.Values);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_node_that_has_forgotten_the_others_is_no_majority(bool areFrozen)
    {
        var rig = Rig().Post(
            [.. new[] { N1, N2 }.Select<NodeId, ClusterCommand>(
                node => areFrozen ? new PauseNode(node, null) : new KillNode(node))]).RunFor(120);

        rig.Post(new SetValue(N0, 7)).RunFor(3);
        Assert.Equal(1, rig.Cluster.Node(N0).Roster.Count);
        rig.Post(areFrozen ? new ResumeNode(N1) : new RestartNode(N1, KeepDisk: true)).RunFor(60);

        Assert.Equal(WriteState.NoMajority, rig.Cluster.Node(N0).Write?.State);
        Assert.Empty(rig.Reported(Rule.ValueSet));
    }

    [Fact]
    public void A_partition_between_the_phases_leaves_the_outcome_unknown()
    {
        var rig = Rig().Post(new SetValue(N0, 7)).RunFor(0.005);

        rig.Post(new CreatePartition("p", [N0])).RunFor(3);

        Assert.Single(rig.Reported(Rule.ValueQuorumUnconfirmed));
        Assert.Equal(WriteState.Unconfirmed, rig.Cluster.Node(N0).Write?.State);
    }

    [Fact]
    public void A_late_answer_to_an_earlier_write_is_no_vote()
    {
        var rig = Rig().Post(new SetLink(N2, N0, BothWays: false, null, TimeSpan.FromSeconds(1)));
        rig.Post(new SetValue(N0, 7)).RunFor(0.5);

        rig.Post(new CutLink(N0, N1, BothWays: false), new CutLink(N0, N2, BothWays: false));
        rig.Post(new SetValue(N0, 8)).RunFor(3);

        Assert.Equal(WriteState.NoMajority, rig.Cluster.Node(N0).Write?.State);
    }

    [Fact]
    public void A_write_at_a_node_that_missed_others_wins()
    {
        var rig = Rig().Post(new CreatePartition("p", [N0]), new SetValue(N2, 7)).RunFor(0.01);
        rig.Post(new SetValue(N2, 8)).RunFor(0.01);

        rig.Post(new HealNetwork(), new KillNode(N2), new SetValue(N0, 9)).RunFor(0.01);

        Assert.Equal([9, 9], rig.Values);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_rewound_run_with_the_settings_of_real_nodes_repeats_its_events(ulong number)
    {
        var scenario = AsRealNodes(RandomScenarios.Of(number));
        var hash = new TraceHash();
        var history = new RunHistory(scenario, [hash]);
        var end = RandomScenarios.FaultsEndOf(number);
        history.RunUntil(end);

        history.JumpTo(history.Branches[0], Destination.To(end - TimeSpan.FromSeconds(11)));
        history.RunUntil(end);

        Assert.Equal(new ClusterRig(scenario).RunUntil(end.Microseconds / 1e6).Hash, hash.ToString());
    }

    private static ClusterRig Rig() => new(AsRealNodes(ClusterRig.Swim(3)));

    private static Scenario AsRealNodes(Scenario scenario) => scenario with
    {
        Node = scenario.Node with
        {
            MembershipKind = GossipLab.Core.Nodes.MembershipKind.Swim,
            Membership = scenario.Node.Membership with { Rejoin = true },
            Value = new ValueOptions { NeedsMajority = true, TwoPhaseWrites = true },
        },
    };
}
