using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Services.Sweeps;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.Analysis;
using GossipLab.Web.Features.Sweep;

namespace GossipLab.Tests.Web.Features;

public sealed class SweepDraftTests
{
    public static TheoryData<SweepPlan> Plans =>
    [
        new SweepDraft().Plan(out _)!,
        new SweepPlan
        {
            Scenario = ScenarioLibrary.Find("crash-detection")!.Scenario,
            X = new SweepAxis("ProbeIntervalMilliseconds", [600, 1_000, 5_000]),
            Y = new SweepAxis("LossPercent", [0, 30]),
            Seeds = 40,
            Metric = RunMetric.SecondsToAllDetections,
            Limit = TimeSpan.FromMinutes(2),
            MinDuration = TimeSpan.FromMilliseconds(2_500),
            MaxBandWidth = 1.5,
        },
        SweepRig.FanOuts(16, 20, 1, 2, 5),
        SweepRig.FanOuts(16, 20, 1) with { X = new SweepAxis("OverlayKind", [1, 4]) },
    ];

    [Theory]
    [MemberData(nameof(Plans))]
    public void An_opened_sweep_fills_the_form_unchanged(SweepPlan plan)
    {
        var draft = new SweepDraft();

        draft.CopyFrom(plan);

        Assert.Equal(SweepJson.Write(plan), SweepJson.Write(draft.Plan(out _)!));
    }

    [Fact]
    public void A_changed_range_replaces_the_values_of_the_file()
    {
        var draft = new SweepDraft();
        draft.CopyFrom(SweepRig.FanOuts(16, 20, 1, 2, 5));

        draft.FirstRange.To = 4;

        Assert.Equal([1, 2, 3, 4], draft.Plan(out _)!.X.Values);
    }

    [Fact]
    public void Only_the_choices_that_fit_the_scenario_are_offered()
    {
        var draft = new SweepDraft { First = "OverlayKind" };

        var plan = draft.Plan(out var error);

        Assert.Null(error);
        Assert.Equal(Enum.GetValues<OverlayKind>().Length - 1, plan!.Points); // The scenario has no edges of its own.
    }

    [Theory]
    [InlineData(1, 9.0, 5.0, 4.0, 4.0, 4.0)]
    [InlineData(null, 9.0, 5.0, 6.0, 4.0, 3.0)]
    public void Only_a_monotonic_curve_has_a_knee(int? knee, params double[] medians)
    {
        var plan = SweepRig.FanOuts(16, 20, 1, 2, 3, 4, 5);
        var picture = new SweepPicture(plan, [.. medians.Select(median => Band.Of([median]))], new double[5]);

        Assert.Equal(knee, picture.Knee());
    }

    [Fact]
    public void A_model_of_one_point_is_not_said_to_match_all()
    {
        var plan = SweepRig.FanOuts(16, 20, 1, 2);
        var picture = new SweepPicture(plan, [Band.Of([7.0]), Band.Of([30.0])], new double[2]) { Model = [7.0, null] };

        Assert.EndsWith("It covers 1 of 2 points, and matches the median there.", SweepHints.Of(picture, null)[^1]);
    }

    [Fact]
    public void A_saved_drawing_contains_its_title_and_legend()
    {
        var picture = SweepPicture.Of(SweepRig.Finish(new SweepLedger(SweepRig.FanOuts(16, 20, 1, 2))));

        var file = new SweepDrawing(picture, _ => null, null).Write("Gossip intervals until all informed", "{}");

        Assert.Contains(">Gossip intervals until all informed</text>", file, StringComparison.Ordinal);
        Assert.Contains("16 nodes, 20 runs per point", file, StringComparison.Ordinal);
        Assert.Contains(">p5 to p95</text>", file, StringComparison.Ordinal);
    }
}
