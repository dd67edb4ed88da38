using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The model of a real cluster contains only what was observed.</summary>
public sealed class ObservedClusterTests
{
    private const byte RingUnknown = 6, RingSuspect = 2, RingDead = 3, BadgeDown = 1;

    [Fact]
    public void Without_observations_everything_is_unknown()
    {
        var cluster = new ObservedCluster(3);

        cluster.SetProcessState(N(1), ProcessState.Starting);

        Assert.Null(cluster.Node(N(1)).Value);
        Assert.Equal(ObservedBelief.Unknown, cluster.Beliefs.Of(N(1), N(0)));
        Assert.Equal(2, cluster.Beliefs.CountsOf(N(0)).Unknown);
        Assert.Equal(1, cluster.Census.Unknown);
        Assert.Equal(RingUnknown, cluster.MarkOf(N(1)).Ring);
    }

    [Fact]
    public void A_missing_member_in_a_report_is_recorded_as_absent()
    {
        var cluster = Running(3);

        cluster.OnStateReported(N(0), Report(7, 1, (N(0), MemberState.Alive), (N(1), MemberState.Alive)));

        Assert.Equal(ObservedBelief.Alive, cluster.Beliefs.Of(N(0), N(1)));
        Assert.Equal(ObservedBelief.Absent, cluster.Beliefs.Of(N(0), N(2)));
        Assert.Equal(ObservedBelief.Unknown, cluster.Beliefs.Of(N(1), N(2)));
    }

    [Fact]
    public void The_beliefs_of_other_nodes_are_counted_without_the_node_itself()
    {
        var cluster = Running(4);

        Believe(cluster, 0, 3, MemberState.Suspect, Rule.SuspectAccepted);
        Believe(cluster, 1, 3, MemberState.Dead, Rule.DeadAccepted);
        Believe(cluster, 3, 3, MemberState.Suspect, Rule.SuspectAccepted);
        Believe(cluster, 0, 3, MemberState.Dead, Rule.SuspicionTimeout);

        Assert.Equal(0, cluster.Beliefs.CountsOf(N(3)).Suspect);
        Assert.Equal(2, cluster.Beliefs.CountsOf(N(3)).Dead);
        Assert.Equal(1, cluster.Beliefs.CountsOf(N(3)).Unknown);
        Assert.Equal((RingDead, (byte)2), (cluster.MarkOf(N(3)).Ring, cluster.MarkOf(N(3)).RingAux));
    }

    [Fact]
    public void The_value_and_beliefs_of_a_killed_node_are_cleared()
    {
        var cluster = Running(3);
        cluster.OnStateReported(N(2), Report(7, 1, (N(0), MemberState.Alive)));
        Believe(cluster, 0, 2, MemberState.Suspect, Rule.SuspectAccepted);

        cluster.SetProcessState(N(2), ProcessState.Ended, ReachProblem.Other("killed"));

        Assert.Null(cluster.Node(N(2)).Value);
        Assert.Equal(ObservedBelief.Unknown, cluster.Beliefs.Of(N(2), N(0)));
        Assert.Equal(ObservedBelief.Suspect, cluster.Beliefs.Of(N(0), N(2)));
        Assert.Equal(BadgeDown, cluster.MarkOf(N(2)).Badges);
        Assert.Equal(RingSuspect, cluster.MarkOf(N(2)).Ring);
        Assert.Equal(2, cluster.Census.Running);
    }

    [Fact]
    public void The_curve_counts_running_nodes_that_reported_the_newest_value()
    {
        var cluster = Running(3);
        cluster.AdvanceTo(Instant.FromMilliseconds(1000));

        cluster.OnEventReported(N(0), Instant.FromMilliseconds(1000), Learned(Rule.ValueSet, 9, 1, writer: 0, from: 0));
        cluster.OnEventReported(N(1), Instant.FromMilliseconds(1400),
            Learned(Rule.ValueAccepted, 9, 1, writer: 0, from: 0));
        cluster.OnEventReported(N(2), Instant.FromMilliseconds(1700),
            Learned(Rule.ValueAccepted, 9, 1, writer: 0, from: 1));
        cluster.AdvanceTo(Instant.FromMilliseconds(2000));

        var points = cluster.Curve(10);
        Assert.Equal([(1000, 1), (1400, 2), (1700, 3), (2000, 3)],
            points.Where(point => point.Informed > 0).Select(point => (point.At.Milliseconds, point.Informed)));
        Assert.Equal(Instant.FromMilliseconds(1000), cluster.SetAt);
        Assert.Equal(Instant.FromMilliseconds(1700), cluster.InformedAt);
        Assert.Equal(N(1), cluster.Node(N(2)).LearnedFrom);
    }

