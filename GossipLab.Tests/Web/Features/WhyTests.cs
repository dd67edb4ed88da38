using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Views.Why;
using GossipLab.Web.Features.Why;

namespace GossipLab.Tests.Web.Features;

/// <summary>The list and the drawing of an explanation, and branches created from it.</summary>
public sealed class WhyTests : IDisposable
{
    private static readonly Instant Asked = Instant.FromMilliseconds(11_000);
    private static readonly Scenario Stall = ScenarioLibrary.Find("stall-false-death")!.Scenario; // In the library.
    private static readonly CauseQuestion WhyDead = CauseQuestion.OfBelief(new NodeId(7), new NodeId(3));

    private readonly SchedulerRig _server = new();

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task The_list_follows_the_chain_and_indents_where_several_causes_were_needed()
    {
        var lines = CauseOutline.Of((await AnswerAsync(WhyDead)).Graph!); // There is an answer.

        Assert.Equal(0, lines[0].Depth);
        Assert.All(lines.TakeWhile(line => line.Needs <= 1), line => Assert.Equal(0, line.Depth));
        var death = lines.Single(line => line.Node.Rule == Rule.SuspicionTimeout);
        Assert.Equal(4, death.Needs); // The suspicion, two confirmations, and the missing refutation.
        Assert.Contains(death.Details, detail => detail.StartsWith("the suspicion lasted "));
        Assert.InRange(lines.Max(line => line.Depth), 2, CauseOutline.MaxDepth);
        Assert.Equal(lines.Count, lines.Select(line => line.Node.Id).Distinct().Count());
    }

    [Fact]
    public async Task The_graph_shows_few_causes_first_and_all_on_request()
    {
        var graph = (await AnswerAsync(WhyDead)).Graph!; // There is an answer.

        var few = CausePlot.Of(graph, isWhole: false);
        var whole = CausePlot.Of(graph, isWhole: true);

        Assert.InRange(few.Boxes.Count, 5, CausePlot.FewBoxes + 1); // Commands are drawn beyond the limit.
        Assert.True(few.Hidden > 0);
        Assert.Equal(0, whole.Hidden);
        Assert.True(whole.Boxes.Count > few.Boxes.Count);
        Assert.Contains(few.Boxes, box => box.Mark == "command");
        Assert.Contains(few.Edges, edge => edge.Label == "n4 → n30 → n9");
    }

    [Fact]
    public async Task Boxes_do_not_overlap_and_causes_are_left_of_their_effects()
    {
        var plot = CausePlot.Of((await AnswerAsync(WhyDead)).Graph!, isWhole: true); // There is an answer.

        Assert.Equal(plot.Boxes.Count, plot.Boxes.Select(box => (box.X, box.Y)).Distinct().Count());
        Assert.All(plot.Edges, edge => Assert.True(edge.Cause.X < edge.Effect.X));
        Assert.All(plot.Boxes, box => Assert.InRange(box.X + box.Width, 0, plot.Width));
        Assert.All(plot.Boxes, box => Assert.InRange(box.Y + box.Height, 0, plot.Height));
        Assert.All(plot.Boxes, box => Assert.Equal(box.Title, string.Join(' ', box.Lines)));
    }

    [Fact]
    public async Task A_node_that_believes_another_dead_is_not_asked_why_it_does_not()
    {
        var run = await AnswerAsync(WhyDead);

        var related = WhyText.RelatedTo(WhyDead, run.Graph?.Root.Belief);

        Assert.Equal([CauseQuestionKind.NotCleared], related.Select(question => question.Kind));
    }

    [Fact]
    public void A_node_with_the_newest_value_is_not_asked_why_it_lacks_it() =>
        Assert.Empty(WhyText.RelatedTo(CauseQuestion.OfValue(WhyDead.Node), isInformed: true));

    [Fact]
    public async Task A_change_opens_as_a_branch_and_keeps_the_original_run()
    {
        await using var lab = await LabRig.OpenAtAsync(Stall, Asked);
        var run = await AnswerAsync(WhyDead);
        var flip = run.Results.First(result => result is { Flips: true, Change.FitsBranch: true });

        Assert.True((await lab.SendAsync(new ForkWithChange(0, flip.Change, Asked))).IsDone);

        Assert.Equal(Asked, lab.View.Now);
        Assert.Equal(flip.Change.Text, lab.View.Timeline.Branch.Name);
        Assert.Equal(flip.Change.ApplyTo(Stall).Commands, lab.View.Scenario.Commands);
        Assert.Equal(2, lab.View.Timeline.Branches.Count);
        Assert.Equal(Asked, lab.View.Timeline.Branches[0].Edge);
    }

    [Fact]
    public async Task A_change_of_settings_cannot_become_a_branch()
    {
        await using var lab = await LabRig.OpenAtAsync(Stall, Asked);
        var change = new RunChange("if") { Node = Stall.Node };

        Assert.NotNull(await lab.SendAsync(new ForkWithChange(0, change, Asked)));
    }

    [Fact]
    public async Task A_run_that_is_disposed_before_the_answer_is_canceled()
    {
        using var run = new WhyRun(_server.Runs, new WhyMoment(Stall, 0, Asked, long.MaxValue), WhyDead, () => { });
        run.Dispose();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(run.AnswerAsync);

        Assert.Equal(WhyStage.Playing, run.Stage);
    }

    [Fact]
    public async Task A_question_about_the_value_becomes_one_about_a_key_that_the_node_lacks()
    {
        var scenario = ScenarioLibrary.Find("keys-deleted-returns")!.Scenario; // In the library.
        var moment = new WhyMoment(scenario, 0, Asked, long.MaxValue);
        using var run = new WhyRun(_server.Runs, moment, CauseQuestion.OfValue(new NodeId(7)), () => { });

        await run.AnswerAsync();

        Assert.Equal("Why is n7 not up to date for key k?", WhyText.Title(run.Question));
        Assert.Equal("Since 1.0 s, a partition has separated n7 from all nodes that had it.",
            WhyText.SummaryOf(run.Graph!)); // There is an answer.
        Assert.Equal(["Why?"], WhyText.OthersOf(run, isInformed: false).Select(WhyText.LabelOf));
    }

    [Fact]
    public async Task The_drawing_of_a_returned_key_shows_the_deletion_and_the_partition()
    {
        var scenario = ScenarioLibrary.Find("keys-deleted-returns")!.Scenario; // In the library.
        var moment = new WhyMoment(scenario, 0, Instant.FromMilliseconds(70_000), long.MaxValue);
        using var run = new WhyRun(_server.Runs, moment, CauseQuestion.OfItem(new NodeId(3), 10), () => { });
        await run.AnswerAsync();

        var plot = CausePlot.Of(run.Graph!, isWhole: false); // There is an answer.

        Assert.Equal(
            ["command at 1.0 s: partition cut: n7 apart from the others", "command at 2.0 s: delete k at n0"],
            plot.Boxes.Where(box => box.Mark == "command").Select(box => box.Title).Order());
    }

    private async Task<(CauseGraph? Graph, IReadOnlyList<Counterfactual> Results)> AnswerAsync(
        CauseQuestion question)
    {
        using var run = new WhyRun(_server.Runs, new WhyMoment(Stall, 0, Asked, long.MaxValue), question, () => { });
        await run.AnswerAsync();
        while (run.Results.Count < run.Candidates)
        {
            await run.SearchAsync();
        }

        return (run.Graph, run.Results);
    }
}
