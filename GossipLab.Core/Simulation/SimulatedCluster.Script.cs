using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation;

/// <content>The commands still to come, which differ between the branches of a run.</content>
public sealed partial class SimulatedCluster
{
    /// <summary>Number of commands of the scenario that were carried out.</summary>
    internal int CommandsDone => _nextCommand;

    /// <summary>
    /// Posts a command. It is carried out one microsecond from now, before all other events of that time.
    /// </summary>
    /// <param name="command">The command; <see cref="ErrorOf"/> tells whether it can be carried out now.</param>
    /// <returns>The command with its time, as added to <see cref="Scenario"/>.</returns>
    public TimedCommand Post(ClusterCommand command)
    {
        ArgumentNullException.ThrowIfNull(command);
        var at = Now + TimeSpan.FromMicroseconds(1);
        var timed = new TimedCommand(at, command);
        var place = _nextCommand;
        while (place < _commands.Count && _commands[place].At <= at)
        {
            place++;
        }

        _commands.Insert(place, timed);
        NotePlanned();
        _stopAfter = Math.Min(_stopAfter, Now.Microseconds);
        return timed;
    }

    /// <summary>Replaces the commands of the run. Those already carried out must be the same.</summary>
    /// <param name="commands">All commands from time zero on.</param>
    internal void ReplaceCommands(IReadOnlyList<TimedCommand> commands)
    {
        _commands.Clear();
        _commands.AddRange(commands);
        NotePlanned();
    }

    // Messages that a ProtectMessage command protects need no state: the list of commands determines them.
    private bool IsProtected(NodeId from, NodeId to, Instant sentAt)
    {
        for (var place = _nextCommand - 1; place >= 0 && _commands[place].At >= sentAt; place--)
        {
            if (_commands[place].At == sentAt
                && _commands[place].Command is ProtectMessage protect && protect.From == from && protect.To == to)
            {
                return true;
            }
        }

        return false;
    }
}
