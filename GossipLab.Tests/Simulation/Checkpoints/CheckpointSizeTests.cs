using GossipLab.Benchmarks;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Engine.Tables;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Checkpoints;

/// <summary>The memory that is counted for a checkpoint is the memory that it keeps alive.</summary>
public sealed class CheckpointSizeTests
{
    // Updates wait in queues, and the restarted node exchanges its whole state.
    private static readonly Scenario Restart = ClusterRig.Swim(500) with
    {
        Network = new NetworkOptions(),
        Commands =
        [
            new(Instant.Zero, new KillNode(new NodeId(1))),
            new(Instant.FromMilliseconds(4_000), new RestartNode(new NodeId(1), KeepDisk: true)),
        ],
    };

    [Fact]
    public void A_checkpoint_does_not_keep_the_tables_of_its_cluster_alive()
    {
        var cluster = new SimulatedCluster(Restart);
        cluster.RunUntil(Instant.FromMilliseconds(4_001));

        var types = MemoryCensus.BytesByType(cluster.Save()).Keys;

        Assert.Contains(typeof(SharedRecords), types);
        Assert.DoesNotContain(typeof(SharedTable), types);
        Assert.DoesNotContain(typeof(PacketUpdates), types);
    }

    [Fact]
    public void The_counted_size_is_within_half_of_the_memory_that_a_checkpoint_uses()
    {
        var cluster = new SimulatedCluster(Restart);
        cluster.RunUntil(Instant.FromMilliseconds(4_001));
        ClusterCopier.Save(cluster); // The runtime allocates when code runs for the first time.

        var (copy, counted) = ClusterCopier.Save(cluster)!.Value; // A cluster can always be saved.

        var used = MemoryCensus.BytesByType(copy).Values.Sum();
        Assert.InRange(counted, used / 2, used + used / 2);
    }
}
