using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Tests.Core.Membership;

/// <summary>Timeouts of suspicions (Lifeguard's LHA-Suspicion; memberlist's suspicion.go and util.go).</summary>
public sealed class SuspicionTimeoutTests
{
    private OptionalMembershipState? _further;

    [Theory]
    [Trait("row", "Q8")]
    [InlineData(5, 1000)]
    [InlineData(10, 1000)]
    [InlineData(50, 1698)]
    [InlineData(100, 2000)]
    [InlineData(500, 2698)]
    [InlineData(1000, 3000)]
    public void The_minimum_timeout_grows_with_the_logarithm_of_the_cluster_size(int members, int thirdMs)
    {
        var span = SuspicionTimeout.For(new MembershipOptions { SuspicionMultiplier = 3 }, members);

        Assert.Equal(TimeSpan.FromMilliseconds(3 * thirdMs), span.Min);
    }

    [Theory]
    [InlineData(1, 4000, 24_000)]
    [InlineData(10, 4000, 24_000)]
    [InlineData(50, 6792, 40_752)]
    [InlineData(100, 8000, 48_000)]
    [InlineData(200, 9204, 55_224)]
    [InlineData(500, 10_792, 64_752)]
    [InlineData(1000, 12_000, 72_000)]
    public void The_LAN_profile_has_the_expected_timeouts(int members, int shortestMs, int longestMs)
    {
        var span = SuspicionTimeout.For(MembershipOptions.Lan, members);

        Assert.Equal((shortestMs, longestMs), (span.Min.TotalMilliseconds, span.Max.TotalMilliseconds));
    }

    [Theory]
    [InlineData(3, 0, 4000)]
    [InlineData(4, 0, 24_000)]
    [InlineData(4, 1, 11_381)]
    [InlineData(4, 2, 4000)]
    public void Four_members_wait_for_confirmations_and_three_do_not(int members, int confirmations, int milliseconds)
    {
        var span = SuspicionTimeout.For(MembershipOptions.Lan, members);

        Assert.Equal(milliseconds, span.After(confirmations).TotalMilliseconds);
    }

    [Fact]
    public void The_WAN_profile_expects_four_confirmations_and_the_local_profile_one()
    {
        var wan = SuspicionTimeout.For(MembershipOptions.Wan, 10);
        var local = SuspicionTimeout.For(MembershipOptions.Local, 10);

        Assert.Equal((TimeSpan.FromSeconds(30), 4), (wan.Min, wan.Wanted));
        Assert.Equal((TimeSpan.FromSeconds(3), 1), (local.Min, local.Wanted));
    }

    [Theory]
    [Trait("row", "P10")]
    [InlineData(0, 0, 30_000)]
    [InlineData(1, 2, 14_000)]
    [InlineData(2, 3, 4810)]
    [InlineData(3, 4, -2000)]
    [InlineData(4, 5, -3000)]
    [InlineData(5, 10, -8000)]
    public void The_remaining_time_depends_on_confirmations_and_elapsed_time(
        int confirmations, int elapsedSeconds, int remainingMs)
    {
        var span = new SuspicionTimeout(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(30), Wanted: 3);

        var remaining = span.After(confirmations) - TimeSpan.FromSeconds(elapsedSeconds);

        Assert.Equal(remainingMs, remaining.TotalMilliseconds);
    }

    [Theory]
    [Trait("row", "P11")]
    [InlineData("", 2000)]
    [InlineData("1", 1250)]
    [InlineData("1 1 1", 1250)]
    [InlineData("1 2", 810)]
    [InlineData("1 2 3", 500)]
    [InlineData("1 2 3 4", 500)]
    [InlineData("0 0", 2000)]
    public void Each_new_accuser_shortens_a_suspicion_up_to_the_number_wanted(string accusers, int milliseconds)
    {
        var span = new SuspicionTimeout(TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(2), Wanted: 3);
        var suspicion = Begin(span);

        var heard = accusers.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse).ToArray();
        var updates = Array.ConvertAll(heard, accuser => Confirm(ref suspicion, accuser));

        Assert.InRange(suspicion.Deadline(OptionsOf(span)).Milliseconds, milliseconds - 1, milliseconds + 1);
        Assert.Equal(
            Math.Min(3, heard.Where(accuser => accuser > 0).Distinct().Count()), updates.Count(isNew => isNew));
    }

    [Fact]
    [Trait("row", "P12")]
    public void Without_wanted_confirmations_the_timeout_is_the_minimum()
    {
        var span = new SuspicionTimeout(TimeSpan.FromMilliseconds(25), TimeSpan.FromSeconds(30), Wanted: 0);
        var suspicion = Begin(span);

        Assert.Equal(25, suspicion.Deadline(OptionsOf(span)).Milliseconds);
        Assert.False(Confirm(ref suspicion, 1));
    }

    [Fact]
    [Trait("row", "P13")]
    public void A_confirmation_may_bring_the_deadline_into_the_past()
    {
        var span = new SuspicionTimeout(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(30), Wanted: 1);
        var suspicion = Begin(span);

        Assert.True(Confirm(ref suspicion, 1));

        Assert.Equal(100, suspicion.Deadline(OptionsOf(span)).Milliseconds);
    }

    [Fact]
    public void Without_LHA_Suspicion_the_timeout_is_always_the_minimum()
    {
        var span = SuspicionTimeout.For(MembershipOptions.Lan with { DynamicSuspicion = false }, 100);

        Assert.Equal((0, TimeSpan.FromSeconds(8)), (span.Wanted, span.After(0)));
    }

    [Fact]
    public void Each_of_many_accusers_counts_once_and_is_removed_at_the_end()
    {
        var suspicion = Begin(new SuspicionTimeout(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(6), Wanted: 8));

        var counted = Array.FindAll([1, 2, 3, 4, 3, 5, 4, 0], accuser => Confirm(ref suspicion, accuser));
        suspicion.RemoveAccusers(new NodeId(9), _further);

        Assert.Equal([1, 2, 3, 4, 5], counted);
        Assert.Equal(0, _further?.FurtherAccusers.Count);
    }

    private bool Confirm(ref Suspicion suspicion, int accuser) => suspicion.Confirm(
        MemberUpdate.Suspect(new NodeId(9), Incarnation.Zero.Next, new NodeId(accuser)), ref _further);

    private static Suspicion Begin(SuspicionTimeout span) =>
        new(new NodeId(0), Instant.Zero, OptionsOf(span), members: 10);

    // The settings that give this timeout with 10 members.
    private static MembershipOptions OptionsOf(SuspicionTimeout span) => new()
    {
        SuspicionMultiplier = span.Wanted + 2,
        SuspicionMaxMultiplier = (int)(span.Max / span.Min),
        ProbeInterval = new TimeSpan((span.Min.Ticks + span.Wanted + 1) / (span.Wanted + 2)),
    };
}
