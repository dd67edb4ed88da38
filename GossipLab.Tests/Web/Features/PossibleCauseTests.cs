using GossipLab.Analysis.Papers;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Why;
using GossipLab.Web.Features.Why;
using static GossipLab.Analysis.Papers.OverlayScenario;
using static GossipLab.Tests.TestKit.KeyRuns;
using static GossipLab.Tests.TestKit.OverlayRuns;

namespace GossipLab.Tests.Web.Features;

/// <summary>The drawing for a message or an estimate shows a fault as a cause only after a re-run.</summary>
public sealed class PossibleCauseTests
{
    private static readonly Scenario Flood = Of(2, 1, "payload.kind=flood");
    private static readonly CauseQuestion Delivery = new(CauseQuestionKind.Delivery, N(1), N(0), 1);

    [Fact]
    public void Two_faults_that_hide_each_other_are_drawn_but_not_as_causes()
    {
        var scenario = Flood.Then(1, new PauseNode(N(1), null), new CreatePartition("one", [N(1)]))
            .Then(2, new SetValue(N(0), 1));

        var faults = Draw(scenario, Delivery, 3).Boxes.Where(box => box.Mark == "command").ToList();

        Assert.Equal(2, faults.Count);
        Assert.All(faults, box => Assert.True(box.IsUnconfirmed));
        Assert.All(faults, box => Assert.Equal(WhyText.Unconfirmed, string.Join(' ', box.Verdict)));
    }

    [Fact]
    public void A_fault_becomes_a_cause_with_its_re_run_and_has_told_nobody()
    {
        var scenario = Flood.Then(1, new PauseNode(N(1), TimeSpan.FromSeconds(2))).Then(2, new SetValue(N(0), 1));

        var plot = Draw(scenario, Delivery, 4);

        Assert.Single(CausePlot.Of(plot.Graph, isWhole: true).Boxes, box => box.IsUnconfirmed);
        Assert.DoesNotContain(plot.Boxes, box => box.IsUnconfirmed);
        Assert.Equal("", plot.Edges.Single(edge => edge.Cause.Title.Contains("pause")).Label);
        Assert.Equal("n0", plot.Edges.Single(edge => edge.Cause.Title.Contains("published")).Label);
        Assert.Equal("The message went n0 → n1.", WhyText.PathOf(Delivery, plot.Graph));
    }

    [Fact]
    public void The_drawing_of_an_estimate_has_the_start_of_its_epoch_and_fits_a_phone()
    {
        var plot = Draw(BuiltIn("push-sum").Then(5, new KillNode(N(7))), CauseQuestion.OfEstimate(N(2)), 20);

        Assert.Contains(plot.Boxes, box => box.Title == "epoch 0 began at 0.0 s");
        Assert.InRange(plot.Width, 0, 290);
    }

    private static CausePlot Draw(Scenario scenario, CauseQuestion question, double seconds)
    {
        var inquiry = new Inquiry(scenario, question, KeyScenario.At(seconds));
        inquiry.Play(() => true);
        var graph = Assert.IsType<CauseGraph>(inquiry.Explain());
        var search = new CounterfactualSearch(inquiry, graph);
        search.Continue(() => true);
        return CausePlot.Of(graph, isWhole: true, search.Results);
    }
}
