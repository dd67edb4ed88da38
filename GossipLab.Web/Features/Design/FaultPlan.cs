using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Design;

/// <summary>What a visitor can plan for a run.</summary>
public enum PlannedFault
{
    /// <summary>Ends the processes of nodes; at the end they restart with their disks.</summary>
    Kill,

    /// <summary>Suspends the processes of nodes.</summary>
    Pause,

    /// <summary>Separates nodes from all others.</summary>
    CutOff,

    /// <summary>Delays messages between two groups of nodes.</summary>
    SlowLink,

    /// <summary>Sets a value at a node, as a client does. Not a fault, but it shows how an update spreads.</summary>
    SetValue,
}

/// <summary>Timed commands that a visitor plans together: something happens, and ends after a while.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Nodes">The nodes to which it happens.</param>
/// <param name="At">When it happens.</param>
public sealed record FaultPlan(PlannedFault Kind, IReadOnlyList<NodeId> Nodes, Instant At)
{
    /// <summary>Maximum number of links that one plan slows down.</summary>
    public const int MaxLinks = 1_000;

    /// <summary>When it ends; null for the end of the run.</summary>
    public Instant? Until { get; init; }

    /// <summary>The nodes at the other end of slow links.</summary>
    public IReadOnlyList<NodeId> Others { get; init; } = [];

    /// <summary>Latency that slow links add. Default 500 ms.</summary>
    public TimeSpan Latency { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The value to set. Default 7.</summary>
    public long Value { get; init; } = 7;

    /// <summary>Whether the kind of plan can end.</summary>
    public static bool HasEnd(PlannedFault kind) => kind != PlannedFault.SetValue;

    /// <summary>Returns why a scenario cannot have this plan, as a sentence; null if it can.</summary>
    public string? FindError(Scenario scenario) => Kind switch
    {
        PlannedFault.CutOff when Nodes.Count >= scenario.Nodes => DesignText.CutOffAll,
        PlannedFault.SlowLink when Nodes.Count * (long)Others.Count > MaxLinks => DesignText.TooManyLinks,
        PlannedFault.SlowLink when !Links(Latency).Any() => DesignText.SameEnds,
        _ => AddTo(scenario).Commands.Count > Scenario.MaxCommands ? DesignText.TooManyCommands : null,
    };

    /// <summary>Returns the scenario with the commands of this plan.</summary>
    public Scenario AddTo(Scenario scenario)
    {
        var name = Enumerable.Range(1, int.MaxValue).Select(number => FormattableString.Invariant($"p{number}"))
            .First(name => !scenario.Commands.Any(timed => timed.Command is CreatePartition old && old.Name == name));
        var begin = Begin(name).Select(command => new TimedCommand(At, command));
        var end = Until is { } until ? End(name).Select(command => new TimedCommand(until, command)) : [];
        var added = begin.Concat(end).Except(scenario.Commands);
        return scenario with
        {
            Commands = [.. scenario.Commands.Concat(added).OrderBy(timed => timed.At)],
        };
    }

    private IEnumerable<ClusterCommand> Begin(string name) => Kind switch
    {
        PlannedFault.Kill => Nodes.Select(node => new KillNode(node)),
        PlannedFault.Pause => Nodes.Select(node => new PauseNode(node, Until - At)),
        PlannedFault.CutOff => [new CreatePartition(name, Nodes)],
        PlannedFault.SlowLink => Links(Latency),
        _ => Nodes.Select(node => new SetValue(node, Value)),
    };

    private IEnumerable<ClusterCommand> End(string name) => Kind switch
    {
        PlannedFault.Kill => Nodes.Select(node => new RestartNode(node, KeepDisk: true)),
        PlannedFault.CutOff => [new RemovePartition(name)],
        PlannedFault.SlowLink => Links(TimeSpan.Zero),
        _ => [],
    };

    private IEnumerable<SetLink> Links(TimeSpan latency) =>
        from node in Nodes
        from other in Others
        where node != other
        select new SetLink(node, other, BothWays: true, Loss: null, latency);
}
