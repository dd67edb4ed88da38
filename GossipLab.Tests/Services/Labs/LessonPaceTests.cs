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
        var player = new LabPlayer(run, new Scene(run.Options) { Pace = pace }, LabStart.Paused);

        player.Apply(new Play(new Instant(1_500_000)));
        for (var tick = 0; tick < 10_000 && player.IsPlaying; tick++)
        {
            player.Advance(DrawingRate.MinFrameInterval, WorkBudget.Of(TimeSpan.FromMilliseconds(24)));
        }

        Assert.Equal((false, 1.5), (player.IsPlaying, run.Cluster.Now.Seconds));
    }

    [Fact]
    public void A_narrated_run_passes_a_stage_that_stands_still_within_one_and_a_half_seconds()
    {
        var run = new LabRun(ClusterRig.Calm(16));
        var scene = new Scene(run.Options) { End = Instant.FromMilliseconds(9_000), Pace = Pace.Narrated(1) };
        var player = new LabPlayer(run, scene, new LabStart());

        for (var tick = 0; tick < 30; tick++)
        {
            player.Advance(TimeSpan.FromMilliseconds(50), WorkBudget.OfEvents(long.MaxValue));
        }

        Assert.True(player.HasEnded, $"It is at {run.Cluster.Now.Seconds} s.");
    }

    [Fact]
    public void A_run_can_play_on_from_the_moment_it_opens_at()
    {
        var run = new LabRun(ClusterRig.Calm(16));
        var scene = new Scene(run.Options) { Start = new Instant(2_000_000), Pace = Pace.At(1) };
        var player = new LabPlayer(run, scene, new LabStart());
        var second = TimeSpan.FromSeconds(1);

        while (player.IsMoving)
        {
            player.Advance(second, WorkBudget.Of(second));
        }

        player.Advance(second, WorkBudget.Of(second));

        Assert.Equal(3, run.Cluster.Now.Seconds);
    }

    [Fact]
    public void Time_starts_when_a_stage_shows_the_run()
    {
        var run = new LabRun(ClusterRig.Calm(16));
        var scene = new Scene(run.Options) { Pace = Pace.At(1) };
        var player = new LabPlayer(run, scene, new LabStart { WaitsForStage = true });
        var second = TimeSpan.FromSeconds(1);

        player.Advance(second, WorkBudget.Of(second));
        var before = run.Cluster.Now;
        player.StopWaitingForStage();
        player.Advance(second, WorkBudget.Of(second));

        Assert.Equal((Instant.Zero, Instant.Zero + second), (before, run.Cluster.Now));
    }
}