    [Fact]
    public void A_cluster_with_an_unknown_running_node_is_not_informed()
    {
        var cluster = Running(2);

        cluster.OnEventReported(N(0), Instant.Zero, Learned(Rule.ValueSet, 9, 1, writer: 0, from: 0));

        Assert.False(cluster.Census.IsConverged);
        Assert.Equal((1, 2, 1), (cluster.Census.Informed, cluster.Census.Running, cluster.Census.Unknown));
    }

    [Fact]
    public void Two_values_of_one_generation_keep_their_two_colors()
    {
        var cluster = Running(3);
        cluster.OnEventReported(N(0), Instant.Zero, Learned(Rule.ValueSet, 8, 1, writer: 0, from: 0));
        cluster.OnEventReported(N(1), Instant.Zero, Learned(Rule.ValueSet, 9, 1, writer: 1, from: 1));
        var before = cluster.Census.SlotOf(cluster.Node(N(1)).Value);

        cluster.OnEventReported(N(0), Instant.Zero, Learned(Rule.ValueTieWon, 9, 1, writer: 1, from: 1));

        Assert.Equal(2, before);
        Assert.Equal(2, cluster.Census.SlotOf(cluster.Node(N(0)).Value));
        Assert.Single(cluster.Census.Values);
    }

    [Fact]
    public void With_a_selected_observer_the_ring_shows_its_belief()
    {
        var cluster = Running(3);
        Believe(cluster, 0, 2, MemberState.Suspect, Rule.SuspectAccepted);

        cluster.Lens = N(1);

        Assert.Equal(RingUnknown, cluster.MarkOf(N(2)).Ring);
        cluster.Lens = N(0);
        Assert.Equal(RingSuspect, cluster.MarkOf(N(2)).Ring);
    }

    [Fact]
    public void Unknown_nodes_are_ignored()
    {
        var cluster = Running(2);

        Believe(cluster, 0, 5, MemberState.Dead, Rule.DeadAccepted);
        cluster.OnStateReported(N(0), Report(1, 0, (NodeId.None, MemberState.Alive), (N(7), MemberState.Alive)));

        Assert.Equal(ObservedBelief.Absent, cluster.Beliefs.Of(N(0), N(1)));
    }

    [Fact]
    public void A_member_that_joins_later_is_added_up_to_a_limit()
    {
        var cluster = Running(2);
        Believe(cluster, 0, 1, MemberState.Suspect, Rule.SuspectAccepted);

        for (var index = 2; index < ObservedCluster.MaxMembers + 5; index++)
        {
            ObservationReducer.Apply(cluster, new MemberFound(N(index), $"web-{index}", "10.0.0.9:7946"));
        }

        ObservationReducer.Apply(cluster, new NodeAnswered(N(ObservedCluster.MaxMembers + 1), 0));
        Assert.Equal(ObservedCluster.MaxMembers, cluster.NodeCount);
        Assert.Equal(("web-2", "10.0.0.9:7946"), (cluster.Node(N(2)).Name, cluster.Node(N(2)).Address));
        Assert.Equal(ProcessState.Unknown, cluster.Node(N(2)).Process);
        Assert.Equal(ObservedBelief.Suspect, cluster.Beliefs.Of(N(0), N(1)));
        Assert.Equal(ObservedCluster.MaxMembers - 1, cluster.Beliefs.CountsOf(N(2)).Unknown);
    }

    [Fact]
    public void The_log_keeps_a_bounded_number_of_events()
    {
        var cluster = Running(2);

        for (var count = 0; count < ObservedCluster.LogCapacity + 5; count++)
        {
            cluster.OnCommand(new KillNode(N(0)));
        }

        Assert.Equal(ObservedCluster.LogCapacity, cluster.Log.Count);
        Assert.Equal(5, cluster.LogForgotten);
    }

    [Fact]
    public void The_narrator_tells_the_death_of_a_real_node_from_its_reports()
    {
        var cluster = Running(3);
        var narrator = cluster.Narration.Narrator;
        cluster.OnCommand(new KillNode(N(2)));
        cluster.SetProcessState(N(2), ProcessState.Ended);
        cluster.AdvanceTo(Instant.FromMilliseconds(6_200));

        Believe(cluster, 0, 2, MemberState.Suspect, Rule.SuspectAccepted);
        Believe(cluster, 0, 2, MemberState.Dead, Rule.SuspicionTimeout);
        narrator.Settle(cluster.Now);
        var beforeLastReport = narrator.Describe().Sentence.Text;
        Believe(cluster, 1, 2, MemberState.Dead, Rule.DeadAccepted);
        narrator.Settle(cluster.Now);

        // n1 had reported nothing, so it was unknown whether it had heard.
        Assert.Equal("1 of 2 believes that n2 is dead.", beforeLastReport);
        Assert.Equal(
            [
                "n2 is killed. Nobody is told about a crash.",
                "n0 suspects n2: a timer starts, and n0 tells the others.", "n0 declares n2 dead: its timer ran out.",
                "Both others know that n2 is dead, 6.2 s after the crash.",
            ],
            narrator.Log.Remarks.Select(remark => remark.Sentence.Text));
        Assert.Equal(0, cluster.MarkOf(N(1)).ToldBy); // Nodes do not report who forwarded an update.
    }

