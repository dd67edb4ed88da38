using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The permission to control a real cluster.</summary>
[RealTime]
public sealed class OwnerTests
{
    [Fact]
    public async Task The_owner_and_signed_in_visitors_may_control_a_cluster()
    {
        await using var rig = new RealClusterRig();

        var cluster = await rig.OpenAsync(RealClusterRig.Few(1));

        Assert.True(cluster.CanBeControlledBy(rig.Teacher));
        Assert.False(cluster.CanBeControlledBy(TestVisitors.Teacher("another")));
        Assert.True(cluster.CanBeControlledBy(TestVisitors.SignedIn("another")));
    }
}
