using CsCheck;
using GossipLab.Core.Primitives;

namespace GossipLab.Tests.Core.Primitives;

public sealed class PermutationTests
{
    [Fact]
    public void A_permutation_contains_every_number_exactly_once() =>
        Gen.Select(Gen.ULong, Gen.Int[1, 500]).Sample(
            (key, count) =>
            {
                var order = new Permutation(key, count);
                var numbers = Enumerable.Range(0, count).Select(place => order[place]);
                Assert.Equal(Enumerable.Range(0, count), numbers.Order());
            },
            iter: 500);

    [Fact]
    public void A_batch_of_eight_numbers_equals_eight_single_numbers() =>
        Gen.Select(Gen.ULong, Gen.Int[3, 12]).Sample(
            (key, bits) =>
            {
                var order = new Permutation(key, 1 << bits);
                for (var place = 0; place < 1 << bits; place += 8)
                {
                    var numbers = order.Eight(place);
                    Assert.Equal(Enumerable.Range(place, 8).Select(each => order[each]),
                        Enumerable.Range(0, 8).Select(lane => (int)numbers[lane]));
                }
            },
            iter: 50);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(16)]
    [InlineData(33)]
    public void Every_number_is_as_likely_at_every_place(int count)
    {
        const int Orders = 20_000;
        var counts = new int[count, count];
        for (ulong key = 0; key < Orders; key++)
        {
            var order = new Permutation(KeyedRandom.Mix(key), count);
            for (var place = 0; place < count; place++)
            {
                counts[place, order[place]]++;
            }
        }

        var expected = Orders / (double)count;
        var farthest = counts.Cast<int>().Max(seen => Math.Abs(seen - expected));
        Assert.InRange(farthest, 0, 5 * Math.Sqrt(expected));
    }

    [Fact]
    public void A_permutation_of_zero_numbers_is_refused() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new Permutation(1, 0));
}
