using GossipLab.Simulation.Engine;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>Saves and restores the state of a cluster.</summary>
internal static class ClusterCopier
{
    /// <summary>Returns a copy of a cluster's state and the memory allocated for it, in bytes.</summary>
    /// <returns>Null if the nodes cannot be copied.</returns>
    public static (object Copy, long Bytes)? Save(SimulatedCluster cluster)
    {
        if (cluster.Protocol is { CanCopyNodes: false })
        {
            return null;
        }

        var before = GC.GetAllocatedBytesForCurrentThread();
        var copy = cluster.Save();
        return (copy, GC.GetAllocatedBytesForCurrentThread() - before);
    }

    /// <summary>Restores a cluster to a copy.</summary>
    public static void Restore(SimulatedCluster cluster, object copy) => cluster.Restore((ClusterState)copy);
}
