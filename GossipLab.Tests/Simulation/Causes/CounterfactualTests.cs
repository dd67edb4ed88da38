using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>A counterfactual is the original run with exactly one change.</summary>
public sealed class CounterfactualTests
{
    private static readonly Instant Asked = Instant.FromMilliseconds(11_000);
    private static readonly Scenario Stall = ScenarioLibrary.Find("stall-false-death")!.Scenario; // It exists.

    private readonly Inquiry _inquiry = new(Stall, CauseQuestion.OfBelief(new NodeId(7), new NodeId(3)), Asked);
    private readonly CounterfactualSearch _search;

    public CounterfactualTests()
    {
        _inquiry.Play(() => true);
        _search = new CounterfactualSearch(_inquiry, _inquiry.Explain()!); // n7 knows n3.
    }

    [Fact]
    public void Without_the_pause_n7_would_not_believe_n3_dead()
    {
        _search.Continue(() => true);

        var stall = _search.Results.Single(result => result.Change.Text == "without \"pause n3 for 9 s\" at 3.0 s");
        Assert.True(stall.Flips);
        Assert.Equal("n7 lists n3 as alive", stall.Outcome);
        Assert.Contains(_search.Results, result => !result.Flips);
    }

    [Fact]
    public void Every_result_equals_a_new_run_with_that_change()
    {
        _search.Continue(() => true);

        foreach (var result in _search.Results)
        {
            var fresh = new SimulatedCluster(result.Change.ApplyTo(Stall));
            fresh.RunUntil(Asked);
            Assert.Equal(QuestionSubject.Of(_inquiry.Question, fresh), result.Outcome);
        }
    }

    [Fact]
    public void Cheap_changes_are_tried_first_and_settings_last()
    {
        var moments = _search.Candidates.Select(change => change.From).ToArray();

        Assert.Equal(moments.OrderDescending(), moments);
        Assert.InRange(_search.Candidates.Count, 8, CounterfactualSearch.MaxCandidates);
        Assert.All(_search.Candidates.TakeLast(4), change => Assert.NotNull(change.Node));
    }

    [Fact]
    public void An_interrupted_search_continues_where_it_stopped()
    {
        var pauses = 0;

        while (!_search.Continue(() => false))
        {
            pauses++;
        }

        var other = new CounterfactualSearch(_inquiry, _inquiry.Explain()!); // n7 knows n3.
        other.Continue(() => true);
        Assert.True(pauses >= _search.Candidates.Count - 1);
        Assert.Equal(other.Results.Select(Line), _search.Results.Select(Line));
    }

    [Fact]
    public void A_branch_with_a_change_has_the_verified_outcome()
    {
        _search.Continue(() => true);
        var flip = _search.Results.First(result => result.Flips && result.Change.FitsBranch);
        var history = new RunHistory(Stall, []);
        history.RunUntil(Asked);

        history.JumpTo(history.Branch, Destination.To(flip.Change.From - TimeSpan.FromMicroseconds(1)));
        var branch = history.Fork("what if", flip.Change.ApplyTo(Stall).Commands);
        history.RunUntil(Asked);

        Assert.Equal(flip.Outcome, QuestionSubject.Of(_inquiry.Question, history.Cluster));
        Assert.Equal(flip.Change.ApplyTo(Stall).Commands, history.ScenarioOf(branch).Commands);
    }

    [Fact]
    public void A_branch_cannot_change_commands_before_its_fork()
    {
        var history = new RunHistory(Stall, []);
        history.RunUntil(Asked);

        Assert.Throws<ArgumentException>(() => history.Fork("what if", []));
    }

    private static string Line(Counterfactual result) => $"{result.Change.Text}: {result.Outcome}, {result.Flips}";
}
