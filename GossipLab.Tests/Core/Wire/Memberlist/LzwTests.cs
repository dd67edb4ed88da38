using System.Text;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Tests.Core.Wire.Memberlist;

public sealed class LzwTests
{
    [Fact]
    public void An_empty_input_has_the_bytes_that_Go_writes() => Assert.Equal([0x00, 0x03, 0x02], Lzw.Compress([]));

    [Theory]
    [InlineData(1, 2)]
    [InlineData(1_000, 1)]
    [InlineData(5_000, 256)] // All 4,096 codes are used, and the table starts again.
    [InlineData(200_000, 3)]
    [InlineData(200_000, 256)]
    public void Compressed_bytes_are_restored(int length, int values)
    {
        var random = new Random(length + values);
        var bytes = new byte[length];
        for (var index = 0; index < length; index++)
        {
            bytes[index] = (byte)random.Next(values);
        }

        var error = Lzw.TryDecompress(Lzw.Compress(bytes), length, out var restored);

        Assert.Equal(MemberlistError.None, error);
        Assert.Equal(bytes, restored);
    }

    [Fact]
    public void Decompressed_output_is_limited_in_size()
    {
        var compressed = Lzw.Compress(new byte[1_000_000]);

        var error = Lzw.TryDecompress(compressed, 999_999, out var bytes);

        Assert.InRange(compressed.Length, 1, 5_000);
        Assert.Equal(MemberlistError.TooLarge, error);
        Assert.Empty(bytes);
    }

    [Fact]
    public void An_input_without_an_end_is_truncated()
    {
        var compressed = Lzw.Compress(Encoding.ASCII.GetBytes("gossip gossip"));

        Assert.Equal(MemberlistError.Truncated, Lzw.TryDecompress(compressed.AsSpan(..^2), 100, out _));
    }
}
