using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checkpoints;

/// <content>Commands of branches: posting one, and replacing those that are still to come.</content>
public sealed partial class RunHistory
{
    /// <summary>
    /// Posts a command. At the end of the current branch, it extends the branch; before the end, it creates a new one.
    /// </summary>
    /// <param name="command">
    /// The command; <see cref="SimulatedCluster.ErrorOf"/> tells whether it can be carried out now.
    /// </param>
    /// <param name="name">The name of the new branch, if one is created.</param>
    /// <returns>The command with its time.</returns>
    public TimedCommand Post(ClusterCommand command, string name)
    {
        EndJump();
        if (!CanExtendBranch)
        {
            Fork(name);
        }

        var timed = Cluster.Post(command);
        Branch.Commands = Cluster.Scenario.Commands;
        return timed;
    }

    /// <summary>Creates a branch that forks at the current position and has other commands from there on.</summary>
    /// <param name="name">The new branch's name; 1 to <see cref="Branch.MaxNameLength"/> characters.</param>
    /// <param name="commands">All commands of the new branch from time zero on.</param>
    /// <exception cref="ArgumentException">
    /// The name is not valid, or the commands differ from those carried out so far.
    /// </exception>
    /// <exception cref="InvalidOperationException">The run has <see cref="MaxBranches"/> branches already.</exception>
    public Branch Fork(string name, IReadOnlyList<TimedCommand> commands)
    {
        ArgumentNullException.ThrowIfNull(commands);
        var done = Cluster.Commands.DoneCount;
        if (commands.Count < done || !Branch.Commands.Take(done).SequenceEqual(commands.Take(done))
            || (commands.Count > done && commands[done].At <= Cluster.Now))
        {
            throw new ArgumentException("the commands carried out so far must be the same", nameof(commands));
        }

        var branch = Fork(name);
        branch.Commands = [.. commands];
        Cluster.Commands.Replace(branch.Commands);
        return branch;
    }
}
