using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Labs;

/// <summary>Playing up to a moment, at any pace.</summary>
public sealed class LessonPaceTests
{
    public static TheoryData<Pace> Paces => [Pace.Watchable, Pace.At(2), Pace.Max];

    [Theory]
    [MemberData(nameof(Paces))]
    public void The_run_pauses_at_the_requested_moment(Pace pace)
    {
        var run = new LabRun(ClusterRig.Calm(16) with
        {
            Commands = [new TimedCommand(new Instant(1), new SetValue(new NodeId(0), 7))],
        });
        var player = new LabPlayer(run, new LabStart { IsPlaying = false });

        player.PlayTo(new Instant(1_500_000), pace);
        for (var tick = 0; tick < 10_000 && player.IsPlaying; tick++)
        {
            player.Advance(DrawingRate.MinFrameInterval, TimeSpan.FromMilliseconds(24));
        }

        Assert.Equal((false, 1.5), (player.IsPlaying, run.Cluster.Now.Seconds));
    }

    [Fact]
    public void A_run_can_play_on_from_the_moment_it_opens_at()
    {
        var run = new LabRun(ClusterRig.Calm(16));
        var start = new LabStart { PauseAt = new Instant(2_000_000), PlaysOn = true, Pace = Pace.At(1) };
        var player = new LabPlayer(run, start);
        var second = TimeSpan.FromSeconds(1);

        while (player.IsSeeking)
        {
            player.Advance(second, second);
        }

        player.Advance(second, second);

        Assert.Equal(3, run.Cluster.Now.Seconds);
    }

    [Fact]
    public void Time_starts_when_a_stage_shows_the_run()
    {
        var run = new LabRun(ClusterRig.Calm(16));
        var player = new LabPlayer(run, new LabStart { WaitsForStage = true, Pace = Pace.At(1) });
        var second = TimeSpan.FromSeconds(1);

        player.Advance(second, second);
        var before = run.Cluster.Now;
        player.StopWaitingForStage();
        player.Advance(second, second);

        Assert.Equal((Instant.Zero, Instant.Zero + second), (before, run.Cluster.Now));
    }
}
