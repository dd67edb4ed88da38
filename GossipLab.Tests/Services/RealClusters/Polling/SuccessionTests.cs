using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>The verdict after n2 has failed, while n0 and n1 keep running.</summary>
public sealed class SuccessionTests
{
    private static readonly PolledMember Dead = Alive(2) with { State = MemberState.Dead };

    private readonly PolledCluster _cluster = new();
    private MemberAssessor _assessor;
    private PollAnswer _answer = new(null, []) { RemembersFailures = true };
    private Instant _now;

    public SuccessionTests() => _assessor = new MemberAssessor(_cluster);

    [Theory]
    [InlineData(0.5, 0, VerdictKind.Healthy)]
    [InlineData(0.5, 3, VerdictKind.Down)]
    [InlineData(0.25, 0, VerdictKind.Down)]
    public void A_forgotten_node_is_not_down_if_all_slots_are_served(double share, int expected, VerdictKind kind)
    {
        _assessor = new MemberAssessor(_cluster) { Expected = expected };
        _answer = _answer with { RemovesOnlyByCommand = true, OwnShare = share };
        After(1, Dead);

        Assert.Equal((kind, kind), (After(1).Kind, After(1).Kind));
        Assert.Equal(["n2"], After(1, Dead).Down);
    }

    [Theory]
    [InlineData(60, 900, true, VerdictKind.Healthy)]
    [InlineData(60, 901, true, VerdictKind.Down)]
    [InlineData(59, 10, true, VerdictKind.Down)]
    [InlineData(60, 10, false, VerdictKind.Down)]
    public void A_member_that_joined_shortly_before_replaces_one_that_failed_and_was_removed(
        int joinSeconds, int failureSeconds, bool remembersFailures, VerdictKind kind)
    {
        _answer = _answer with { RemembersFailures = remembersFailures };
        After(1, Alive(2));
        After(joinSeconds, Alive(2), Alive(3));

        Assert.Equal(VerdictKind.Down, After(failureSeconds, Dead, Alive(3)).Kind);
        var removed = After(1, Alive(3));

        Assert.Equal(kind, removed.Kind);
        Assert.Equal(kind == VerdictKind.Down, removed.Text.Contains("watch again", StringComparison.Ordinal));
    }

    [Fact]
    public void One_successor_replaces_only_one_member()
    {
        After(1, Alive(2), Alive(4));
        After(60, Alive(2), Alive(4), Alive(3));

        Assert.Single(After(1, Alive(3)).Down);
    }

    [Fact]
    public void A_failed_member_does_not_hide_that_writes_fail()
    {
        _answer = _answer with { RefusesWrites = true };
        Assert.EndsWith("cut off. A primary refuses writes or holds them back.", After(1, Dead).Headline);

        _answer = _answer with { RefusesWrites = false, NeedsServers = true };
        Assert.EndsWith("cut off. Those that answer list no server, so their writes fail.", After(1, Dead).Headline);
    }

    private static PolledMember Alive(int number) => new($"n{number}", $"10.0.0.1:{number + 1}", MemberState.Alive, 1);

    private ClusterVerdict After(int seconds, params PolledMember[] others)
    {
        _now += TimeSpan.FromSeconds(seconds);
        List<PolledMember> all = [Alive(0), Alive(1), .. others];
        _cluster.Add(all);
        for (var number = 0; number < _cluster.Count; number++)
        {
            _cluster.OnFailed(number, ReachProblem.TimedOut);
            if (all.Exists(one => one.Name == _cluster.Member(number).Name && one.State == MemberState.Alive))
            {
                _cluster.OnAnswered(number, _answer with { Members = all }, _now);
            }
        }

        var (members, facts) = _assessor.Read(_now);
        return ClusterVerdict.Of(members, facts);
    }
}
