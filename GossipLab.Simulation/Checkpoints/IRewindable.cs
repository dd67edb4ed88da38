using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>The state of an observer at one time, from which it can be restored. Immutable.</summary>
/// <param name="Bytes">Approximate memory use in bytes; counts toward the memory limit of the checkpoints.</param>
public abstract record ObserverState(long Bytes);

/// <summary>An observer that can go back in time together with its cluster.</summary>
public interface IRewindable : IClusterObserver
{
    /// <summary>Returns the current state. Later events do not change the returned object.</summary>
    ObserverState Save();

    /// <summary>Restores an earlier state.</summary>
    /// <param name="state">A state that <see cref="Save"/> of this observer returned.</param>
    void Restore(ObserverState state);

    /// <summary>Called before the first step, and before the next step after <see cref="Restore"/>.</summary>
    /// <param name="cluster">The cluster that takes these steps.</param>
    void OnAttached(SimulatedCluster cluster)
    {
    }

    /// <summary>Called after each step, when all its immediate effects have happened.</summary>
    /// <param name="cluster">The cluster after the step.</param>
    void OnStep(SimulatedCluster cluster)
    {
    }
}
