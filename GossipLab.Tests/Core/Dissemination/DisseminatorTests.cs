using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Dissemination;

public sealed class DisseminatorTests
{
    private static readonly NodeId Self = new(0);
    private static readonly FewMembers Roster = new(8);
    private static readonly VersionedValue Born = new(42, Generation.Zero, NodeId.None);
    private static readonly VersionedValue Written = new(7, new Generation(1), new NodeId(3));

    private readonly Recording _recording = new();
    private Disseminator _spread;
    private int _ticks;

    [Fact]
    public void In_lock_step_the_first_tick_is_at_the_next_multiple_of_the_interval()
    {
        _spread = new Disseminator(new DisseminationOptions { Phase = TickPhase.LockStep });

        _recording.Turn(Self, Instant.FromMilliseconds(4_500), (in turn) => _spread.Start(turn));

        var timer = Assert.Single(_recording.Timers);
        Assert.Equal(TimeSpan.FromMilliseconds(1_500), timer.Delay);
        Assert.Equal(TimerKind.ValueTick, timer.Timer.Kind);
    }

    [Fact]
    public void With_random_phase_each_node_has_its_own_offset_within_the_interval()
    {
        _spread = new Disseminator(new DisseminationOptions());
        for (var node = 0; node < 500; node++)
        {
            _recording.Turn(new NodeId(node), Instant.Zero, (in turn) => _spread.Start(turn));
        }

        var delays = _recording.Timers.Select(timer => timer.Delay.TotalMilliseconds).ToArray();
        Assert.All(delays, delay => Assert.InRange(delay, 0, 2_000));
        Assert.InRange(delays.Average(), 900, 1_100);
        Assert.InRange(delays.Distinct().Count(), 490, 500);
    }

    [Fact]
    public void A_tick_schedules_the_next_tick()
    {
        _spread = new Disseminator(new DisseminationOptions { Interval = TimeSpan.FromSeconds(3) });
        Tick(Written);

        Assert.Equal(TimeSpan.FromSeconds(3), Assert.Single(_recording.Timers).Delay);
    }

    [Fact]
    public void Push_sends_to_as_many_peers_as_the_fan_out()
    {
        _spread = new Disseminator(new DisseminationOptions { FanOut = 3 });
        Tick(Written);

        Assert.Equal(3, _recording.Sent.Select(sent => sent.To).Distinct().Count());
        Assert.All(_recording.Sent, sent => Assert.Equal((MessageKind.Push, Written), (sent.Kind, sent.Message.Value)));
    }

    [Fact]
    public void Push_sends_every_sibling()
    {
        var other = new VersionedValue(5, new Generation(1), new NodeId(1));

        _spread = new Disseminator(new DisseminationOptions { FanOut = 1 });
        Tick(Written, other);

        Assert.Equal([Written, other], _recording.Sent.Select(sent => sent.Message.Value));
        Assert.Single(_recording.Sent.Select(sent => sent.To).Distinct());
    }

    [Fact]
    public void Only_the_articles_program_pushes_the_initial_value()
    {
        _spread = new Disseminator(new DisseminationOptions());
        Tick(Born);
        Assert.Empty(_recording.Sent);

        _spread = new Disseminator(new DisseminationOptions { PushUnwritten = true });
        Tick(Born);
        Assert.Equal(2, _recording.Sent.Count);
    }

    [Theory]
    [InlineData(DisseminationMode.Pull, MessageKind.Pull)]
    [InlineData(DisseminationMode.PushPull, MessageKind.Exchange)]
    public void Pull_and_push_pull_send_requests_even_before_the_first_write(
        DisseminationMode mode, MessageKind kind)
    {
        _spread = new Disseminator(new DisseminationOptions { Mode = mode });
        Tick(Born);

        Assert.Equal([kind, kind], _recording.Sent.Select(sent => sent.Message.Kind));
    }

