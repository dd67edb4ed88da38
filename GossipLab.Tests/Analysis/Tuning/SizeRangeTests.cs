using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Operations.Tuning;

namespace GossipLab.Tests.Analysis.Tuning;

/// <summary>Advice holds for a cluster that is a tenth smaller or larger, or says where it stops.</summary>
public sealed class SizeRangeTests
{
    [Fact]
    public void Advice_for_a_round_number_says_where_it_stops_and_a_search_there_agrees()
    {
        var plan = Check(100, "gossip_lan { retransmit_mult = 5 }");
        var picture = TuningPicture.Of(TuningRig.Finish(plan));

        var edge = Assert.Single(new SizeRange(plan, picture.Best!).Edges);

        var measured = TuningRig.Finish(plan with { Cluster = plan.Cluster with { Nodes = 99 } }).Ranked()[0];
        Assert.Equal((99, SizeFigure.FalseDeaths), (edge.Nodes, edge.Figure));
        Assert.InRange(measured.FalseDeaths.PerDay.Value, edge.Expected.Low, edge.Expected.High);
        Assert.NotEqual(TuningVerdict.Holds, measured.Verdict);
        Assert.EndsWith("This holds only for at least 100 nodes.", AdviceOf(picture).Sentence,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Advice_with_room_names_the_sizes_for_which_it_holds()
    {
        var picture = TuningPicture.Of(TuningRig.Finish(Check(20, "gossip_lan { retransmit_mult = 7 }")));

        Assert.Contains("holds for 18 to 22 nodes", AdviceOf(picture).Reason, StringComparison.Ordinal);
    }

    // From 1,000 members on, a suspicion lasts 4 x log10(n) = 12 s; 0.1 s more is reached at 1,060.
    [Fact]
    public void A_larger_cluster_can_detect_a_crash_too_late()
    {
        var plan = TuningRig.Plan(seconds: 17.1) with { Cluster = new() { Nodes = 1_000 } };
        var run = new TuningRun { Counted = TimeSpan.FromMinutes(2), ToAll = TimeSpan.FromSeconds(17) };
        var result = TuningRig.ResultOf(plan, kind => kind == TrialKind.FullSize ? [] : [run]);
        var limit = TimeSpan.FromSeconds(result.Detection.Percentile95 + 0.1);

        var range = new SizeRange(plan with { Limits = new() { DetectWithin = limit } }, result);

        Assert.Equal(SizeFigure.Detection, Assert.Single(range.Edges).Figure);
        Assert.InRange(range.Edges[0].Nodes, 1_058, 1_062);
    }

    private static TuningAdvice AdviceOf(TuningPicture picture) =>
        TuningAdvice.Of(picture, new ConfigurationChange(picture.Plan.Options, [], null, []))!;

    private static TuningPlan Check(int nodes, string text) =>
        TuningPlan.For(GossipConfiguration.Read(text), TuningCluster.Default with { Nodes = nodes })
            with { IsCheck = true };
}
