using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>
/// One branch of a run. The first branch is the run as it went. Every other branch shares the course of its parent up
/// to the time of the fork, and differs by the commands after it.
/// </summary>
public sealed class Branch
{
    /// <summary>Maximum length of a name, in characters.</summary>
    public const int MaxNameLength = 60;

    internal Branch(int id, string name, Branch? parent, Instant forkedAt)
    {
        Id = id;
        Name = name;
        Parent = parent;
        ForkedAt = forkedAt;
    }

    /// <summary>Number of the branch within the run, never reused; 0 for the first.</summary>
    public int Id { get; }

    /// <summary>
    /// Its place among the branches of the scenario that the run was created from, from 1; 0 for the first branch, and
    /// null for a branch that was created later.
    /// </summary>
    public int? ScenarioNumber { get; internal init; }

    /// <summary>Name of the branch; 1 to <see cref="MaxNameLength"/> characters.</summary>
    public string Name { get; internal set; }

    /// <summary>The branch that it forks from; null for the first.</summary>
    public Branch? Parent { get; internal set; }

    /// <summary>Last time that it shares with its parent; zero for the first.</summary>
    public Instant ForkedAt { get; internal set; }

    /// <summary>The farthest position that the branch has reached.</summary>
    public RunPosition Edge { get; internal set; }

    /// <summary>All its commands from time zero on, including those shared with its parent, in order of time.</summary>
    public IReadOnlyList<TimedCommand> Commands { get; internal set; } = [];

    /// <summary>
    /// Returns whether a position of a branch also belongs to this branch: it is the branch itself, or the position
    /// lies in the shared part.
    /// </summary>
    internal bool Shares(Branch other, RunPosition position)
    {
        var shared = Instant.Max;
        for (var branch = this; branch is not null; branch = branch.Parent)
        {
            if (branch == other)
            {
                return position.At <= shared;
            }

            if (branch.ForkedAt < shared)
            {
                shared = branch.ForkedAt;
            }
        }

        return false;
    }

    /// <summary>Returns whether a name is valid for a branch.</summary>
    /// <param name="name">The name to check.</param>
    public static bool IsName(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return name.Length is > 0 and <= MaxNameLength && !string.IsNullOrWhiteSpace(name) && !name.Any(char.IsControl);
    }
}
