using GossipLab.Labs.Playback;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The frame rate of labs when the server keeps up, and when it does not.</summary>
public sealed class DrawingRateTests
{
    private readonly HandClock _clock = new();
    private readonly DrawingRate _rate;

    public DrawingRateTests() => _rate = new DrawingRate(_clock);

    [Fact]
    public void A_server_that_keeps_up_draws_30_frames_and_4_views_a_second()
    {
        Tick(late: 1, seconds: 10);

        Assert.Equal((33, 250), (_rate.FrameInterval.TotalMilliseconds, _rate.ViewInterval.TotalMilliseconds));
    }

    [Fact]
    public void A_slow_server_never_draws_fewer_than_10_frames_a_second()
    {
        Tick(late: 40, seconds: 60);

        Assert.InRange(_rate.FrameInterval.TotalMilliseconds, 33, 100);
        Assert.Equal(1_000, _rate.ViewInterval.TotalMilliseconds);
    }

    [Fact]
    public void The_rate_recovers_when_the_server_keeps_up_again()
    {
        Tick(late: 40, seconds: 60);

        Tick(late: 1, seconds: 60);

        Assert.Equal(33, _rate.FrameInterval.TotalMilliseconds);
    }

    [Fact]
    public void Pauses_of_the_garbage_collector_do_not_lower_the_rate_of_a_server_that_keeps_up()
    {
        for (var pause = 0; pause < 20; pause++)
        {
            _clock.Now += TimeSpan.FromMilliseconds(200);
            _rate.RecordLateness(TimeSpan.FromMilliseconds(200));
            Tick(late: 1, seconds: 1);
        }

        Assert.Equal(0, _rate.Load);
    }

    [Fact]
    public void Panels_slow_down_before_the_stage_falls_below_15_frames_a_second()
    {
        while (_rate.ViewInterval < TimeSpan.FromSeconds(1))
        {
            _clock.Now += TimeSpan.FromMilliseconds(33);
            _rate.RecordLateness(TimeSpan.FromMilliseconds(40));
        }

        Assert.InRange(_rate.FrameInterval.TotalMilliseconds, 33, 1_000 / 15.0);
    }

    private void Tick(int late, int seconds)
    {
        for (var tick = 0; tick < 30 * seconds; tick++)
        {
            _clock.Now += TimeSpan.FromMilliseconds(33);
            _rate.RecordLateness(TimeSpan.FromMilliseconds(late));
        }
    }

    private sealed class HandClock : TimeProvider
    {
        public TimeSpan Now { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Now.Ticks;
    }
}
