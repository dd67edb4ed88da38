using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using GossipLab.Tests.Analysis.Tuning;
using GossipLab.Tests.Services.Scheduling;

namespace GossipLab.Tests.Services.Tuning;

public sealed class TuningServiceTests : IDisposable
{
    private static readonly GossipConfiguration Text = GossipConfiguration.Read("gossip_lan {}");

    private readonly SchedulerRig _server = new();

    private static TuningPlan Endless => TuningRig.Plan(seconds: 6) with
    {
        Cluster = TuningCluster.Default with { Nodes = TuningCluster.MaxNodes },
        Effort = TuningPlan.MaxEffort,
    };

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task The_run_with_the_median_can_be_repeated()
    {
        var search = Start(TuningRig.Plan(seconds: 6));
        await _server.EndedAsync(search.Runner);

        var best = search.Runner.Read(TuningPicture.Of).Best!;
        var again = search.Plan.Simulation.Measure(
            new(best.Candidate.Options, TrialKind.Crash), best.Detection.MedianRun, () => false)!;

        Assert.Equal(best.Detection.Median, again.ToAll!.Value.TotalSeconds);
    }

    [Fact]
    public async Task A_canceled_search_keeps_its_results_and_can_continue()
    {
        var plan = TuningRig.Plan(seconds: 6);
        var runner = new LedgerRunner<TuningLedger, TuningRun>(new TuningLedger(plan), TimeProvider.System);
        runner.MeasureNext(static () => false);

        runner.MeasureNext(static () => true);
        var found = runner.Progress.Done;
        var job = _server.Scheduler.Submit(SchedulerRig.Visitor, runner, out _)!;
        await job.Ended;

        Assert.InRange(found, 1, 2);
        Assert.Equal(TuningText.Csv(TuningRig.Finish(plan)), runner.Read(TuningText.Csv));
    }

    [Fact]
    public void A_search_above_the_limits_is_rejected_with_a_clear_message()
    {
        var service = _server.Searches;
        var large = Endless with { Cluster = new TuningCluster { Nodes = 10_001 } };

        Assert.Null(service.Start(large, Text, SchedulerRig.Visitor, out var refusal));
        Assert.Contains("is not within 3 to 10000", refusal, StringComparison.Ordinal);
        Assert.Null(service.Start(Endless with { Effort = 0 }, Text, SchedulerRig.Visitor, out refusal));
        Assert.Contains("effort: 0 is not within", refusal, StringComparison.Ordinal);
        Assert.Null(service.Find("nothing"));
    }

    [Fact]
    public async Task Old_searches_are_removed_and_unfinished_ones_are_kept()
    {
        var unfinished = Start(Endless);
        var ids = new List<string>();
        for (var index = 0; index <= TuningService.MaxFinished; index++)
        {
            var search = Start(Endless);
            ids.Add(search.Id);
            await CancelAsync(search);
        }

        Start(Endless);

        Assert.Null(_server.Searches.Find(ids[0]));
        Assert.NotNull(_server.Searches.Find(ids[1]));
        Assert.Contains(unfinished, _server.Searches.Of(SchedulerRig.Visitor));
    }

    private TuningSearch Start(TuningPlan plan)
    {
        var search = _server.Searches.Start(plan, Text, SchedulerRig.Visitor, out var refusal);
        Assert.Null(refusal);
        return search!; // The search was accepted.
    }

    private async Task CancelAsync(TuningSearch search)
    {
        if (_server.Scheduler.Find(search.Runner, SchedulerRig.Visitor) is { } job)
        {
            job.Cancel();
            await job.Ended;
        }
    }
}
