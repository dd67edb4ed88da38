using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The conversion of wall-clock time to virtual time.</summary>
public sealed class PacingTests
{
    [Fact]
    public void At_the_watchable_speed_a_message_takes_900_ms_on_the_screen() =>
        Assert.Equal(18.0 / 900, Pacing.SpeedFor(default, [Ms(10), Ms(18), Ms(27)]), 6);

    [Theory]
    [InlineData(false, 0, 1)]
    [InlineData(false, 100, 1)]
    [InlineData(true, 1, 4)]
    [InlineData(true, 100, 64)]
    [InlineData(true, 1_000, 1)]
    public void Time_is_fast_only_while_an_ending_is_expected(bool isOpen, int silentSeconds, double speed) =>
        Assert.Equal(speed, Pacing.SpeedFor(new() { IsOpen = isOpen, Silence = Ms(1_000 * silentSeconds) }, []));

    [Fact]
    public void Time_is_slow_while_a_remark_is_read() =>
        Assert.Equal(0.4, Pacing.SpeedFor(new() { HasPlan = true, Caption = CaptionState.Reading }, []));

    [Fact]
    public void A_lab_in_which_nothing_has_happened_waits_at_normal_speed()
    {
        var run = new LabRun(new() { Node = GossipLab.Core.Nodes.GossipNodeOptions.Swim });
        var player = new LabPlayer(run, run.Options, new LabStart());

        for (var tick = 0; tick < 100; tick++)
        {
            player.Advance(Ms(50), WorkBudget.Of(TimeSpan.FromMinutes(1)));
        }

        Assert.Equal(5, run.Cluster.Now.Seconds);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Play_during_a_jump_begins_at_its_destination(bool hasEnd)
    {
        var run = new LabRun(LabRig.Rumour());
        var player = new LabPlayer(run, new Scene(run.Options) { Start = new(60_000_000) }, LabStart.Paused);
        player.Continue(WorkBudget.OfEvents(long.MaxValue));
        player.Apply(new JumpTo(Instant.FromMilliseconds(41_234)));

        player.Apply(new Play(hasEnd ? Instant.FromMilliseconds(50_000) : null));
        player.Advance(Ms(50), WorkBudget.Of(TimeSpan.FromMinutes(1)));

        Assert.Equal((41_234, true), (run.Cluster.Now.Milliseconds, player.IsPlaying));
    }

    [Theory]
    [InlineData(0, 3_999_999)]
    [InlineData(1_999_999, 3_999_999)]
    [InlineData(2_000_000, 3_999_999)]
    [InlineData(2_001_000, 5_999_999)]
    [InlineData(3_999_999, 5_999_999)]
    public void A_round_in_lock_step_ends_just_before_the_tick_after_the_next(long now, long end)
    {
        var moment = Pacing.EndOfRound(new Instant(now), TimeSpan.FromSeconds(2), inLockStep: true);

        Assert.Equal(new Instant(end), moment);
    }

    [Fact]
    public void A_round_of_nodes_with_random_phases_is_one_interval()
    {
        var moment = Pacing.EndOfRound(new Instant(700), TimeSpan.FromSeconds(2), inLockStep: false);

        Assert.Equal(new Instant(2_000_700), moment);
    }

    [Theory]
    [InlineData(0.001, 0.01)]
    [InlineData(1000, 100)]
    [InlineData(double.NaN, 1)]
    [InlineData(3, 3)]
    public void A_fixed_pace_stays_in_its_range(double asked, double given)
    {
        Assert.Equal(given, Pace.At(asked).Speed);
    }

    private static TimeSpan Ms(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
