using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Analysis.Tuning;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.Analysis.Tuning;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>Jobs of several visitors on the threads of one server.</summary>
public sealed class RunSchedulerTests : IDisposable
{
    private static readonly VisitorId Ann = new("Ann");
    private static readonly VisitorId Ben = new("Ben");

    private readonly FakeTimeProvider _time = new();
    private readonly RunScheduler _scheduler;

    public RunSchedulerTests() => _scheduler = new RunScheduler(
        new RunLimits { MaxParallel = 2, MaxJobs = 4, MaxJobsPerVisitor = 3, StopAfter = TimeSpan.FromSeconds(60) },
        _time, NullLogger<RunScheduler>.Instance);

    public void Dispose() => _scheduler.Dispose();

    [Fact]
    public async Task Results_do_not_depend_on_other_jobs()
    {
        var (sweep, search) = (SweepRig.FanOuts(16, 40, 1, 2, 3) with { MaxBandWidth = 2 }, TuningRig.Plan(seconds: 6));
        var sweepRunner = new LedgerRunner<SweepLedger, RunResult>(new SweepLedger(sweep), _time);
        var searchRunner = new LedgerRunner<TuningLedger, TuningRun>(new TuningLedger(search), _time);

        await Task.WhenAll(
            Submit(Ann, sweepRunner).Ended, Submit(Ben, searchRunner).Ended, Submit(Ben, sweepRunner).Ended);

        Assert.Equal(SweepExport.Hash(SweepRig.Finish(new SweepLedger(sweep))), sweepRunner.Read(SweepExport.Hash));
        Assert.Equal(TuningText.Csv(TuningRig.Finish(search)), searchRunner.Read(TuningText.Csv));
    }

    [Fact]
    public async Task Another_visitor_waits_for_one_run_and_not_for_a_whole_sweep()
    {
        var (many, one) = (new GatedRuns(1_000), new GatedRuns(1));
        Submit(Ann, many);
        await many.BegunAsync();
        await many.BegunAsync();

        var job = Submit(Ben, one);
        one.Release(1);
        many.Release(1);
        await job.Ended;

        Assert.Equal((1, 1), (many.Done, one.Done));
    }

    [Fact]
    public async Task An_interactive_run_does_not_wait_for_the_runs_of_two_sweeps()
    {
        var (first, second, answer) = (new GatedRuns(1), new GatedRuns(1), new GatedRuns(3));
        var sweeps = new[] { Submit(Ann, first), Submit(Ben, second) };
        await first.BegunAsync();
        await second.BegunAsync();

        answer.Release(3);
        await _scheduler.SubmitAnswer(Ben, answer).Ended;

        Assert.Equal((0, 0, 3), (first.Done, second.Done, answer.Done));
        first.Release(1);
        second.Release(1);
        await Task.WhenAll(sweeps.Select(sweep => sweep.Ended));
        Assert.Equal((1, 1), (first.Done, second.Done));
    }

    [Fact]
    public async Task A_sweep_goes_on_while_visitors_wait()
    {
        var (answers, sweep) = (new GatedRuns(2), new GatedRuns(1));
        _scheduler.SubmitAnswer(Ann, answers);
        _scheduler.SubmitAnswer(Ben, answers);
        await answers.BegunAsync();

        sweep.Release(1);
        await Submit(Ann, sweep).Ended;

        Assert.Equal(0, answers.Done);
    }

    [Fact]
    public async Task An_answer_for_another_address_borrows_a_processor_that_no_sweep_wants()
    {
        var (endless, sameAddress, other) = (new GatedRuns(1), new GatedRuns(1), new GatedRuns(1));
        _scheduler.SubmitAnswer(TestVisitors.From("192.0.2.1").Id, endless);
        await endless.BegunAsync();
        sameAddress.Release(1);
        other.Release(1);

        _scheduler.SubmitAnswer(TestVisitors.From("192.0.2.1").Id, sameAddress);
        await _scheduler.SubmitAnswer(TestVisitors.From("192.0.2.2").Id, other).Ended;

        Assert.Equal((0, 0, 1), (endless.Done, sameAddress.Done, other.Done));
    }

    [Fact]
    public async Task Canceling_a_shared_source_ends_only_the_own_job()
    {
        var runs = new GatedRuns(20);
        var (anns, bens) = (Submit(Ann, runs), Submit(Ben, runs));
        await runs.BegunAsync();

        anns.Cancel();
        await anns.Ended;
        runs.Release(20);
        await bens.Ended;

        Assert.True(runs.IsComplete);
        Assert.Null(_scheduler.Find(runs, Ann));
    }

    [Fact]
    public async Task A_job_ends_some_time_after_its_last_page_was_closed()
    {
        var job = Submit(Ann, new GatedRuns(1));
        var (first, second) = (job.RegisterPage(new()), job.RegisterPage(new()));

        first.Dispose();
        first.Dispose();
        _time.Advance(TimeSpan.FromHours(1));
        Assert.True(job.IsRunning);
        second.Dispose();
        _time.Advance(TimeSpan.FromSeconds(59));
        Assert.True(job.IsRunning);
        _time.Advance(TimeSpan.FromSeconds(1));

        await job.Ended;
    }

    [Fact]
    public async Task A_job_with_KeepsRunning_continues_without_a_page()
    {
        var runs = new GatedRuns(1);
        var job = Submit(Ann, runs);
        using (job.RegisterPage(new()))
        {
            job.KeepsRunning = true;
        }

        _time.Advance(TimeSpan.FromDays(1));
        runs.Release(1);
        await job.Ended;

        Assert.True(runs.IsComplete);
    }

    [Fact]
    public void Jobs_above_the_limits_are_rejected_with_a_clear_message()
    {
        var before = Submit(Ann, new GatedRuns(1));
        Submit(Ann, new GatedRuns(1));
        Submit(Ann, new GatedRuns(1));

        Assert.Null(_scheduler.Submit(Ann, new GatedRuns(1), out var ofVisitor));
        Assert.Same(before, Submit(Ann, before.Source));
        Submit(Ben, new GatedRuns(1));
        Assert.Null(_scheduler.Submit(Ben, new GatedRuns(1), out var ofServer));

        Assert.StartsWith("You have 3 unfinished sweeps and searches.", ofVisitor, StringComparison.Ordinal);
        Assert.StartsWith("This server has 4 unfinished", ofServer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_fails_ends_its_job_and_no_other()
    {
        var (broken, sound) = (new GatedRuns(9) { Failure = new IOException("the disk is full") }, new GatedRuns(9));
        var (failing, other) = (Submit(Ann, broken), Submit(Ben, sound));

        broken.Release(9);
        await failing.Ended;
        sound.Release(9);
        await other.Ended;

        Assert.Equal("the disk is full", failing.Failure?.Message);
        Assert.Null(other.Failure);
    }

    private RunJob Submit(VisitorId owner, IRunSource source)
    {
        var job = _scheduler.Submit(owner, source, out var refusal);
        Assert.Null(refusal);
        return job!; // The job was accepted.
    }
}
