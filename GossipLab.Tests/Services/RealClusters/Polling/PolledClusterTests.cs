using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Tests.Services.RealClusters.Polling;

public sealed class PolledClusterTests
{
    private readonly PolledCluster _cluster = new();

    public PolledClusterTests() => _cluster.Add([Alive("n0"), Alive("n1"), Alive("n2")]);

    [Fact]
    public void A_silence_lasts_from_the_first_question_until_an_answer_or_a_leave()
    {
        var cluster = new PolledCluster();
        cluster.Add([new("n0", "10.0.0.1:7946", MemberState.Alive, 1)]);

        cluster.OnAsked(0, new(1));
        cluster.OnAsked(0, new(2));
        Assert.Equal(new Instant(1), cluster.UnansweredSince(0));

        cluster.OnAnswered(0, new(null, []), new(3));
        Assert.Null(cluster.UnansweredSince(0));

        cluster.OnAsked(0, new(4));
        cluster.OnGone(0);
        Assert.Null(cluster.UnansweredSince(0));
    }

    [Fact]
    public void A_member_without_an_address_gets_that_of_any_other_list()
    {
        var cluster = new PolledCluster();
        cluster.Add([new("n0", ":0", MemberState.Alive, 0)]);

        cluster.Add([new("n0", "10.0.0.1:6379", MemberState.Alive, 0)]);

        Assert.Equal("10.0.0.1:6379", cluster.Member(0).Address);
    }

    [Fact]
    public void Beliefs_of_members_that_did_not_answer_are_unknown()
    {
        var changes = Answer(0, [Alive("n0"), Alive("n1"), Alive("n2")], At(1));

        Assert.Empty(changes);
        Assert.Equal(ObservedBelief.Alive, _cluster.BeliefOf(0, 1).Belief);
        Assert.Equal(ObservedBelief.Unknown, _cluster.BeliefOf(1, 0).Belief);
    }

    [Fact]
    public void A_change_has_the_time_of_the_answer_and_later_answers_keep_it()
    {
        Answer(0, [Alive("n0"), Alive("n1"), Alive("n2")], At(1));
        var changes = Answer(0, [Alive("n0"), Alive("n1") with { State = MemberState.Suspect }], At(2));
        Answer(0, [Alive("n0"), Alive("n1") with { State = MemberState.Suspect }], At(3));

        Assert.Equal([ObservedBelief.Suspect, ObservedBelief.Absent], changes.Select(change => change.Now.Belief));
        Assert.Equal(new PolledBelief(ObservedBelief.Suspect, 1, At(2)), _cluster.BeliefOf(0, 1));
        Assert.Equal(At(3), _cluster.AnsweredAt(0));
    }

    [Fact]
    public void A_member_that_joins_later_was_absent_before()
    {
        Answer(0, [Alive("n0")], At(1));
        _cluster.Add([Alive("n3")]);

        var change = Assert.Single(Answer(0, [Alive("n0"), Alive("n3")], At(2)));

        Assert.Equal((ObservedBelief.Absent, ObservedBelief.Alive), (change.Before, change.Now.Belief));
        Assert.Equal("n3", _cluster.Member(change.Subject).Name);
    }

    [Fact]
    public void A_new_address_is_used_when_the_old_one_does_not_answer()
    {
        var elsewhere = Alive("n1") with { Address = "10.0.0.2:7946" };

        Assert.Empty(_cluster.Add([elsewhere]));
        _cluster.OnFailed(1, ReachProblem.TimedOut);

        Assert.Equal([1], _cluster.Add([elsewhere]));
        Assert.Equal("10.0.0.2:7946", _cluster.Member(1).Address);
    }

    [Fact]
    public void A_failure_at_the_old_address_is_not_shown_for_the_new_one()
    {
        _cluster.OnFailed(1, ReachProblem.TimedOut);

        _cluster.Add([Alive("n1") with { Address = "10.0.0.2:7946" }]);

        Assert.Null(_cluster.ProblemOf(1));
    }

    [Fact]
    public void The_old_beliefs_of_a_member_that_has_moved_are_not_current()
    {
        Answer(1, [Alive("n1")], At(1));
        _cluster.OnFailed(1, ReachProblem.TimedOut);

        _cluster.Add([Alive("n1") with { Address = "10.0.0.2:7946" }]);

        Assert.False(_cluster.IsCurrent(1));
        Assert.Equal($"it did not answer at {Alive("n1").Address}", _cluster.ProblemOf(1));
    }

    [Fact]
    public void A_name_is_listed_at_a_second_address_while_it_answers_at_the_first()
    {
        Answer(1, [Alive("n1")], At(1));

        var others = _cluster.FindOtherAddresses([Alive("n0"), Alive("n1") with { Address = "10.0.0.2:7946" }]);

        Assert.Equal([(1, "10.0.0.2:7946")], others);
    }

    [Fact]
    public void A_member_behind_address_translation_keeps_the_address_that_was_entered()
    {
        _cluster.FixAddress(1, "192.0.2.1:7001");
        _cluster.OnFailed(1, ReachProblem.TimedOut);

        Assert.Empty(_cluster.Add([Alive("n1")]));
        Assert.Equal("192.0.2.1:7001", _cluster.Member(1).Address);
    }

    [Fact]
    public void Members_beyond_the_limit_are_ignored()
    {
        _cluster.Add(Enumerable.Range(0, 5_000).Select(index => Alive($"other{index}")));

        Assert.Equal(PolledCluster.MaxMembers, _cluster.Count);
        Assert.Empty(Answer(0, [Alive("n0"), Alive("other4999")], At(1)));
    }

    private static PolledMember Alive(string name) => new(name, "127.0.0.1:7946", MemberState.Alive, 1);

    private static Instant At(double seconds) => Instant.FromMilliseconds(1000 * seconds);

    private IReadOnlyList<BeliefChange> Answer(int observer, PolledMember[] members, Instant at) =>
        _cluster.OnAnswered(observer, new PollAnswer(null, members), at);
}
