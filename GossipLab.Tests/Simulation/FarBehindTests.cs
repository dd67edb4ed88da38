using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>
/// Members that missed more sets than <see cref="ValueOptions.MaxGenerationJump"/>. The limit is 10 sets here instead
/// of a million, so that a run can exceed it.
/// </summary>
public sealed class FarBehindTests
{
    private const int MissedSets = 25;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    public void A_member_that_joins_gets_the_value(int nodes)
    {
        var rig = Sets(Rig(nodes));

        rig.Post(new AddNode(new NodeId(0))).RunFor(15);

        Assert.All(rig.Values, value => Assert.Equal(MissedSets, value));
        Assert.Contains(rig.Reported(Rule.ValueCaughtUp), entry => entry.Stamp.Node.Index == nodes);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void A_member_that_was_paused_gets_the_value_and_its_next_set_counts(int nodes)
    {
        var last = new NodeId(nodes - 1);
        var rig = Sets(Rig(nodes).Post(new PauseNode(last, null)));

        rig.Post(new ResumeNode(last)).RunFor(15);
        Assert.Equal(MissedSets, rig.Values[^1]);
        rig.Post(new SetValue(last, 99)).RunFor(15);

        Assert.All(rig.Values, value => Assert.Equal(99, value));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void A_member_that_restarts_with_its_data_gets_the_value(int nodes)
    {
        var last = new NodeId(nodes - 1);
        var rig = Rig(nodes).Post(new SetValue(last, 1000)).RunFor(10);
        Sets(rig.Post(new KillNode(last)));

        rig.Post(new RestartNode(last, KeepDisk: true)).RunFor(20);

        Assert.All(rig.Values, value => Assert.Equal(MissedSets, value));
    }

    /// <summary>The only member that stayed has no other one to confirm its value.</summary>
    [Fact]
    public void Two_of_three_that_were_away_together_get_the_value()
    {
        var rig = Rig(3).Post(new SetValue(new NodeId(0), 1000)).RunFor(10);
        Sets(rig.Post(new KillNode(new NodeId(1)), new KillNode(new NodeId(2))));

        rig.Post(new RestartNode(new NodeId(1), KeepDisk: true), new RestartNode(new NodeId(2), KeepDisk: true));

        Assert.All(rig.RunFor(20).Values, value => Assert.Equal(MissedSets, value));
    }

    /// <summary>
    /// No member was away, but between two rounds there were more sets than a message may advance the generation by.
    /// </summary>
    [Fact]
    public void A_burst_of_sets_at_one_member_reaches_all()
    {
        var rig = Sets(Rig(9)).RunFor(15);

        Assert.All(rig.Values, value => Assert.Equal(MissedSets, value));
    }

    private static ClusterRig Rig(int nodes) => new ClusterRig(ClusterRig.Swim(nodes) with
    {
        Node = GossipNodeOptions.Swim with { Value = new ValueOptions { MaxGenerationJump = 10 } },
    }).RunUntil(5);

    // All values are set before the first message is sent, so that no message carries one in between.
    private static ClusterRig Sets(ClusterRig rig) => rig.Post(
        [.. Enumerable.Range(1, MissedSets).Select(value => new SetValue(new NodeId(0), value))]).RunFor(5);
}
