namespace GossipLab.Simulation.Engine;

/// <summary>The actual condition of a node's machine, which no node can see.</summary>
/// <param name="IsUp">Whether the node's process runs.</param>
/// <param name="HasLeft">Whether the node left on purpose.</param>
/// <param name="IsPaused">Whether the node's process is paused.</param>
/// <param name="ProcessingDelay">Time the node takes to handle a message; zero is normal.</param>
/// <param name="Life">Number of times the node was restarted.</param>
public readonly record struct NodeCondition(bool IsUp, bool HasLeft, bool IsPaused, TimeSpan ProcessingDelay, int Life)
{
    /// <summary>Whether the process has ended by itself, and was not killed.</summary>
    public bool HasShutDown { get; init; }
}
