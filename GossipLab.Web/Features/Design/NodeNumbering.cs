using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// Adapts a scenario to new node numbers. Links, contacts and commands of nodes that no longer exist are removed.
/// </summary>
internal sealed class NodeNumbering
{
    private readonly int[] _numbers;
    private readonly int _after;

    /// <summary>Creates the numbering.</summary>
    /// <param name="before">The number of nodes before the change.</param>
    /// <param name="nodes">The old numbers in the order of the new ones; null for a new node.</param>
    public NodeNumbering(int before, IReadOnlyList<int?> nodes)
    {
        _numbers = new int[before];
        _after = nodes.Count;
        Array.Fill(_numbers, -1);
        for (var number = 0; number < nodes.Count; number++)
        {
            if (nodes[number] is { } source)
            {
                _numbers[source] = number;
            }
        }
    }

    /// <summary>Returns the scenario with new numbers in everything that refers to nodes.</summary>
    public Scenario Apply(Scenario scenario) => scenario with
    {
        Network = scenario.Network with
        {
            Links = [.. scenario.Network.Links.Select(Map).OfType<SetLink>()],
        },
        Contacts =
        [
            .. from contact in scenario.Contacts
               let node = Find(contact.Node)
               let other = Find(contact.Contact)
               where node.IsValid && other.IsValid
               select new JoinContact(node, other),
        ],
        Overlay = scenario.Overlay with
        {
            Edges =
            [
                .. from edge in scenario.Overlay.Edges
                   let one = _numbers[edge.From]
                   let other = _numbers[edge.To]
                   where one >= 0 && other >= 0
                   select new OverlayEdge(one, other),
            ],
        },
        Commands = Map(scenario.Commands),
        Branches = [.. scenario.Branches.Select(branch => branch with { Commands = Map(branch.Commands) })],
    };

    private List<TimedCommand> Map(IReadOnlyList<TimedCommand> commands) =>
    [
        .. from timed in commands
           let command = Map(timed.Command)
           where command is not null
           select timed with { Command = command },
    ];

    // Nodes that join during the run have the numbers after those of the start.
    private NodeId Find(NodeId node) => node.Index >= _numbers.Length
        ? new NodeId(node.Index - _numbers.Length + _after) : new NodeId(_numbers[node.Index]);

    private ClusterCommand? Map(ClusterCommand command) => command switch
    {
        SetValue set => IfFound(set.Node, node => set with { Node = node }),
        KeyCommand write => IfFound(write.Node, node => write with { Node = node }),
        SetClock clock => IfFound(clock.Node, node => clock with { Node = node }),
        ApplyLoad load => load with { Writers = Math.Min(load.Writers, _after) },
        KillNode kill => IfFound(kill.Node, node => kill with { Node = node }),
        RestartNode restart => IfFound(restart.Node, node => restart with { Node = node }),
        PauseNode pause => IfFound(pause.Node, node => pause with { Node = node }),
        ResumeNode resume => IfFound(resume.Node, node => resume with { Node = node }),
        SlowNode slow => IfFound(slow.Node, node => slow with { Node = node }),
        LeaveNode leave => IfFound(leave.Node, node => leave with { Node = node }),
        SetNodeLoss loss => IfFound(loss.Node, node => loss with { Node = node }),
        SetUplink uplink => IfFound(uplink.Node, node => uplink with { Node = node }),
        JoinNode join => IfFound(join.Node, join.Contact, (node, contact) => new JoinNode(node, contact)),
        AddNode add => IfFound(add.Contact, node => add with { Contact = node }) ?? new AddNode(new NodeId(0)),
        CutLink cut => IfFound(cut.From, cut.To, (from, to) => cut with { From = from, To = to }),
        SetLink link => Map(link),
        ProtectMessage spare => IfFound(spare.From, spare.To, (from, to) => spare with { From = from, To = to }),
        CreatePartition partition => Map(partition),
        _ => command,
    };

    private SetLink? Map(SetLink link) =>
        IfFound(link.From, link.To, (from, to) => link with { From = from, To = to });

    private CreatePartition? Map(CreatePartition partition)
    {
        NodeId[] side = [.. partition.Side.Select(Find).Where(node => node.IsValid)];
        return side.Length > 0 && side.Length < _after ? partition with { Side = side } : null;
    }

    private T? IfFound<T>(NodeId node, Func<NodeId, T?> change)
        where T : class => Find(node) is { IsValid: true } found ? change(found) : null;

    private T? IfFound<T>(NodeId from, NodeId to, Func<NodeId, NodeId, T> change)
        where T : class => IfFound(from, source => IfFound(to, target => change(source, target)));
}
