using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Design;

/// <summary>The permanent behavior of a node.</summary>
public enum NodeRole
{
    /// <summary>The node works normally.</summary>
    Normal,

    /// <summary>The node takes 500 ms to handle each message, as an overloaded machine does.</summary>
    Slow,

    /// <summary>The node pauses for 2 s every 10 s, as a process with long garbage collections does.</summary>
    Paused,
}

/// <summary>Reads and changes the roles of nodes. A role is a set of timed commands.</summary>
internal static class NodeRoles
{
    private const int Pauses = 30;

    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Cycle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    /// <summary>Returns the nodes with a role other than the normal one.</summary>
    public static IReadOnlyDictionary<int, NodeRole> Of(Scenario scenario)
    {
        var roles = new Dictionary<int, NodeRole>();
        foreach (var group in scenario.Commands.Where(IsPartOfRole)
            .GroupBy(timed => (CommandValidator.NodeOf(timed.Command).Index, IsSlow: timed.Command is SlowNode)))
        {
            if (group.Key.IsSlow || group.Count() == Pauses)
            {
                roles.TryAdd(group.Key.Index, group.Key.IsSlow ? NodeRole.Slow : NodeRole.Paused);
            }
        }

        return roles;
    }

    /// <summary>Returns the commands that do not belong to a role.</summary>
    public static IEnumerable<TimedCommand> OtherCommands(Scenario scenario)
    {
        var roles = Of(scenario);
        return scenario.Commands.Where(timed => !IsPartOfRole(timed)
            || roles.GetValueOrDefault(CommandValidator.NodeOf(timed.Command).Index) == NodeRole.Normal);
    }

    /// <summary>Gives nodes a role.</summary>
    public static Scenario WithRole(this Scenario scenario, IReadOnlyCollection<int> nodes, NodeRole role)
    {
        var roles = Of(scenario);
        var kept = scenario.Commands.Where(timed => !IsPartOfRole(timed)
            || !nodes.Contains(CommandValidator.NodeOf(timed.Command).Index)
            || !roles.ContainsKey(CommandValidator.NodeOf(timed.Command).Index));
        return scenario with
        {
            Commands = [.. kept.Concat(nodes.SelectMany(node => Create(new NodeId(node), role)))
                .OrderBy(timed => timed.At)],
        };
    }

    private static IEnumerable<TimedCommand> Create(NodeId node, NodeRole role) => role switch
    {
        NodeRole.Slow => [new TimedCommand(Instant.Zero, new SlowNode(node, Delay))],
        NodeRole.Paused => Enumerable.Range(1, Pauses).Select(time =>
            new TimedCommand(Instant.Zero + time * Cycle, new PauseNode(node, Pause))),
        _ => [],
    };

    private static bool IsPartOfRole(TimedCommand timed) => timed.Command switch
    {
        SlowNode slow => timed.At == Instant.Zero && slow.Delay == Delay,
        PauseNode pause => pause.Duration == Pause && timed.At > Instant.Zero
            && timed.At <= Instant.Zero + Pauses * Cycle
            && timed.At.Microseconds % (Cycle.Ticks / TimeSpan.TicksPerMicrosecond) == 0,
        _ => false,
    };
}
