using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>The selection of the next run.</summary>
public sealed class RunQueueTests : IDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly RunQueue _queue = new(shortJob: 5 * Second);
    private readonly RunScheduler _scheduler =
        new(new RunLimits(), TimeProvider.System, NullLogger<RunScheduler>.Instance);

    public void Dispose() => _scheduler.Dispose();

    [Fact]
    public void Visitors_get_equal_shares_of_the_time_regardless_of_the_length_of_their_runs()
    {
        var (slow, fast) = (Add("Ann"), Add("Ben"));

        for (var run = 0; run < 1_100; run++)
        {
            Measure(job => job == slow ? 10 * Second : Second);
        }

        Assert.Equal(1_000 * Second, slow.UsedTime);
        Assert.Equal(1_000 * Second, fast.UsedTime);
    }

    [Fact]
    public void Idle_time_earns_a_visitor_no_priority()
    {
        var first = Add("Ann");
        Enumerable.Range(0, 100).ToList().ForEach(_ => Measure(_ => Second));
        var second = Add("Ben");

        Enumerable.Range(0, 10).ToList().ForEach(_ => Measure(_ => Second));

        Assert.Equal((105 * Second, 5 * Second), (first.UsedTime, second.UsedTime));
    }

    [Fact]
    public void Visitors_who_share_an_address_share_its_time()
    {
        RunJob[] jobs = [Add("Ann", "a"), Add("Ben", "a"), Add("Cy", "a"), Add("Dan", "b")];

        Enumerable.Range(0, 60).ToList().ForEach(_ => Measure(_ => Second));

        Assert.Equal([10 * Second, 10 * Second, 10 * Second, 30 * Second], jobs.Select(job => job.UsedTime));
    }

    [Fact]
    public void Threads_are_shared_during_long_runs()
    {
        Add("Ann");
        Add("Ann");
        var ben = Add("Ben");

        _queue.Next(_ => true);

        Assert.Equal(ben, _queue.Next(_ => true));
    }

    [Fact]
    public void A_job_with_an_open_page_has_priority()
    {
        var (left, watched) = (Add("Ann"), Add("Ben"));
        using var page = watched.RegisterPage(new());

        Measure(_ => 100 * Second);

        Assert.Equal(100 * Second, watched.UsedTime);
        Assert.Equal((1, 0), (_queue.PositionOf(left), _queue.PositionOf(watched)));
    }

    [Fact]
    public void Jobs_of_one_visitor_run_one_after_the_other()
    {
        RunJob[] jobs = [Add("Ann"), Add("Ann"), Add("Ann"), Add("Ben")];

        Enumerable.Range(0, 100).ToList().ForEach(_ => Measure(_ => Second));

        Assert.Equal([40 * Second, 5 * Second, 5 * Second, 50 * Second], jobs.Select(job => job.UsedTime));
        Assert.Equal([0, 1, 2, 0], jobs.Select(_queue.PositionOf));
    }

    [Fact]
    public void A_short_job_does_not_wait_for_a_long_one_of_the_same_visitor()
    {
        var sweep = Add("Ann");
        Enumerable.Range(0, 100).ToList().ForEach(_ => Measure(_ => Second));

        var question = Add("Ann");

        Assert.Equal(question, _queue.Next(_ => true));
        Assert.Equal(1, _queue.PositionOf(sweep));
    }

    private RunJob Add(string owner, string? address = null)
    {
        var visitor = new VisitorId(owner) { Address = address };
        var job = new RunJob(_scheduler, visitor, new GatedRuns(0), TimeProvider.System, TimeSpan.FromHours(1));
        _queue.Add(job);
        return job;
    }

    private void Measure(Func<RunJob, TimeSpan> lasts)
    {
        var job = _queue.Next(_ => true)!;
        _queue.End(job, lasts(job));
    }
}
