using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>Free ports that nodes can use again after a restart.</summary>
public sealed class FreePortsTests
{
    [Fact]
    public void Ports_are_reserved_once_and_can_be_released()
    {
        var ports = new FreePorts();
        var all = ports.Reserve(10_000);

        var none = Assert.Throws<InvalidOperationException>(() => ports.Reserve(3_000));

        Assert.Equal(10_000, all.Distinct().Count());
        Assert.Contains("free ports", none.Message, StringComparison.Ordinal);
        ports.Release(all);
        Assert.Equal(10_000, ports.Reserve(10_000).Count);
    }
}
