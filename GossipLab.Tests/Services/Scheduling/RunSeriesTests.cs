using GossipLab.Analysis.Runs;
using GossipLab.Labs.Scheduling;
using GossipLab.Tests.Services.Labs;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>Runs that are measured one after the other, and answers for waiting visitors.</summary>
public sealed class RunSeriesTests
{
    private static CancellationToken Test => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(4_000_000, 20)]
    [InlineData(20_000, 0)]
    public async Task One_thread_and_eight_threads_give_the_same_band(long maxEvents, int fewest)
    {
        var bounds = new EnsembleBounds { Runs = 100, MaxEvents = maxEvents };
        var alone = SeriesOf(bounds);
        SchedulerRig.Finish(alone);
        using var server = new SchedulerRig(threads: 8);

        var shared = SeriesOf(bounds);
        server.Scheduler.SubmitAnswer(new("Ann"), shared);
        server.Scheduler.SubmitAnswer(new("Ben"), shared);
        await server.IdleAsync();

        Assert.InRange(shared.Done, fewest, 100);
        Assert.Equal(alone.Done, shared.Done);
        Assert.Equal(alone.Summary?.Points, shared.Summary?.Points);
    }

    [Fact]
    public void A_canceled_run_is_measured_again()
    {
        var measured = new List<int>();
        var series = new RunSeries<string, int>(
            2, (index, _) =>
            {
                measured.Add(index);
                return "run";
            }, static runs => runs.Count);

        Assert.True(series.MeasureNext(() => true));
        Assert.Equal((0, 0), (series.Done, series.Summary));
        Assert.Equal(2, SchedulerRig.Finish(series));

        Assert.Equal([0, 0, 1], measured);
    }

    [Fact]
    public async Task A_page_gets_the_answer_or_the_failure()
    {
        using var server = new SchedulerRig();

        Assert.Equal(7, await server.Runs.AnswerAsync(_ => 7, Test));
        var failure = await Assert.ThrowsAsync<IOException>(
            () => server.Runs.AnswerAsync<int>(_ => throw new IOException("no answer"), Test));
        Assert.Equal("no answer", failure.Message);
    }

    [Fact]
    public async Task A_closed_page_cancels_its_answer()
    {
        using var server = new SchedulerRig();
        using var closing = new CancellationTokenSource();
        var hasBegun = new TaskCompletionSource();

        var answer = server.Runs.AnswerAsync(isCancelled =>
        {
            hasBegun.SetResult();
            SpinWait.SpinUntil(isCancelled);
            return 7;
        }, closing.Token);
        await hasBegun.Task;
        await closing.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => answer);
    }

    private static RunSeries<SpreadRun, SpreadBand?> SeriesOf(EnsembleBounds bounds) =>
        new(bounds.Runs, new SpreadEnsemble(LabRig.Rumour(), bounds).Simulate, SpreadBand.Of);
}
