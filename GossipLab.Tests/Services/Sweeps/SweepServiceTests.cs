using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Web.Features.Sweep;

namespace GossipLab.Tests.Services.Sweeps;

public sealed class SweepServiceTests : IDisposable
{
    private readonly SchedulerRig _server = new();

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task The_page_and_the_command_line_give_the_same_result()
    {
        var plan = new SweepDraft().Plan(out _)!;

        var run = await FinishAsync(plan);

        Assert.Equal(SweepExport.Hash(SweepRig.Finish(new SweepLedger(plan))), run.Runner.Read(SweepExport.Hash));
    }

    [Fact]
    public async Task A_point_links_to_the_run_with_its_median()
    {
        var run = await FinishAsync(SweepRig.FanOuts(16, 20, 1, 2));

        var picture = run.Runner.Read(SweepPicture.Of);
        var again = MeasuredRun.Measure(picture.MedianRun(1)!, picture.Plan.Limit, () => false)!;

        Assert.Equal(picture.Bands[1]!.Median, again.Read(picture.Plan.Metric));
    }

    [Fact]
    public async Task Visitors_with_the_same_plan_share_its_runs_and_cancel_their_own_job()
    {
        var endless = SweepRig.FanOuts(5_000, 1_000, 1);
        var (ann, ben) = (SchedulerRig.Visitor, new VisitorId("Ben"));
        var first = _server.Sweeps.Start(endless, ann, out _)!;
        var second = _server.Sweeps.Start(endless, ben, out _)!;

        var (_, anns) = Assert.Single(_server.Sweeps.JobsOf(ann));
        anns.Cancel();
        await anns.Ended;

        Assert.Same(first, second);
        Assert.Empty(_server.Sweeps.JobsOf(ann));
        Assert.True(Assert.Single(_server.Sweeps.JobsOf(ben)).Job.IsRunning);
    }

    [Theory]
    [InlineData(20_000, 20)]
    [InlineData(16, 2_000)]
    public void A_sweep_above_the_limits_is_rejected_with_a_clear_message(int nodes, int seeds)
    {
        var plan = SweepRig.FanOuts(nodes, seeds, [.. Enumerable.Range(1, 16)]) with
        {
            Y = new SweepAxis("LossPercent", [0, 10, 20, 30]),
        };

        Assert.Null(_server.Sweeps.Start(plan, SchedulerRig.Visitor, out var refusal));
        Assert.Contains("at most", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_heat_map_draws_a_link_for_each_point()
    {
        var plan = SweepRig.FanOuts(16, 20, 1, 2) with { Y = new SweepAxis("LossPercent", [0, 50]) };
        var run = await FinishAsync(plan);

        var picture = run.Runner.Read(SweepPicture.Of);
        var drawing = new SweepDrawing(picture, scenario => $"/lab?seed={scenario.Seed}", null);

        Assert.Equal(4, drawing.Write("all").Split("<a href=").Length - 1);
    }

    private async Task<SweepRun> FinishAsync(SweepPlan plan)
    {
        var run = _server.Sweeps.Start(plan, SchedulerRig.Visitor, out var refusal);
        Assert.Null(refusal);
        await _server.EndedAsync(run!.Runner); // The sweep was accepted.
        return run;
    }
}
