using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;

namespace GossipLab.Tests.Benchmarks;

/// <summary>The checker finds a contradiction of each guarantee, and none in what the guarantees allow.</summary>
public sealed class HistoryCheckerTests
{
    private static readonly NamedValue Initial = new(42, 0, null);
    private static readonly NamedValue Seven = new(7, 1, "n0");
    private static readonly NamedValue Eight = new(8, 1, "n1");

    [Theory]
    [InlineData(RequestOutcome.Refused, new[] { 1 })]
    [InlineData(RequestOutcome.Unconfirmed, new int[0])]
    [InlineData(RequestOutcome.Unanswered, new int[0])]
    public void A_set_that_takes_effect_is_a_violation_only_if_it_was_refused(
        RequestOutcome outcome, int[] broken) => Assert.Equal(
        broken, Broken([Set(0, Seven) with { Outcome = outcome, Answer = null }, Read(2, "n1", Seven)], Seven));

    [Fact]
    public void A_value_that_nobody_has_set_yet_is_found()
    {
        Assert.Equal([2], Broken([Read(0, "n1", Seven)], Seven));
        Assert.Equal([2], Broken([Read(0, "n1", Seven), Set(2, Seven)], Seven));
    }

    [Fact]
    public void A_set_that_takes_effect_twice_is_found() =>
        Assert.Equal([2], Broken([Set(0, Seven)], Seven with { Generation = 2 }));

    [Fact]
    public void An_older_value_is_found_at_the_same_node_only()
    {
        Assert.Equal([3], Broken([Set(0, Seven), Read(2, "n0", Initial)], Seven));
        Assert.Empty(Broken([Set(0, Seven), Read(0.5, "n0", Initial), Read(2, "n1", Initial)], Seven));
    }

    [Fact]
    public void An_ignored_condition_is_found() =>
        Assert.Equal([4], Broken([Set(0, Seven) with { Expected = 5 }], Seven));

    [Fact]
    public void A_split_cluster_and_a_lost_set_are_found()
    {
        Assert.Equal([5], Broken([Set(0, Seven)], Seven, Initial));
        Assert.Equal([5], Broken([Set(0, Seven)], Initial));
    }

    [Fact]
    public void A_later_set_without_a_higher_generation_is_found_with_voters_only()
    {
        var history = new History([Set(0, Eight), Set(2, Seven)], [], [Eight]);

        Assert.Equal(6, Assert.Single(HistoryChecker.Check(history, hasVoters: true)).Guarantee);
        Assert.Empty(HistoryChecker.Check(history, hasVoters: false));
    }

    [Fact]
    public void A_set_without_a_majority_is_found_with_voters_only()
    {
        var history = new History(
            [Set(1, Seven)], [new Isolation("n0", TimeSpan.Zero, TimeSpan.FromSeconds(3))], [Seven]);

        Assert.Equal(7, Assert.Single(HistoryChecker.Check(history, hasVoters: true)).Guarantee);
        Assert.Empty(HistoryChecker.Check(history, hasVoters: false));
    }

    private static int[] Broken(Operation[] operations, params NamedValue[] final) =>
        [.. HistoryChecker.Check(new History(operations, [], final), hasVoters: true).Select(one => one.Guarantee)];

    // Each operation takes 1 s.
    private static Operation Read(double second, string node, NamedValue value) =>
        new(node, TimeSpan.FromSeconds(second), TimeSpan.FromSeconds(second + 1), RequestOutcome.Done, value);

    private static Operation Set(double second, NamedValue value) =>
        Read(second, value.Writer ?? "", value) with { Set = value.Value };
}
