using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>When each node of a run starts, leaves and crashes.</summary>
internal sealed class MemberHistory
{
    public const string Alive = "alive";
    public const string Dead = "dead";
    public const string Left = "left";

    private readonly List<MemberChange> _changes = [];

    /// <param name="founders">Number of nodes that run from the start.</param>
    /// <param name="commands">The commands of the run, in order of time.</param>
    public MemberHistory(int founders, IEnumerable<TimedCommand> commands)
    {
        var count = founders;
        _changes.AddRange(Enumerable.Range(0, count).Select(node => new MemberChange(new(node), Alive, Instant.Zero)));
        foreach (var (at, command) in commands)
        {
            // A node ends only once, and only one that has ended restarts.
            var state = FindLast(CommandValidator.NodeOf(command), at)?.State;
            switch (command)
            {
                case AddNode:
                    _changes.Add(new MemberChange(new NodeId(count), Alive, at));
                    count++;
                    break;
                case RestartNode restart when state != Alive:
                    _changes.Add(new MemberChange(restart.Node, Alive, at));
                    break;
                case KillNode kill when state == Alive:
                    _changes.Add(new MemberChange(kill.Node, Dead, at));
                    break;
                case LeaveNode leave when state == Alive:
                    _changes.Add(new MemberChange(leave.Node, Left, at));
                    break;
            }
        }
    }

    /// <summary>Returns the nodes that have started by a time.</summary>
    public IEnumerable<NodeId> NodesAt(Instant at) =>
        _changes.Where(change => change.At <= at).Select(change => change.Node).Distinct();

    /// <summary>Returns the last change of a node up to a time; null if it has not started.</summary>
    public MemberChange? FindLast(NodeId node, Instant at) =>
        _changes.FindLast(change => change.Node == node && change.At <= at);

    /// <summary>Returns whether a node has had a state by a time.</summary>
    public bool WasIn(string state, NodeId node, Instant at) =>
        _changes.Exists(change => change.Node == node && change.State == state && change.At <= at);
}

/// <summary>A node starts, leaves or crashes.</summary>
/// <param name="Node">The node.</param>
/// <param name="State">The word for its state from then on.</param>
/// <param name="At">The time.</param>
internal sealed record MemberChange(NodeId Node, string State, Instant At);
