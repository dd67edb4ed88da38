using GossipLab.Core.Primitives;

namespace GossipLab.Tests.Core.Primitives;

public sealed class KeyedRandomTests
{
    private static readonly Instant Noon = Instant.FromMilliseconds(12);

    [Fact]
    public void The_same_key_gives_the_same_numbers()
    {
        var first = new KeyedRandom(7, 3).Draw(DrawPurpose.PeerChoice, Noon, 5);
        var second = new KeyedRandom(7, 3).Draw(DrawPurpose.PeerChoice, Noon, 5);

        Assert.Equal((first.Next(), first.Next()), (second.Next(), second.Next()));
    }

    [Fact]
    public void Every_part_of_the_key_changes_the_numbers()
    {
        var draws = new[]
        {
            new KeyedRandom(7, 3).Draw(DrawPurpose.PeerChoice, Noon).Next(),
            new KeyedRandom(8, 3).Draw(DrawPurpose.PeerChoice, Noon).Next(),
            new KeyedRandom(7, 4).Draw(DrawPurpose.PeerChoice, Noon).Next(),
            new KeyedRandom(7, -1).Draw(DrawPurpose.PeerChoice, Noon).Next(),
            new KeyedRandom(7, 3).Draw(DrawPurpose.Loss, Noon).Next(),
            new KeyedRandom(7, 3).Draw(DrawPurpose.PeerChoice, new Instant(Noon.Microseconds + 1)).Next(),
            new KeyedRandom(7, 3).Draw(DrawPurpose.PeerChoice, Noon, 1).Next(),
            new KeyedRandom(7, 3).Draw(DrawPurpose.PeerChoice, Noon, 2).Next(),
        };

        Assert.Equal(draws.Length, draws.Distinct().Count());
    }

    [Fact]
    public void Neighboring_keys_give_uncorrelated_numbers()
    {
        var ones = 0;
        for (var node = 0; node < 1_000; node++)
        {
            var left = new KeyedRandom(1, node).Draw(DrawPurpose.Loss, Noon).Next();
            var right = new KeyedRandom(1, node + 1).Draw(DrawPurpose.Loss, Noon).Next();
            ones += System.Numerics.BitOperations.PopCount(left ^ right);
        }

        // 64,000 fair bits: mean 32,000, standard deviation 126.
        Assert.InRange(ones, 32_000 - 504, 32_000 + 504);
    }
}
