using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes;

/// <summary>One process of a user node. Disposing it ends the process.</summary>
public interface IRunningNode : IDisposable
{
    /// <summary>Sets the clock, gives the node at most one line, and lets it run until it waits again.</summary>
    /// <param name="now">The simulated time; never earlier than in the turn before.</param>
    /// <param name="line">A line for its standard input; null at its start and for a timer.</param>
    /// <returns>What it wrote; null if the host has ended the process to make room, and nothing happened.</returns>
    TurnOutput? Turn(Instant now, string? line);
}