    [Fact]
    public void Spreading_stops_after_the_configured_rounds_and_is_reported()
    {
        _spread = new Disseminator(new DisseminationOptions { Stop = StopRule.AfterRounds, StopAfter = 3 });

        for (var tick = 0; tick < 6; tick++)
        {
            Tick(Written);
        }

        Assert.Equal(3 * 2, _recording.Sent.Count);
        Assert.False(_spread.IsSpreading);
        Assert.Equal(Rule.SpreadStopped, Assert.Single(_recording.Rules));
        Assert.Equal(6, _recording.Timers.Count);
    }

    [Fact]
    public void A_new_value_restarts_the_spreading()
    {
        _spread = new Disseminator(new DisseminationOptions { Stop = StopRule.AfterRounds, StopAfter = 1 });
        Tick(Written);

        _recording.Turn(Self, Instant.FromMilliseconds(1), (in turn) => _spread.StartSpreading(turn));
        Tick(Written);

        Assert.Equal([Rule.SpreadStopped, Rule.SpreadStarted, Rule.SpreadStopped], _recording.Rules);
        Assert.Equal(4, _recording.Sent.Count);
    }

    [Fact]
    public void Rounds_without_a_contact_do_not_count()
    {
        _spread = new Disseminator(new DisseminationOptions { Stop = StopRule.AfterRounds, StopAfter = 1 });

        _recording.Turn(Self, Instant.Zero, (in turn) => _spread.Tick(turn, new FewMembers(1), [Written]));

        Assert.True(_spread.IsSpreading);
        Assert.Equal(0, _spread.Rounds);
    }

    /// <summary>Demers et al. 1987, section 1.4: feedback and counter.</summary>
    [Fact]
    public void Feedback_counts_consecutive_useless_contacts_and_a_useful_one_resets_the_count()
    {
        _spread = new Disseminator(new DisseminationOptions { Stop = StopRule.FeedbackCounter, StopAfter = 2 });

        Hear(known: true);
        Hear(known: false);
        Hear(known: true);
        Assert.True(_spread.IsSpreading);
        Assert.Equal(1, _spread.UselessContacts);

        Hear(known: true);
        Assert.False(_spread.IsSpreading);
    }

    [Fact]
    public void A_push_is_answered_only_if_the_stop_rule_needs_it()
    {
        _spread = new Disseminator(new DisseminationOptions());
        _recording.Turn(Self, Instant.Zero, (in turn) => _spread.AnswerPush(turn, new NodeId(5), known: true));
        Assert.Empty(_recording.Sent);

        _spread = new Disseminator(new DisseminationOptions { Stop = StopRule.FeedbackCounter });
        _recording.Turn(Self, Instant.Zero, (in turn) => _spread.AnswerPush(turn, new NodeId(5), known: true));
        var (to, message) = Assert.Single(_recording.Sent);
        Assert.Equal((5, MessageKind.PushFeedback, true), (to.Index, message.Kind, message.Flag));
    }

    /// <summary>
    /// Demers et al. 1987, section 1.4: blind and coin. With one contact per round, it stops after k rounds on average.
    /// </summary>
    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void The_coin_rule_stops_spreading_after_the_expected_number_of_contacts(int stopAfter)
    {
        var rounds = new Sample();
        for (var node = 0; node < 2_000; node++)
        {
            _spread = new Disseminator(
                new DisseminationOptions { FanOut = 1, Stop = StopRule.BlindCoin, StopAfter = stopAfter });
            while (_spread.IsSpreading)
            {
                Tick(Written);
            }

            rounds.Add(_spread.Rounds);
        }

        rounds.ShouldHaveMean(stopAfter, roundedBy: 0);
    }

    [Fact]
    public void Stop_rules_do_not_affect_requests()
    {
        _spread = new Disseminator(new DisseminationOptions
        {
            Mode = DisseminationMode.Pull, FanOut = 1, Stop = StopRule.AfterRounds, StopAfter = 1,
        });

        Tick(Written);
        Tick(Written);

        Assert.Equal(2, _recording.Sent.Count);
    }

    private void Tick(params VersionedValue[] values) => _recording.Turn(
        Self, Instant.FromMilliseconds(2_000 * ++_ticks), (in turn) => _spread.Tick(turn, Roster, values));

    private void Hear(bool known) =>
        _recording.Turn(Self, Instant.Zero, (in turn) => _spread.HandleFeedback(turn, known));
}
