using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Tests.Services.RealClusters.Polling;

public sealed class PollScheduleTests
{
    private readonly PollSchedule _schedule = new();

    [Fact]
    public void At_most_19_polls_per_second_are_sent_for_any_number_of_members()
    {
        AddMembers(1_000);
        var asked = 0;

        for (var now = Instant.Zero; now < At(10_000); now += TimeSpan.FromMilliseconds(1))
        {
            asked += _schedule.TryTake(now, out _) ? 1 : 0;
        }

        Assert.Equal(186, asked);
    }

    [Fact]
    public void Fifty_members_are_all_asked_within_three_seconds()
    {
        AddMembers(50);
        var lastAsked = new Instant[50];
        var longest = TimeSpan.Zero;

        for (var now = At(1); now < At(60_000); now += TimeSpan.FromMilliseconds(1))
        {
            if (_schedule.TryTake(now, out var member))
            {
                longest = now - lastAsked[member] > longest ? now - lastAsked[member] : longest;
                lastAsked[member] = now;
                _schedule.OnAnswered(member, now);
            }
        }

        Assert.Equal(2.7, longest.TotalSeconds, tolerance: 0.1);
    }

    [Fact]
    public void A_member_is_not_asked_again_before_it_answers()
    {
        AddMembers(1);
        Assert.True(_schedule.TryTake(At(0), out var member));
        _schedule.AskSoon(member, At(10));

        Assert.Equal(Instant.Max, _schedule.NextAt);
        Assert.False(_schedule.TryTake(At(100_000), out _));
        _schedule.OnAnswered(member, At(100_000));

        Assert.Equal(At(100_500), _schedule.NextAt);
    }

    [Fact]
    public void Pauses_after_failures_double_up_to_15_seconds_until_somebody_reports_the_member_alive()
    {
        AddMembers(1);
        var pauses = new List<double>();

        for (var failure = 0; failure < 6; failure++)
        {
            Assert.True(_schedule.TryTake(_schedule.NextAt, out var member));
            _schedule.OnFailed(member, At(0));
            pauses.Add(Math.Round(_schedule.NextAt.Seconds));
        }

        _schedule.AskSoon(0, At(100));

        Assert.Equal([1, 2, 4, 8, 15, 15], pauses);
        Assert.True(_schedule.NextAt <= At(15_054));
    }

    private static Instant At(double milliseconds) => Instant.FromMilliseconds(milliseconds);

    private void AddMembers(int count)
    {
        for (var member = 0; member < count; member++)
        {
            _schedule.Add(At(0));
        }
    }
}
