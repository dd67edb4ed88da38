using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The problems of a watched cluster: who is down, since when, and why.</summary>
public sealed class OutageTests
{
    private readonly ObservedCluster _cluster = new(4);
    private readonly ProblemTracker _problems = new();

    public OutageTests()
    {
        foreach (var node in _cluster.Nodes.ToArray())
        {
            _cluster.SetName(node.Id, $"web-{node.Id.Index}");
            _cluster.SetProcessState(node.Id, ProcessState.Unknown);
            Answer(node.Id, MemberState.Alive);
        }
    }

    [Fact]
    public void A_death_is_measured_from_the_last_answer_until_all_others_know_it()
    {
        KillLast();

        var problem = Assert.Single(_problems.Update(_cluster));

        Assert.Equal((ObservedBelief.Dead, 3, 3), (problem.Belief, problem.Believers, problem.Observers));
        Assert.Equal((At(8), TimeSpan.FromSeconds(6)), (problem.Since, problem.Detection));
        Assert.Equal("connection refused", problem.Problem);
    }

    [Fact]
    public void A_dead_member_stays_in_the_list_when_the_others_no_longer_list_it()
    {
        KillLast();
        _problems.Update(_cluster);

        _cluster.AdvanceTo(At(59));
        Answer(new(0), last: null);
        Assert.Equal(3, Assert.Single(_problems.Update(_cluster)).Believers);
        Others(state: null, at: 60);

        var problem = Assert.Single(_problems.Update(_cluster));
        Assert.Equal((ObservedBelief.Dead, 3, 3), (problem.Belief, problem.Believers, problem.Observers));
        Answer(new(3), MemberState.Alive);
        Others(MemberState.Alive, at: 61);
        Assert.Empty(_problems.Update(_cluster));
    }

    [Fact]
    public void The_log_of_an_agent_names_the_accuser()
    {
        ObservationReducer.Apply(_cluster, Logged(LogEventKind.Suspicion, "web-3", isNew: true));
        ObservationReducer.Apply(_cluster, Logged(LogEventKind.FailedPing, "web-3", isNew: false));
        ObservationReducer.Apply(_cluster, Logged(LogEventKind.FailedPing, "stranger", isNew: true));

        var reported = Assert.Single(_cluster.Log);
        Assert.Equal((new NodeId(1), Rule.ProbeFailed, new NodeId(3)),
            (reported.Stamp.Node, reported.What.Rule, reported.What.Subject));
        Assert.Equal(["web-1: a line", "web-1: a line"], _cluster.Evidence.LinesAbout(new(3), _cluster.Names));
    }

    [Fact]
    public void Only_the_latest_lines_about_a_member_are_kept()
    {
        for (var count = 0; count < 3 * AgentEvidence.MaxLines; count++)
        {
            ObservationReducer.Apply(_cluster, Logged(LogEventKind.FailedPing, "web-3", isNew: false));
        }

        Assert.Equal(AgentEvidence.MaxLines, _cluster.Evidence.LinesAbout(new(3), _cluster.Names).Count);
    }

    [Theory]
    [InlineData(ReachProblemKind.TimedOut, typeof(PauseNode))]
    [InlineData(ReachProblemKind.Other, typeof(KillNode))]
    public void The_kind_of_the_problem_tells_a_pause_from_a_crash(ReachProblemKind kind, Type command)
    {
        ObservationReducer.Apply(_cluster, new StreamLost(new(3), 0, new ReachProblem(kind, "any words")));

        Assert.IsType(command, Assert.Single(_cluster.Outages.CommandsUntil(At(1))).Command);
    }

    [Fact]
    public void A_node_that_replies_with_an_error_is_not_replayed_as_killed()
    {
        var problem = new ReachProblem(ReachProblemKind.ErrorReply, "the node needs a password");

        ObservationReducer.Apply(_cluster, new StreamLost(new(3), 0, problem));

        Assert.Empty(_cluster.Outages.CommandsUntil(At(1)));
    }

    [Fact]
    public void The_last_ten_minutes_become_commands_of_a_run()
    {
        var history = new OutageHistory();
        history.OnLost(At(10), new KillNode(new(1)));
        history.OnReturned(new(1), At(700));
        history.OnLost(At(800), new PauseNode(new(2), null));
        history.OnReturned(new(2), At(805));
        history.OnLost(At(807), new KillNode(new(3)));

        var commands = history.CommandsUntil(At(900));

        Assert.Equal(
            [
                new TimedCommand(At(10), new PauseNode(new(2), null)),
                new TimedCommand(At(15), new ResumeNode(new(2))),
                new TimedCommand(At(17), new KillNode(new(3))),
            ],
            commands);
    }

    [Theory]
    [InlineData(4, -1)]
    [InlineData(6, 0)]
    [InlineData(9, 0)] // The last answer may be a second old.
    [InlineData(12, 1)]
    public void A_death_outside_of_the_simulated_range_is_marked(int seconds, int mark)
    {
        BaselinePoint[] points =
        [
            new(TimeSpan.Zero, 0, 0, 0), new(TimeSpan.FromSeconds(5), 0, 2, 3), new(TimeSpan.FromSeconds(8), 3, 3, 3),
        ];
        var expected = ExpectedDetection.Of(new BaselineBand(points, 200));
        var death = new MemberProblem(new(3), ObservedBelief.Dead, 3, 3) { Detection = TimeSpan.FromSeconds(seconds) };

        Assert.Equal(mark, expected?.Compare(death, nodes: 4));
    }

    private static Instant At(int seconds) => Instant.FromMilliseconds(1000 * seconds);

    private static AgentLogged Logged(LogEventKind kind, string subject, bool isNew) =>
        new("web-1", new LogLine(kind, subject), "a line", isNew);

    private void KillLast()
    {
        _cluster.AdvanceTo(At(4));
        Answer(new(3), MemberState.Alive);
        _cluster.AdvanceTo(At(5));
        ObservationReducer.Apply(_cluster, new StreamLost(new(3), 0, ReachProblem.Other("connection refused")));
        Others(MemberState.Suspect, at: 8);
        Assert.Equal(ObservedBelief.Suspect, Assert.Single(_problems.Update(_cluster)).Belief);
        Others(MemberState.Dead, at: 10);
    }

    private void Others(MemberState? state, int at)
    {
        _cluster.AdvanceTo(At(at));
        for (var node = 0; node < 3; node++)
        {
            Answer(new(node), state);
        }
    }

    // The state is that of the last member.
    private void Answer(NodeId node, MemberState? last)
    {
        MemberReport[] members = [.. Enumerable.Range(0, 3).Select(index => new MemberReport(new(index), 0, 1))];
        NodeObservation[] answer =
        [
            new NodeAnswered(node, 0), new StreamOpened(node, 0),
            new StateStated(node, 0, new NodeReport(null, 1, null,
                last is { } state ? [.. members, new MemberReport(new(3), state, 1)] : members)),
        ];
        Array.ForEach(answer, one => ObservationReducer.Apply(_cluster, one));
    }
}
