using System.Collections.Concurrent;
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
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>Other machines that help with sweeps and searches. Here they are functions in this process.</summary>
public sealed class RemoteMachineTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _lost = new();
    private readonly ConcurrentBag<RunCell> _stored = [];
    private readonly TaskCompletionSource _taken = new();
    private readonly RunScheduler _scheduler;

    public RemoteMachineTests() => _scheduler = new RunScheduler(
        new RunLimits { MaxParallel = 1 }, _time, NullLogger<RunScheduler>.Instance);

    public void Dispose()
    {
        _lost.Cancel();
        _scheduler.Dispose();
        _lost.Dispose();
    }

    [Fact]
    public async Task Two_machines_give_the_same_results_as_one()
    {
        var (sweep, search) = (SweepRig.FanOuts(16, 40, 1, 2, 3) with { MaxBandWidth = 2 }, TuningRig.Plan(seconds: 6));
        var sweepRunner = Runner(sweep);
        var searchRunner = new LedgerRunner<TuningLedger, TuningRun>(new TuningLedger(search), _time);
        var machine = Use("B", cores: 2, MeasureAsync);

        await Task.WhenAll(Submit(sweepRunner).Ended, Submit(searchRunner).Ended);

        Assert.Equal(SweepExport.Hash(SweepRig.Finish(new SweepLedger(sweep))), sweepRunner.Read(SweepExport.Hash));
        Assert.Equal(TuningText.Csv(TuningRig.Finish(search)), searchRunner.Read(TuningText.Csv));
        Assert.True(machine.Report().Runs > 0, "the second machine did nothing");
    }

    [Fact]
    public async Task Runs_of_a_lost_machine_are_measured_elsewhere_and_stored_once()
    {
        var runner = Runner(SweepRig.FanOuts(16, 200, 1, 2));
        var machine = Use("B", cores: 1, KeepSilentAsync);

        var job = Submit(runner);
        await _taken.Task;
        await _lost.CancelAsync();
        await job.Ended;

        Assert.True(runner.IsComplete);
        Assert.Equal((400, 400), (_stored.Count, _stored.Distinct().Count()));
        Assert.Equal((0, 1), (machine.Report().Runs, machine.Report().GivenBack));
    }

    [Fact]
    public async Task The_last_runs_do_not_wait_for_a_machine_that_is_silent()
    {
        var runner = Runner(SweepRig.FanOuts(16, 20, 1));
        Use("B", cores: 1, KeepSilentAsync);

        var job = Submit(runner);
        while (job.IsRunning)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            await Task.Yield();
        }

        Assert.True(runner.IsComplete);
        Assert.Equal(20, _stored.Distinct().Count());
    }

    [Fact]
    public async Task A_repeated_run_ends_when_the_first_machine_answers()
    {
        var ledger = new SweepLedger(SweepRig.FanOuts(128, 20, 1));
        var (runner, answer, looks) = (new LedgerRunner<SweepLedger, RunResult>(ledger, _time),
            new TaskCompletionSource<IReadOnlyList<string>?>(), 0);
        var result = RunDefinition.Read(ledger.Definition.ToJson())(new RunCell(0, 0), () => false)!; // Not canceled.
        var core = new RemoteCore(new Machine("B", 1, _time), (_, _, _) => answer.Task, _time, _lost.Token);

        var first = runner.MeasureNextAsync(core, _lost.Token);
        Assert.Equal(19, runner.Read(ledger => Enumerable.Range(0, 20).Count(_ => ledger.Next() is not null)));
        _time.Advance(TimeSpan.FromSeconds(3));
        runner.MeasureNext(() =>
        {
            looks++;
            answer.TrySetResult([result]);
            return false;
        });

        Assert.True(await first);
        Assert.Equal((1, 1), (runner.Progress.Done, looks));
    }

    [Fact]
    public async Task A_run_that_fails_on_another_machine_ends_its_sweep_with_the_reason()
    {
        Use("B", cores: 1, (_, _, _) => throw new InvalidOperationException("no such node"));

        var job = Submit(Runner(SweepRig.FanOuts(64, 2_000, 1)));
        await job.Ended;

        Assert.Equal("no such node", job.Failure?.Message);
    }

    private static Task<IReadOnlyList<string>?> MeasureAsync(
        string definition, IReadOnlyList<RunCell> cells, CancellationToken cancel) => Task.Run(() =>
    {
        var measure = RunDefinition.Read(definition);
        var results = cells.Select(cell => measure(cell, () => cancel.IsCancellationRequested)).ToList();
        return results.Contains(null) ? null : (IReadOnlyList<string>)results!; // Contains no null.
    }, CancellationToken.None);

    private static Task<IReadOnlyList<string>?> KeepSilentAsync(
        string definition, IReadOnlyList<RunCell> cells, CancellationToken cancel)
    {
        var silence = new TaskCompletionSource<IReadOnlyList<string>?>();
        cancel.Register(() => silence.TrySetResult(null));
        return silence.Task;
    }

    // This machine continues after its first run when the other one has got a run.
    private LedgerRunner<SweepLedger, RunResult> Runner(SweepPlan plan) => new(new SweepLedger(plan), _time, found =>
    {
        _taken.Task.Wait();
        found.ToList().ForEach(run => _stored.Add(run.Cell));
    });

    private RunJob Submit(IRunSource source)
    {
        var job = _scheduler.Submit(VisitorId.New(), source, out _)!; // The limits are not reached.
        job.KeepsRunning = true;
        return job;
    }

    private Machine Use(string name, int cores, MeasureRemotely measure)
    {
        var machine = new Machine(name, cores, _time);
        _ = _scheduler.UseAsync(machine, MeasureAsync, _lost.Token);
        return machine;

        Task<IReadOnlyList<string>?> MeasureAsync(
            string definition, IReadOnlyList<RunCell> cells, CancellationToken cancel)
        {
            _taken.TrySetResult();
            return measure(definition, cells, cancel);
        }
    }
}
