using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Design;

/// <summary>Commands of a scenario that do the same at the same time, for example kill all nodes of a zone.</summary>
/// <param name="At">The time of the commands.</param>
/// <param name="Text">What the commands do.</param>
/// <param name="Commands">The commands.</param>
public sealed record FaultRow(Instant At, string Text, IReadOnlyList<TimedCommand> Commands)
{
    /// <summary>The nodes that the commands act on.</summary>
    public IReadOnlyList<NodeId> Nodes { get; } = [.. Commands.SelectMany(timed => NodesOf(timed.Command)).Distinct()];

    /// <summary>Returns the commands of a scenario in order of time, without those of roles.</summary>
    public static IReadOnlyList<FaultRow> Of(Scenario scenario)
    {
        var rows = new List<FaultRow>();
        foreach (var group in NodeRoles.OtherCommands(scenario)
            .GroupBy(timed => (timed.At, Anonymous(timed.Command))))
        {
            IReadOnlyList<TimedCommand> commands = [.. group];
            rows.Add(new FaultRow(group.Key.At, Describe(scenario, commands), commands));
        }

        return rows;
    }

    /// <summary>Returns the scenario without these commands.</summary>
    public Scenario RemoveFrom(Scenario scenario)
    {
        var removed = Commands.ToHashSet(ReferenceEqualityComparer.Instance);
        return scenario with { Commands = [.. scenario.Commands.Where(timed => !removed.Contains(timed))] };
    }

    /// <summary>Returns the scenario with these commands at another time.</summary>
    public Scenario MoveTo(Scenario scenario, Instant at) => RemoveFrom(scenario) with
    {
        Commands =
        [
            .. RemoveFrom(scenario).Commands.Concat(Commands.Select(timed => timed with { At = at }))
                .OrderBy(timed => timed.At),
        ],
    };

    /// <summary>Returns the name of a zone if these are exactly its nodes, otherwise the names of the nodes.</summary>
    public static string NamesOf(Scenario scenario, IReadOnlyCollection<NodeId> nodes)
    {
        var zones = nodes.Select(node => scenario.Network.ZoneOf(node.Index, scenario.Nodes)).Distinct().ToList();
        var isWhole = scenario.Network.Zones > 1 && zones is [var zone]
            && new TopologyDraft(scenario).Zones[zone].Nodes.Count == nodes.Count;
        return isWhole ? scenario.Network.ZoneName(zones[0]) : NodeNames.Write(nodes);
    }

    // Commands that differ only in their nodes become equal.
    private static ClusterCommand Anonymous(ClusterCommand command) => command switch
    {
        KillNode kill => kill with { Node = NodeId.None },
        RestartNode restart => restart with { Node = NodeId.None },
        PauseNode pause => pause with { Node = NodeId.None },
        SlowNode slow => slow with { Node = NodeId.None },
        SetValue set => set with { Node = NodeId.None },
        SetLink link => link with { From = NodeId.None, To = NodeId.None },
        _ => command,
    };

    private static string Describe(Scenario scenario, IReadOnlyList<TimedCommand> commands)
    {
        var names = NamesOf(scenario, [.. commands.SelectMany(timed => NodesOf(timed.Command)).Distinct()]);
        return commands[0].Command switch
        {
            KillNode => DesignText.KillRow(names),
            RestartNode => DesignText.RestartRow(names),
            PauseNode { Duration: { } span } => DesignText.PauseRow(names, TimeText.Of(span)),
            SetValue set => DesignText.SetRow(set.Value, names),
            CreatePartition => DesignText.CutOffRow(names),
            RemovePartition end => DesignText.ReconnectRow(NamesOf(scenario, SideOf(scenario, end))),
            SetLink link when commands.Count > 1 => SlowLinkText(
                link, EndsOf(scenario, commands, link => link.From), EndsOf(scenario, commands, link => link.To)),
            var other => UiSentence.Of(CommandText.Of(other)),
        };
    }

    private static string SlowLinkText(SetLink link, string from, string to) =>
        link.ExtraLatency is { Ticks: > 0 } latency
            ? DesignText.SlowLinkRow(from, to, TimeText.Of(latency)) : DesignText.NormalLinkRow(from, to);

    private static string EndsOf(
        Scenario scenario, IEnumerable<TimedCommand> commands, Func<SetLink, NodeId> end) =>
        NamesOf(scenario, [.. commands.Select(timed => end((SetLink)timed.Command)).Distinct()]);

    private static IReadOnlyList<NodeId> SideOf(Scenario scenario, RemovePartition partition) => scenario.Commands
        .Select(timed => timed.Command).OfType<CreatePartition>()
        .FirstOrDefault(created => created.Name == partition.Name)?.Side ?? [];

    private static IEnumerable<NodeId> NodesOf(ClusterCommand command) => command switch
    {
        CreatePartition partition => partition.Side,
        SetLink link => [link.From, link.To],
        CutLink cut => [cut.From, cut.To],
        _ => CommandValidator.NodeOf(command) is { IsValid: true } node ? [node] : [],
    };
}
