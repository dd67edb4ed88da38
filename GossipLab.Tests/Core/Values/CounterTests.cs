using CsCheck;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Tests.Core.Values;

/// <summary>
/// <see cref="TieBreak.Sum"/>: a counter with one part per writer (PN-counter, Shapiro et al. 2011, section 3.1).
/// </summary>
public sealed class CounterTests
{
    private static readonly ValueOptions Sum = new() { TieBreak = TieBreak.Sum, InitialValue = 10 };

    [Fact]
    public void A_set_changes_the_writers_own_part_by_the_difference_to_what_it_reads()
    {
        var store = Store(3);

        Assert.Equal(Rule.ValueSet, store.Set(8, Instant.Zero));
        Assert.Equal(Rule.ValueSet, store.Set(5, Instant.Zero));

        Assert.Equal(5, store.Current.Value);
        Assert.Equal([new VersionedValue(-5, new Generation(2), new NodeId(3))], store.Siblings.ToArray());
    }

    [Fact]
    public void Two_concurrent_decrements_of_one_give_minus_one()
    {
        var (left, right) = (Store(2), Store(6));
        left.Set(9, Instant.Zero);
        right.Set(9, Instant.Zero);

        Tell(left, ref right);
        Tell(right, ref left);

        Assert.Equal((8, 8), (left.Current.Value, right.Current.Value));
        Assert.Equal(left.Fingerprint, right.Fingerprint);
    }

    [Fact]
    public void A_repeated_part_changes_nothing()
    {
        var (teller, hearer) = (Store(1), Store(2));
        teller.Set(11, Instant.Zero);
        var older = teller.Siblings[0];
        teller.Set(12, Instant.Zero);
        Tell(teller, ref hearer);

        Assert.Equal(Rule.ValueKnown, hearer.Offer(teller.Siblings[0], new NodeId(1), Instant.Zero));
        Assert.Equal(Rule.ValueOlder, hearer.Offer(older, new NodeId(1), Instant.Zero));
        Assert.True(hearer.WasKnown(older, Instant.Zero));
        Assert.Equal(12, hearer.Current.Value);
    }

    [Fact]
    public void The_number_of_writers_is_limited()
    {
        var store = Store(0);
        for (var writer = 1; writer <= ValueStore.MaxWriters; writer++)
        {
            Assert.Equal(Rule.ValueAccepted, store.Offer(Part(writer), new NodeId(writer), Instant.Zero));
        }

        Assert.Equal(Rule.ValueTieLost, store.Offer(Part(99), new NodeId(99), Instant.Zero));
        Assert.Equal(Rule.ValueSetRefused, store.Set(5, Instant.Zero));
        Assert.Equal(10 + ValueStore.MaxWriters, store.Current.Value);
    }

    /// <summary>
    /// All nodes reach the same sum, whatever the order and the number of times in which they receive the parts.
    /// </summary>
    [Fact]
    public void All_nodes_with_all_parts_read_the_same_sum() =>
        Gen.Select(Gen.Int[0, 3], Gen.Int[0, 3], Gen.Int[-5, 5]).Array[0, 40].Sample(acts =>
        {
            var stores = Enumerable.Range(0, 4).Select(Store).ToArray();
            var truth = 10L;
            foreach (var (from, to, change) in acts)
            {
                truth += change;
                stores[from].Set(stores[from].Current.Value + change, Instant.Zero);
                Tell(stores[from], ref stores[to]);
            }

            foreach (var from in stores)
            {
                for (var to = 0; to < stores.Length; to++)
                {
                    Tell(from, ref stores[to]);
                }
            }

            Assert.All(stores, store => Assert.Equal(truth, store.Current.Value));
        });

    private static ValueStore Store(int node) => new(new NodeId(node), Sum);

    private static VersionedValue Part(int writer) => new(1, new Generation(1), new NodeId(writer));

    private static void Tell(in ValueStore from, ref ValueStore to)
    {
        foreach (var part in from.Siblings.ToArray())
        {
            to.Offer(part, part.Writer, Instant.Zero);
        }
    }
}
