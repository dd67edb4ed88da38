using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// A branch of a run: the same as its parent up to the time of the fork, with other commands after it.
/// </summary>
public sealed record ScenarioBranch
{
    /// <summary>Maximum number of branches in a scenario.</summary>
    public const int Max = 31;

    /// <summary>Name of the branch; 1 to 60 characters.</summary>
    public string Name { get; init; } = "branch";

    /// <summary>
    /// The parent that the branch forks from: 0 for the run itself, otherwise the number of an earlier branch, counted
    /// from 1.
    /// </summary>
    public int Parent { get; init; }

    /// <summary>Last time that the branch shares with its parent. Zero to <see cref="Scenario.LastCommand"/>.</summary>
    public Instant ForkedAt { get; init; }

    /// <summary>The commands after the fork, in order of time.</summary>
    public IReadOnlyList<TimedCommand> Commands { get; init; } = [];

    /// <summary>
    /// Returns all commands of the branch from time zero on: those shared with its parent, then its own.
    /// </summary>
    /// <param name="shared">All commands of the parent.</param>
    public IReadOnlyList<TimedCommand> After(IReadOnlyList<TimedCommand> shared) =>
        [.. shared.TakeWhile(timed => timed.At <= ForkedAt), .. Commands];
}
