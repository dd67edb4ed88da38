using GossipLab.Web.Features.Stage;

namespace GossipLab.Tests.Web.Features;

/// <summary>The captions that are read aloud, and their minimum interval.</summary>
public sealed class AnnouncerTests
{
    private readonly HandClock _clock = new();

    [Fact]
    public void A_caption_stays_for_its_minimum_time()
    {
        var announcer = new Announcer(_clock);
        announcer.Offer("n1 learns 7.", isPaused: false);
        _clock.Advance(TimeSpan.FromSeconds(1.4));

        announcer.Offer("n2 learns 7.", isPaused: false);

        Assert.Equal("n1 learns 7.", announcer.Caption);
    }

    [Fact]
    public void The_next_caption_follows_after_the_minimum_time()
    {
        var announcer = new Announcer(_clock);
        announcer.Offer("n1 learns 7.", isPaused: false);
        _clock.Advance(TimeSpan.FromSeconds(1.5));

        announcer.Offer("n2 learns 7.", isPaused: false);

        Assert.Equal("n2 learns 7.", announcer.Caption);
    }

    [Fact]
    public void The_last_caption_of_a_paused_run_follows_at_once()
    {
        var announcer = new Announcer(_clock);
        announcer.Offer("n1 learns 7.", isPaused: false);

        announcer.Offer("n2 learns 7.", isPaused: true);

        Assert.Equal("n2 learns 7.", announcer.Caption);
    }

    private sealed class HandClock : TimeProvider
    {
        private long _ticks;

        public void Advance(TimeSpan span) => _ticks += span.Ticks;

        public override long GetTimestamp() => _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;
    }
}
