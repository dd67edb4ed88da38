using GossipLab.Labs.Playback;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Labs;

/// <summary>A large lab that is alone on a server keeps its processor time.</summary>
public sealed class LongTickTests
{
    [Fact]
    public async Task The_long_ticks_of_a_lab_do_not_count_as_load_of_the_server()
    {
        var (time, ticks) = (new FakeTimeProvider(), 0);
        var rate = new DrawingRate(time);
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

        await using var pump = new LabPump(_ => time.Advance(TimeSpan.FromMilliseconds(200)),
            () => ++ticks < 20 || !done.TrySetResult(), rate, time, NullLogger.Instance);
        await done.Task;

        Assert.Equal(0, rate.Load);
    }
}
