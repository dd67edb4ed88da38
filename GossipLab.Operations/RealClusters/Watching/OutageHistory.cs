using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// When members of a watched cluster stopped to answer and when they answered again, as commands for a simulated run.
/// Only the last ten minutes are kept.
/// </summary>
public sealed class OutageHistory
{
    /// <summary>The time that is kept.</summary>
    public static readonly TimeSpan Length = TimeSpan.FromMinutes(10);

    /// <summary>Time in a run before the first command, in which its nodes get to know each other.</summary>
    public static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);

    private const int MaxCommands = 200;

    private readonly List<TimedCommand> _commands = [];

    /// <summary>Records that a member stopped to answer.</summary>
    /// <param name="at">The time of its last answer.</param>
    /// <param name="reason">The command that has the same effect in a simulation.</param>
    public void OnLost(Instant at, ClusterCommand reason) => Add(new TimedCommand(at, reason));

    /// <summary>Records that a member answered again.</summary>
    public void OnReturned(NodeId node, Instant at)
    {
        var last = _commands.FindLast(one => CommandValidator.NodeOf(one.Command) == node)?.Command;
        if (last is not null && IsLoss(last))
        {
            Add(new TimedCommand(at, last is PauseNode ? new ResumeNode(node) : new RestartNode(node, KeepDisk: true)));
        }
    }

    /// <summary>Returns the commands of the last ten minutes; the first one comes after the warm-up.</summary>
    public IReadOnlyList<TimedCommand> CommandsUntil(Instant now)
    {
        var recent = _commands.Where(one => now - one.At <= Length).OrderBy(one => one.At).ToList();

        // What returned in this time, but was lost before, does not begin with its return.
        var lost = new HashSet<NodeId>();
        recent.RemoveAll(one => IsLoss(one.Command)
            ? !lost.Add(CommandValidator.NodeOf(one.Command)) : !lost.Remove(CommandValidator.NodeOf(one.Command)));
        return recent.Count == 0 ? []
            : [.. recent.Select(one => one with { At = Instant.Zero + WarmUp + (one.At - recent[0].At) })];
    }

    private static bool IsLoss(ClusterCommand command) => command is PauseNode or KillNode or LeaveNode;

    private void Add(TimedCommand command)
    {
        if (_commands.Count == MaxCommands)
        {
            _commands.RemoveAt(0);
        }

        _commands.Add(command);
    }
}
