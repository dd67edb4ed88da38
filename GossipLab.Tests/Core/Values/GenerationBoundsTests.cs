using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Tests.Core.Values;

/// <summary>Generation poisoning (protocol.md section 4), and the limits that prevent it.</summary>
public sealed class GenerationBoundsTests
{
    private static readonly NodeId Self = new(0);
    private static readonly NodeId Liar = new(1);

    [Theory]
    [InlineData(-1)]
    [InlineData(long.MinValue)]
    [InlineData(long.MaxValue)]
    [InlineData((1L << 62) + 1)]
    public void A_generation_out_of_bounds_is_refused_by_name(long generation)
    {
        var store = new ValueStore(Self, new ValueOptions());

        Assert.Equal(Rule.ValueOutOfBounds, Offer(ref store, generation));
        Assert.Equal(42, store.Current.Value);
        Assert.False(ValueStore.Changes(Rule.ValueOutOfBounds));
    }

    [Fact]
    public void The_largest_allowed_generation_jump_is_accepted()
    {
        var store = new ValueStore(Self, new ValueOptions());

        Assert.Equal(Rule.ValueAccepted, Offer(ref store, 1_000_000));
        Assert.Equal(Rule.ValueAccepted, Offer(ref store, 2_000_000));
        Assert.Equal(Rule.ValueFarAhead, Offer(ref store, 3_000_001));
        Assert.Equal(2_000_000, store.Current.Generation.Number);
    }

    [Fact]
    public void At_the_highest_generation_a_set_is_refused_and_changes_nothing()
    {
        var last = new VersionedValue(5, new Generation(Generation.MaxNumber), Liar);
        var store = new ValueStore(Self, new ValueOptions(), last);

        Assert.Equal(Rule.ValueSetRefused, store.Set(7, Instant.Zero));
        Assert.Equal(last, store.Current);
    }

    [Fact]
    public void Without_limits_a_message_with_the_maximum_generation_wins_forever()
    {
        var store = Unbounded();

        Assert.Equal(Rule.ValueAccepted, Offer(ref store, long.MaxValue));
        Assert.Equal(Rule.ValueOlder, Offer(ref store, long.MaxValue - 1));
        Assert.Equal(long.MaxValue, store.Current.Generation.Number);
    }

    [Fact]
    public void Without_limits_the_next_write_overflows_and_any_old_message_wins()
    {
        var store = Unbounded();
        Offer(ref store, long.MaxValue);

        Assert.Equal(Rule.ValueSet, store.Set(7, Instant.Zero));
        Assert.Equal(long.MinValue, store.Current.Generation.Number);
        Assert.Equal(Rule.ValueAccepted, Offer(ref store, 5));
    }

    [Fact]
    public void Without_limits_a_negative_generation_is_just_old()
    {
        var store = Unbounded();

        Assert.Equal(Rule.ValueOlder, Offer(ref store, -1));
    }

    private static ValueStore Unbounded() =>
        new(Self, new ValueOptions { TieBreak = TieBreak.KeepMine, BoundGenerations = false });

    private static Rule Offer(ref ValueStore store, long generation) =>
        store.Offer(new VersionedValue(77, new Generation(generation), Liar), Liar, Instant.Zero);
}
