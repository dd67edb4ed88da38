using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Labs;

/// <summary>A new lab waits for its first picture, which may never come.</summary>
public sealed class StageWaitTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void Time_starts_after_8_seconds_if_a_visible_page_reports_no_picture()
    {
        using var loop = Open();
        using var page = loop.Subscribers.Add(() => Task.CompletedTask, new Visitor());

        Assert.Equal(0, SecondsAfter(loop, ticks: 8));
        Assert.True(SecondsAfter(loop, ticks: 2) > 0);
    }

    [Fact]
    public void A_tab_in_the_background_waits_until_it_is_shown()
    {
        var visitor = new Visitor { IsHidden = true };
        using var loop = Open();
        using var page = loop.Subscribers.Add(() => Task.CompletedTask, visitor);
        Assert.Equal(0, SecondsAfter(loop, ticks: 60));

        visitor.IsHidden = false;

        Assert.Equal(0, SecondsAfter(loop, ticks: 8));
        Assert.True(SecondsAfter(loop, ticks: 2) > 0);
    }

    private LabLoop Open() => new(
        new Scene(LabRig.Rumour()) { Pace = Pace.At(1) }, new LabStart { WaitsForStage = true },
        new LabHost(new LabLimits(), _time, NullLogger.Instance));

    // Returns the time of the run after some ticks of one second.
    private double SecondsAfter(LabLoop loop, int ticks)
    {
        var second = TimeSpan.FromSeconds(1);
        for (var tick = 0; tick < ticks; tick++)
        {
            _time.Advance(second);
            loop.Tick(second);
        }

        return loop.View.Now.Seconds;
    }
}
