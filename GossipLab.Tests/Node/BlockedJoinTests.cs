using GossipLab.Core.Hosting;
using GossipLab.Node.Api;
using GossipLab.Node.Settings;

namespace GossipLab.Tests.Node;

/// <summary>A node that restarted at another address says why it waits.</summary>
public sealed class BlockedJoinTests
{
    [Theory]
    [InlineData(34.2, "n1 still knows c at 127.0.0.1:18505; free in about 35 s")]
    [InlineData(-1, "n1 still knows c at 127.0.0.1:18505, where a node with this name may be running: "
        + "stop it, or choose another --name")]
    public void A_blocked_join_names_the_old_address_and_the_waiting_time(
        double seconds, string text) => Assert.Equal(text,
        BlockedJoinText.Of(new BlockedJoin("n1", "c", "127.0.0.1:18505", TimeSpan.FromSeconds(seconds))));

    [Fact]
    public void A_name_is_free_30_s_after_a_death_as_in_Consul() =>
        Assert.Equal(TimeSpan.FromSeconds(30), new NodeSettings().Protocol.Membership.DeadNodeReclaimTime);
}
