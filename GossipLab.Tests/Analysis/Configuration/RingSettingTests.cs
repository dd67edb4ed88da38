using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Settings of dskit's ring that no gossip settings make up for. Source: ring/model.go of dskit.</summary>
public sealed class RingSettingTests
{
    private const string Gossip = "memberlist:\n  join_members: [a]\n";

    [Theory]
    [InlineData("10s", false)]
    [InlineData("15s", false)]
    [InlineData("1m", true)]
    [InlineData("0", true)]
    public void Heartbeats_must_come_more_often_than_they_expire(string timeout, bool isValid)
    {
        var ring = $"ingester:\n  ring:\n    heartbeat_period: 15s\n    heartbeat_timeout: {timeout}\n";

        Assert.Equal(isValid, GossipConfiguration.Read(Gossip + ring).IsValid);
    }

    [Theory]
    [InlineData("common:\n  ring:\n    kvstore:\n      store: consul\n", true)]
    [InlineData("ingester:\n  lifecycler:\n    ring:\n      kvstore: {store: etcd}\n", true)]
    [InlineData("distributor:\n  ha_tracker:\n    kvstore:\n      store: consul\n", false)]
    [InlineData("common:\n  ring: {kvstore: {store: inmemory}}\ningester:\n  ring: {kvstore: {store: memberlist}}\n",
        false)]
    public void A_block_for_gossip_proves_nothing_if_the_ingesters_keep_their_ring_elsewhere(string ring, bool isOut) =>
        Assert.Equal(isOut, GossipConfiguration.Read(Gossip + ring).Unread.Count > 0);
}
