using Bunit;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Web.Parts;

/// <summary>The state of a queued job and the actions of its visitor.</summary>
public sealed class JobStateTests : MudContext
{
    private readonly SchedulerRig _server = new(time: new FakeTimeProvider());
    private readonly Visitor _visitor = TestVisitors.Teacher();

    public JobStateTests() => Services.AddSingleton(_visitor);

    protected override void Dispose(bool disposing)
    {
        _server.Dispose();
        base.Dispose(disposing);
    }

    [Fact]
    public async Task A_waiting_job_shows_its_position_and_can_be_canceled()
    {
        using var page = Submit(SchedulerRig.Visitor).RegisterPage(new());
        var job = Submit(_visitor.Id);

        var state = Render<JobState>(parameters => parameters.Add(state => state.Job, job));
        Assert.Equal("Waiting, position 1 in the queue.", Find(state, TestIds.JobPosition).TextContent);
        await state.InvokeAsync(() => Find(state, TestIds.JobCancel).ClickAsync(new()));

        await job.Ended;
    }

    [Fact]
    public async Task A_checkbox_keeps_a_job_running_when_its_page_is_closed()
    {
        var job = Submit(_visitor.Id);
        var state = Render<JobState>(parameters => parameters.Add(state => state.Job, job));

        await Find(state, TestIds.JobKeep).ChangeAsync(true);

        Assert.True(job.KeepsRunning);
    }

    [Fact]
    public void Only_a_teacher_can_keep_a_job_running()
    {
        _visitor.SignOut();

        var state = Render<JobState>(parameters => parameters.Add(state => state.Job, Submit(_visitor.Id)));

        Assert.Empty(state.FindAll("input"));
    }

    [Fact]
    public void The_job_of_another_visitor_cannot_be_canceled()
    {
        var state = Render<JobState>(parameters => parameters.Add(state => state.Job, Submit(new VisitorId("Ben"))));

        Assert.Empty(state.FindAll("button, input"));
        Assert.Contains(JobText.OfAnother, state.Markup, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(119, ", about 119 s left")]
    [InlineData(601, ", about 11 min left")]
    [InlineData(34_417, ", about 10 h left")]
    public void The_time_left_has_a_suitable_unit(int seconds, string text) =>
        Assert.Equal(text, JobText.Left(TimeSpan.FromSeconds(seconds)));

    // A job whose runs never end on their own. The first one takes all threads.
    private RunJob Submit(VisitorId owner) =>
        _server.Scheduler.Submit(owner, new GatedRuns(1_000), out _)!; // The queue has room.
}
