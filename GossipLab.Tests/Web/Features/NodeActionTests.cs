using GossipLab.Labs.Clusters;
using GossipLab.Web.Features.Faults;

namespace GossipLab.Tests.Web.Features;

/// <summary>The available actions depend on the condition of the node.</summary>
public sealed class NodeActionTests
{
    [Fact]
    public void A_stopped_node_can_only_be_restarted() =>
        Assert.Equal([NodeActionKind.Restart, NodeActionKind.RestartEmpty], KindsFor(ProcessState.Ended));

    [Fact]
    public void A_paused_node_can_be_resumed_and_not_paused_again()
    {
        var kinds = KindsFor(ProcessState.Paused);

        Assert.Contains(NodeActionKind.Resume, kinds);
        Assert.DoesNotContain(NodeActionKind.Pause, kinds);
    }

    [Theory]
    [InlineData("7", 7)]
    [InlineData(" -9223372036854775808 ", long.MinValue)]
    public void A_value_is_any_whole_number_of_64_bits(string text, long expected) =>
        Assert.Equal(expected, ActionPrompts.ReadValue(text));

    [Theory]
    [InlineData("9223372036854775808")]
    [InlineData("7.5")]
    [InlineData("seven")]
    public void An_invalid_value_is_explained(string text) =>
        Assert.StartsWith(
            "Value must be a whole number", ActionPrompts.Value(new(3), 7).ErrorOf(text), StringComparison.Ordinal);

    [Theory]
    [InlineData("0")]
    [InlineData("1e99")]
    [InlineData("forever")]
    public void A_pause_has_a_minimum_and_a_maximum(string text) =>
        Assert.Equal("Enter a number from 1 to 86,400,000 ms.", ActionPrompts.Pause(new(3)).ErrorOf(text));

    [Fact]
    public void Every_suggested_answer_is_valid()
    {
        foreach (var prompt in new[]
        {
            ActionPrompts.Pause(new(0)), ActionPrompts.Slow(new(0)), ActionPrompts.Loss(new(0)),
            ActionPrompts.Link(new(0), 16)
        })
        {
            var answers = prompt.CommonAnswers.Select(quick => quick.Answer).Append(prompt.Initial);
            Assert.All(answers, text => Assert.Null(prompt.ErrorOf(text)));
        }
    }

    [Fact]
    public void A_cluster_that_can_only_be_watched_has_no_actions() =>
        Assert.Empty(NodeAction.For(new ClusterNode(new(3)) { Process = ProcessState.Running }, new()));

    private static IEnumerable<NodeActionKind> KindsFor(ProcessState process) => NodeAction.For(
        new ClusterNode(new(3)) { Process = process }, ClusterCapabilities.Simulation).Select(act => act.Kind);
}
