using GossipLab.Core.Primitives;
using GossipLab.UserNodes;

namespace GossipLab.Tests.UserNodes;

/// <summary>What a process has written, turn by turn.</summary>
public sealed class TurnWriterTests
{
    [Fact]
    public void The_end_of_a_node_quotes_its_last_words_although_an_earlier_turn_has_collected_them()
    {
        var writer = new TurnWriter();
        writer.Log("panic: no such key\n");
        writer.Take(Instant.Max);

        Assert.Equal(
            "It has ended. Its log ends with:\npanic: no such key", writer.End("It has ended.").Error?.Message);
    }
}
