using System.Threading.Channels;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Views.Home;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Web.Features;

/// <summary>The offer "Why is n5 believed dead?" on the home page, whose run sets its value at 400 ms.</summary>
public sealed class HomeSessionTests
{
    private const int MillisecondsUntilAllKnow = 30_000;

    [Theory]
    [InlineData(0, 100)]
    [InlineData(300, 100)]
    [InlineData(1_000, 100)]
    [InlineData(20_000, 100)]
    [InlineData(300, 10_000)]
    [InlineData(1_000, 10_000)]
    [InlineData(20_000, 30_000)]
    public async Task The_causes_of_a_death_are_offered_however_early_the_kill_and_however_few_the_views(
        int killAt, int millisecondsPerView)
    {
        using var rig = new SchedulerRig();
        await using var lab = Open();
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(killAt)));
        using var session = new HomeSession(lab, rig.Runs, TimeProvider.System, () => { });

        await lab.PostAsync(await session.KillOrRestartAsync(session.Target));
        for (var passed = millisecondsPerView; passed <= MillisecondsUntilAllKnow; passed += millisecondsPerView)
        {
            await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(killAt + passed)));
            session.Note(lab.View);
        }

        await lab.SendAsync();
        Assert.Equal(new NodeId(HomeSession.Suggested), session.Death?.Member);
        Assert.Equal(session.Death?.Member, lab.View.Subject.Member);
    }

    [Fact]
    public async Task A_value_that_the_visitor_sets_ends_the_offer()
    {
        using var rig = new SchedulerRig();
        await using var lab = Open();
        using var session = new HomeSession(lab, rig.Runs, TimeProvider.System, () => { });
        await lab.PostAsync(await session.KillOrRestartAsync(session.Target));
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(MillisecondsUntilAllKnow)));
        session.Note(lab.View);
        Assert.NotNull(session.Death);

        await lab.PostAsync(new SetValue(new NodeId(1), 8));
        session.Note(lab.View);

        Assert.Null(session.Death);
    }

    [Fact]
    public async Task A_tour_that_is_left_for_the_lab_screen_returns_to_the_present()
    {
        using var rig = new SchedulerRig();
        await using var lab = Open();
        var time = new FakeTimeProvider();
        var changes = Channel.CreateUnbounded<string?>();
        HomeSession? session = null;
        session = new HomeSession(lab, rig.Runs, time, () => changes.Writer.TryWrite(session?.Words));
        await lab.PostAsync(await session.KillOrRestartAsync(session.Target));
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(MillisecondsUntilAllKnow)));
        session.Note(lab.View);

        var tour = session.ToggleWhyAsync();
        Assert.Equal(HomeText.Searching, await changes.Reader.ReadAsync(TestContext.Current.CancellationToken));
        Assert.Contains("n5", await changes.Reader.ReadAsync(TestContext.Current.CancellationToken));
        session.Dispose();
        await tour;
        await lab.SendAsync();

        Assert.True(lab.View.Timeline.IsAtEdge);
    }

    private static Lab Open() =>
        LabRig.Open(new Scene(ScenarioLibrary.All[0].Scenario) { End = Instant.FromMilliseconds(60_000) });
}
