using System.Collections.Concurrent;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// Passes the memory of finished runs on to the next ones. Several threads can use it at the same time. It holds only
/// weak references, so a finished sweep keeps no cluster alive.
/// </summary>
public sealed class ClusterPool
{
    private readonly ConcurrentStack<WeakReference<SimulatedCluster>> _finished = [];

    /// <summary>Starts a cluster, in the memory of a finished one if there is any.</summary>
    internal SimulatedCluster Start(Scenario scenario, params IClusterObserver[] observers)
    {
        var finished = _finished.TryPop(out var last) && last.TryGetTarget(out var cluster) ? cluster : null;
        return new SimulatedCluster(scenario, EngineOptimizations.All, observers, finished);
    }

    /// <summary>Takes a cluster back. It must not be used any more, nor its nodes, messages and checkpoints.</summary>
    internal void Return(SimulatedCluster cluster) => _finished.Push(new(cluster));
}
