using System.Threading.Channels;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Views.Texts;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The picture of a watched cluster in which others have removed n0.</summary>
public sealed class RemovedMemberTests : IDisposable
{
    private readonly ObservedCluster _cluster = new(5);
    private readonly SchedulerRig _server = new();
    private readonly Reader _reader = new();
    private readonly RealClusterViewBuilder _builder;

    public RemovedMemberTests() =>
        _builder = new(new() { Kind = NodeKind.Watched, Nodes = 5, Watched = _reader }, TimeProvider.System);

    private (int Kind, int Believers) Ring => (_cluster.MarkOf(new(0)).Ring, _cluster.MarkOf(new(0)).RingAux);

    public void Dispose() => _server.Dispose();

    [Theory]
    [InlineData("aaddd aaddd --aaa --aaa --aaa")]
    [InlineData("aaddd aaddd l-aaa l-aaa l-aaa")]
    [InlineData("aaddd aaddd d-aaa l-aaa --aaa")]
    public void Members_that_the_majority_has_removed_have_a_ring_and_are_listed_first(string lists)
    {
        _reader.First = new("n0", MemberCondition.Disputed);

        var view = Show(1, lists);

        Assert.Equal((NodeMark.Dead, 3), Ring);
        Assert.Equal("0", ClusterSummary.Of(view).Figure);
        Assert.Equal([0, 1, 2, 3, 4], view.Problems.Select(problem => problem.Member.Index));
    }

    [Theory]
    [InlineData(MemberCondition.Disputed)]
    [InlineData(MemberCondition.Down)]
    public void The_removal_of_a_failed_member_counts_at_once(MemberCondition condition)
    {
        _reader.First = new("n0", condition) { HasFailed = true };

        Show(60, "aaaaa laaaa laaaa -aaaa -aaaa");

        Assert.Equal((NodeMark.Dead, 4), Ring);
    }

    [Fact]
    public void A_member_whose_answer_is_overdue_does_not_count_as_reporting()
    {
        _reader.First = new("n0", MemberCondition.Silent) { IsPending = true };

        Assert.Equal(4, Show(60, "aaaaa aaaaa aaaaa aaaaa aaaaa").ObservedNodes);
    }

    [Fact]
    public void The_caption_does_not_take_a_removal_for_a_leave()
    {
        Show(60, "aaaaa laaaa daaaa daaaa daaaa");

        var said = new BeliefTally(_cluster.Narration, new(0)).Describe(WatchedProgram.Memberlist.Query.Words, null);

        Assert.StartsWith("1 of 4 lists n0 as left or removed.", said.Sentence.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_joining_member_gets_a_ring_only_if_others_do_not_learn_of_it()
    {
        const string Lists = "aaaaa aaaaa -aaaa -aaaa -aaaa";
        Show(60, Lists);

        Assert.Equal("5", ClusterSummary.Of(Show(70, Lists)).Figure);
        Assert.Equal((0, 0), Ring);
        Assert.Equal("4", ClusterSummary.Of(Show(71, Lists)).Figure);
        Assert.Equal((NodeMark.Dead, 3), Ring);
        Assert.Empty(Show(72, "aaaaa aaaaa aaaaa aaaaa aaaaa").Problems);
        Assert.Equal((0, 0), Ring);
    }

    [Fact]
    public void A_member_that_has_left_is_neither_a_failure_nor_believed_alive()
    {
        _reader.First = new("n0", MemberCondition.Gone);

        var view = Show(1, "laaaa laaaa laaaa -aaaa -aaaa");

        Assert.Equal((0, 0), Ring);
        Assert.Empty(view.Problems);
        Assert.Equal("4", ClusterSummary.Of(view).Figure);
    }

    [Theory]
    [InlineData(MemberCondition.Disputed, NodeMark.NoValue | NodeMark.Answers)]
    [InlineData(MemberCondition.Down, NodeMark.NoValue)]
    public void The_disc_of_a_doubted_member_tells_whether_it_answers(MemberCondition condition, int fill)
    {
        _reader.First = new("n0", condition);

        Show(1, "aaaaa daaaa daaaa daaaa daaaa");

        Assert.Equal(fill, _cluster.MarkOf(new(0)).Fill);
    }

    [Theory]
    [InlineData(true, NodeMark.Left, NodeMark.HasLeft)]
    [InlineData(false, NodeMark.Unknown, 0)]
    public void A_member_that_is_gone_is_drawn_as_left_only_after_a_leave(bool hasLeft, int ring, int badges)
    {
        _reader.First = new("n0", MemberCondition.Gone) { HasLeft = hasLeft };
        Show(1, "laaaa laaaa laaaa -aaaa -aaaa");

        _cluster.SetProcessState(new(0), ProcessState.Unknown);

        Assert.Equal((ring, badges), (Ring.Kind, (int)_cluster.MarkOf(new(0)).Badges));
    }

    [Theory]
    [InlineData(MemberCondition.Silent)]
    [InlineData(MemberCondition.Down)]
    public void A_freeze_begins_with_the_first_question_that_got_no_answer(MemberCondition condition)
    {
        var recorder = new WatchRecorder();
        recorder.Record([new("n0", MemberCondition.Healthy)], new(), DateTimeOffset.UnixEpoch);
        _reader.First = new("n0", condition) { Silence = TimeSpan.FromSeconds(5) };

        var report = recorder.Record([_reader.First], new(), DateTimeOffset.UnixEpoch.AddSeconds(60));
        var view = Show(60, "aaaaa daaaa daaaa daaaa daaaa");

        Assert.Equal((EpisodeKind.Silent, 55), (report.History[0].Kind, report.History[0].From.Second));
        Assert.Equal(Instant.FromMilliseconds(55_000), view.Problems[0].Since);
    }

    private static MemberState StateOf(char letter) =>
        letter switch { 'a' => MemberState.Alive, 'd' => MemberState.Dead, _ => MemberState.Left };

    // Each word is the list of one member, with a letter for alive, dead or left, or a dash for not listed.
    private RealClusterView Show(int second, string lists)
    {
        _cluster.AdvanceTo(Instant.FromMilliseconds(1_000 * second));
        foreach (var (index, list) in lists.Split(' ').Index())
        {
            var members = list.Index().Where(one => one.Item != '-')
                .Select(one => new MemberReport(new(one.Index), StateOf(one.Item), 1));
            _cluster.SetName(new(index), $"n{index}");
            _cluster.SetProcessState(new(index), ProcessState.Running);
            _cluster.OnStreamOpened(new(index));
            _cluster.OnStateReported(new(index), new(null, 1, null, [.. members]));
        }

        var baseline = new BaselineService(_server.Scheduler, SchedulerRig.Visitor);
        return _builder.Build(_cluster, new(), baseline, baseline);
    }

    private sealed record Reader() : WatchedCluster(Members: [])
    {
        public MemberReading? First { get; set; }

        public override string Program => "Consul";

        internal override WatchReport? Report => First is null ? null : WatchReport.None with { Members = [First] };

        internal override IClusterReader Open(ChannelWriter<NodeObservation> observations, NodeReach reach) =>
            throw new NotSupportedException();
    }
}
