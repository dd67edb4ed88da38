namespace GossipLab.Core.Simulation;

/// <content>The commands still to come, which differ between the branches of a run.</content>
public sealed partial class SimulatedCluster
{
    /// <summary>Number of commands of the scenario that were carried out.</summary>
    internal int CommandsDone => _nextCommand;

    /// <summary>Replaces the commands of the run. Those already carried out must be the same.</summary>
    /// <param name="commands">All commands from time zero on.</param>
    internal void ReplaceCommands(IReadOnlyList<TimedCommand> commands)
    {
        _commands.Clear();
        _commands.AddRange(commands);
        NotePlanned();
    }
}
