using System.Buffers.Binary;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>The frames that fast and slow viewers of a stage receive.</summary>
public sealed class FrameViewersTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(33);

    private readonly LabRun _run = new(ScenarioLibrary.Find("rumour-1000")!.Scenario); // The library contains it.

    // At this moment all nodes know the value and still send it to others.
    public FrameViewersTests() => _run.RunWhile(new Instant(25_000_000), static () => true);

    [Fact]
    public async Task A_slow_viewer_gets_fewer_frames_and_no_larger_ones()
    {
        var viewers = new FrameViewers(most: 2);
        await using var quick = await BeginAsync(viewers);
        await using var slow = await BeginAsync(viewers);
        await NextAsync(quick);
        var (quickFrames, slowFrames) = (new List<byte[]>(), new List<byte[]>());

        for (var tick = 1; tick <= 300; tick++)
        {
            Publish(viewers);
            quickFrames.Add(await NextAsync(quick));
            if (tick % 10 == 0)
            {
                slowFrames.Add(await NextAsync(slow));
            }
        }

        Assert.All(slowFrames[3..], frame => Assert.Equal((1, 9), (frame[0], frame[3])));
        Assert.InRange(slowFrames.Average(frame => frame.Length), 1, 1.5 * quickFrames.Average(frame => frame.Length));
    }

    [Fact]
    public async Task Each_frame_of_a_slow_viewer_starts_at_the_end_of_the_previous_one()
    {
        var viewers = new FrameViewers(most: 1);
        await using var slow = await BeginAsync(viewers);
        Publish(viewers);
        var last = await NextAsync(slow);

        for (var tick = 1; tick <= 100; tick++)
        {
            Publish(viewers);
            if (tick % 7 == 0)
            {
                var frame = await NextAsync(slow);
                Assert.Equal(SequenceOf(last), SequenceOf(frame) - frame[3] - 1);
                Assert.Equal(MomentIn(last, 16), MomentIn(frame, 8));
                last = frame;
            }
        }
    }

    [Fact]
    public async Task A_viewer_that_missed_too_many_frames_gets_a_snapshot()
    {
        var viewers = new FrameViewers(most: 1);
        await using var slow = await BeginAsync(viewers);
        for (var tick = 0; tick < FrameBuilder.MaxMissed + 10; tick++)
        {
            Publish(viewers);
        }

        await NextAsync(slow);
        Publish(viewers);
        await NextAsync(slow);

        Assert.Equal(0, (await NextAsync(slow))[0]);
    }

    [Fact]
    public async Task A_slow_viewer_of_a_paused_run_gets_the_last_frame()
    {
        var (viewers, woken) = (new FrameViewers(most: 1), 0);
        await using var slow = await BeginAsync(viewers, () => woken++);
        for (var tick = 0; tick < 5; tick++)
        {
            Publish(viewers);
        }

        Assert.Equal((1, false), (woken, viewers.HasWaitingViewer));
        await NextAsync(slow);

        Assert.Equal((2, true), (woken, viewers.HasWaitingViewer));
    }

    [Fact]
    public async Task A_lab_rejects_viewers_above_its_limit()
    {
        var viewers = new FrameViewers(most: 1);
        await using var first = await BeginAsync(viewers);

        var refused = await Assert.ThrowsAsync<LabLimitException>(() => BeginAsync(viewers));

        Assert.Contains("1 viewers", refused.Message, StringComparison.Ordinal);
    }

    private static uint SequenceOf(byte[] frame) => BinaryPrimitives.ReadUInt32LittleEndian(frame.AsSpan(4));

    private static double MomentIn(byte[] frame, int at) => BinaryPrimitives.ReadDoubleLittleEndian(frame.AsSpan(at));

    private static async Task<byte[]> NextAsync(IAsyncEnumerator<byte[]> viewer)
    {
        Assert.True(await viewer.MoveNextAsync());
        return viewer.Current;
    }

    // A viewer that has read the scene and the snapshot at the start of its stream.
    private async Task<IAsyncEnumerator<byte[]>> BeginAsync(FrameViewers viewers, Action? woken = null)
    {
        var viewer = viewers.WatchAsync(woken ?? (static () => { }), TestContext.Current.CancellationToken)
            .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        var scene = viewer.MoveNextAsync().AsTask();
        if (!scene.IsFaulted)
        {
            Publish(viewers);
        }

        await scene;
        Assert.Equal(0, (await NextAsync(viewer))[0]);
        return viewer;
    }

    private void Publish(FrameViewers viewers)
    {
        var from = _run.Cluster.Now;
        _run.RunWhile(from + Tick, static () => true);
        viewers.Publish(_run, StageScene.Of(_run, epoch: 1), new FrameSpan(from, _run.Cluster.Now, 1, true, false));
        _run.Flights.Clear();
    }
}
