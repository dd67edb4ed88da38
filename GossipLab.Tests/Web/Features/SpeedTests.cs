using GossipLab.Labs.Playback;
using GossipLab.Views.Stage;
using GossipLab.Web.Features.Playback;

namespace GossipLab.Tests.Web.Features;

/// <summary>The speed slider and the texts for speeds.</summary>
public sealed class SpeedTests
{
    [Theory]
    [InlineData(-2, 0.01)]
    [InlineData(0, 1)]
    [InlineData(2, 100)]
    [InlineData(9, 100)]
    public void The_slider_reaches_the_minimum_and_the_maximum_speed(double place, double speed) =>
        Assert.Equal(speed, SpeedScale.SpeedAt(place));

    [Fact]
    public void Every_slider_position_converts_to_a_speed_and_back()
    {
        for (var step = 0; step <= 80; step++)
        {
            var place = Math.Round(SpeedScale.FirstPlace + step * SpeedScale.Step, 2);

            Assert.Equal(place, SpeedScale.PlaceOf(SpeedScale.SpeedAt(place)), tolerance: 0.051);
        }
    }

    [Fact]
    public void Slower_and_faster_stop_at_the_ends()
    {
        Assert.Equal(Pace.At(0.01), SpeedScale.Slower(Pace.At(0.011), current: 0));
        Assert.Equal(Pace.At(100), SpeedScale.Faster(Pace.At(90), current: 0));
        Assert.Equal(Pace.Max, SpeedScale.Faster(Pace.Max, current: 4_000));
    }

    [Theory]
    [InlineData(0, 0.67, 1.5)]
    [InlineData(0.06, 0.04, 1.5)]
    [InlineData(40, 0.67, 60)]
    public void From_the_watchable_pace_faster_is_never_slower_and_slower_is_never_faster(
        double current, double slower, double faster)
    {
        Assert.Equal(Pace.At(slower), SpeedScale.Slower(Pace.Watchable, current));
        Assert.Equal(Pace.At(faster), SpeedScale.Faster(Pace.Watchable, current));
    }

    [Theory]
    [InlineData(0.4348, "1 s of protocol = 2.3 s here")]
    [InlineData(0.0000007, "time stands still")]
    [InlineData(1, "1 s of protocol = 1 s here")]
    [InlineData(31.4, "31 s of protocol = 1 s here")]
    [InlineData(4321, "4320 s of protocol = 1 s here")]
    public void The_speed_is_shown_as_a_ratio_of_at_least_one(double speed, string expected) =>
        Assert.Equal(expected, PlaybackText.Relation(speed));

    [Fact]
    public void A_speed_limited_by_the_processor_is_marked()
    {
        var view = new LabView { Status = LabStatus.Live, IsCpuLimited = true, CurrentSpeed = 3.14 };

        Assert.Equal("limited by CPU, 3.1x", PlaybackText.SpeedOf(view));
    }

    [Fact]
    public void A_paused_run_has_no_speed() =>
        Assert.Equal("paused", PlaybackText.SpeedOf(new LabView { Status = LabStatus.Paused, CurrentSpeed = 1 }));
}
