using GossipLab.Core.Primitives;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>Work has an owner, a budget and an end, also if its author has forgotten to look for them.</summary>
public sealed class RunBudgetTests : IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(25);
    private static readonly Scenario Hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.

    private readonly FakeTimeProvider _time = new();
    private readonly Visitor _ann = TestVisitors.From("192.0.2.1");
    private readonly Visitor _ben = TestVisitors.From("192.0.2.2");
    private readonly RunScheduler _scheduler;
    private long _seconds;

    public RunBudgetTests()
    {
        var limits = new RunLimits { MaxParallel = 1, MaxMegabytes = 1, MaxSweepTime = TimeSpan.FromMinutes(1) };
        _scheduler = new RunScheduler(limits, _time, NullLogger<RunScheduler>.Instance);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _scheduler.Dispose();

    [Fact]
    public async Task A_simulation_that_never_looks_for_cancellation_ends_with_its_page()
    {
        using var page = new CancellationTokenSource();
        var endless = RunsOf(_ann).AnswerAsync(SimulateForever, page.Token);
        AdvanceUntil(() => Interlocked.Read(ref _seconds) > 0);

        await page.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => endless);
        Assert.Empty(_scheduler.Jobs);
    }

    [Fact]
    public async Task Another_visitor_gets_an_answer_while_endless_simulations_run()
    {
        var endless = Enumerable.Range(0, 10).Select(_ => RunsOf(_ann).AnswerAsync(SimulateForever, Cancel)).ToList();
        AdvanceUntil(() => Interlocked.Read(ref _seconds) > 0);

        var answer = RunsOf(_ben).AnswerAsync(_ => 7, Cancel);
        AdvanceUntil(() => answer.IsCompleted);

        Assert.Equal(7, await answer);
        Assert.DoesNotContain(endless, one => one.IsCompleted);
    }

    [Fact]
    public async Task Work_without_yield_points_loses_its_processor_and_makes_the_server_unhealthy()
    {
        using var gate = new SemaphoreSlim(0);
        var hung = RunsOf(_ann).AnswerAsync(_ => gate.Wait(Patience.Max), Cancel);

        var answer = RunsOf(_ben).AnswerAsync(_ => 7, Cancel);
        AdvanceUntil(() => answer.IsCompleted);
        Assert.False(_scheduler.IsStuck);
        _time.Advance(TimeSpan.FromMinutes(2));
        Assert.True(_scheduler.IsStuck);

        gate.Release();
        await hung;
        Assert.False(_scheduler.IsStuck);
    }

    [Fact]
    public async Task An_answer_that_has_used_up_its_time_is_stopped_with_a_message()
    {
        var runs = RunsOf(_ann);
        var messages = new List<string>();
        runs.Stopped += (_, limit) => messages.Add(limit.Message);
        var endless = runs.AnswerAsync(SimulateForever, Cancel);

        AdvanceUntil(() => endless.IsCompleted, TimeSpan.FromMinutes(1));

        await Assert.ThrowsAsync<RunLimitException>(() => endless);
        Assert.StartsWith("The server stopped this after 600 s", Assert.Single(messages), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_in_many_short_turns_has_the_same_budget()
    {
        var endless = RunsOf(_ann).PlayAsync(_ =>
        {
            _time.Advance(TimeSpan.FromMinutes(1));
            return false;
        }, static () => { }, Cancel);

        await Assert.ThrowsAsync<RunLimitException>(() => endless);
    }

    [Fact]
    public async Task A_large_run_is_stopped_when_the_server_is_short_of_memory()
    {
        var large = RunsOf(_ann).AnswerAsync(isCancelled =>
        {
            GC.KeepAlive(new byte[65 << 20]);
            return SimulateForever(isCancelled);
        }, Cancel);

        AdvanceUntil(() => large.IsCompleted);

        Assert.Contains("short of memory", (await Assert.ThrowsAsync<RunLimitException>(() => large)).Message);
    }

    [Fact]
    public void Work_pauses_while_the_browser_is_away_and_goes_on_when_it_is_back()
    {
        var endless = RunsOf(_ann).AnswerAsync(SimulateForever, Cancel);
        var job = Assert.Single(_scheduler.Jobs);

        _ann.IsConnected = false;
        AdvanceUntil(() => !job.IsWanted && job.Measuring == 0);
        var used = job.UsedTime;
        _time.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(used, job.UsedTime);

        _ann.IsConnected = true;
        AdvanceUntil(() => job.UsedTime > used);
        Assert.False(endless.IsCompleted);
    }

    [Fact]
    public void The_sweep_of_an_anonymous_visitor_pauses_without_a_page_and_has_a_budget()
    {
        var job = _scheduler.Submit(_ann.Id, new GatedRuns(1), out _)!; // The only job.
        AdvanceUntil(() => !job.IsWanted && job.Measuring == 0);

        using var page = job.RegisterPage(_ann);
        AdvanceUntil(() => !job.IsRunning, TimeSpan.FromSeconds(10));

        Assert.IsType<RunLimitException>(job.Failure);
    }

    private VisitorRuns RunsOf(Visitor visitor) => new(_scheduler, visitor, _time);

    private int SimulateForever(Func<bool> ignored)
    {
        var cluster = new SimulatedCluster(Hello);
        while (cluster.Now < Instant.Max)
        {
            cluster.RunUntil(cluster.Now + TimeSpan.FromSeconds(1));
            Interlocked.Increment(ref _seconds);
        }

        return 0;
    }

    private void AdvanceUntil(Func<bool> isReached, TimeSpan? step = null) => Assert.True(SpinWait.SpinUntil(() =>
    {
        if (SpinWait.SpinUntil(isReached, millisecondsTimeout: 2))
        {
            return true;
        }

        _time.Advance(step ?? Step);
        return false;
    }, Patience.Max));
}
