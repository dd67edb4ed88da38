using GossipLab.Core.Primitives;
using GossipLab.Views.Texts;

namespace GossipLab.Tests.Web.Parts;

/// <summary>Formatted times and durations.</summary>
public sealed class TimeTextTests
{
    [Theory]
    [InlineData(0, "0.000 s")]
    [InlineData(4_200_000, "4.200 s")]
    [InlineData(59_999_400, "59.999 s")]
    [InlineData(60_000_000, "1:00.000")]
    [InlineData(119_999_999, "2:00.000")]
    [InlineData(724_200_000, "12:04.200")]
    public void A_moment_is_exact_to_the_millisecond(long microseconds, string expected) =>
        Assert.Equal(expected, TimeText.Of(new Instant(microseconds)));

    [Theory]
    [InlineData(0.4, "400 µs")]
    [InlineData(12, "12 ms")]
    [InlineData(6_400, "6.4 s")]
    [InlineData(180_000, "3 min")]
    public void A_duration_has_a_suitable_unit(double milliseconds, string expected) =>
        Assert.Equal(expected, TimeText.Of(TimeSpan.FromMilliseconds(milliseconds)));

    [Fact]
    public void A_past_time_is_written_as_time_ago() =>
        Assert.Equal("1.5 s ago", TimeText.Ago(new Instant(500_000), new Instant(2_000_000)));
}