    [Fact]
    public void A_reported_value_is_drawn_as_a_message_and_stays_as_an_arrow()
    {
        var cluster = Running(3);

        cluster.OnEventReported(N(0), cluster.Now, Learned(Rule.ValueSet, 7, 1, writer: 0, from: 0));
        cluster.OnEventReported(N(2), cluster.Now, Learned(Rule.ValueAccepted, 7, 1, writer: 0, from: 0));

        var message = Assert.Single(cluster.SentMessages);
        Assert.Equal((N(0), N(2), MessageKind.Push), (message.From, message.To, message.Kind));
        Assert.Equal([0, 0, 1], Enumerable.Range(0, 3).Select(index => (int)cluster.MarkOf(N(index)).InformedBy));
        Assert.Equal(NodeMark.NoValue, cluster.MarkOf(N(1)).Fill);
    }

    [Fact]
    public void The_timer_of_a_real_suspicion_follows_the_reported_confirmations()
    {
        var cluster = Running(4);
        var suspect = new NodeEvent(
            NodeEventKind.BeliefChanged, Rule.SuspectAccepted, N(2), N(0), MemberState.Suspect, 1, 24_000_000);

        cluster.OnEventReported(N(0), Instant.Zero, suspect);
        cluster.OnEventReported(N(0), Instant.FromMilliseconds(1_000),
            suspect with { Kind = NodeEventKind.Upkeep, Rule = Rule.SuspectConfirmed, Value = 3_000_000 });

        Assert.Equal([new(N(2), N(0), Instant.Zero, Instant.FromMilliseconds(4_000))], cluster.SuspicionArcs());
    }

    [Theory]
    [InlineData(false, "a confirmation has cut its timer short.")]
    [InlineData(true, "its timer ran out.")]
    public void A_confirmation_explains_only_the_end_of_the_timer_that_it_has_shortened(bool isRefuted, string reason)
    {
        var cluster = Running(4);
        var suspect = new NodeEvent(
            NodeEventKind.BeliefChanged, Rule.SuspectAccepted, N(2), N(0), MemberState.Suspect, 1, 24_000_000);
        var confirmed = suspect with { Kind = NodeEventKind.Upkeep, Rule = Rule.SuspectConfirmed, Value = 500_000 };
        var alive = suspect with { Rule = Rule.AliveAccepted, State = MemberState.Alive, Number = 2 };
        var dead = suspect with { Rule = Rule.SuspicionTimeout, State = MemberState.Dead, Number = 2 };
        List<NodeEvent> events = [suspect, confirmed with { From = N(1) }];
        if (isRefuted)
        {
            events.AddRange(alive, suspect with { Number = 2 });
        }

        foreach (var what in events.Append(dead))
        {
            cluster.OnEventReported(N(0), cluster.Now, what);
        }

        Assert.Equal($"n0 declares n2 dead: {reason}", cluster.Narration.Narrator.Log.Last?.Sentence.Text);
    }

    private static NodeId N(int index) => new(index);

    private static ObservedCluster Running(int nodes)
    {
        var cluster = new ObservedCluster(nodes);
        for (var index = 0; index < nodes; index++)
        {
            cluster.SetProcessState(N(index), ProcessState.Starting);
            cluster.SetProcessState(N(index), ProcessState.Running);
        }

        return cluster;
    }

    private static NodeReport Report(long value, long generation, params (NodeId, MemberState)[] members) => new(
        new VersionedValue(value, new Generation(generation), N(0)), 1, 0,
        [.. members.Select(member => new MemberReport(member.Item1, member.Item2, 1))]);

    private static NodeEvent Learned(Rule rule, long value, long generation, int writer, int from) => NodeEvent.OfValue(
        NodeEventKind.ValueChanged, rule, N(from), new VersionedValue(value, new Generation(generation), N(writer)));

    private static void Believe(ObservedCluster cluster, int observer, int subject, MemberState state, Rule rule) =>
        cluster.OnEventReported(N(observer), cluster.Now, new NodeEvent(
            NodeEventKind.BeliefChanged, rule, N(subject), N(observer), state, 1, 0));
}
