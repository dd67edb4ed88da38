using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.Analysis;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.Sweeps;

public sealed class SweepRunnerTests
{
    [Fact]
    public async Task One_thread_and_four_threads_give_the_same_results()
    {
        var plan = SweepRig.FanOuts(16, 40, 1, 2, 3) with { MaxBandWidth = 2 };

        var alone = await FinishAsync(new SweepLedger(plan), workers: 1);
        var together = await FinishAsync(new SweepLedger(plan), workers: 4);

        Assert.Equal(SweepExport.Hash(alone), SweepExport.Hash(together));
        Assert.True(alone.Needed < plan.Points * plan.Seeds, "no point stopped early");
    }

    [Fact]
    public async Task A_canceled_sweep_can_be_continued()
    {
        var plan = SweepRig.FanOuts(64, 400, 1, 2);
        using var archive = new SweepArchive(null, TimeProvider.System);
        var id = SweepArchive.IdOf(plan);
        var runner = new LedgerRunner<SweepLedger, RunResult>(
            archive.Open(plan), TimeProvider.System, findings => archive.Store(id, findings));
        runner.MeasureNext(static () => false);

        runner.MeasureNext(static () => true);
        var rest = archive.Open(plan);
        var kept = rest.Done;
        await FinishAsync(rest, workers: 2);

        Assert.False(runner.IsComplete);
        Assert.InRange(kept, 1, plan.Points * plan.Seeds - 1);
        Assert.Equal(SweepExport.Hash(SweepRig.Finish(new SweepLedger(plan))), SweepExport.Hash(rest));
    }

    [Fact]
    public async Task A_full_disk_ends_the_sweep_with_the_reason()
    {
        var plan = SweepRig.FanOuts(16, 2_000, 1);
        var runner = new LedgerRunner<SweepLedger, RunResult>(
            new SweepLedger(plan), TimeProvider.System, _ => throw new IOException("the disk is full"));

        var job = await RunAsync(runner, workers: 2);

        Assert.Equal("the disk is full", job.Failure?.Message);
    }

    [Fact]
    public async Task The_csv_has_ordered_bands_and_the_run_of_each_median()
    {
        var ledger = await FinishAsync(new SweepLedger(SweepRig.FanOuts(16, 20, 1, 2)), workers: 2);

        var lines = SweepExport.Csv(ledger).TrimEnd().Split('\n');

        Assert.Equal(3, lines.Length);
        foreach (var cells in lines.Skip(1).Select(line => line.Split(',')))
        {
            var figures = cells[3..6].Select(double.Parse).ToArray();
            Assert.Equal(figures.Order(), figures);
            Assert.Contains($"\"\"seed\"\":{cells[7]}", string.Join(',', cells), StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_oldest_sweep_is_deleted_at_the_limit()
    {
        using var archive = new SweepArchive(null, TimeProvider.System);

        for (var seeds = 0; seeds <= SweepArchive.MaxSweeps; seeds++)
        {
            archive.Open(SweepRig.FanOuts(16, SweepPlan.MinSeeds + seeds, 1));
        }

        Assert.Equal(SweepArchive.MaxSweeps, archive.List().Count);
    }

    private static async Task<SweepLedger> FinishAsync(SweepLedger ledger, int workers)
    {
        await RunAsync(new LedgerRunner<SweepLedger, RunResult>(ledger, TimeProvider.System), workers);
        Assert.True(ledger.IsComplete);
        return ledger;
    }

    private static async Task<RunJob> RunAsync(IRunSource runner, int workers)
    {
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = workers }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        var job = scheduler.Submit(VisitorId.New(), runner, out _)!; // There is no other job.
        job.KeepsRunning = true;
        await job.Ended;
        return job;
    }
}
